import type { AnyProducerRecord, ConsumerRecord, Offset, Timestamp, TopicPartition } from '@moldau/client';
import { partitionOfKey } from '@moldau/client/internal';
import { getOrCreate, invalidCall, partitionName } from '@moldau/core';

/** The topics of a test driver. Every topic exists, and keeps all its records. */
export class MemoryTopics {
  readonly #partitionsOf: (topic: string) => number;
  readonly #byTopic = new Map<string, ConsumerRecord[]>();
  readonly #byPartition = new Map<string, ConsumerRecord[]>();

  constructor(partitionsOf: (topic: string) => number) {
    this.#partitionsOf = partitionsOf;
  }

  /** The records of all partitions, in the order in which they were written. */
  all(topic: string): ConsumerRecord[] {
    return getOrCreate(this.#byTopic, topic, () => []);
  }

  log(partition: TopicPartition): ConsumerRecord[] {
    return getOrCreate(this.#byPartition, partitionName(partition), () => []);
  }

  append(record: AnyProducerRecord, now: number): void {
    const { topic, key = null, value, headers = [], timestamp = now } = record;
    const count = this.#partitionsOf(topic);
    const { partition = key === null ? this.all(topic).length % count : partitionOfKey(key, count) } = record;
    if (!Number.isInteger(partition) || partition < 0 || partition >= count)
      throw invalidCall(`${topic} has no partition ${partition}`, { hint: 'pass `partitions` to testDriver()' });
    const log = this.log({ topic, partition });
    const copy = (content: AnyProducerRecord['value']) => (content === null ? null : Buffer.from(content));
    log.push({
      topic,
      partition,
      offset: log.length as Offset,
      timestamp: Math.trunc(timestamp) as Timestamp,
      leaderEpoch: 0,
      key: copy(key),
      value: copy(value),
      headers: headers.map(([name, content]) => [name, copy(content)]),
    });
    this.all(topic).push(log.at(-1)!);
  }
}
