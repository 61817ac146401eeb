import { mapConcurrently, type Uuid } from '@moldau/core';
import { deletionMarksPrefix, manifestsPrefix, topicPrefix } from '../format/object-keys.ts';
import { keysOf, REQUESTS_AT_ONCE, type RemoteStore } from './remote-store.ts';
import { storedPartitions } from './stored-objects.ts';

export interface Emptied {
  readonly deleted: number;
  /** The size of the page at which the deletion has paused, or 0 if the prefix is empty. */
  readonly remaining: number;
}

/**
 * Deletes the objects of a topic page by page. The manifests of all partitions go first, so that a restore finds no
 * topic whose segments are partly gone. It pauses before a further page if `shouldPause` says so.
 */
export async function emptyPrefix(
  store: RemoteStore,
  remoteId: Uuid,
  shouldPause: (deleted: number) => boolean = () => false,
): Promise<Emptied> {
  let [deleted, remaining] = [0, 0];
  const deletePages = async (prefix: string) => {
    if (remaining > 0) return;
    for await (const { objects } of store.pages(prefix)) {
      if (objects.length > 0 && shouldPause(deleted)) {
        remaining += objects.length;
        return;
      }
      await store.delete(keysOf(objects));
      deleted += objects.length;
    }
  };
  await mapConcurrently(await storedPartitions(store, remoteId), REQUESTS_AT_ONCE, (partition) =>
    deletePages(manifestsPrefix(remoteId, partition)),
  );
  await deletePages(topicPrefix(remoteId));
  if (remaining === 0) await store.deleteBelow(deletionMarksPrefix(remoteId));
  return { deleted, remaining };
}
