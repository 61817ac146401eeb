import type { ObjectStore } from '@moldau/core';
import { STORES_PREFIX } from '@moldau/tiering';

/**
 * The object store as a restore drill may use it: it reads everything, and changes only the objects of its own remote ids
 * and a marker that it has proposed itself (R39). The second part of every key is such an id.
 */
export function drillStore(store: ObjectStore, owns: (remoteId: string) => boolean): ObjectStore {
  const markers = new Set<string>();
  const check = (key: string) => {
    if (!markers.has(key) && !owns(key.split('/')[1] ?? ''))
      throw Object.assign(new Error(`a restore drill changes only its own objects, and ${key} is not one of them`), {
        isPermanent: true,
      });
  };
  return {
    get: (...request) => store.get(...request),
    list: (...request) => store.list(...request),
    async put(key, bytes, signal) {
      if (key.startsWith(STORES_PREFIX)) markers.add(key);
      check(key);
      await store.put(key, bytes, signal);
    },
    async delete(key, signal) {
      check(key);
      await store.delete(key, signal);
    },
  };
}
