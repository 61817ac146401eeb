import type { LookupAddress } from 'node:dns';
import { lookup } from 'node:dns/promises';
import { isIP, type LookupFunction } from 'node:net';

type Addresses = readonly LookupAddress[];

/** A result stays cached for its lookup time multiplied by this factor, so a fast name server is queried almost every time. */
const CACHE_FACTOR = 6;
/** The default of Java's `networkaddress.cache.ttl`, which Kafka runs with. */
const CACHE_MAX_MS = 30_000;
const SLOW_CACHE_MS = 2000;
const HOSTS_MAX = 1000;

/**
 * Resolves host names for outgoing connections. A lookup cannot be canceled and occupies a thread of the pool that also flushes
 * files. So each name has at most one lookup in progress, which outlives the connection attempt that started it.
 */
export class HostResolver {
  readonly #lookup: (host: string) => Promise<Addresses>;
  readonly #now: () => number;
  readonly #pending = new Map<string, Promise<Addresses>>();
  readonly #results = new Map<string, { readonly addresses: Addresses; readonly expiresAt: number }>();

  constructor(
    lookupHost: (host: string) => Promise<Addresses> = (host) => lookup(host, { all: true }),
    now: () => number = () => performance.now(),
  ) {
    this.#lookup = lookupHost;
    this.#now = now;
  }

  /** Rejects with the error of `dns.lookup`. Failures are not cached. */
  resolve(host: string): Promise<Addresses> {
    const family = isIP(host);
    if (family !== 0) return Promise.resolve([{ address: host, family }]);
    const cached = this.#results.get(host);
    if (cached !== undefined && this.#now() < cached.expiresAt) return Promise.resolve(cached.addresses);
    const pending = this.#pending.get(host) ?? this.#query(host).finally(() => this.#pending.delete(host));
    this.#pending.set(host, pending);
    return pending;
  }

  /** Whether a lookup is in progress, or the last one took so long that its result stays cached for seconds. */
  isSlow(host: string): boolean {
    return this.#pending.has(host) || (this.#results.get(host)?.expiresAt ?? 0) - this.#now() > SLOW_CACHE_MS;
  }

  /**
   * The `lookup` option of a socket whose host was just resolved, by an earlier connection or by `resolve`. It returns
   * the last result even if that has expired, so the socket's own timeout does not include a lookup.
   */
  readonly lastResult: LookupFunction = (host, { all }, done) => {
    const last = this.#results.get(host)?.addresses;
    (last === undefined ? this.resolve(host) : Promise.resolve(last)).then(
      (addresses) => (all ? done(null, [...addresses]) : done(null, addresses[0]!.address, addresses[0]!.family)),
      (error) => done(error, []),
    );
  };

  async #query(host: string): Promise<Addresses> {
    const startedAt = this.#now();
    const addresses = await this.#lookup(host);
    const now = this.#now();
    this.#results.delete(host);
    this.#results.set(host, { addresses, expiresAt: now + Math.min(CACHE_FACTOR * (now - startedAt), CACHE_MAX_MS) });
    if (this.#results.size > HOSTS_MAX) this.#results.delete(this.#results.keys().next().value!);
    return addresses;
  }
}

/** Shared by all connections of the process, as the thread pool is. */
export const hostResolver = new HostResolver();
