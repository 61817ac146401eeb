import { Errors } from '@moldau/core';
import { call, methods } from '@moldau/rpc';
import { fail } from '../checks/violation.ts';
import { EARLIEST, expectedOffset, LATEST, NEWEST, type TimedRecord } from '../history/expected-offset.ts';
import type { ClusterClient, SimulatedTopic } from './cluster-client.ts';

/** The number of records whose timestamps are looked up. */
const SAMPLED_RECORDS = 5;
const CALL_MS = 1000;

interface OffsetQuery {
  readonly topic: SimulatedTopic;
  readonly partition: number;
  readonly timestamp: number;
}

/** Sends ListOffsets requests for a partition that no longer changes, and compares the results with its records. */
export class ListOffsetsChecker {
  readonly name = 'K2 offsets by time are right';
  compared = 0;
  readonly #client: ClusterClient;

  constructor(client: ClusterClient) {
    this.#client = client;
  }

  check(topic: SimulatedTopic, partition: number, records: readonly TimedRecord[], done: () => void): void {
    const { random } = this.#client.ports;
    const queried = new Set([LATEST, EARLIEST, NEWEST, 0]);
    for (let left = Math.min(SAMPLED_RECORDS, records.length); left > 0; left--)
      for (const later of [0, 1]) queried.add(records[random.integer(records.length)]!.timestamp + later);
    let open = queried.size;
    this.#client.findLeader(topic, partition, (leader) => {
      for (const timestamp of queried)
        this.#send(leader, { topic, partition, timestamp }, (result) => {
          this.#compare(`${timestamp} in partition ${partition}`, result, expectedOffset(records, timestamp));
          if (--open === 0) done();
        });
    });
  }

  #send(leader: string, query: OffsetQuery, done: (result: TimedRecord) => void): void {
    const { topic, partition, timestamp } = query;
    const { transport, clock, timers } = this.#client.ports;
    const options = { timeoutMs: CALL_MS, clock, timers };
    const request = { readCommitted: false, partitions: [{ topic: topic.name, partition, timestamp }] };
    call(transport, leader, methods.Admin.ListOffsets, request, options, (_error, response) => {
      const [result] = response?.partitions ?? [];
      if (result?.error === Errors.NONE) done(result);
      else this.#client.findLeader(topic, partition, (another) => this.#send(another, query, done));
    });
  }

  #compare(queried: string, result: TimedRecord, expected: TimedRecord): void {
    this.compared++;
    if (result.offset === expected.offset && result.timestamp === expected.timestamp) return;
    const [actualText, expectedText] = [result, expected].map(
      ({ offset, timestamp }) => `offset ${offset} with timestamp ${timestamp}`,
    );
    fail(this, `ListOffsets for ${queried} returned ${actualText}; expected ${expectedText}`);
  }
}
