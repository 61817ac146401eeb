import type { Cluster } from '@moldau/client';
import { Errors, type Offset, type Timestamp, type TopicId } from '@moldau/core';
import { decodeBatch, encodeBatch } from '@moldau/records';
import { expect } from 'vitest';
import type { Peer } from '../kit/protocol/peer.ts';
import { until } from '../kit/until.ts';

/** No timeout expires while the clock is stopped. */
const WAIT_MS = 30_000;

/** A topic with one partition that node 1 leads, used through the Kafka protocol with one request at a time. */
export class CountedTopic {
  readonly name: string;
  readonly #peer: Peer;
  readonly #topicId: TopicId;

  private constructor(name: string, peer: Peer, topicId: TopicId) {
    this.name = name;
    this.#peer = peer;
    this.#topicId = topicId;
  }

  /** Creates the topic and writes one record, so that its files exist. */
  static async create({ admin }: Cluster, peer: Peer, name: string, replicas: number[]): Promise<CountedTopic> {
    expect(await admin.createTopic({ name, assignment: [replicas] })).toMatchObject({ error: undefined });
    const topic = new CountedTopic(name, peer, await until(`node 1 knows ${name}`, () => peer.topicId(name)));
    await topic.produce(Buffer.alloc(1));
    return topic;
  }

  /** Produces with acks=all, and resolves to the offset. */
  async produce(value: Buffer): Promise<Offset> {
    const records = encodeBatch({ records: [{ timestamp: Date.now() as Timestamp, value }] });
    const topicData = [{ topicId: this.#topicId, partitionData: [{ index: 0, records }] }];
    const { responses } = await this.#peer.request('produce', { acks: -1, timeoutMs: WAIT_MS, topicData });
    const { errorCode, baseOffset } = responses[0]!.partitionResponses[0]!;
    expect(errorCode).toBe(Errors.NONE);
    return baseOffset as Offset;
  }

  /** Returns the values from `fetchOffset` to the end of the log. */
  async fetch(fetchOffset: Offset): Promise<unknown[]> {
    const topics = [
      { topicId: this.#topicId, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 2 ** 20 }] },
    ];
    const request = { maxWaitMs: WAIT_MS, minBytes: 1, topics, forgottenTopicsData: [] };
    const { responses } = await this.#peer.request('fetch', request);
    return decodeBatch(responses[0]!.partitions[0]!.records!).map(({ value }) => value);
  }
}
