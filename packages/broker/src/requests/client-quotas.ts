import type { Configuration, Instant, Metrics } from '@moldau/core';
import { type ApiName, apis, isIn, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { type AccountUse, payerOf, type QuotaAccount, QuotaAccounts, type QuotaKey } from '@moldau/security';
import type { RequestLine } from './request-line.ts';
import type { Requester } from './requester.ts';

/** What quotas need to know of a request. */
export interface Billed {
  readonly name: ApiName;
  readonly version: number;
  readonly request: unknown;
  readonly by: Requester;
  readonly line: RequestLine;
}

/** What one request costs its client. */
export interface Bill {
  /** The most that a fetch may answer with; 0: nothing, for its client is far beyond its quota. */
  readonly bytesMax: number | undefined;
  /** Takes time on the loop that the request has used. */
  readonly meter: ((ms: number) => void) | undefined;
  /** The answer with the time that its client has to wait. The client's next requests wait for as long (KIP-219). */
  settle<Response>(response: Response): Response;
}

export interface ClientQuotasOptions {
  readonly image: Pick<ClusterImage, 'quotas'>;
  readonly configuration: Configuration;
  readonly now: () => Instant;
  readonly metrics: Metrics;
}

type Found = { readonly generation: number } & { [Key in QuotaKey]?: QuotaAccount | null };

/** Ten milliseconds of each second are one percent. */
const MS_PER_PERCENT = 10;

/** Quotas at work on one broker: a step of the gate that does nothing while the cluster has none. */
export class ClientQuotas {
  readonly #options: ClientQuotasOptions;
  readonly #accounts: QuotaAccounts;
  /** So that a client with many requests is looked up once. */
  readonly #found = new WeakMap<Requester, Found>();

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

  /** Undefined where nothing can limit the request. Records that are produced are paid at once: more may be on their way. */
  open(asked: Billed): Bill | undefined {
    const { name, by, line } = asked;
    // Clients ask for versions before they have logged in.
    if (this.#options.image.quotas.size === 0 || name === 'apiVersions') return undefined;
    const now = this.#options.now();
    const produced = name === 'produce' ? (asked.request as RequestOf<'produce'>) : undefined;
    const key = produced ? 'producer_byte_rate' : 'consumer_byte_rate';
    const bytes = produced || name === 'fetch' ? this.#accountOf(key, by, now) : undefined;
    const time = produced?.acks === 0 ? undefined : this.#accountOf('request_percentage', by, now);
    if (produced && bytes) {
      bytes.spend(producedBytes(produced), now);
      line.hold(bytes.waitMs(now));
    }
    return {
      bytesMax: bytes?.portion(now),
      meter: time && ((ms) => time.spend(ms / MS_PER_PERCENT, this.#options.now())),
      settle: (response) => {
        const end = this.#options.now();
        if (name === 'fetch') bytes?.spend(fetchedBytes(response as ResponseInputOf<'fetch'>), end);
        const ofBytes = this.#throttled(key, bytes?.waitMs(end));
        const ofTime = this.#throttled('request_percentage', time?.waitMs(end));
        const ofController = this.#throttled('controller_mutation_rate', (response as Throttled).throttleTimeMs);
        const throttleTimeMs = Math.max(ofBytes, ofTime, ofController);
        line.hold(throttleTimeMs);
        return throttleTimeMs > 0 && tellsThrottle(asked) ? { ...response, throttleTimeMs } : response;
      },
    };
  }

  /** A call of gRPC is a stream of its own, and would never meet the wait that the one before has left. */
  welcome(by: Requester, line: RequestLine): void {
    if (this.#options.image.quotas.size === 0) return;
    const now = this.#options.now();
    line.hold(this.#accountOf('request_percentage', by, now)?.waitMs(now) ?? 0);
  }

  /** Counts a new connection. Above 0: it is one too many, and is to be closed unread after so long. */
  connected(ip: string): number {
    if (this.#options.image.quotas.size === 0) return 0;
    const now = this.#options.now();
    const account = this.#accounts.of('connection_creation_rate', { ip }, now);
    const waitMs = this.#throttled('connection_creation_rate', account?.waitMs(now, 1));
    if (waitMs === 0) account?.spend(1, now);
    return waitMs;
  }

  #accountOf(key: QuotaKey, by: Requester, now: Instant): QuotaAccount | undefined {
    const generation = this.#accounts.generation(now);
    let found = this.#found.get(by);
    if (found?.generation !== generation) {
      found = { generation };
      this.#found.set(by, found);
    }
    if (found[key] === undefined)
      found[key] = this.#accounts.of(key, payerOf(by.identity.principal, by.clientId), now) ?? null;
    return found[key] ?? undefined;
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

/** The oldest versions have no field for it; their clients just wait. */
function tellsThrottle({ name, version }: Billed): boolean {
  const { fields } = apis[name].response;
  return 'throttleTimeMs' in fields && isIn(fields.throttleTimeMs, version);
}

function producedBytes({ topicData }: RequestOf<'produce'>): number {
  let bytes = 0;
  for (const { partitionData } of topicData) for (const { records } of partitionData) bytes += records?.length ?? 0;
  return bytes;
}

function fetchedBytes({ responses }: ResponseInputOf<'fetch'>): number {
  let bytes = 0;
  for (const { partitions } of responses) {
    for (const { records } of partitions)
      for (const part of Buffer.isBuffer(records) ? [records] : (records ?? [])) bytes += part.length;
  }
  return bytes;
}
