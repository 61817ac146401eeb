import { Errors, type TopicPartition } from '@moldau/core';
import { brokerError, EARLIEST, type KafkaClient, KafkaClientError, listOffsets } from '@moldau/kafka-client';
import { baseOffset, nextOffset } from '@moldau/records';
import { type FetchedBatch, fetchedBatches } from './fetched-batches.ts';

/** Most scans end at their first batch, which a broker sends whatever its size. Each further fetch is larger. */
const FETCH_BYTES = { first: 4 * 1024, growth: 16, max: 1024 * 1024 };
const WAIT_MS = 100;
const WAITS_MAX = 100;
/** The last version of Fetch that names topics. */
export const FETCH_BY_NAME = 12;

/**
 * Yields the batches of a partition that overlap the offsets from `from` up to `end`, as far as the log still has them.
 * It throws a retriable error if an open transaction holds it up for ten seconds.
 */
export async function* scanLog(
  client: KafkaClient,
  where: TopicPartition,
  from: number,
  end: number,
  isolation: 'read_committed' | 'read_uncommitted',
): AsyncGenerator<FetchedBatch> {
  const what = `cannot read ${where.topic}-${where.partition}`;
  for (let offset = from, waits = 0, maxBytes = FETCH_BYTES.first; offset < end;) {
    const { fetched, isThrottled } = await fetchOne(
      client,
      where,
      { fetchOffset: offset, partitionMaxBytes: maxBytes },
      isolation,
      what,
    );
    if (fetched.errorCode === Errors.OFFSET_OUT_OF_RANGE) {
      const [logStart] = await listOffsets(client, [where], EARLIEST);
      if (logStart! <= offset) throw brokerError(fetched.errorCode, `${what} at offset ${offset}`);
      offset = logStart!;
      continue;
    }
    const { batches, problem } = fetchedBatches(fetched, offset);
    for (const batch of batches) {
      if (baseOffset(batch.bytes) >= end) return;
      offset = nextOffset(batch.bytes);
      yield batch;
    }
    maxBytes = Math.min(maxBytes * FETCH_BYTES.growth, FETCH_BYTES.max);
    if (batches.length > 0) continue;
    if (problem !== undefined) throw new KafkaClientError('malformed', `${what} at offset ${offset}: ${problem}`);
    const readable = isolation === 'read_committed' ? fetched.lastStableOffset : fetched.highWatermark;
    if (isThrottled) continue;
    const cause = readable <= offset ? 'a transaction is open there' : 'the broker returns no records';
    if (++waits > WAITS_MAX) throw new KafkaClientError('timeout', `${what} at offset ${offset}: ${cause}`);
    await client.sleep(WAIT_MS);
  }
}

async function fetchOne(
  client: KafkaClient,
  { topic, partition }: TopicPartition,
  range: { readonly fetchOffset: number; readonly partitionMaxBytes: number },
  isolation: string,
  what: string,
) {
  try {
    const leader = client.leaderOf(topic, partition);
    if (leader === undefined) throw brokerError(Errors.LEADER_NOT_AVAILABLE, what);
    const request = {
      maxWaitMs: 0,
      minBytes: 1,
      isolationLevel: isolation === 'read_committed' ? 1 : 0,
      wantsCompaction: true, // Otherwise Moldau leaves out empty batches.
      topics: [{ topic, partitions: [{ partition, ...range }] }],
    };
    const connection = await client.shared(leader.address);
    const response = await connection.request('fetch', request, { maxVersion: FETCH_BY_NAME });
    const isThrottled = response.throttleTimeMs > 0;
    const fetched = response.responses[0]?.partitions[0] ?? (isThrottled ? NOTHING : undefined);
    const code = response.errorCode || (fetched?.errorCode ?? Errors.UNKNOWN_SERVER_ERROR);
    if (code !== Errors.NONE && code !== Errors.OFFSET_OUT_OF_RANGE) throw brokerError(code, what);
    return { fetched: fetched!, isThrottled };
  } catch (error) {
    // The next attempt needs the current leader.
    if (error instanceof KafkaClientError && error.retriable) await client.metadata([topic]);
    throw error;
  }
}

/** A broker that throttles a Fetch request responds without partitions. */
const NOTHING = {
  errorCode: Errors.NONE,
  records: null,
  abortedTransactions: null,
  lastStableOffset: -1,
  highWatermark: -1,
} as const;
