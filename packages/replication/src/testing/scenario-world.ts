import type {
  Clock,
  Instant,
  MessageStream,
  Services,
  StreamEnd,
  StreamHandler,
  Timers,
  Timestamp,
  Transport,
} from '@moldau/core';

interface Event {
  readonly at: number;
  readonly node: ScenarioNode;
  readonly run: () => void;
}

/** Virtual time, processes and streams for scenario tests. One event queue makes every run deterministic. */
export class ScenarioWorld {
  now = 0;
  /** The number of messages sent on all streams. */
  messages = 0;
  #events: Event[] = [];
  readonly #listening = new Map<string, { readonly node: ScenarioNode; readonly services: Services }>();
  readonly #streams = new Set<ScenarioStream>();
  readonly #cuts = new Set<string>();

  /** Advances time by `ms` and runs all events that become due. */
  run(ms: number): void {
    const end = this.now + ms;
    for (let event = this.#take(end); event !== undefined; event = this.#take(end)) {
      this.now = Math.max(this.now, event.at);
      event.run();
    }
    this.now = end;
  }

  after(ms: number, node: ScenarioNode, run: () => void): Event {
    const event = { at: this.now + ms, node, run };
    const later = this.#events.findIndex(({ at }) => at > event.at);
    this.#events.splice(later < 0 ? this.#events.length : later, 0, event);
    return event;
  }

  cancel(event: Event): void {
    this.#events = this.#events.filter((other) => other !== event);
  }

  /** Serves `services` at the node's name. */
  listen(node: ScenarioNode, services: Services): void {
    this.#listening.set(node.name, { node, services });
  }

  /** Creates a network partition: breaks all streams between the two nodes and blocks new ones. */
  cut(one: ScenarioNode, other: ScenarioNode): void {
    this.#cuts.add(`${one.name} ${other.name}`).add(`${other.name} ${one.name}`);
    for (const stream of this.#streams) if (stream.node === one && stream.peer.node === other) stream.break();
    for (const stream of this.#streams) if (stream.node === other && stream.peer.node === one) stream.break();
  }

  heal(): void {
    this.#cuts.clear();
  }

  kill(node: ScenarioNode): void {
    node.alive = false;
    for (const stream of this.#streams) if (stream.node === node) stream.break();
  }

  connect(from: ScenarioNode, address: string, method: string): MessageStream {
    const target = this.#listening.get(address);
    const near = new ScenarioStream(this, from, true);
    const acceptor = target?.services.get(method);
    const reachable = target?.node.alive && !this.#cuts.has(`${from.name} ${address}`);
    if (target === undefined || acceptor === undefined || !reachable) {
      near.peer = near;
      near.break(target !== undefined && reachable ? 'unimplemented' : 'unreachable');
      return near;
    }
    const far = new ScenarioStream(this, target.node, false);
    near.peer = far;
    far.peer = near;
    this.#streams.add(near).add(far);
    this.after(1, target.node, () => acceptor(far, { address: from.name }));
    return near;
  }

  forget(stream: ScenarioStream): void {
    this.#streams.delete(stream);
  }

  #take(end: number): Event | undefined {
    this.#events = this.#events.filter(({ node }) => node.alive);
    const next = this.#events.findIndex(({ at, node }) => at <= end && !node.paused);
    return next < 0 ? undefined : this.#events.splice(next, 1)[0];
  }
}

/** One run of a process. A paused node handles its missed events in order when it resumes. */
export class ScenarioNode {
  readonly name: string;
  readonly world: ScenarioWorld;
  alive = true;
  paused = false;

  constructor(world: ScenarioWorld, name: string) {
    this.world = world;
    this.name = name;
  }

  readonly clock: Clock = { now: () => this.world.now as Instant, wall: () => this.world.now as Timestamp };

  readonly timers: Timers = {
    at: (deadline, callback) => {
      const event = this.world.after(Math.max(0, deadline - this.world.now), this, callback);
      return { cancel: () => this.world.cancel(event) };
    },
  };

  readonly transport: Transport = { open: (address, method) => this.world.connect(this, address, method) };
}

class ScenarioStream implements MessageStream {
  readonly node: ScenarioNode;
  peer!: ScenarioStream;
  readonly #world: ScenarioWorld;
  #handler: StreamHandler | undefined;
  #closed = false;

  readonly #isCaller: boolean;

  constructor(world: ScenarioWorld, node: ScenarioNode, isCaller: boolean) {
    this.#world = world;
    this.node = node;
    this.#isCaller = isCaller;
  }

  receive(handler: StreamHandler): void {
    this.#handler = handler;
  }

  send(bytes: Uint8Array): boolean {
    const copy = Buffer.from(bytes);
    this.#world.messages++;
    if (!this.#closed) this.#world.after(1, this.peer.node, () => this.peer.#take(copy));
    return true;
  }

  /** The caller half-closes and can still read. When the server side ends, the whole stream closes. */
  end(): void {
    if (this.#isCaller) {
      this.#world.after(1, this.peer.node, () => this.peer.#closed || this.peer.#handler?.ended?.());
      return;
    }
    this.#world.after(1, this.peer.node, () => this.peer.#close({ kind: 'ok' }));
    this.#world.after(1, this.node, () => this.#close({ kind: 'ok' }));
  }

  cancel(reason?: string): void {
    this.break(reason === undefined ? 'unavailable' : 'failed', reason);
  }

  /** Messages in flight in either direction are lost. */
  break(kind: Exclude<StreamEnd, { kind: 'ok' | 'cancelled' }>['kind'] = 'unavailable', message = 'broken'): void {
    const end: StreamEnd = { kind, message };
    for (const side of [this, this.peer]) {
      const handler = side.#handler;
      side.#world.after(0, side.node, () => side.#close(end));
      side.#handler = handler && { message: () => {}, closed: (reason) => handler.closed(reason) };
    }
  }

  pause(): void {}
  resume(): void {}

  #take(bytes: Buffer): void {
    if (!this.#closed) this.#handler?.message(bytes);
  }

  #close(end: StreamEnd): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#world.forget(this);
    this.#handler?.closed(end);
  }
}
