import type { BrokerEpoch, Clock, Timers, Transport } from '@moldau/core';
import { type BrokerRegistration, peerAddress } from '@moldau/metadata';
import { call, methods } from '@moldau/rpc';

export interface PeerPingsPorts {
  readonly transport: Transport;
  readonly clock: Clock;
  readonly timers: Timers;
}

/** Pings brokers on the peer port from which their followers fetch. Each broker has at most one ping in flight. */
export class PeerPings {
  readonly #ports: PeerPingsPorts;
  readonly #timeoutMs: number;
  readonly #reached: (broker: BrokerRegistration) => void;
  /** The broker epochs that have a ping in flight. */
  readonly #inFlight = new Set<BrokerEpoch>();

  constructor(ports: PeerPingsPorts, timeoutMs: number, reached: (broker: BrokerRegistration) => void) {
    this.#ports = ports;
    this.#timeoutMs = timeoutMs;
    this.#reached = reached;
  }

  send(broker: BrokerRegistration): void {
    const { transport, clock, timers } = this.#ports;
    const address = peerAddress(broker);
    if (address === undefined || this.#inFlight.has(broker.epoch)) return;
    this.#inFlight.add(broker.epoch);
    const options = { timeoutMs: this.#timeoutMs, clock, timers };
    call(transport, address, methods.Broker.Ping, {}, options, (error) => {
      this.#inFlight.delete(broker.epoch);
      // An older broker does not implement Ping, but its error response proves that it is reachable.
      if (error === undefined || error.kind === 'unimplemented') this.#reached(broker);
    });
  }
}
