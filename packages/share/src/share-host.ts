import type { ShareOperation, ShareResult } from '@moldau/coordinator';
import type {
  Clock,
  Configuration,
  DeadlineScheduler,
  ErrorCode,
  Logger,
  MemoryBudget,
  NodeId,
  Random,
  StoppedParts,
  Timers,
  TopicId,
  Transport,
} from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { ReplicaManager } from '@moldau/replication';

/** What share groups need from their broker. */
export interface ShareHost {
  readonly nodeId: NodeId;
  /** The current metadata. It is updated in place. */
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly replicas: Pick<ReplicaManager, 'partition' | 'append' | 'confirmEnd'>;
  readonly groups: ShareCoordinators;
  readonly scheduler: DeadlineScheduler;
  readonly clock: Clock;
  readonly random: Random;
  readonly timers: Timers;
  readonly transport: Transport;
  readonly logger: Logger;
  readonly memory: Pick<MemoryBudget, 'responses'>;
  readonly stoppedParts: StoppedParts;
  /** Calls `done` when `image` has all that is committed now, or if no controller responds and `mayGiveUp` agrees. */
  whenMetadataIsCurrent(done: () => void, mayGiveUp: () => boolean): { cancel(): void };
  /** Creates a topic that accepts dead letters. `done` receives why it failed, if it did. */
  createDeadLetterTopic(name: string, done: (failure?: string) => void): void;
}

export interface ShareCoordinators {
  /** False until the cluster has `__consumer_offsets`, and so before its first group. */
  exist(): boolean;
  /** Queries this broker's coordinator for a group's topics. `done` receives undefined if that fails. */
  topicsOf(groupId: string, done: (topics: readonly TopicId[] | undefined) => void): void;
  /** The broker that coordinates the group, or NO_LEADER. */
  coordinatorOf(groupId: string): NodeId;
  /** Submits a call to this broker's coordinator. After an error code, the call may still take effect. */
  storeState(
    groupId: string,
    operations: readonly ShareOperation[],
    done: (reply: readonly ShareResult[] | ErrorCode) => void,
  ): void;
}
