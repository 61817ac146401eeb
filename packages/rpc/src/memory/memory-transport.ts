import type { MessageStream, Services, Transport } from '@moldau/core';
import { MemoryStream, type MemoryTime } from './memory-stream.ts';

/** The transports that serve in one process, by address. */
export type InProcessRegistry = Map<string, MemoryTransport>;

/** A Transport without sockets, for nodes in the same process. */
export class MemoryTransport implements Transport {
  readonly #registry: InProcessRegistry;
  readonly #time: MemoryTime;
  readonly #streams = new Set<MemoryStream>();
  #address = 'memory';
  #services: Services = new Map();
  #isClosed = false;

  constructor(registry: InProcessRegistry, time: MemoryTime) {
    this.#registry = registry;
    this.#time = time;
  }

  serve(address: string, services: Services): void {
    this.#address = address;
    this.#services = services;
    this.#registry.set(address, this);
  }

  open(address: string, method: string): MessageStream {
    const { clock, timers } = this.#time;
    const stream = new MemoryStream(this.#time, this.#streams);
    const server = this.#isClosed ? undefined : this.#registry.get(address);
    const accept = server === undefined ? undefined : server.#services.get(method);
    if (server === undefined) stream.break({ kind: 'unreachable', message: `no node is listening at ${address}` });
    else if (accept === undefined) stream.break({ kind: 'unimplemented', message: `${address} has no ${method}` });
    else {
      const serverEnd = new MemoryStream(this.#time, server.#streams, stream);
      timers.at(
        clock.now(),
        () => server.#isClosed || accept(serverEnd, { address: this.#address, localAddress: address }),
      );
    }
    return stream;
  }

  /** Breaks all incoming and outgoing streams. Later streams end as `unreachable`. */
  close(): void {
    this.#isClosed = true;
    if (this.#registry.get(this.#address) === this) this.#registry.delete(this.#address);
    for (const stream of this.#streams) stream.break({ kind: 'unavailable', message: 'the connection broke' });
  }
}
