import { backoffDelay, type ClientConfiguration, type Instant, instantAfter, type Random } from '@moldau/core';
import type { BrokerLink, Connected } from './broker-link.ts';
import type { ConnectionEffect } from './broker-streams.ts';

export interface BrokerConnectionsOptions<Link> {
  readonly configuration: ClientConfiguration;
  readonly random: Pick<Random, 'next'>;
  readonly make: (connected: Connected) => Link;
  /** Opens or cancels a stream. */
  readonly emit: (effect: ConnectionEffect) => void;
  /** Called when a connection has ended. Its in-flight requests will get no response. */
  readonly lost: (link: Link) => void;
  /**
   * Whether a response on this connection still matters. False if all its requests were retried elsewhere or given up.
   */
  readonly isAwaited: (link: Link) => boolean;
  readonly wakeAt: (at: Instant) => void;
}

/**
 * A failure this long after the last backoff counts as the first one again. Normally a response resets the count, but a
 * producer with `acks=0` gets no responses.
 */
const BACKOFF_RESET_MS = 10_000;
/**
 * Replaces `request.timeout.ms` in `checkSilence` for a connection whose responses no longer matter. It is closed early
 * because TCP may be in a long retransmission backoff, which would delay new requests if that broker became a leader
 * again.
 */
const UNAWAITED_MS = 3000;

/** Keeps one connection per broker. It connects on demand, with exponential backoff after failures. */
export class BrokerConnections<Link extends BrokerLink> {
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

  /** Returns the connection with this id, or undefined if it has ended. */
  get(connection: number): Link | undefined {
    for (const link of this.#links.values()) if (link.connection === connection) return link;
    return undefined;
  }

  /**
   * Returns the connection to a broker, and opens it if needed. Undefined if the address is unknown, or during the
   * backoff.
   */
  to(node: number, address: string | undefined, now: Instant): Link | undefined {
    if (address === undefined) return undefined;
    const existing = this.#links.get(node);
    if (existing?.address === address) return existing;
    if (existing !== undefined) this.#disconnect(existing, now);
    const until = this.#failures.get(node)?.until;
    if (until !== undefined && now < until) {
      this.#options.wakeAt(until);
      return undefined;
    }
    const link = this.#options.make({ connection: ++this.#lastConnection, node, address });
    this.#links.set(node, link);
    this.#options.emit({ type: 'connect', connection: link.connection, address });
    return link;
  }

  markHealthy({ node }: Link): void {
    this.#failures.delete(node);
  }

  /** Called when the stream has ended. `broken` is false only if both sides closed it normally. */
  ended(link: Link, broken: boolean, now: Instant): void {
    this.#links.delete(link.node);
    if (broken || link.waitingSince !== undefined) this.#failed(link, now);
    this.#options.lost(link);
  }

  /**
   * Returns true if a broker has not responded for `silenceMs`, so that it may no longer be the leader. Also closes the
   * connections that stay silent for another `request.timeout.ms`.
   */
  checkSilence(silenceMs: number, now: Instant): boolean {
    const { configuration, isAwaited, wakeAt } = this.#options;
    let silent = false;
    for (const link of [...this.#links.values()]) {
      const since = link.waitingSince;
      if (since === undefined) continue;
      const silentAt = instantAfter(since, silenceMs);
      const timeoutMs = configuration['request.timeout.ms'];
      const isUnawaited = now >= silentAt && !isAwaited(link);
      const deadAt = instantAfter(silentAt, isUnawaited ? Math.min(UNAWAITED_MS, timeoutMs) : timeoutMs);
      if (now >= deadAt) this.#disconnect(link, now);
      else wakeAt(now >= silentAt ? deadAt : silentAt);
      silent ||= now >= silentAt;
    }
    return silent;
  }

  #disconnect(link: Link, now: Instant): void {
    this.#options.emit({ type: 'disconnect', connection: link.connection });
    this.ended(link, true, now);
  }

  #failed({ node }: Link, now: Instant): void {
    const { configuration, random } = this.#options;
    const previous = this.#failures.get(node);
    const count = previous !== undefined && now < previous.until + BACKOFF_RESET_MS ? previous.count + 1 : 1;
    const { 'reconnect.backoff.ms': initialMs, 'reconnect.backoff.max.ms': maxMs } = configuration;
    const until = instantAfter(now, backoffDelay({ initialMs, maxMs }, count, random));
    this.#failures.set(node, { count, until });
  }
}
