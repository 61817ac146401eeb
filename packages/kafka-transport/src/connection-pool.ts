import { getOrCreate, type Instant, runAfter, type StreamEnd, type Timer, within } from '@moldau/core';
import {
  KafkaClient,
  KafkaClientError,
  type KafkaClientPorts,
  type KafkaClientSettings,
  type KafkaConnection,
} from '@moldau/kafka-client';
import { StreamFailure } from './local-stream.ts';

/** A failure of a connection that a retry is unlikely to fix. */
export interface ConnectionFault {
  readonly address: string;
  readonly kind: 'tls' | 'sasl' | 'cluster-id' | 'protocol';
  readonly message: string;
}

export interface PoolOptions {
  readonly settings: KafkaClientSettings;
  /** An unused connection closes after this long. */
  readonly idleMs: number;
  readonly onFault?: ((fault: ConnectionFault) => void) | undefined;
  /** Called when no connection could be made, which includes a TLS handshake that the broker has ended. */
  readonly onUnreachable?: ((address: string) => void) | undefined;
}

/** The use of one connection. End it once, with either method. */
export interface Lease {
  /** Rejects with a StreamFailure, and then nothing has been sent. */
  readonly connection: Promise<KafkaConnection>;
  /** Returns the connection to the pool. Call it only when all requests have their responses. */
  release(): void;
  /** Closes the connection of an exclusive lease, which fails its requests. */
  discard(): void;
}

/**
 * `lookup`: a read that the broker serves at once. `shared`: another short request, such as a write that waits for its
 * replication. `exclusive`: requests that may wait for long.
 */
export type Use = 'lookup' | 'shared' | 'exclusive';

interface Entry {
  readonly connection: Promise<KafkaConnection>;
  leases: number;
  use: Use;
  /** When the connection last became busy, or a lease of it ended. */
  progressAt: Instant;
  idleTimer: Timer | undefined;
  /** Its setup failed after all calls had given up waiting. The next one gets that failure. */
  hasFailed: boolean;
}

/** Short requests to one broker use at most this many connections. Further ones queue on them. */
const SHARED_CONNECTIONS_MAX = 4;
/** Lookups queue on one connection, unless it has made no progress for this long. */
const STALLED_MS = 1000;
/** A broker that takes longer to respond to `queryAll` counts as unreachable. */
const QUERY_MS = 1000;
const FAILURE_KEPT_MS = 15_000;
const faultKinds: Readonly<Record<string, ConnectionFault['kind']>> = {
  tls: 'tls',
  'cluster-id': 'cluster-id',
  malformed: 'protocol',
  unsupported: 'protocol',
};

/**
 * The connections of a client. Kafka serves one request of a connection at a time, so a request that may wait at the
 * broker takes a connection for itself (KT5).
 */
export class ConnectionPool {
  readonly #ports: KafkaClientPorts;
  readonly #options: PoolOptions;
  readonly #client: KafkaClient;
  readonly #entries = new Map<string, Set<Entry>>();

  constructor(ports: KafkaClientPorts, options: PoolOptions) {
    this.#ports = ports;
    this.#options = options;
    this.#client = new KafkaClient(ports, options.settings);
  }

