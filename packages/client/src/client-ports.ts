import type { Clock, Offload, Random, Timers, Transport } from '@moldau/core';
import type { ClientLogger } from './client-logger.ts';

/** @internal Over Kafka's protocol, a member has another id at its coordinator, which only its own transport knows. */
export interface MemberIds {
  /** Resolves to that id, or to undefined if the member must not commit in a transaction (KT8). */
  idForTransaction?(group: string, memberId: string): Promise<string | undefined>;
}

/** @internal The I/O interfaces of a client. `connect` supplies the real ones, and the simulator supplies its own. */
export interface ClientPorts {
  /** Opens streams to brokers. */
  readonly transport: Transport & MemberIds;
  /** Whether the transport sends Kafka's protocol, so that the brokers may lack what only Moldau guarantees. */
  readonly isKafka?: boolean;
  /** Replaces the interval in which idle offsets and transactional ids are renewed, so that short simulations do it. */
  readonly renewalIntervalMs?: number;
  /** Provides monotonic time and wall-clock time. */
  readonly clock: Clock;
  /** Schedules timeouts and retries. */
  readonly timers: Timers;
  /** Provides member ids, salts and random partition choices. */
  readonly random: Random;
  /** Hashes SCRAM passwords off the event loop. Without it, hashing blocks the event loop for some milliseconds. */
  readonly offload?: Offload;
  /** Reports a configuration that works, but probably not as intended. */
  readonly warn?: (message: string) => void;
  /** Receives the client's log. Its methods must not throw. */
  readonly log?: ClientLogger;
}
