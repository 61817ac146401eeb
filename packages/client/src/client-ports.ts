import type { Clock, Offload, Random, Timers, Transport } from '@moldau/core';

/** What a client needs of the world. `connect` brings the real ones. */
export interface ClientPorts {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly random: Random;
  /** Salts passwords. Without it that holds the event loop for some milliseconds. */
  readonly offload?: Offload;
  /** Reports a configuration that works, but probably not as intended. */
  readonly warn?: (message: string) => void;
}
