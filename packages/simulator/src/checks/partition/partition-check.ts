import type { LeaderEpoch, NodeId, Offset } from '@moldau/core';
import type { Partition } from '@moldau/replication';
import type { Log } from '@moldau/storage';
import type { RunningNode } from '../../cluster/cluster-member.ts';
import type { SimulatedMachine } from '../../machine/simulated-machine.ts';
import type { ObservedLog } from '../observed-log.ts';
import type { StoredSegment } from '../stored-batches.ts';
import type { Commit } from './commit.ts';

/** One life of a replica, as the checks see it. */
export interface Replica {
  readonly node: NodeId;
  readonly machine: SimulatedMachine;
  readonly running: RunningNode;
  readonly partition: Partition;
  readonly log: ObservedLog;
  /** What the log remembers beside its batches. */
  readonly memory: Pick<
    Log,
    'startOffset' | 'writtenOffset' | 'epochAt' | 'producers' | 'segments' | 'generation' | 'cleaned'
  >;
  /** Not judged yet. */
  readonly commits: Commit[];
  /** As last seen. */
  highWatermark: Offset;
  flushedOffset: Offset;
  /** The epoch it leads; undefined while it does not. */
  leads: LeaderEpoch | undefined;
}

/** The last life of each node that has the partition. */
export type Replicas = ReadonlyMap<NodeId, Replica>;

/** A property of a partition's replication. Each method answers what is wrong, if anything is. */
export interface PartitionCheck {
  readonly name: string;
  /** How many comparisons it made. */
  readonly compared: number;
  /** Holds only where records are flushed before they are committed. */
  readonly needsFlush?: true;
  /** Something about the replica is other than before; `log` is up to date and `highWatermark` still what it was. */
  changed?(replica: Replica): string | undefined;
  /** After every event of a leader's life: cheap only. */
  leading?(leader: Replica, replicas: Replicas): string | undefined;
  /** `stored` is its log as the disk has it, which may be ahead of the log or behind. */
  elected?(leader: Replica, epoch: LeaderEpoch, stored: readonly StoredSegment[]): string | undefined;
  /** The leader's high watermark rose; since then `leader` may have gone on. */
  committed?(leader: Replica, commit: Commit, replicas: Replicas): string | undefined;
}
