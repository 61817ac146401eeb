import { getOrCreate, type Services, type Traffic, type Transport } from '@moldau/core';
import type { Incarnation } from '../kernel/incarnation.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { type Latency, Link } from './link.ts';
import { KAFKA_METHOD } from './simulated-socket.ts';
import { type Interceptor, SimulatedStream } from './simulated-stream.ts';

export interface NetworkOptions {
  readonly latency: Latency;
  /** The speed of each link. It is unlimited by default. */
  readonly bytesPerSecond?: number;
  /** The bytes that a stream buffers before `send` returns false. */
  readonly creditBytes: number;
  /** How long a silent connection stays open. A shorter cut only delays messages. */
  readonly silenceMs: readonly [shortest: number, longest: number];
  /** The probability that messages still in flight on a broken connection get an extra delay, and its maximum. */
  readonly zombies: { readonly chance: number; readonly lateMs: number };
}

export const ORDINARY_NETWORK: NetworkOptions = {
  latency: [0.1, 2],
  creditBytes: 256 * 1024,
  silenceMs: [2000, 8000],
  zombies: { chance: 0.5, lateMs: 5000 },
};

interface Listener {
  readonly incarnation: Incarnation;
  readonly services: Services;
  readonly isAccepting: () => boolean;
}

/** The client sides of all streams between two processes for one kind of traffic. They break together. */
interface Connection {
  readonly client: Incarnation;
  readonly server: Incarnation;
  readonly streams: Set<SimulatedStream>;
}

/** The network between the machines. A process has the name of its machine, and an address is `machine:port`. */
export class SimulatedNetwork {
  readonly #scheduler: Scheduler;
  readonly #random: SeededRandom;
  readonly #options: NetworkOptions;
  readonly #links = new Map<string, Link>();
  readonly #listeners = new Map<string, Listener>();
  readonly #connections = new Map<string, Connection>();
  #interceptors: readonly Interceptor[] = [];
  readonly #intercept: Interceptor = (sender, bytes) => {
    let delayMs = 0;
    for (const interceptor of this.#interceptors) delayMs += interceptor(sender, bytes);
    return delayMs;
  };

  constructor(scheduler: Scheduler, random: SeededRandom, options: NetworkOptions = ORDINARY_NETWORK) {
    this.#scheduler = scheduler;
    this.#random = random;
    this.#options = options;
  }

  /**
   * Serves on a port of the process's machine until the process ends. While `isAccepting` returns false, each new
   * connection is closed before a byte is read.
   */
  listen(incarnation: Incarnation, port: number, services: Services, isAccepting = () => true): void {
    this.#listeners.set(`${incarnation.name}:${port}`, { incarnation, services, isAccepting });
  }

  isListening(incarnation: Incarnation): boolean {
    return this.#listeners.values().some((listener) => listener.incarnation === incarnation);
  }

