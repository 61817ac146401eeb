import {
  countBoundReached,
  type ErrorCode,
  Errors,
  getOrCreate,
  type Instant,
  type PartStatus,
  type Ports,
  Slots,
} from '@moldau/core';
import type { Lifetime } from '../lifetime.ts';
import { CorruptObject, Ended, expected, isDamage, RemoteError } from '../remote-error.ts';
import { RemoteCache } from './remote-cache.ts';

/** Called when it is worth polling again. */
export type Wake = () => void;

/** The state of an object or chunk that is not in the cache. */
export class Miss {
  /** A download that has failed is `pausing`, and then `idle` until a reader wants it again. */
  state: 'running' | 'pausing' | 'idle' = 'idle';
  /** What a consumer gets. OFFSET_NOT_AVAILABLE means that it should just wait. */
  error: ErrorCode = Errors.OFFSET_NOT_AVAILABLE;
  /** Why the last attempt failed. */
  cause: RemoteError | undefined;
  failures = 0;
  /** Set once consumers get an error because the object is missing or corrupt. */
  status: PartStatus | undefined;
  readonly waiting = new Set<Wake>();
  readonly since: Instant;
  triedAt: Instant;
  /** When a reader last wanted it. Undefined if it is only read ahead. */
  polledAt: Instant | undefined;

  constructor(now: Instant) {
    this.since = now;
    this.triedAt = now;
  }
}

/** A short outage only delays a consumer. After this time it gets a retriable error. */
const WAIT_MS_MAX = 30_000;
/** How long a failure that is remembered after its readers have gone. */
const REMEMBERED_MS = 60_000;
/** A download that no reader has polled for this long may have lost its readers. */
const UNWANTED_MS = 10_000;
/** How long a waiting reader has to poll again after it was woken. */
const REPOLL_MS = 10;
/** Bounds the connections to the store, and the indexes and manifests on their way, which reserve nothing in the cache. */
const RUNNING_MAX = 64;

type Host = Pick<Ports, 'clock' | 'timers' | 'logger' | 'metrics' | 'stoppedParts'>;
type StoreHealth = { readonly isFailing: boolean };

/** The downloads of a broker. Readers of the same bytes share one, and it goes on when their requests have ended. */
export class Downloads {
  readonly cache: RemoteCache;
  readonly #host: Host;
  readonly #lifetime: Lifetime;
  readonly #store: StoreHealth;
  readonly #misses = new Map<string, Miss>();
  readonly #slots: Slots;

  constructor(
    host: Host,
    lifetime: Lifetime,
    cacheBytes: number,
    store: StoreHealth = { isFailing: false },
    runningMax = RUNNING_MAX,
  ) {
    this.#slots = new Slots(runningMax, () => countBoundReached(host.metrics, 'downloads'));
    this.#store = store;
    this.#host = host;
    this.#lifetime = lifetime;
    this.cache = new RemoteCache(host, cacheBytes);
  }

