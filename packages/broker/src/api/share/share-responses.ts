import { type ErrorCode, Errors, type TopicId } from '@moldau/core';
import { groupSetting } from '@moldau/metadata';
import type { ShareError, ShareSession, TopicIdPartition } from '@moldau/share';
import type { ApiBroker } from '../api-broker.ts';
import type { LeaderHints } from '../records/leader-hints.ts';

const UNCHANGED_LEADER = { leaderId: 0, leaderEpoch: 0 };
const UNKNOWN_LEADER = { leaderId: -1, leaderEpoch: -1 };

/** The response to a ShareFetch or ShareAcknowledge that has failed as a whole. */
export function failedShareResponse(error: ShareError) {
  return { throttleTimeMs: 0, ...error, acquisitionLockTimeoutMs: 0, responses: [], nodeEndpoints: [] };
}

/** The fields of a successful response besides its partitions. Call it after the last `currentLeaderOf`. */
export function shareResponseHead({ image, configuration }: ApiBroker, { member }: ShareSession, leaders: LeaderHints) {
  const lockMs = groupSetting(image.configs, configuration, 'group.share.record.lock.duration.ms', member.groupId);
  const nodeEndpoints = leaders.nodeEndpoints ?? [];
  return { throttleTimeMs: 0, errorCode: Errors.NONE, acquisitionLockTimeoutMs: lockMs, nodeEndpoints };
}

/** Clients treat the error of an unknown group as a protocol violation, so it gets the code that Kafka uses. */
export function partitionErrorCode(error: ShareError | undefined): ErrorCode {
  if (error === undefined) return Errors.NONE;
  return error.errorCode === Errors.GROUP_ID_NOT_FOUND ? Errors.UNKNOWN_SERVER_ERROR : error.errorCode;
}

export function currentLeaderOf(leaders: LeaderHints, { topicId, partition }: TopicIdPartition, hasMoved: boolean) {
  if (!hasMoved) return UNCHANGED_LEADER;
  const hint = leaders.hintFor(Errors.NOT_LEADER_OR_FOLLOWER, { name: '', topicId }, partition);
  return hint.currentLeader ?? UNKNOWN_LEADER;
}

export function isNotLeader(error: ShareError | undefined): boolean {
  return error?.errorCode === Errors.NOT_LEADER_OR_FOLLOWER;
}

export function groupedByTopic<Entry extends { readonly topicId: TopicId }, Response>(
  entries: Iterable<Entry>,
  responseOf: (entry: Entry) => Response,
): { topicId: TopicId; partitions: Response[] }[] {
  const topics = Map.groupBy(entries, ({ topicId }) => topicId);
  return Array.from(topics, ([topicId, partitions]) => ({ topicId, partitions: partitions.map(responseOf) }));
}
