import type { StoredObject, Uuid } from '@moldau/core';
import type { RemoteSegment } from '../format/manifest.ts';
import { indexKey, parseKey, partitionPrefix, segmentFolder, stateKey } from '../format/object-keys.ts';
import type { RemoteStore } from '../store/remote-store.ts';

/** The objects of one partition. Each prefix is listed once, when it is first needed. */
export class PartitionListing {
  readonly #store: RemoteStore;
  readonly #partition: number;
  readonly #byPrefix = new Map<Uuid, readonly StoredObject[]>();
  readonly #byFolder = new Map<string | undefined, readonly StoredObject[]>();

  constructor(store: RemoteStore, partition: number) {
    this.#store = store;
    this.#partition = partition;
  }

  async keys(remoteId: Uuid): Promise<string[]> {
    return (await this.#objects(remoteId)).map(({ key }) => key);
  }

  /** The objects in a segment's folder. */
  async objectsOf(segment: RemoteSegment): Promise<readonly StoredObject[]> {
    await this.#objects(segment.remoteId);
    return this.#byFolder.get(segmentFolder(segment)) ?? [];
  }

  /** Whether the segment has its index, its state, and as many parts and bytes as were uploaded. */
  async isComplete(segment: RemoteSegment): Promise<boolean> {
    const objects = await this.objectsOf(segment);
    const parts = objects.filter(({ key }) => key.endsWith('.log'));
    if (parts.length !== segment.parts || parts.reduce((sum, { bytes }) => sum + bytes, 0) !== segment.bytes)
      return false;
    return [indexKey(segment), stateKey(segment)].every((wanted) => objects.some(({ key }) => key === wanted));
  }

  async #objects(remoteId: Uuid): Promise<readonly StoredObject[]> {
    const known = this.#byPrefix.get(remoteId);
    if (known !== undefined) return known;
    const objects = await this.#store.list(partitionPrefix(remoteId, this.#partition));
    this.#byPrefix.set(remoteId, objects);
    for (const [folder, inside] of Map.groupBy(objects, ({ key }) => parseKey(key)?.folder))
      this.#byFolder.set(folder, inside);
    return objects;
  }
}
