import { Errors, type Timestamp } from '@moldau/core';
import { decodeBatch, encodeBatch } from '@moldau/records';
import type { Admin, Topic } from './admin.ts';

const ALL = -1;
const TIMEOUT_MS = 5000;
const BYTES_MAX = 1024;

/**
 * Writes one record to each partition of some topics. It shows when all partitions are available, and later that they
 * kept the record.
 */
export class Probe {
  /** `performance.now()` at the first acknowledgement. */
  firstAt: number | undefined;
  readonly #admin: Admin;
  readonly #topics: readonly Topic[];
  readonly #id = crypto.randomUUID();
  /** The acknowledged offsets, by record value. */
  readonly #offsets = new Map<string, number>();

  constructor(admin: Admin, topics: readonly Topic[]) {
    this.#admin = admin;
    this.#topics = topics;
  }

  /** Resolves when each partition has acknowledged its record with `acks=all`. */
  write(): Promise<void> {
    return this.#onEveryPartition('acknowledges a record', async (leader, name, indexes) => {
      const partitionData = indexes.map((index) => {
        const value = Buffer.from(this.#value(name, index));
        return { index, records: encodeBatch({ records: [{ timestamp: Date.now() as Timestamp, value }] }) };
      });
      const request = { acks: ALL, timeoutMs: TIMEOUT_MS, topicData: [{ name, partitionData }] };
      const { responses } = await this.#admin.request('produce', request, leader);
      const taken = responses[0]!.partitionResponses.filter(({ errorCode }) => errorCode === Errors.NONE);
      if (taken.length > 0) this.firstAt ??= performance.now();
      for (const { index, baseOffset } of taken) this.#offsets.set(this.#value(name, index), baseOffset);
      return taken.map(({ index }) => index);
    });
  }

  /** Rejects unless each record is at its acknowledged offset. */
  async readBack(): Promise<void> {
    const wrong: string[] = [];
    await this.#onEveryPartition('returns its record', async (leader, topic, indexes) => {
      const partitions = indexes.map((partition) => {
        const fetchOffset = this.#offsets.get(this.#value(topic, partition))!;
        return { partition, fetchOffset, partitionMaxBytes: BYTES_MAX };
      });
      const request = { maxWaitMs: 0, minBytes: 0, topics: [{ topic, partitions }] };
      const { responses } = await this.#admin.request('fetch', request, leader);
      return responses[0]!.partitions.flatMap(({ partitionIndex, records }) => {
        const batches = Buffer.concat([records ?? []].flat());
        if (batches.length === 0) return [];
        const found = String(decodeBatch(batches)[0]?.value);
        if (found !== this.#value(topic, partitionIndex)) wrong.push(`${topic}-${partitionIndex}`);
        return partitionIndex;
      });
    });
    if (wrong.length > 0) throw new Error(`${wrong.length} records came back changed, first that of ${wrong[0]}`);
  }

  #value(topic: string, partition: number): string {
    return `${this.#id} ${topic} ${partition}`;
  }

  /** Calls `attempt` for each leader until it has returned every partition as done. */
  async #onEveryPartition(
    what: string,
    attempt: (leader: number, topic: string, partitions: number[]) => Promise<number[]>,
  ): Promise<void> {
    for (const topic of this.#topics) {
      const left = new Set(Array(topic.partitions).keys());
      await this.#admin.until(`each partition of ${topic.name} ${what}`, topic.partitions, async () => {
        const leaders = await this.#admin.leaders(topic);
        const led = [...Map.groupBy(left, (partition) => leaders[partition]!)].filter(([leader]) => leader > 0);
        const attempts = await Promise.allSettled(led.map(([leader, indexes]) => attempt(leader, topic.name, indexes)));
        for (const done of attempts.filter((done) => done.status === 'fulfilled'))
          for (const partition of done.value) left.delete(partition);
        for (const done of attempts) if (done.status === 'rejected') throw done.reason;
        return left.size === 0;
      });
    }
  }
}