  /** Returns undefined while a fault affects the traffic between these machines, and otherwise the resets so far. */
  resetsAmong(names: readonly string[]): number | undefined {
    const links = names.flatMap((from) => names.map((to) => this.link(from, to)));
    const isFaulty = (link: Link) => !link.whole || link.isSlowed || link.throughput.limitedUntil > this.#scheduler.now;
    if (this.#interceptors.length > 0 || links.some(isFaulty)) return undefined;
    return links.reduce((sum, link) => sum + link.resets, 0);
  }

  transport(incarnation: Incarnation): Transport {
    return { open: (address, method, traffic) => this.#open(incarnation, address, method, traffic) };
  }

  link(from: string, to: string): Link {
    const key = `${from}>${to}`;
    const { bytesPerSecond } = this.#options;
    const latency = from === to ? ([0.01, 0.1] as const) : this.#options.latency;
    return getOrCreate(this.#links, key, () => new Link(from, to, latency, this.#random.fork(key), bytesPerSecond));
  }

  /** Cuts the link in one direction. */
  cut(from: string, to: string): void {
    const link = this.link(from, to);
    if (!link.whole) return;
    link.cut(this.#scheduler.now);
    const { cuts } = link;
    // bounded: a pair
    this.#scheduler.after(this.#random.between(...this.#options.silenceMs), this.#scheduler.world, 'silence', () => {
      if (!link.whole && link.cuts === cuts) this.breakConnections(from, to);
    });
  }

  /** Shows every message to `interceptor` until the returned function is called. */
  intercept(interceptor: Interceptor): () => void {
    this.#interceptors = [...this.#interceptors, interceptor];
    return () => {
      this.#interceptors = this.#interceptors.filter((other) => other !== interceptor);
    };
  }

  heal(): void {
    for (const link of this.#links.values()) if (!link.whole) link.heal();
  }

  /** Resets every connection between two machines, and returns how many there were. */
  breakConnections(one: string, other: string): number {
    let broken = 0;
    this.link(one, other).resets++;
    for (const { client, server, streams } of this.#connections.values()) {
      const between = client.name === one ? server.name === other : client.name === other && server.name === one;
      if (!between || streams.size === 0) continue;
      broken++;
      this.#break(streams, 0);
    }
    return broken;
  }

  /**
   * Breaks the connections of a dead process. Peers notice a process crash at once, and a power loss only after a
   * timeout.
   */
  ended(incarnation: Incarnation, how: 'process' | 'power'): void {
    for (const [address, listener] of this.#listeners)
      if (listener.incarnation === incarnation) this.#listeners.delete(address);
    for (const [key, { client, server, streams }] of this.#connections) {
      if (client !== incarnation && server !== incarnation) continue;
      this.#break(streams, how === 'power' ? this.#random.between(...this.#options.silenceMs) : 0); // bounded: a pair
      this.#connections.delete(key);
    }
  }

  #break(streams: Set<SimulatedStream>, noticeMs: number): void {
    const { chance, lateMs } = this.#options.zombies;
    const delays = () => ({ survivorsMs: this.#random.chance(chance) ? this.#random.next() * lateMs : 0, noticeMs });
    for (const stream of [...streams]) stream.sever(this.#random, delays);
  }

  #open(incarnation: Incarnation, address: string, method: string, traffic: Traffic): SimulatedStream {
    const machine = address.slice(0, address.lastIndexOf(':'));
    const there = this.link(incarnation.name, machine);
    const back = this.link(machine, incarnation.name);
    const listener = this.#listeners.get(address);
    const streams =
      listener === undefined ? undefined : this.#connection(incarnation, listener.incarnation, traffic).streams;
    const finished = () => void streams?.delete(client);
    const side = { incarnation, method, creditBytes: this.#options.creditBytes, finished, intercept: this.#intercept };
    const client: SimulatedStream = new SimulatedStream(this.#scheduler, { ...side, role: 'client', link: there });
    const arrival = this.#scheduler.now + there.delay();
    const unreachable = (message: string, waitMs: number) =>
      client.closeAt(Math.max(arrival, this.#scheduler.now) + waitMs, { kind: 'unreachable', message });
    if (listener === undefined) {
      if (there.whole && back.whole) unreachable(`${address}: connection refused`, back.delay());
      else unreachable(`${address} does not respond`, this.#options.silenceMs[0]);
      return client;
    }
    streams?.add(client);
    const accept = () => {
      if (client.closed) return;
      if (there.cutAt <= arrival || !back.whole)
        return unreachable(`${address} does not respond`, this.#options.silenceMs[0]);
      if (!listener.isAccepting()) {
        // A Kafka client has connected by then, whereas a gRPC client still waits for the HTTP/2 handshake.
        const kind = method.startsWith(KAFKA_METHOD) ? 'unavailable' : 'unreachable';
        return client.closeAt(this.#scheduler.now + back.delay(), {
          kind,
          message: `${address} closed the connection`,
        });
      }
      const acceptor = listener.services.get(method);
      if (acceptor === undefined) {
        client.closeAt(this.#scheduler.now + back.delay(), { kind: 'unimplemented', message: method });
        return;
      }
      const server = new SimulatedStream(this.#scheduler, {
        ...side,
        incarnation: listener.incarnation,
        role: 'server',
        link: back,
      });
      client.connect(server, () => acceptor(server, { address: `${incarnation.name}:0` }));
    };
    this.#scheduler.at(arrival, listener.incarnation, `${method} opened by ${incarnation.name}`, accept);
    return client;
  }

  #connection(client: Incarnation, server: Incarnation, traffic: Traffic): Connection {
    const key = `${client.number} ${server.number} ${traffic}`;
    return getOrCreate(this.#connections, key, () => ({ client, server, streams: new Set() }));
  }
}
