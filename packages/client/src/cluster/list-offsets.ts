import { MoldauError, mistakenTime, type Timestamp } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { OffsetResult } from '../admin/admin-contract.ts';
import { partitionError } from '../admin/admin-responses.ts';
import type { StartingPoint, TopicPartition } from '../record.ts';
import type { LeaderCallOptions, LeaderCalls } from './leader-calls.ts';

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
  return results.map((result) => ({ ...NOT_FOUND, ...result, error: partitionError(result, leaders) }));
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
