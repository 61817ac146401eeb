import type { LeaderEpoch, NodeId, Offset } from '@moldau/core';
import type { Partition } from '@moldau/replication';
import type { Log } from '@moldau/storage';
import type { RunningNode } from '../../cluster/cluster-member.ts';
import type { SimulatedMachine } from '../../machine/simulated-machine.ts';
import type { ObservedLog } from '../observed-log.ts';
import type { StoredSegment } from '../stored-batches.ts';
import type { Commit } from './commit.ts';

/** One incarnation of a replica, as the checks see it. */
export interface Replica {
  readonly node: NodeId;
  readonly machine: SimulatedMachine;
  readonly running: RunningNode;
  readonly partition: Partition;
  readonly log: ObservedLog;
  /** The state that the log keeps in memory besides its batches. */
  readonly memory: Pick<
    Log,
    'startOffset' | 'writtenOffset' | 'epochAt' | 'producers' | 'segments' | 'generation' | 'cleaned'
  >;
  /** The commits that are not checked yet. */
  readonly commits: Commit[];
  /** The value at the previous inspection. */
  highWatermark: Offset;
  flushedOffset: Offset;
  /** The leader epoch in which it leads, or undefined if it is not the leader. */
  leads: LeaderEpoch | undefined;
}

/** The latest incarnation of each replica of the partition. */
export type Replicas = ReadonlyMap<NodeId, Replica>;

/** An invariant of partition replication. Each method returns a description of the violation, if there is one. */
export interface PartitionCheck {
  readonly name: string;
  /** The number of comparisons made. */
  readonly compared: number;
  /** The invariant holds only for topics that flush records before committing them. */
  readonly needsFlush?: true;
  /** Called when the replica has changed. `log` is up to date, and `highWatermark` still has its previous value. */
  changed?(replica: Replica): string | undefined;
  /** Called after every event of the leader's process, so it must be cheap. */
  leading?(leader: Replica, replicas: Replicas): string | undefined;
  /** `stored` is the log as it is on disk, which may be ahead of or behind the log in memory. */
  elected?(leader: Replica, epoch: LeaderEpoch, stored: readonly StoredSegment[]): string | undefined;
  /** Called when the high watermark has increased. The state of `leader` may be newer than `commit`. */
  committed?(leader: Replica, commit: Commit, replicas: Replicas): string | undefined;
}
