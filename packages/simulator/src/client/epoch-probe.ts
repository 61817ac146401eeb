import { NO_EPOCH, type Ports, runAfter } from '@moldau/core';
import { call, methods } from '@moldau/rpc';
import { fail } from '../checks/violation.ts';

const PAUSE_MS = 1000;
const CALL_MS = 1000;

/**
 * P16: checks that a leader rejects a fetch with a stale leader epoch. The probe reads the current epoch from that same
 * broker and fetches with the one before, so a successful fetch is always a violation.
 */
export class EpochProbe {
  readonly name = 'P16 a fetch of an old epoch is refused';
  compared = 0;
  readonly #ports: Ports;
  readonly #brokers: readonly string[];

  constructor(ports: Ports, brokers: readonly string[]) {
    this.#ports = ports;
    this.#brokers = brokers;
    this.#pause();
  }

  #pause(): void {
    runAfter(this.#ports, PAUSE_MS, () => this.#probe());
  }

  #probe(): void {
    const { transport, clock, timers, random } = this.#ports;
    const broker = this.#brokers[random.integer(this.#brokers.length)]!;
    const options = { timeoutMs: CALL_MS, clock, timers };
    const request = { topics: [], topicIds: [], allTopics: true, createMissing: false, internal: false };
    call(transport, broker, methods.Admin.Metadata, request, options, (_error, response) => {
      const self = response?.brokers.find(({ host, port }) => `${host}:${port}` === broker)?.id;
      const led = response?.topics.flatMap((topic) =>
        topic.partitions.map((partition) => ({ ...partition, id: topic.id })),
      );
      const partition = led?.find(({ leader, leaderEpoch }) => leader === self && leaderEpoch > 0);
      if (partition === undefined) this.#pause();
      else this.#fetch(broker, partition);
    });
  }

  #fetch(broker: string, target: { id: Buffer; partition: number; leaderEpoch: number }): void {
    const { transport, clock, timers } = this.#ports;
    const options = { timeoutMs: CALL_MS, clock, timers, traffic: 'data' } as const;
    const position = { topicId: target.id, partition: target.partition, fetchOffset: 0, lastFetchedEpoch: NO_EPOCH };
    const partitions = [{ ...position, leaderEpoch: target.leaderEpoch - 1, maxBytes: 1000 }];
    const limits = { maxWaitMs: 0, minBytes: 0, maxBytes: 1000 };
    const fetchRequest = { correlation: 0, readCommitted: false, rack: '', ...limits, partitions };
    call(transport, broker, methods.Data.Fetch, fetchRequest, options, (_error, response) => {
      this.#pause();
      if (response === undefined) return;
      this.compared++;
      if (response.partitions[0]?.error !== 0) return;
      const what = `${broker} leads epoch ${target.leaderEpoch} of partition ${target.partition} but served a fetch of the previous epoch`;
      fail(this, what);
    });
  }
}
