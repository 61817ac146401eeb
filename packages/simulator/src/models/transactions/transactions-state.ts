import type { ActorState } from '../actor-states.ts';
import type { CoordinatorEvent, CoordinatorView } from './coordinator-actor.ts';
import type { PartitionEvent, PartitionView } from './partition-actor.ts';
import type { Client } from './transaction-client.ts';
import type { Message } from './transaction-messages.ts';

export type CoordinatorState = ActorState<CoordinatorEvent, Message, CoordinatorView>;
export type PartitionState = ActorState<PartitionEvent, Message, PartitionView>;

export interface TransactionsState {
  /** All coordinators so far. The last one leads. */
  readonly coordinators: readonly CoordinatorState[];
  readonly partitions: readonly PartitionState[];
  readonly clients: readonly Client[];
  /** The messages that arrive next, in this order. */
  readonly due: readonly Message[];
  /** Delayed messages, which may arrive at any time or never. */
  readonly late: readonly Message[];
  /** The one-time faults that have happened. */
  readonly pastFaults: readonly string[];
}
