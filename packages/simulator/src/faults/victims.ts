import type { ClusterImage } from '@moldau/metadata';
import type { MoldauNode } from '@moldau/server';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import type { SimulatedNetwork } from '../network/simulated-network.ts';
import type { FaultAtlas } from './fault-atlas.ts';

/** The metadata quorum, or a partition of the checked topic, of the pipeline's input, or of `__transaction_state`. */
export type Led = 'quorum' | 'partition' | 'input' | 'transactions';

/** A state that a fault is meant to bring about, but does not always. */
export type Effect = 'stale active broker' | 'stale leader' | 'snapshot restarted';

/** What faults are done to. */
export interface Victims {
  readonly machines: readonly SimulatedMachine[];
  /** Those of them that vote on metadata, and those that only hold records: either may be none. */
  readonly voters: readonly SimulatedMachine[];
  readonly others: readonly SimulatedMachine[];
  /** Where users run: never crashed, but not always understood. */
  readonly clients: readonly SimulatedMachine[];
  readonly network: SimulatedNetwork;
  readonly scheduler: Scheduler;
  readonly atlas: FaultAtlas;
  /** The committed metadata. */
  readonly image: ClusterImage;
  /** The node that runs on a machine, if one does. */
  nodeOn(machine: SimulatedMachine): MoldauNode | undefined;
  /** Counts an effect for the summary of the run. */
  observed(effect: Effect): void;
  /** The machine that leads the metadata quorum or a partition that is written to, if there is one. */
  leader(of: Led): SimulatedMachine | undefined;
  /** Starts the node of a machine that stands still. */
  start(machine: SimulatedMachine): void;
  /** Takes a machine down and gives it an empty disk; false where that would lose records for good. */
  replaceDisk(machine: SimulatedMachine): boolean;
  /** Lets the node of a machine leave in order and starts it again. */
  restart(machine: SimulatedMachine): void;
  /** Restarts all in order, each once the one before takes part again. Answers how to leave off. */
  restartAll(): () => void;
}

/** One kind of fault. Answers how to undo it, or undefined when there was nothing to do it to. */
export type Fault = (victims: Victims, random: SeededRandom, target: SimulatedMachine) => (() => void) | undefined;
