import { Errors, NO_EPOCH, type Offset, onlyBuffers } from '@moldau/core';
import { decodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';
import type { PartitionFetchResult } from './delayed-fetch.ts';

/** The default of `fetch.gather.max.ms`. */
const GATHER_MS = 5;
const MiB = 2 ** 20;

/** A consumer that fetches again shortly after each response. A record's value is the time at which it was sent. */
class Reader {
  /** The latency of each record, and the number of responses that delivered them. */
  delays: number[] = [];
  responses = 0;
  error: number | undefined;
  next = 0 as Offset;
  readonly #cluster: ScenarioCluster;
  readonly #limits: { readonly maxWaitMs: number; readonly maxBytes: number };
  #fetch: { cancel(): void } | undefined;

  constructor(cluster: ScenarioCluster, { maxWaitMs = 500, maxBytes = MiB } = {}) {
    this.#cluster = cluster;
    this.#limits = { maxWaitMs, maxBytes };
    this.#send();
  }

  leave(): void {
    this.#fetch?.cancel();
  }

  #send(): void {
    const { registration, one } = this.#cluster;
    const epochs = { leaderEpoch: NO_EPOCH, lastFetchedEpoch: NO_EPOCH };
    const requested = { topicId: registration.topicId, partition: 0, fetchOffset: this.next, maxBytes: MiB, ...epochs };
    const request = { ...this.#limits, minBytes: 1, partitions: [requested] };
    this.#fetch = one.manager.fetch(request, ([result]) => this.#take(result!));
  }

  #take({ read }: PartitionFetchResult): void {
    const { world, one } = this.#cluster;
    if (read.kind === 'error') this.error = read.error;
    if (read.kind !== 'served') return;
    const records = onlyBuffers(read.batches).flatMap((batch) => decodeBatch(batch));
    expect(records.map(({ offset }) => offset)).toEqual(records.map((_, index) => this.next + index));
    this.delays.push(...records.map(({ value }) => world.now - Number(String(value))));
    this.next = read.next;
    this.responses++;
    world.after(0.25, one.node, () => this.#send());
  }
}

/** Lets the consumers read 100 records, one per millisecond, and then resets their counters. */
function followed(count: number, settings = {}) {
  const cluster = new ScenarioCluster({ brokers: 1, minInsyncReplicas: 1, settings });
  cluster.elect(1);
  const readers = Array.from({ length: count }, () => new Reader(cluster));
  const send = (records: number, { everyMs = 1, bytes = 0 } = {}) => {
    for (const reader of readers) Object.assign(reader, { delays: [], responses: 0 });
    for (let sent = 0; sent < records; sent++) {
      cluster.one.send(String(cluster.world.now).padEnd(bytes), 1);
      cluster.run(everyMs);
    }
    cluster.run(4 * GATHER_MS);
  };
  // The commit latency of a record.
  send(1);
  const [promptMs] = readers[0]!.delays;
  send(100);
  const heldMs = ({ delays }: Reader) => Math.max(...delays) - promptMs!;
  return { cluster, readers, send, heldMs };
}

test('under high fan-out, a fifth of the responses deliver all records within fetch.gather.max.ms', () => {
  const { readers, send, heldMs } = followed(6);
  send(100);
  for (const reader of readers) {
    expect(reader.delays).toHaveLength(100);
    expect(reader.responses).toBeLessThanOrEqual(100 / GATHER_MS + 1);
    expect(heldMs(reader)).toBeLessThanOrEqual(GATHER_MS + 0.25);
  }
});

test.each([
  ['five readers', 5, {}, {}],
  ['many consumers with fetch.gather.max.ms=0', 20, { 'fetch.gather.max.ms': 0 }, {}],
  ['many consumers whose records are rare', 20, {}, { everyMs: GATHER_MS + 1 }],
  ['many consumers whose responses are large', 6, {}, { bytes: MiB / 4 }],
])('responses are not delayed for %s', (_, count, settings, records) => {
  const { readers, send, heldMs } = followed(count, settings);
  send(10, records);
  expect(readers.map((reader) => [reader.delays.length, heldMs(reader)])).toEqual(readers.map(() => [10, 0]));
});

test('responses are immediate again when only one consumer is left', () => {
  const { readers, send, heldMs } = followed(20);
  for (const reader of readers.splice(1)) reader.leave();
  send(100);
  send(10);
  expect(heldMs(readers[0]!)).toBe(0);
});

test('a coalesced fetch waits no longer than its maxWaitMs', () => {
  const { cluster, readers, send, heldMs } = followed(20);
  readers.push(new Reader(cluster, { maxWaitMs: 2 }));
  cluster.run(20);
  send(100);
  expect(heldMs(readers.at(-1)!)).toBeLessThanOrEqual(2.25);
});

test('the fetch of a lagging consumer is not coalesced', () => {
  const { cluster } = followed(20);
  const late = new Reader(cluster, { maxBytes: 1 });
  cluster.run(10);
  expect(late.next).toBeGreaterThanOrEqual(40);
});

test('a coalesced fetch gets no response once canceled, and reports a lost leadership', () => {
  const { cluster } = followed(20);
  const [gone, staying] = [new Reader(cluster), new Reader(cluster)];
  expect([gone.responses, staying.responses]).toEqual([0, 0]);
  gone.leave();
  cluster.elect(-1);
  expect([gone.responses, gone.error]).toEqual([0, undefined]);
  expect([staying.responses, staying.error]).toEqual([0, Errors.NOT_LEADER_OR_FOLLOWER]);
});
