import { type Configuration, type Instant, isSchemaRegistry, type Metrics } from '@moldau/core';
import { type ApiName, apis, isIn, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { type AccountUse, payerOf, type QuotaAccount, QuotaAccounts, type QuotaKey } from '@moldau/security';
import type { RequestQueue } from './request-queue.ts';
import type { Requester } from './requester.ts';

/** The parts of a request that quotas depend on. */
export interface MeteredRequest {
  readonly name: ApiName;
  readonly version: number;
  readonly request: unknown;
  readonly requester: Requester;
  readonly queue: RequestQueue;
}

/** What one request is charged against its client's quotas. */
export interface QuotaCharge {
  /** The most bytes that a fetch may return; 0 if its client is far over its quota. */
  readonly bytesMax: number | undefined;
  /** Records event-loop time that the request has used. */
  readonly meter: ((ms: number) => void) | undefined;
  /** Adds the throttle time to the response, and delays the client's next requests by that time (KIP-219). */
  settle<Response>(response: Response): Response;
}

export interface ClientQuotasOptions {
  readonly image: Pick<ClusterImage, 'quotas'>;
  readonly configuration: Configuration;
  readonly now: () => Instant;
  readonly metrics: Metrics;
}

type FetchResponse = ResponseInputOf<'fetch' | 'shareFetch'>;
type CachedAccounts = { readonly generation: number } & { [Key in QuotaKey]?: QuotaAccount | null };

/** Converts time to `request_percentage`: 10 ms of event-loop time per second is one percent. */
const MS_PER_PERCENT = 10;

/** Enforces client quotas on one broker. This step of the request pipeline does nothing while no quota is set. */
export class ClientQuotas {
  readonly #options: ClientQuotasOptions;
  readonly #accounts: QuotaAccounts;
  /** Caches each requester's quota accounts, which track usage against a limit, to avoid a lookup per request. */
  readonly #cache = new WeakMap<Requester, CachedAccounts>();

  constructor(options: ClientQuotasOptions) {
    const { image, configuration } = options;
    const window = {
      samples: configuration['quota.window.num'],
      sampleMs: configuration['quota.window.size.seconds'] * 1000,
    };
    this.#options = options;
    this.#accounts = new QuotaAccounts(() => image.quotas, window);
  }

  get accounts(): number {
    return this.#accounts.size(this.#options.now());
  }

  use(): AccountUse[] {
    return this.#accounts.use(this.#options.now());
  }

  /**
   * Starts charging a request; undefined if no quota can apply. Produced bytes are charged at once, because more
   * requests may be pipelined behind this one.
   */
  open(metered: MeteredRequest): QuotaCharge | undefined {
    const { name, requester, queue } = metered;
    // ApiVersions is exempt, because clients send it before they authenticate.
    if (this.#options.image.quotas.size === 0 || name === 'apiVersions') return undefined;
    if (isSchemaRegistry(requester.identity)) return undefined;
    const now = this.#options.now();
    const produced = name === 'produce' ? (metered.request as RequestOf<'produce'>) : undefined;
    const key = produced ? 'producer_byte_rate' : 'consumer_byte_rate';
    const isFetch = name === 'fetch' || name === 'shareFetch';
    const bytes = produced || isFetch ? this.#accountOf(key, requester, now) : undefined;
    const time = produced?.acks === 0 ? undefined : this.#accountOf('request_percentage', requester, now);
    if (produced && bytes) {
      bytes.spend(producedBytes(produced), now);
      queue.throttle(bytes.waitMs(now));
    }
    return {
      bytesMax: bytes?.portion(now),
      meter: time && ((ms) => time.spend(ms / MS_PER_PERCENT, this.#options.now())),
      settle: (response) => {
        const end = this.#options.now();
        if (isFetch) bytes?.spend(fetchedBytes(response as FetchResponse), end);
        const byteRateMs = this.#throttled(key, bytes?.waitMs(end));
        const requestRateMs = this.#throttled('request_percentage', time?.waitMs(end));
        const mutationRateMs = this.#throttled('controller_mutation_rate', (response as Throttled).throttleTimeMs);
        const throttleTimeMs = Math.max(byteRateMs, requestRateMs, mutationRateMs);
        queue.throttle(throttleTimeMs);
        return throttleTimeMs > 0 && hasThrottleTime(metered) ? { ...response, throttleTimeMs } : response;
      },
    };
  }

  /**
   * Applies a client's current throttle to a new gRPC stream. Each unary call opens a stream of its own, and would
   * otherwise never be throttled.
   */
  throttleNewStream(requester: Requester, queue: RequestQueue): void {
    if (this.#options.image.quotas.size === 0) return;
    const now = this.#options.now();
    queue.throttle(this.#accountOf('request_percentage', requester, now)?.waitMs(now) ?? 0);
  }

  /** Charges the time of a queue's stream, which has no requests of a Kafka API, and returns its throttle time. */
  meterStream(requester: Requester, queue: RequestQueue): number {
    const now = this.#options.now();
    const time =
      this.#options.image.quotas.size === 0 ? undefined : this.#accountOf('request_percentage', requester, now);
    queue.meter = time && ((ms) => time.spend(ms / MS_PER_PERCENT, this.#options.now()));
    const waitMs = this.#throttled('request_percentage', time?.waitMs(now));
    queue.throttle(waitMs);
    return waitMs;
  }

  /**
   * Charges the bytes that a queue's stream has delivered. Returns the time for which it must deliver nothing, and the
   * limit of its next delivery. The stream keeps reading acknowledgements, or a throttled worker would lose its locks.
   */
  delivered(requester: Requester, bytes: number): { readonly waitMs: number; readonly bytesMax: number } {
    const now = this.#options.now();
    const account =
      this.#options.image.quotas.size === 0 ? undefined : this.#accountOf('consumer_byte_rate', requester, now);
    if (account === undefined) return { waitMs: 0, bytesMax: Infinity };
    account.spend(bytes, now);
    const waitMs = account.waitMs(now);
    return {
      waitMs: bytes > 0 ? this.#throttled('consumer_byte_rate', waitMs) : waitMs,
      bytesMax: account.portion(now),
    };
  }

  /**
   * Counts a new connection. Returns 0 if it is within `connection_creation_rate`. Otherwise returns the milliseconds
   * after which the caller must close it without reading from it.
   */
  connected(ip: string): number {
    if (this.#options.image.quotas.size === 0) return 0;
    const now = this.#options.now();
    const account = this.#accounts.of('connection_creation_rate', { ip }, now);
    const waitMs = this.#throttled('connection_creation_rate', account?.waitMs(now, 1));
    if (waitMs === 0) account?.spend(1, now);
    return waitMs;
  }

  #accountOf(key: QuotaKey, requester: Requester, now: Instant): QuotaAccount | undefined {
    const generation = this.#accounts.generation(now);
    let cached = this.#cache.get(requester);
    if (cached?.generation !== generation) {
      cached = { generation };
      this.#cache.set(requester, cached);
    }
    if (cached[key] === undefined)
      cached[key] = this.#accounts.of(key, payerOf(requester.identity.principal, requester.clientId), now) ?? null;
    return cached[key] ?? undefined;
  }

  #throttled(quota: QuotaKey, ms = 0): number {
    if (ms === 0) return 0;
    this.#options.metrics.count('quota_throttled', 1, { quota });
    this.#options.metrics.count('quota_throttle_ms', ms, { quota });
    return ms;
  }
}

interface Throttled {
  readonly throttleTimeMs?: number;
}

/** Whether the response has a throttle time field. Clients of versions without one are throttled without notice. */
function hasThrottleTime({ name, version }: MeteredRequest): boolean {
  const { fields } = apis[name].response;
  return 'throttleTimeMs' in fields && isIn(fields.throttleTimeMs, version);
}

function producedBytes({ topicData }: RequestOf<'produce'>): number {
  let bytes = 0;
  for (const { partitionData } of topicData) for (const { records } of partitionData) bytes += records?.length ?? 0;
  return bytes;
}

function fetchedBytes({ responses }: FetchResponse): number {
  let bytes = 0;
  for (const { partitions } of responses) {
    for (const { records } of partitions)
      for (const part of Buffer.isBuffer(records) ? [records] : (records ?? [])) bytes += part.length;
  }
  return bytes;
}
