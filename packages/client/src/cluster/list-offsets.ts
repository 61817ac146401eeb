import { MoldauError, mistakenTime, type Timestamp } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { OffsetResult } from '../admin/admin-contract.ts';
import { partitionError } from '../admin/admin-responses.ts';
import type { StartingPoint, TopicPartition } from '../record.ts';
import type { LeaderCallOptions, LeaderCalls } from './leader-calls.ts';

type Place = Exclude<StartingPoint, { readonly offset: number }>;

const NOWHERE = { offset: -1, timestamp: -1, leaderEpoch: -1 };

/** Offsets of places and times, by the leaders of the partitions; in the order asked. */
export async function listOffsets(
  leaders: LeaderCalls,
  questions: readonly (TopicPartition & { readonly at: Place })[],
  readCommitted: boolean,
  options: LeaderCallOptions,
): Promise<OffsetResult[]> {
  const now = leaders.wall;
  const toRequest = (asked: typeof questions) => ({
    readCommitted,
    partitions: asked.map(({ topic, partition, at }) => ({ topic, partition, timestamp: timestampOf(at, now) })),
  });
  const answers = await leaders.call(methods.Admin.ListOffsets, questions, toRequest, options);
  return answers.map((answer) => ({ ...NOWHERE, ...answer, error: partitionError(answer, leaders) }));
}

/** Times below zero are places. Throws INVALID_TIMESTAMP for seconds and the like. */
function timestampOf(at: Place, now: Timestamp): number {
  if (at === 'end') return -1;
  if (at === 'beginning') return -2;
  const hint = mistakenTime(at.timestamp, now);
  if (hint !== undefined) throw new MoldauError('INVALID_TIMESTAMP', 'a search by time', { hint });
  return Math.max(Math.trunc(at.timestamp), 0);
}
