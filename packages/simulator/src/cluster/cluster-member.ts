import type { NodeId } from '@moldau/core';
import type { MoldauNode } from '@moldau/server';
import type { Life } from '../kernel/life.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';

export interface RunningNode {
  readonly node: MoldauNode;
  readonly life: Life;
}

/** One machine of the cluster and the node that runs on it, if one does. */
export interface ClusterMember {
  readonly id: NodeId;
  readonly machine: SimulatedMachine;
  running: RunningNode | undefined;
  /** Nobody starts it before. */
  downUntil: number;
}
