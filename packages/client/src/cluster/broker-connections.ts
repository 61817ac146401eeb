import type { ClientConfiguration, Instant } from '@moldau/core';

export interface Connected {
  /** Names one stream for ever: what a former one still says is told apart. */
  readonly connection: number;
  readonly node: number;
  readonly address: string;
}

export interface BrokerLinkState extends Connected {
  /** When the oldest request without an answer was sent. */
  readonly waitsSince: Instant | undefined;
}

export interface BrokerConnectionsOptions<Link> {
  readonly configuration: ClientConfiguration;
  readonly make: (connected: Connected) => Link;
  readonly connect: (connection: number, address: string) => void;
  readonly disconnect: (connection: number) => void;
  /** What was asked on it has no answer, and will get none. */
  readonly lost: (link: Link) => void;
  /** False when all its open requests were retried at another leader or given up, so no response on it matters. */
  readonly isAwaited: (link: Link) => boolean;
  readonly wakeAt: (at: Instant) => void;
}

/** A connection that held for so long has worked, also where no answer was wanted. */
const PROVEN_MS = 10_000;
/**
 * A connection on which no response is awaited is closed after this much more silence. It may be deep in TCP's retransmission
 * backoff, and would hold up all requests until `request.timeout.ms` if that broker became a leader again.
 */
const UNAWAITED_MS = 3000;

/** One connection to each broker, made when it is needed, and after a failure not before a pause. */
export class BrokerConnections<Link extends BrokerLinkState> {
  readonly #options: BrokerConnectionsOptions<Link>;
  readonly #links = new Map<number, Link>();
  readonly #failures = new Map<number, { readonly count: number; readonly until: Instant }>();
  #lastConnection = 0;

  constructor(options: BrokerConnectionsOptions<Link>) {
    this.#options = options;
  }

  [Symbol.iterator](): IterableIterator<Link> {
    return this.#links.values();
  }

  /** Undefined for one that is over. */
  get(connection: number): Link | undefined {
    for (const link of this.#links.values()) if (link.connection === connection) return link;
    return undefined;
  }

  /** The connection to a broker. Undefined while nobody knows its address, or right after a failure. */
  to(node: number, address: string | undefined, now: Instant): Link | undefined {
    if (address === undefined) return undefined;
    const present = this.#links.get(node);
    if (present?.address === address) return present;
    if (present !== undefined) this.#hangUp(present, now);
    const until = this.#failures.get(node)?.until;
    if (until !== undefined && now < until) {
      this.#options.wakeAt(until);
      return undefined;
    }
    const link = this.#options.make({ connection: ++this.#lastConnection, node, address });
    this.#links.set(node, link);
    this.#options.connect(link.connection, address);
    return link;
  }

  worked({ node }: Link): void {
    this.#failures.delete(node);
  }

  /** Its stream has ended; `broken` unless both sides were done. */
  ended(link: Link, broken: boolean, now: Instant): void {
    this.#links.delete(link.node);
    if (broken || link.waitsSince !== undefined) this.#failed(link, now);
    this.#options.lost(link);
  }

  /** True when a broker keeps silent for so long that it may lead no more. One that says nothing at all is hung up on. */
  areSilent(silenceMs: number, now: Instant): boolean {
    const { configuration, isAwaited, wakeAt } = this.#options;
    let silent = false;
    for (const link of [...this.#links.values()]) {
      const since = link.waitsSince;
      if (since === undefined) continue;
      const silentAt = (since + silenceMs) as Instant;
      const timeoutMs = configuration['request.timeout.ms'];
      const isUnawaited = now >= silentAt && !isAwaited(link);
      const deadAt = (silentAt + (isUnawaited ? Math.min(UNAWAITED_MS, timeoutMs) : timeoutMs)) as Instant;
      if (now >= deadAt) this.#hangUp(link, now);
      else wakeAt(now >= silentAt ? deadAt : silentAt);
      silent ||= now >= silentAt;
    }
    return silent;
  }

  #hangUp(link: Link, now: Instant): void {
    this.#options.disconnect(link.connection);
    this.ended(link, true, now);
  }

  #failed({ node }: Link, now: Instant): void {
    const { configuration } = this.#options;
    const former = this.#failures.get(node);
    const count = former !== undefined && now < former.until + PROVEN_MS ? former.count + 1 : 1;
    const pause = configuration['reconnect.backoff.ms'] * 2 ** (count - 1);
    const until = (now + Math.min(pause, configuration['reconnect.backoff.max.ms'])) as Instant;
    this.#failures.set(node, { count, until });
  }
}
