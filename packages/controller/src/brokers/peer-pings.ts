import type { BrokerEpoch, Clock, Timers, Transport } from '@moldau/core';
import { type BrokerRegistration, peerAddress } from '@moldau/metadata';
import { call, methods } from '@moldau/rpc';

export interface PeerPingsPorts {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
}

/** Asks brokers for a sign of life where their followers fetch; each of them one question at a time. */
export class PeerPings {
  readonly #ports: PeerPingsPorts;
  readonly #timeoutMs: number;
  readonly #reached: (broker: BrokerRegistration) => void;
  /** Incarnations that owe an answer. */
  readonly #asked = new Set<BrokerEpoch>();

  constructor(ports: PeerPingsPorts, timeoutMs: number, reached: (broker: BrokerRegistration) => void) {
    this.#ports = ports;
    this.#timeoutMs = timeoutMs;
    this.#reached = reached;
  }

  send(broker: BrokerRegistration): void {
    const { transport, clock, timers } = this.#ports;
    const address = peerAddress(broker);
    if (address === undefined || this.#asked.has(broker.epoch)) return;
    this.#asked.add(broker.epoch);
    const options = { timeoutMs: this.#timeoutMs, clock, timers };
    call(transport, address, methods.Broker.Ping, {}, options, (error) => {
      this.#asked.delete(broker.epoch);
      // Who does not know the question, being of an older version, has heard it.
      if (error === undefined || error.kind === 'unimplemented') this.#reached(broker);
    });
  }
}
