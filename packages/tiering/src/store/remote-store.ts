import {
  type ByteRange,
  mapConcurrently,
  type ObjectListing,
  type ObjectStore,
  pushAll,
  type StoredObject,
  scatter,
  totalLength,
} from '@moldau/core';
import type { Lifetime } from '../lifetime.ts';
import { MissingObject } from '../remote-error.ts';
import type { StoreRequest, StoreRequests } from './store-requests.ts';

/** How many requests one operation has in flight. */
export const REQUESTS_AT_ONCE = 8;
const BATCH_KEYS_MAX = 1000;

/** The object store, for some work. No request starts, or is repeated, after that work has ended. */
export class RemoteStore {
  readonly requests: StoreRequests;
  readonly #lifetime: Lifetime;

  constructor(requests: StoreRequests, lifetime: Lifetime) {
    this.requests = requests;
    this.#lifetime = lifetime;
  }

  /** Whether the broker's last attempt has failed. */
  get isFailing(): boolean {
    return this.requests.isFailing;
  }

  during(lifetime: Lifetime): RemoteStore {
    return new RemoteStore(this.requests, lifetime);
  }

  async put(
    key: string,
    bytes: Buffer | readonly Buffer[],
    hooks: Pick<StoreRequest<void>, 'prepare' | 'failed'> = {},
  ): Promise<void> {
    await this.#send({ ...hooks, operation: 'put', send: (store, signal) => store.put(key, bytes, signal) });
    this.requests.transferred('upload', totalLength([bytes].flat()));
  }

  /** Throws a MissingObject if there is none. */
  async get(key: string, range?: ByteRange): Promise<Buffer> {
    const bytes = await this.#send({ operation: 'get', send: (store, signal) => store.get(key, range, signal) });
    if (bytes === undefined) throw new MissingObject(key);
    this.requests.transferred('download', bytes.length);
    return bytes;
  }

  /**
   * Like `get` of a range, into the buffers of `allocate`. Each attempt gets its own, because one that has timed out may
   * still write to them. `bytes` is less than their size if the object ends earlier.
   */
  async getInto<Target extends { readonly bytes: Buffer }>(
    key: string,
    position: number,
    allocate: () => readonly Target[],
  ): Promise<{ readonly targets: readonly Target[]; readonly bytes: number }> {
    const send = async (store: ObjectStore, signal: AbortSignal) => {
      const targets = allocate();
      const into = targets.map(({ bytes }) => bytes);
      const bytes = await (store.getInto?.(key, position, into, signal) ??
        getAndCopy(store, key, position, into, signal));
      return bytes === undefined ? undefined : { targets, bytes };
    };
    const filled = await this.#send({ operation: 'get', send });
    if (filled === undefined) throw new MissingObject(key);
    this.requests.transferred('download', filled.bytes);
    return filled;
  }

  /** The caller may delete the objects of a page before it takes the next. */
  async *pages(prefix: string, { isShallow = false } = {}): AsyncGenerator<ObjectListing> {
    let after: string | undefined;
    do {
      const page: ObjectListing = await this.#send({
        operation: 'list',
        send: (store, signal) => store.list(prefix, { isShallow, after }, signal),
      });
      yield page;
      after = page.next;
    } while (after !== undefined);
  }

  /** All objects below a prefix that does not grow with a topic's history, in any order. */
  async list(prefix: string): Promise<StoredObject[]> {
    const objects: StoredObject[] = [];
    for await (const page of this.pages(prefix)) pushAll(objects, page.objects);
    return objects;
  }

  /** The names at the next level below the prefix, sorted. One may have no object below it. */
  async folders(prefix: string): Promise<string[]> {
    const names = new Set<string>();
    for await (const { prefixes } of this.pages(prefix, { isShallow: true }))
      for (const each of prefixes) names.add(each.slice(prefix.length, -1));
    return [...names].sort();
  }

  /** Manifests go first, so that a restore never finds one whose segments are partly gone. */
  async delete(keys: readonly string[]): Promise<void> {
    const { manifests = [], others = [] } = Object.groupBy(keys, (key) =>
      key.includes('/manifests/') ? 'manifests' : 'others',
    );
    for (const group of [manifests, others])
      for (let at = 0; at < group.length; at += BATCH_KEYS_MAX)
        await this.#deleteBatch(group.slice(at, at + BATCH_KEYS_MAX));
  }

  /** Deletes the objects below the prefix, page by page. */
  async deleteBelow(prefix: string, isChosen: (key: string) => boolean = () => true): Promise<void> {
    for await (const { objects } of this.pages(prefix)) await this.delete(keysOf(objects).filter(isChosen));
  }

  async #deleteBatch(keys: readonly string[]): Promise<void> {
    const left =
      keys.length > REQUESTS_AT_ONCE && this.requests.canDeleteMany
        ? await this.#send({ operation: 'delete', send: (store, signal) => store.deleteMany!(keys, signal) })
        : keys;
    await mapConcurrently(left, REQUESTS_AT_ONCE, (key) =>
      this.#send({ operation: 'delete', send: (store, signal) => store.delete(key, signal) }),
    );
  }

  #send<Result>(request: StoreRequest<Result>): Promise<Result> {
    return this.requests.send(request, this.#lifetime);
  }
}

export function keysOf(objects: readonly StoredObject[]): string[] {
  return objects.map(({ key }) => key);
}

async function getAndCopy(
  store: ObjectStore,
  key: string,
  position: number,
  into: readonly Buffer[],
  signal: AbortSignal,
): Promise<number | undefined> {
  const bytes = await store.get(key, { position, length: totalLength(into) }, signal);
  if (bytes !== undefined) scatter(bytes, into, 0);
  return bytes?.length;
}