  lease(address: string, use: Use): Lease {
    const { clock } = this.#ports;
    const entries = getOrCreate(this.#entries, address, () => new Set<Entry>());
    const entry = reusable(entries, use, clock.now()) ?? this.#open(address, entries);
    entry.idleTimer?.cancel();
    if (entry.hasFailed) entries.delete(entry);
    if (entry.leases === 0) entry.progressAt = clock.now();
    if (entry.leases === 0 || use !== 'lookup') entry.use = use;
    entry.leases++;
    const discard = () => {
      entries.delete(entry);
      entry.connection.then(
        (connection) => connection.close(),
        () => {},
      );
    };
    const release = () => {
      entry.progressAt = clock.now();
      if (--entry.leases === 0 && entries.has(entry))
        entry.idleTimer = runAfter(this.#ports, this.#options.idleMs, discard);
    };
    return { connection: entry.connection, release, discard };
  }

  /** Runs short requests on a shared connection. */
  async use<Result>(address: string, work: (connection: KafkaConnection) => Promise<Result>): Promise<Result> {
    const lease = this.lease(address, 'shared');
    try {
      return await work(await lease.connection);
    } finally {
      lease.release();
    }
  }

  /** Queries several brokers at once, and returns the results of those that respond in time. */
  async queryAll<Result>(
    addresses: Iterable<string>,
    query: (connection: KafkaConnection) => Promise<Result>,
  ): Promise<Map<string, Result>> {
    const results = new Map<string, Result>();
    const queries = Array.from(new Set(addresses), async (address) => {
      results.set(address, await this.use(address, query));
    });
    await within(this.#ports, QUERY_MS, Promise.allSettled(queries));
    return new Map(results);
  }

  /** Rejects if the pool is closed meanwhile. */
  sleep(ms: number): Promise<void> {
    return this.#client.sleep(ms);
  }

  close(): void {
    this.#client.close();
    for (const entries of this.#entries.values()) {
      for (const { idleTimer } of entries) idleTimer?.cancel();
      entries.clear();
    }
  }

  #open(address: string, entries: Set<Entry>): Entry {
    const forget = () => {
      entries.delete(entry);
      entry.idleTimer?.cancel();
    };
    const connection = this.#client.connect(address).then(
      (opened) => {
        void opened.closed.then((cause) => {
          forget();
          if (cause.kind === 'malformed') this.#report(address, cause);
          if (cause.kind === 'authentication')
            this.#options.onFault?.({ address, kind: 'sasl', message: `${cause.message}; the client connects again` });
        });
        return opened;
      },
      (error: unknown) => {
        const isUnobserved = entry.leases === 0 && entries.has(entry);
        forget();
        if (isUnobserved) {
          entry.hasFailed = true;
          entries.add(entry);
          entry.idleTimer = runAfter(this.#ports, FAILURE_KEPT_MS, forget);
        }
        if (!(error instanceof KafkaClientError)) throw error;
        this.#report(address, error);
        throw new StreamFailure(setupEnd(error));
      },
    );
    const progressAt = this.#ports.clock.now();
    const entry: Entry = { connection, leases: 0, use: 'shared', progressAt, idleTimer: undefined, hasFailed: false };
    entries.add(entry);
    return entry;
  }

  #report(address: string, { kind, message, suggestsSasl }: KafkaClientError): void {
    if (kind === 'unreachable') this.#options.onUnreachable?.(address);
    const faultKind = suggestsSasl ? 'sasl' : faultKinds[kind];
    if (faultKind !== undefined) this.#options.onFault?.({ address, kind: faultKind, message });
  }
}

/** Returns the connection of other lookups, an idle one, or the least busy one if short requests have all they may. */
function reusable(entries: ReadonlySet<Entry>, use: Use, now: Instant): Entry | undefined {
  const takesLookups = (entry: Entry) =>
    entry.leases > 0 && entry.use === 'lookup' && now - entry.progressAt < STALLED_MS;
  const joined = use === 'lookup' ? entries.values().find(takesLookups) : undefined;
  if (joined !== undefined) return joined;
  const shared: Entry[] = [];
  for (const entry of entries) {
    if (entry.leases === 0) return entry;
    if (entry.use !== 'exclusive') shared.push(entry);
  }
  if (use === 'exclusive' || shared.length < SHARED_CONNECTIONS_MAX) return undefined;
  return shared.reduce((least, entry) => (entry.leases < least.leases ? entry : least));
}

/** Only a failed setup ends a stream as `unreachable`, which proves to the SDK that the broker received nothing (KT3). */
function setupEnd({ kind, message }: KafkaClientError): StreamEnd {
  return kind === 'authentication' ? { kind: 'failed', message, refusal: 'login' } : { kind: 'unreachable', message };
}