  /** Returns the cached value. Otherwise it calls `begin`, which must call `run`, unless an attempt runs or has just failed. */
  poll<Value>(key: string, wake: Wake, begin: () => void): Value | Miss {
    const cached = this.cache.take<Value>(key);
    if (cached !== undefined) return cached;
    const miss = this.#missOf(key);
    miss.waiting.add(wake);
    miss.polledAt = this.#host.clock.now();
    if (miss.state === 'idle') {
      miss.state = 'running';
      begin();
    }
    // The next attempt may be another 30 s away, and the store may be repeating a request that has timed out.
    const isStuck = miss.state === 'pausing' || this.#store.isFailing;
    if (isStuck && miss.error === Errors.OFFSET_NOT_AVAILABLE && this.#isOverdue(miss))
      this.#report(miss, Errors.KAFKA_STORAGE_ERROR);
    return miss;
  }

  /** Like `poll`, for an object that is downloaded whole. */
  pollObject<Value>(
    key: string,
    wake: Wake,
    read: () => Promise<Value>,
    bytesOf: (value: Value) => number,
  ): Value | Miss {
    return this.poll<Value>(key, wake, () =>
      this.run([{ key, reservedBytes: 0 }], async () => [await read()], bytesOf),
    );
  }

  /**
   * Calls `begin` when the cache has reserved room for a polled key. If its readers have gone by then, it drops the
   * download, which would occupy the room unread while all later readers wait.
   */
  reserve(key: string, bytes: number, begin: () => void): void {
    const miss = this.#missOf(key);
    const isWanted = () => this.#host.clock.now() - miss.polledAt! < UNWANTED_MS;
    const decide = () => {
      if (isWanted()) return begin();
      this.#forget(key);
      this.cache.release(bytes);
    };
    this.cache.reserve(bytes, () => {
      if (isWanted()) return begin();
      // The cache grants room in the middle of another reader's poll, which must end first.
      void Promise.resolve().then(() => wakeAll(miss));
      this.#lifetime.sleep(REPOLL_MS).then(decide, () => {});
    });
  }

  /** Whether reading ahead may download this. */
  isUntouched(key: string): boolean {
    return !this.cache.has(key) && !this.#misses.has(key);
  }

  /** Runs one attempt. `read` gives a value or an error for each key. */
  run<Value>(
    wanted: readonly { readonly key: string; readonly reservedBytes: number }[],
    read: () => Promise<readonly (Value | RemoteError)[]>,
    bytesOf: (value: Value) => number,
  ): void {
    for (const { key } of wanted) this.#missOf(key).state = 'running';
    void this.#slots
      .run(read)
      .catch((error) => wanted.map(() => expected(error)))
      .then((results) => {
        for (const [index, { key, reservedBytes }] of wanted.entries()) {
          const result = results[index] as Value | RemoteError;
          const miss = this.#missOf(key);
          if (result instanceof RemoteError) {
            this.cache.release(reservedBytes);
            this.#failed(miss, result);
          } else {
            miss.status?.resumed();
            this.#misses.delete(key);
            this.cache.add(key, result, bytesOf(result), reservedBytes, miss.polledAt === undefined);
          }
          wakeAll(miss);
        }
      });
  }

  /** Repeats `poll` until it has a value. Unlike a fetch, it rejects at the first failure. */
  async until<Value>(poll: (wake: Wake) => Value | Miss): Promise<Value> {
    for (;;) {
      const { promise, resolve } = Promise.withResolvers<void>();
      const result = poll(resolve);
      if (!(result instanceof Miss)) return result;
      if (result.cause !== undefined && result.state === 'pausing') throw result.cause;
      await promise;
    }
  }

  /** Called periodically. */
  forgetOldFailures(): void {
    const now = this.#host.clock.now();
    for (const [key, { state, triedAt }] of this.#misses)
      if (state === 'idle' && now - triedAt > REMEMBERED_MS) this.#forget(key);
  }

  /** Called when no topic is tiered any more, and so nothing would forget the failures. */
  clearReports(): void {
    for (const { status } of this.#misses.values()) status?.clear();
  }

  #forget(key: string): void {
    this.#misses.get(key)?.status?.clear();
    this.#misses.delete(key);
  }

  #missOf(key: string): Miss {
    return getOrCreate(this.#misses, key, () => new Miss(this.#host.clock.now()));
  }

  #isOverdue({ since }: Miss): boolean {
    return this.#host.clock.now() - since >= WAIT_MS_MAX;
  }

  #report(miss: Miss, error: ErrorCode): void {
    if (miss.error !== error && !(miss.cause instanceof Ended))
      this.#host.logger.error('consumers cannot read from the object store', { cause: miss.cause?.message });
    miss.error = error;
    // A store that fails as a whole is a finding of its own.
    if (!isDamage(miss.cause)) return;
    miss.status ??= this.#host.stoppedParts.track('download', miss.cause.key);
    miss.status.stopped(miss.cause);
  }

  #failed(miss: Miss, cause: RemoteError): void {
    // The bytes may have been damaged on their way, so one bad download proves nothing.
    const isCorrupt = cause instanceof CorruptObject && miss.cause instanceof CorruptObject;
    miss.cause = cause;
    miss.state = 'pausing';
    miss.triedAt = this.#host.clock.now();
    if (isCorrupt) this.#report(miss, Errors.CORRUPT_MESSAGE);
    else if (this.#isOverdue(miss)) this.#report(miss, Errors.KAFKA_STORAGE_ERROR);
    this.#lifetime.backOff(++miss.failures).then(
      () => {
        miss.state = 'idle';
        wakeAll(miss);
      },
      () => {},
    );
  }
}

function wakeAll({ waiting }: Miss): void {
  const all = [...waiting];
  waiting.clear();
  for (const wake of all) wake();
}
