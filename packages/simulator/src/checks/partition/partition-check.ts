import type { LeaderEpoch, NodeId, Offset } from '@moldau/core';
import type { Partition } from '@moldau/replication';
import type { Log } from '@moldau/storage';
import type { RunningNode } from '../../cluster/cluster-member.ts';
import type { SimulatedMachine } from '../../machine/simulated-machine.ts';
import type { ObservedLog } from '../observed-log.ts';
import type { StoredSegment } from '../stored-batches.ts';
import type { Commit } from './commit.ts';

/** A replica during one run of its broker's process, as the checks see it. */
export interface Replica {
  readonly node: NodeId;
  readonly machine: SimulatedMachine;
  readonly running: RunningNode;
  readonly partition: Partition;
  readonly log: ObservedLog;
  /** The state that the log keeps in memory besides its batches. */
  readonly memory: Pick<
    Log,
    'startOffset' | 'segmentsEndOffset' | 'epochAt' | 'producers' | 'segments' | 'generation' | 'cleaned'
  >;
  /** The increases of the high watermark that have not been checked yet. */
  readonly commits: Commit[];
  /** The high watermark, the flushed offset and the log start offset at the previous inspection. */
  highWatermark: Offset;
  flushedOffset: Offset;
  startOffset: Offset;
  /** The leader epoch in which it leads, or undefined if it is not the leader. */
  leads: LeaderEpoch | undefined;
}

/** The replicas of the partition by node id. A restart replaces the node's entry. */
export type Replicas = ReadonlyMap<NodeId, Replica>;

/** An invariant of partition replication. Each method returns a description of the violation, if there is one. */
export interface PartitionCheck {
  readonly name: string;
  /** The number of comparisons made. */
  readonly compared: number;
  /** The invariant holds only for topics that flush records before committing them. */
  readonly needsFlush?: true;
  /** The check calls `log.batchAt`, so the monitor must keep the partition's batches. */
  readonly needsBatches?: true;
  /** Called when the replica has changed. `replica.log` is up to date, but `replica.highWatermark` is the old value. */
  changed?(replica: Replica): string | undefined;
  /** Called after every event of the leader's process, so it must be cheap. */
  leading?(leader: Replica, replicas: Replicas): string | undefined;
  /** Called when the replica becomes leader. `stored` is its log on disk, which may differ from the log in memory. */
  elected?(leader: Replica, epoch: LeaderEpoch, stored: readonly StoredSegment[]): string | undefined;
  /** Called when the high watermark has increased. The state of `leader` may be newer than `commit`. */
  committed?(leader: Replica, commit: Commit, replicas: Replicas): string | undefined;
}
