import type { MessageStream, Services, Transport } from '@moldau/core';
import { MemoryStream, type MemoryTime } from './memory-stream.ts';

/** Those who serve in one process, by address. */
export type Neighbours = Map<string, MemoryTransport>;

/** The streams of one node to its neighbours, and theirs to it, without sockets. */
export class MemoryTransport implements Transport {
  readonly #neighbours: Neighbours;
  readonly #time: MemoryTime;
  readonly #streams = new Set<MemoryStream>();
  #address = 'memory';
  #services: Services = new Map();
  #isClosed = false;

  constructor(neighbours: Neighbours, time: MemoryTime) {
    this.#neighbours = neighbours;
    this.#time = time;
  }

  serve(address: string, services: Services): void {
    this.#address = address;
    this.#services = services;
    this.#neighbours.set(address, this);
  }

  open(address: string, method: string): MessageStream {
    const { clock, timers } = this.#time;
    const stream = new MemoryStream(this.#time, this.#streams);
    const server = this.#isClosed ? undefined : this.#neighbours.get(address);
    const accept = server === undefined ? undefined : server.#services.get(method);
    if (server === undefined) stream.break({ kind: 'unreachable', message: `nobody serves at ${address}` });
    else if (accept === undefined) stream.break({ kind: 'unimplemented', message: `${address} has no ${method}` });
    else {
      const far = new MemoryStream(this.#time, server.#streams, stream);
      timers.at(clock.now(), () => server.#isClosed || accept(far, { address: this.#address, localAddress: address }));
    }
    return stream;
  }

  /** Breaks all streams, both ways; later ones end as `unreachable`. */
  close(): void {
    this.#isClosed = true;
    if (this.#neighbours.get(this.#address) === this) this.#neighbours.delete(this.#address);
    for (const stream of this.#streams) stream.break({ kind: 'unavailable', message: 'the connection broke' });
  }
}
