import { Errors, MoldauError, mistakenTime, partitionName, type Timestamp } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { OffsetResult } from '../admin/admin-contract.ts';
import { partitionError, publicFields, silentLeaderError } from '../admin/admin-responses.ts';
import type { StartingPoint, TopicPartition } from '../record.ts';
import type { LeaderCallOptions, LeaderCalls, PartitionResult } from './leader-calls.ts';

type OffsetSpec = Exclude<StartingPoint, { readonly offset: number }>;

type OffsetQueries = readonly (TopicPartition & { readonly at: OffsetSpec })[];

const NOT_FOUND = { offset: -1, timestamp: -1, leaderEpoch: -1, topicId: Buffer.alloc(0) };

/** Sends ListOffsets to the partitions' leaders. The results are in the order of the queries. */
export async function listOffsets(
  leaders: LeaderCalls,
  queries: OffsetQueries,
  readCommitted: boolean,
  options: LeaderCallOptions,
): Promise<OffsetResult[]> {
  const results = await listOffsetsWithTopicIds(leaders, queries, readCommitted, options);
  return results.map(({ topicId: _, ...result }) => result);
}

/** Like `listOffsets`, with the id of the topic that each offset belongs to. It is empty if the broker reports none. */
export async function listOffsetsWithTopicIds(
  leaders: LeaderCalls,
  queries: OffsetQueries,
  readCommitted: boolean,
  options: LeaderCallOptions,
): Promise<(OffsetResult & { readonly topicId: Buffer })[]> {
  const now = leaders.wall;
  const toRequest = (leaderQueries: typeof queries) => ({
    readCommitted,
    partitions: leaderQueries.map(({ topic, partition, at }) => ({
      topic,
      partition,
      timestamp: timestampOf(at, now),
    })),
  });
  const results = await leaders.call(methods.Admin.ListOffsets, queries, toRequest, options);
  return results.map((result, index) => {
    const isSearch = typeof queries[index]!.at === 'object';
    const error = (isSearch ? searchError(result) : undefined) ?? partitionError(result, leaders);
    return { ...NOT_FOUND, ...publicFields(result), error };
  });
}

/** A search by time may read from the object store, so its failure need not be one of the leader. */
function searchError(result: PartitionResult): MoldauError | undefined {
  const hint =
    'a search by time in a tiered topic needs the object store, so run moldau storage status and moldau doctor';
  if (result.isLeaderSilent) return silentLeaderError(partitionName(result), hint);
  if (result.error !== Errors.KAFKA_STORAGE_ERROR) return undefined;
  const what = `the leader of ${partitionName(result)} cannot read its disk or the object store`;
  return new MoldauError('KAFKA_STORAGE_ERROR', what, { hint, isLocal: true });
}

/**
 * Returns the timestamp to send: ListOffsets uses -1 for the log end and -2 for the log start. Throws INVALID_TIMESTAMP
 * for a time that seems to be in a unit other than milliseconds.
 */
function timestampOf(at: OffsetSpec, now: Timestamp): number {
  if (at === 'end') return -1;
  if (at === 'beginning') return -2;
  const hint = mistakenTime(at.timestamp, now);
  if (hint !== undefined) throw new MoldauError('INVALID_TIMESTAMP', 'an offset lookup by timestamp', { hint });
  return Math.max(Math.trunc(at.timestamp), 0);
}
