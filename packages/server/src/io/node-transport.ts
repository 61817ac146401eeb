import type { Logger, MessageStream, Services, Traffic, Transport } from '@moldau/core';
import { MemoryTransport, type Neighbours } from '@moldau/rpc';
import { NetworkTransport, type NetworkTransportOptions } from '@moldau/rpc/grpc';

/**
 * How a node reaches the others. In a cluster within one process control traffic stays in memory: its many small calls would
 * take a quarter of the start. Records are copied over the network there too.
 */
export class NodeTransport implements Transport {
  readonly #network: NetworkTransport;
  readonly #memory: MemoryTransport | undefined;

  constructor(options: NetworkTransportOptions & { readonly logger: Logger }, neighbours: Neighbours | undefined) {
    const told = new Map<string, string>(); // it tries again and again
    const turnedAway = (address: string, why: string) => {
      if (told.get(address) !== why) options.logger.warn(`${address} refuses this node: ${why}`);
      told.set(address, why);
    };
    this.#network = new NetworkTransport({ ...options, turnedAway });
    this.#memory = neighbours && new MemoryTransport(neighbours, options);
  }

  open(address: string, method: string, traffic: Traffic): MessageStream {
    if (traffic === 'control' && this.#memory !== undefined) return this.#memory.open(address, method);
    return this.#network.open(address, method, traffic);
  }

  cut(...rule: Parameters<NetworkTransport['cut']>): void {
    this.#network.cut(...rule);
  }

  serveNeighbours(address: string, services: Services): void {
    this.#memory?.serve(address, services);
  }

  /** Breaks all streams; later ones end as `unreachable`. */
  close(): void {
    this.#network.close();
    this.#memory?.close();
  }
}
