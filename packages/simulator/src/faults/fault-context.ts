import type { ClusterImage, MirrorFaultReason } from '@moldau/metadata';
import type { MoldauNode } from '@moldau/server';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import type { NodeCopy } from '../cluster/node-copy.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import type { SimulatedNetwork } from '../network/simulated-network.ts';
import type { SimulatedStore } from '../store/simulated-store.ts';
import type { DiskFaultPolicy } from './disk-fault-policy.ts';

/**
 * Selects a leader: that of the metadata quorum, or of a partition of the main test topic (`partition`), of the
 * exactly-once pipeline's input topic (`input`), or of `__transaction_state` (`transactions`).
 */
export type Led = 'quorum' | 'partition' | 'input' | 'transactions';

/** A state that a fault is meant to bring about, but does not always. */
export type Effect =
  | 'stale active broker'
  | 'stale leader'
  | 'snapshot restarted'
  | 'machine lost'
  | 'majority lost'
  | 'crash in a voter change'
  | 'crash in a move'
  | 'failure in a move'
  | 'replica moved'
  | 'directory replaced'
  | 'replica offline'
  | 'hung directory offline'
  | 'stop in an upload'
  | 'start at the remote end'
  | 'deletions in a full store'
  | `restore ${'after a drill' | 'killed' | 'by id' | 'fails with the store' | 'outlasts failures'}`
  | `restore ${'waits for' | 'skips'} a partition`
  | `redrive ${'completed' | 'interrupted' | 'killed' | 'denied' | 'of a selection'}`
  | `worker ${'paused' | 'at its rate limit'}`
  | 'offline replica released'
  | 'response lost'
  | `life: ${'promoted' | 'compacted' | 'tiered' | 'tiered in a cleaning pass' | 'restored' | 'grown'}`
  | `life: ${'grown after its restore' | 'created again' | 'created again in a transaction'}`
  | `decommission ${'finished' | 'interrupted'}`
  | 'data loss declined'
  | 'last copy given up'
  | 'move to a small disk'
  | 'disk enlarged'
  | `clone ${'runs' | 'halted' | 'did not start'}`
  | 'replaced directory returned'
  | 'client resumed'
  | `task ${'restored' | 'found its state file'}`
  | 'stale write to a sink'
  | 'copy finished'
  | `mirror ${MirrorFaultReason | 'reset' | 'cut' | 'verified' | 'found unequal' | 'command killed'}`
  | `mirror ${'promotion previewed' | 'promoted' | 'failed over' | 'producer moved over' | 'read by a group'}`
  | `mirror ${'emptied' | 'adopted' | 'resynced' | 'resync moved a group' | 'failed back'}`;

/** The cluster as faults see it. */
export interface FaultContext {
  readonly members: readonly ClusterMember[];
  readonly machines: readonly SimulatedMachine[];
  /** The machines that vote in the metadata quorum, and those that are only brokers. `others` may be empty. */
  readonly voters: readonly SimulatedMachine[];
  readonly others: readonly SimulatedMachine[];
  /** The client machines. Faults crash only those that they have added, but may pause them and cut their links. */
  readonly clients: readonly SimulatedMachine[];
  readonly network: SimulatedNetwork;
  readonly store: SimulatedStore;
  readonly scheduler: Scheduler;
  readonly diskPolicy: DiskFaultPolicy;
  /** The committed metadata. */
  readonly image: ClusterImage;
  /** Adds a client machine to the network. */
  addClient(): SimulatedMachine;
  /** The node that runs on a machine, if one does. */
  nodeOn(machine: SimulatedMachine): MoldauNode | undefined;
  /** Counts an effect for the summary of the run. */
  observed(effect: Effect): void;
  /** Returns the machine that currently leads the quorum or a partition of the given kind, if there is one. */
  leader(of: Led): SimulatedMachine | undefined;
  /** Starts the node of a machine that is down. */
  start(machine: SimulatedMachine): void;
  /** Prevents every start of the machine. The returned function ends that, and starts it. */
  keepDown(machine: SimulatedMachine): () => void;
  /** Copies the member's disk to a new machine, whose name is its address. */
  copyOf(member: ClusterMember, name: string): NodeCopy;
  /** Stops a machine and empties its disk, or one log directory. Returns false if the cluster is not healthy enough. */
  replaceDisk(machine: SimulatedMachine, directory?: string): boolean;
  /** Powers a machine off, for good if the cluster can do without it. Returns false if that is not possible now. */
  loseMachine(machine: SimulatedMachine): boolean;
  /** Starts a spare machine. */
  join(spare: ClusterMember): void;
  /** Sends SIGTERM: the node waits until stopping is safe, shuts down, and is started again. */
  terminate(machine: SimulatedMachine): void;
  /** Shuts the node down gracefully and starts it again. */
  restart(machine: SimulatedMachine): void;
  /** Starts a rolling restart, and returns a function that cancels it. */
  restartAll(): () => void;
}

/** Injects one kind of fault. Returns a function that undoes it, or undefined if the fault is not applicable. */
export type Fault = (context: FaultContext, random: SeededRandom, target: SimulatedMachine) => (() => void) | undefined;
