import type { ErrorCode, LeaderEpoch, Offset, Timestamp, TopicConfiguration } from '@moldau/core';
import type { ClusterImage, RemotePointer } from '@moldau/metadata';
import type { FollowerReport } from '../leader/replica-progress.ts';
import type { EpochEnd, LogRead } from '../replica-log.ts';

export interface TimedOffset {
  readonly offset: Offset;
  readonly timestamp: Timestamp;
  readonly leaderEpoch: LeaderEpoch;
}

/** The part of a tiered partition that is in the object store, as one replica sees it. `@moldau/tiering` implements it. */
export interface RemoteLog {
  /** The log start offset that clients and followers get. The log's own `startOffset` is the local start. */
  readonly startOffset: Offset;
  /** Undefined until a leader has committed one. */
  readonly pointer: RemotePointer | undefined;
  /** What this replica, as the leader, has yet to upload although it is due. */
  readonly lag: { readonly bytes: number; readonly ms: number };
  /**
   * Reads below the local start. It never waits: records that are not downloaded yet give an empty result, and the
   * partition's watchers are notified when they have arrived (TS6).
   */
  read(from: Offset, maxBytes: number, atLeastOne: boolean, isCommitted: boolean): LogRead;
  /** Covers the local log too. Returns OFFSET_NOT_AVAILABLE, or a worse error, while it needs a manifest. */
  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd | ErrorCode;
  /** Covers the local log too. Returns NO_EPOCH if it would need a manifest that is not in memory. */
  epochAt(offset: Offset): LeaderEpoch;
  /** Covers the local log too. */
  offsetForTimestamp(timestamp: Timestamp | 'largest', done: (error: ErrorCode, found?: TimedOffset) => void): void;
  /** On the leader: whether the follower cannot continue from the local log, and must restart at the remote end. */
  hasLeftBehind(follower: Pick<FollowerReport, 'logStartOffset' | 'logEndOffset' | 'lastFetchedEpoch'>): boolean;
  /** On a follower that the leader has left behind: restarts at the remote end, as soon as the metadata shows it. */
  skipToRemoteEnd(): void;
  /** On the leader: commits a higher log start offset. */
  raiseStartOffset(offset: Offset): void;
}

/** A tiered log deletes and compacts nothing by itself, because it does not know what is uploaded (TS1). */
export function withoutOwnCleanup(
  settings: TopicConfiguration,
  image: ClusterImage,
  topicName: string,
): TopicConfiguration {
  const topic = image.remote.topics.size === 0 ? undefined : image.topicNamed(topicName);
  if (topic === undefined || !image.remote.topics.has(topic.id)) return settings;
  return { ...settings, 'cleanup.policy': [] };
}
