import {
  type ByteRange,
  type Instant,
  type ObjectListing,
  type ObjectStore,
  pushAll,
  type StoredObject,
} from '@moldau/core';
import type { Lifetime } from '../lifetime.ts';
import { MissingObject, RemoteError } from '../remote-error.ts';
import { mapConcurrently } from '../slots.ts';
import type { TieringHost } from '../tiering-host.ts';

type Host = Pick<TieringHost, 'clock' | 'timers' | 'objectStore' | 'configuration' | 'metrics' | 'logger' | 'nodeId'>;
type Outcome<Result> = { readonly result: Result } | { readonly problem: string };

const DELETIONS_AT_ONCE = 8;
const WARNING_INTERVAL_MS = 60_000;

/** The broker's access to the object store. Every request has a deadline, is counted, and fails with a RemoteError. */
export class RemoteStore {
  /** The last request that failed. */
  lastError: { readonly message: string; readonly at: Instant } | undefined;
  /** Whether the request that ended last has failed. */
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

  async put(key: string, bytes: Buffer): Promise<void> {
    await this.#request('put', (store, signal) => store.put(key, bytes, signal));
    this.#host.metrics.count('remote_transferred_bytes_total', bytes.length, { direction: 'upload' });
  }

  /** Throws a MissingObject if there is none. */
  async get(key: string, range?: ByteRange): Promise<Buffer> {
    const bytes = await this.#request('get', (store, signal) => store.get(key, range, signal));
    if (bytes === undefined) throw new MissingObject(key);
    this.#host.metrics.count('remote_transferred_bytes_total', bytes.length, { direction: 'download' });
    return bytes;
  }

  /** All objects below the prefix, in any order. */
  async list(prefix: string): Promise<StoredObject[]> {
    const objects: StoredObject[] = [];
    for await (const page of this.#pages(prefix, false)) pushAll(objects, page.objects);
    return objects;
  }

  /** The names at the next level below the prefix, sorted. One may have no object below it. */
  async folders(prefix: string): Promise<string[]> {
    const names = new Set<string>();
    for await (const { prefixes } of this.#pages(prefix, true))
      for (const each of prefixes) names.add(each.slice(prefix.length, -1));
    return [...names].sort();
  }

  /** Manifests go first, so that a restore never finds one whose segments are partly gone. */
  async delete(keys: readonly string[], lifetime: Lifetime): Promise<void> {
    const { manifests = [], others = [] } = Object.groupBy(keys, (key) =>
      key.includes('/manifests/') ? 'manifests' : 'others',
    );
    for (const group of [manifests, others])
      await mapConcurrently(group, DELETIONS_AT_ONCE, (key) => {
        lifetime.check();
        return this.#request('delete', (store, signal) => store.delete(key, signal));
      });
  }

  /** Records a failure that the caller has found in the result of a request. */
  failed(message: string): RemoteError {
    const { clock, logger } = this.#host;
    this.isFailing = true;
    this.lastError = { message, at: clock.now() };
    if (clock.now() - this.#warnedAt >= WARNING_INTERVAL_MS) {
      this.#warnedAt = clock.now();
      this.#hasWarned = true;
      logger.warn('cannot use the object store; records stay on the local disk meanwhile', { cause: message });
    }
    return new RemoteError(message);
  }

  async *#pages(prefix: string, isShallow: boolean): AsyncGenerator<ObjectListing> {
    let after: string | undefined;
    do {
      const page: ObjectListing = await this.#request('list', (store, signal) =>
        store.list(prefix, { isShallow, after }, signal),
      );
      yield page;
      after = page.next;
    } while (after !== undefined);
  }

  async #request<Result>(
    operation: string,
    send: (store: ObjectStore, signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const { objectStore, clock, timers, configuration, metrics, nodeId } = this.#host;
    if (objectStore === undefined)
      throw this.failed(`broker ${nodeId} has no object store; set remote.log.storage.url`);
    const timeoutMs = configuration['remote.log.storage.request.timeout.ms'];
    const outcome = await this.#lifetime.wait<Outcome<Result>>((done) => {
      const aborter = new AbortController();
      const timer = timers.at((clock.now() + timeoutMs) as Instant, () => {
        done({ problem: `no response within ${timeoutMs} ms` });
        aborter.abort();
      });
      const end = (ended: Outcome<Result>) => {
        timer.cancel();
        done(ended);
      };
      send(objectStore, aborter.signal).then(
        (result) => end({ result }),
        (error: Error) => end({ problem: error.message }),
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
    if ('problem' in outcome) throw this.failed(`${this.url}: ${outcome.problem}`);
    this.#succeeded();
    return outcome.result;
  }

  #succeeded(): void {
    this.isFailing = false;
    if (this.uploadProblem !== undefined) return;
    if (this.#hasWarned) this.#host.logger.info('the object store responds again');
    this.#hasWarned = false;
  }
}
