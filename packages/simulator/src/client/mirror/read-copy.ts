import { Errors, type Random, type TopicPartition } from '@moldau/core';
import { brokerError, EARLIEST, type KafkaClient, listOffsets } from '@moldau/kafka-client';
import {
  batchBytes,
  decodeBatch,
  decodeControlRecord,
  isControl,
  isTransactional,
  lastOffset,
  nextOffset,
  producerIdOf,
  recordCountOf,
} from '@moldau/records';
import { fail } from '../../checks/violation.ts';

export interface CopyContents {
  /** The value of each record that a `read_committed` consumer gets, by offset. */
  readonly values: ReadonlyMap<number, string>;
  readonly endOffset: number;
}

/** Reads a partition up to its last stable offset, by the rules of Kafka's Java consumer. Throws a KafkaClientError. */
export async function readCopy(
  client: KafkaClient,
  target: TopicPartition,
  random: Random,
  fetchBytes: readonly number[] = [1, 1500],
): Promise<CopyContents> {
  const { topic, partition } = target;
  const values = new Map<number, string>();
  let [fetchOffset] = (await listOffsets(client, [target], EARLIEST)) as [number];
  const connection = await client.shared(client.leaderOf(topic, partition)!.address);
  for (;;) {
    const maxBytes = fetchBytes[Math.floor(random.next() * fetchBytes.length)]!;
    const topics = [{ topic, partitions: [{ partition, fetchOffset, partitionMaxBytes: maxBytes }] }];
    const request = { maxWaitMs: 0, minBytes: 0, maxBytes, isolationLevel: 1, topics };
    const result = (await connection.request('fetch', request, { maxVersion: 12 })).responses[0]!.partitions[0]!;
    // Retention may have passed the offset, and then the caller starts over.
    if (result.errorCode !== Errors.NONE) throw brokerError(Errors.LEADER_NOT_AVAILABLE, `cannot read ${topic}`);
    if (fetchOffset >= result.lastStableOffset) return { values, endOffset: fetchOffset };
    const records = result.records as Buffer;
    const aborted = [...(result.abortedTransactions ?? [])];
    const aborting = new Set<number>();
    let count = 0;
    for (let at = 0; at < records.length; at += batchBytes(records, at)) {
      const id = producerIdOf(records, at);
      while (aborted.length > 0 && aborted[0]!.firstOffset <= lastOffset(records, at))
        aborting.add(aborted.shift()!.producerId);
      if (isControl(records, at) && decodeControlRecord(records, at)?.type === 'abort') aborting.delete(id);
      const isHidden = isControl(records, at) || (isTransactional(records, at) && aborting.has(id));
      for (const { offset, value } of isHidden ? [] : decodeBatch(records, at))
        if (offset >= fetchOffset) values.set(offset, String(value));
      count += recordCountOf(records, at);
      fetchOffset = nextOffset(records, at);
    }
    if (count === 0 && records.length > 0 && fetchOffset < result.lastStableOffset) {
      const what = `${topic}-${partition} returned only empty batches before offset ${fetchOffset}`;
      fail('MI1 a consumer gets past fillers', what);
    }
  }
}
