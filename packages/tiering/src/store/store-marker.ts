import { bucketInEndpoint, type Uuid, unexpandedStoreUrl } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { markerKey, STORES_PREFIX } from '../format/object-keys.ts';
import type { Lifetime } from '../lifetime.ts';
import { MissingObject, RemoteError } from '../remote-error.ts';
import { callController, type TieringHost } from '../tiering-host.ts';
import type { RemoteStore } from './remote-store.ts';

const IMAGE_POLL_MS = 50;
const MARKER_TEXT = 'The brokers of a Moldau cluster recognize their store by this object. Do not delete it.\n';
/** Consumers read ranges. A server that ignores them must fail here, before the replicas delete their records. */
const PROBED_RANGE = { position: 1, length: 64 };

/**
 * Proves that this broker reaches the same store as the others. Without that proof, a missing mount or a wrong bucket
 * would take uploads that no other broker can read, and the replicas would delete the only other copies (TS1).
 */
export class StoreMarker {
  readonly #host: TieringHost;
  readonly #store: RemoteStore;
  readonly #lifetime: Lifetime;
  #seenId: Uuid | undefined;
  /** The id that this broker has proposed. It stays the same over retries, so that they leave no further markers. */
  #proposedId: Uuid | undefined;
  #verifying: Promise<void> | undefined;

  constructor(host: TieringHost, store: RemoteStore, lifetime: Lifetime) {
    this.#host = host;
    this.#store = store;
    this.#lifetime = lifetime;
  }

  /** Whether this process has read the cluster's marker, and has not missed it since. */
  get isVerified(): boolean {
    return this.#seenId !== undefined && this.#seenId === this.#host.image.remote.storeId;
  }

  async ensure(): Promise<void> {
    if (!this.isVerified) await this.verify();
  }

  /** Reads the marker now. If the cluster has none yet, this broker proposes one. */
  verify(): Promise<void> {
    this.#verifying ??= this.#verify().finally(() => {
      this.#verifying = undefined;
    });
    return this.#verifying;
  }

  /** Checks the store of a cluster that has no marker yet, and changes nothing. */
  async checkUnused(store: RemoteStore = this.#store): Promise<void> {
    // Some servers create a mistyped bucket on the first PUT, but fail to list it.
    const markers = await store.list(STORES_PREFIX);
    const { requests } = store;
    const unexpanded = markers.length === 0 && requests.url.startsWith('s3:') && unexpandedStoreUrl(requests.url);
    if (unexpanded) throw requests.failed(`${unexpanded}; write the value itself, and restart the broker`);
  }

  async #verify(): Promise<void> {
    const storeId = this.#host.image.remote.storeId ?? (await this.#propose());
    try {
      await this.#store.get(markerKey(storeId), PROBED_RANGE);
    } catch (error) {
      if (!(error instanceof MissingObject)) throw error;
      this.#seenId = undefined;
      const remedy = ['check the URL and the mount', bucketInEndpoint(this.#host.configuration)]
        .filter(Boolean)
        .join('; ');
      throw this.#store.requests.failed(
        `${this.#store.requests.url} lacks the object ${error.key}, so it is not the store that this cluster uses; ${remedy}`,
      );
    }
    this.#seenId = storeId;
    const proposedId = this.#proposedId;
    if (proposedId !== undefined && proposedId !== storeId) await this.#store.delete([markerKey(proposedId)]);
    this.#proposedId = undefined;
  }

  async #propose(): Promise<Uuid> {
    const { image, random } = this.#host;
    await this.checkUnused();
    this.#proposedId ??= random.uuid();
    const storeId = this.#proposedId;
    await this.#store.put(markerKey(storeId), Buffer.from(MARKER_TEXT));
    const response = await callController(this.#host, this.#lifetime, methods.Controller.MarkRemoteStore, { storeId });
    for (let polls = 0; response !== undefined && image.remote.storeId === undefined && polls < 100; polls++)
      await this.#lifetime.sleep(IMAGE_POLL_MS);
    if (image.remote.storeId === undefined) throw new RemoteError('the controller has not confirmed the object store');
    return image.remote.storeId;
  }
}
