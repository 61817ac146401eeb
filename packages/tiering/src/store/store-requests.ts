import { type Instant, type ObjectStore, runAfter, type StoreFailure } from '@moldau/core';
import type { Lifetime } from '../lifetime.ts';
import { type RemoteError, StoreError } from '../remote-error.ts';
import type { TieringHost } from '../tiering-host.ts';

type Host = Pick<TieringHost, 'clock' | 'timers' | 'objectStore' | 'configuration' | 'metrics' | 'logger' | 'nodeId'>;
type Outcome<Result> = { readonly result: Result } | { readonly problem: string; readonly isPermanent?: boolean };

export interface StoreRequest<Result> {
  readonly operation: 'put' | 'get' | 'list' | 'delete';
  send(store: ObjectStore, signal: AbortSignal): Promise<Result>;
  /** Each attempt waits for this. */
  prepare?(): Promise<void>;
  /** Called for each attempt that has failed. */
  failed?(): void;
}

const WARNING_INTERVAL_MS = 60_000;
const FIRST_PAUSE_MS = 50;
/** A request is repeated until this long after its first failure, which allows about eight quick attempts. */
const RETRY_MS = 5000;

/** Sends all requests of a broker to the object store. Each attempt has a deadline and is counted. */
export class StoreRequests {
  /** The last attempt that failed. */
  lastError: { readonly message: string; readonly at: Instant } | undefined;
  /** Whether the attempt that ended last has failed. */
  isFailing = false;
  /** Why the PUT that ended last has failed, if it has. A store may reject uploads and still serve reads. */
  uploadProblem: string | undefined;
  readonly #host: Host;
  readonly #lifetime: Lifetime;
  #warnedAt = Number.NEGATIVE_INFINITY;
  #hasWarned = false;

  constructor(host: Host, lifetime: Lifetime) {
    this.#host = host;
    this.#lifetime = lifetime;
  }

  get url(): string {
    return this.#host.configuration['remote.log.storage.url'] ?? '';
  }

  get canDeleteMany(): boolean {
    return this.#host.objectStore?.deleteMany !== undefined;
  }

  /** Repeats a request after a transient failure, for as long as its caller's work lasts. It fails with a RemoteError. */
  async send<Result>(request: StoreRequest<Result>, work: Lifetime): Promise<Result> {
    const { clock } = this.#host;
    for (let failures = 1, giveUpAt: number | undefined; ; failures++) {
      if (request.prepare !== undefined) await request.prepare();
      work.check();
      const outcome = await this.#attempt(request);
      if ('result' in outcome) return outcome.result;
      request.failed?.();
      const error = this.failed(`${this.url}: ${outcome.problem}`);
      giveUpAt ??= clock.now() + RETRY_MS;
      if (outcome.isPermanent || clock.now() >= giveUpAt) throw error;
      await work.sleep(work.backoffMs(failures, FIRST_PAUSE_MS));
    }
  }

  /** Records a failure, which the caller may also have found in the result of a request. */
  failed(message: string): RemoteError {
    const { clock, logger } = this.#host;
    this.isFailing = true;
    this.lastError = { message, at: clock.now() };
    if (clock.now() - this.#warnedAt >= WARNING_INTERVAL_MS) {
      this.#warnedAt = clock.now();
      this.#hasWarned = true;
      logger.warn('cannot use the object store; records stay on the local disk meanwhile', { cause: message });
    }
    return new StoreError(message);
  }

  transferred(direction: 'upload' | 'download', bytes: number): void {
    this.#host.metrics.count('remote_transferred_bytes_total', bytes, { direction });
  }

  async #attempt<Result>({ operation, send }: StoreRequest<Result>): Promise<Outcome<Result>> {
    const { objectStore, configuration, metrics, nodeId } = this.#host;
    if (objectStore === undefined)
      throw this.failed(`broker ${nodeId} has no object store; set remote.log.storage.url`);
    const timeoutMs = configuration['remote.log.storage.request.timeout.ms'];
    const outcome = await this.#lifetime.wait<Outcome<Result>>((done) => {
      const aborter = new AbortController();
      const timer = runAfter(this.#host, timeoutMs, () => {
        done({ problem: `no response within ${timeoutMs} ms` });
        aborter.abort();
      });
      const end = (ended: Outcome<Result>) => {
        timer.cancel();
        done(ended);
      };
      send(objectStore, aborter.signal).then(
        (result) => end({ result }),
        ({ message, isPermanent = false }: StoreFailure) => end({ problem: message, isPermanent }),
      );
      return {
        cancel() {
          timer.cancel();
          aborter.abort();
        },
      };
    });
    metrics.count('remote_requests_total', 1, { operation, result: 'problem' in outcome ? 'error' : 'ok' });
    if (operation === 'put') this.uploadProblem = 'problem' in outcome ? `${this.url}: ${outcome.problem}` : undefined;
    if ('result' in outcome) this.#succeeded();
    return outcome;
  }

  #succeeded(): void {
    this.isFailing = false;
    if (this.uploadProblem !== undefined) return;
    if (this.#hasWarned) this.#host.logger.info('the object store responds again');
    this.#hasWarned = false;
  }
}
