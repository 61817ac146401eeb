import type { MemoryBudget, NodeId, Uuid } from '@moldau/core';
import type { MoldauNode } from '@moldau/server';
import type { Incarnation } from '../kernel/incarnation.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';

export interface RunningNode {
  readonly node: MoldauNode;
  readonly incarnation: Incarnation;
  readonly memory: MemoryBudget;
}

/** One machine of the cluster and the node that runs on it, if one does. */
export interface ClusterMember {
  readonly id: NodeId;
  readonly machine: SimulatedMachine;
  running: RunningNode | undefined;
  /** The node is not started before this time. */
  downUntil: number;
  /** A spare has not joined yet. A lost machine never starts again. */
  presence: 'present' | 'spare' | 'lost';
  /** The id of its data directory, once a node has started on it. */
  directoryId: Uuid | undefined;
  peerPort: number;
  /** Whether its next start supports `operations.version`. */
  isUpgraded: boolean;
}
