import type { NodeId } from '@moldau/core';
import type { ActorState } from '../actor-states.ts';
import type { BrokerEvent, BrokerOutput, BrokerView, Metadata } from './broker-events.ts';
import type { ControllerEvent, ControllerOutput, ControllerView } from './controller-actor.ts';
import type { ReplicaRecord } from './tiny-log.ts';

export type BrokerState = ActorState<BrokerEvent, BrokerOutput, BrokerView>;
export type ControllerState = ActorState<ControllerEvent, ControllerOutput, ControllerView>;

/** A temporary condition that impairs a running broker. */
export type Impairment =
  /** It receives nothing from the controller. */
  | 'missing metadata'
  /** The controller receives nothing from it. */
  | 'missing heartbeats'
  /** It cannot reach the leader. */
  | 'cut off'
  /** Its disk is stalled. */
  | 'slow';

export interface Broker {
  readonly id: NodeId;
  /** Undefined while the broker is down. */
  readonly actor: BrokerState | undefined;
  /** The contents of its disk while it is down, or undefined if they are corrupt. */
  readonly disk: readonly ReplicaRecord[] | undefined;
  /** The metadata batches that it has not received yet. */
  readonly pending: readonly Metadata[];
  readonly impairments: readonly Impairment[];
}

/** A delayed message, which may arrive at any time or never. Its response is dropped. */
export interface Late {
  readonly to: NodeId | 'controller';
  readonly message: BrokerOutput;
}

/** Three brokers with one partition, the controller, and the history that the invariants refer to. */
export interface ReplicationState {
  readonly controller: ControllerState;
  readonly brokers: readonly Broker[];
  readonly late: readonly Late[];
  /** Every record that was visible to consumers or acknowledged. */
  readonly committed: readonly ReplicaRecord[];
  readonly appended: number;
  /** The number of data losses so far: corrupt disks and, with `log.durability=page-cache`, power losses. */
  readonly losses: number;
  readonly broken: string | undefined;
}
