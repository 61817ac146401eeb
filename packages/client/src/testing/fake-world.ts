import type { Instant, MessageStream, Random, Services, StreamEnd, StreamHandler, Timestamp, Uuid } from '@moldau/core';
import type { ClientPorts } from '../client-ports.ts';

interface Event {
  readonly at: number;
  readonly run: () => void;
}

const LATENCY_MS = 0.5;
const WAIT_MAX_MS = 600_000;
const MICROTASKS = 16;

/** A deterministic clock, random source and network for a client and its fake brokers, all in one process. */
export class FakeWorld {
  readonly ports: ClientPorts;
  readonly #events: Event[] = [];
  readonly #listeners = new Map<string, Services>();
  readonly #streams = new Set<FakeStream>();
  #now = 0;
  #uuids = 0;
  #state: number;

  constructor(seed = 1) {
    this.#state = seed * 2 + 1;
    const random: Random = {
      next: () => this.chance(),
      integer: (bound) => Math.floor(this.chance() * bound),
      bytes: (length) => Buffer.from(Array.from({ length }, () => this.chance() * 256)),
      uuid: () => `uuid-${String(++this.#uuids).padStart(17, '0')}` as Uuid,
    };
    this.ports = {
      random,
      clock: { now: () => this.#now as Instant, wall: () => (1_700_000_000_000 + Math.floor(this.#now)) as Timestamp },
      timers: { at: (deadline, callback) => this.#at(deadline, callback) },
      transport: { open: (address, method) => this.#open(address, method) },
    };
  }

  get now(): number {
    return this.#now;
  }

  /** The number of streams that clients have open. */
  get openStreams(): number {
    return this.#streams.size;
  }

  /** Mulberry32. */
  chance(): number {
    this.#state = (this.#state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.#state ^ (this.#state >>> 15), 1 | this.#state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  after(ms: number, run: () => void): { cancel(): void } {
    return this.#at(this.#now + ms, run);
  }

  /** Advances virtual time event by event, running promise callbacks in between, until the condition holds. */
  async until(condition: () => boolean): Promise<void> {
    const limit = this.#now + WAIT_MAX_MS;
    for (;;) {
      for (let i = 0; i < MICROTASKS; i++) await undefined;
      if (condition()) return;
      const next = this.#events.shift();
      if (next === undefined || next.at > limit)
        throw new Error(`the condition did not hold after ${Math.round(this.#now)} ms`);
      this.#now = Math.max(this.#now, next.at);
      next.run();
    }
  }

  /** Advances virtual time until the promise settles. */
  async settle<Value>(promise: Promise<Value>): Promise<Value> {
    let settled = false;
    const note = () => {
      settled = true;
    };
    promise.then(note, note);
    await this.until(() => settled);
    return promise;
  }

  sleep(ms: number): Promise<void> {
    const end = this.#now + ms;
    this.after(ms, () => {});
    return this.until(() => this.#now >= end);
  }

  listen(address: string, services: Services): void {
    this.#listeners.set(address, services);
  }

  /** Stops listening, and breaks the address's streams. Requests in flight may or may not be processed, at random. */
  closeListener(address: string): void {
    this.#listeners.delete(address);
    for (const stream of this.#streams) if (stream.address === address) stream.break();
  }

  forget(stream: FakeStream): void {
    this.#streams.delete(stream);
  }

  #at(at: number, run: () => void): { cancel(): void } {
    const event = { at, run };
    const index = this.#events.findLastIndex((other) => other.at <= at);
    this.#events.splice(index + 1, 0, event);
    return {
      cancel: () => {
        const position = this.#events.indexOf(event);
        if (position >= 0) this.#events.splice(position, 1);
      },
    };
  }

  #open(address: string, method: string): MessageStream {
    const [client, server] = [new FakeStream(this, address, 'client'), new FakeStream(this, address, 'server')];
    client.peer = server;
    server.peer = client;
    const services = this.#listeners.get(address);
    const accept = services?.get(method);
    if (accept === undefined)
      this.after(LATENCY_MS, () => client.break(services === undefined ? 'unreachable' : 'unimplemented'));
    else {
      this.#streams.add(client);
      accept(server, { address: 'client:1' });
    }
    return client;
  }
}

/** One side of a stream. */
export class FakeStream implements MessageStream {
  readonly address: string;
  peer!: FakeStream;
  readonly #world: FakeWorld;
  readonly #side: 'client' | 'server';
  readonly #inbox: (() => void)[] = [];
  #handler: StreamHandler | undefined;
  #paused = false;
  #over = false;
  #ended = false;

  constructor(world: FakeWorld, address: string, side: 'client' | 'server') {
    this.#world = world;
    this.address = address;
    this.#side = side;
  }

  receive(handler: StreamHandler): void {
    this.#handler = handler;
    this.#deliverSoon();
  }

  send(bytes: Uint8Array): boolean {
    const copy = Buffer.from(bytes);
    if (!this.#over && !this.#ended) this.#sendToPeer((peer) => peer.#handler?.message(copy));
    return true;
  }

  end(): void {
    if (this.#ended || this.#over) return;
    this.#ended = true;
    if (this.#side === 'client') return this.#sendToPeer((peer) => peer.#handler?.ended?.());
    this.#sendToPeer((peer) => peer.#close({ kind: 'ok' }));
    this.#world.after(0, () => this.#close({ kind: 'ok' }));
  }

  cancel(): void {
    this.#world.after(0, () => this.#close({ kind: 'cancelled' }));
    this.#sendToPeer((peer) => peer.#close({ kind: 'cancelled' }));
  }

  pause(): void {
    this.#paused = true;
  }

  resume(): void {
    this.#paused = false;
    this.#deliverSoon();
  }

  /** Breaks the stream. The server may still receive the messages that were in flight. */
  break(kind: 'unavailable' | 'unreachable' | 'unimplemented' = 'unavailable'): void {
    const end: StreamEnd = { kind, message: 'the connection broke' };
    this.#world.after(LATENCY_MS, () => this.#close(end));
    if (this.#world.chance() < 0.5) this.peer.#close(end);
    else this.#world.after(2 * LATENCY_MS, () => this.peer.#close(end));
  }

  #sendToPeer(event: (peer: FakeStream) => void): void {
    const { peer } = this;
    this.#world.after(LATENCY_MS, () => {
      peer.#inbox.push(() => event(peer));
      peer.#deliver();
    });
  }

  #deliverSoon(): void {
    this.#world.after(0, () => this.#deliver());
  }

  #deliver(): void {
    while (!this.#paused && !this.#over && this.#handler !== undefined && this.#inbox.length > 0)
      this.#inbox.shift()!();
  }

  #close(end: StreamEnd): void {
    if (this.#over) return;
    this.#over = true;
    this.#world.forget(this);
    this.#handler?.closed(end);
  }
}
