import type { Timestamp, Uuid } from '@moldau/core';
import { DELETED_PREFIX, deletionMarkKey } from '../format/object-keys.ts';
import type { RemoteStore } from './remote-store.ts';

const MARK_TEXT = 'The topic of the prefix with this id was deleted at this time.\n';

/** The log message for a mark that fails. The deletion goes on, because a full store must still be emptied. */
export const UNMARKED_WARNING =
  'cannot mark a prefix as deleted; a restore of all topics may fail for it or bring it back until it is empty';

/**
 * Records in the store that the topic of a prefix was deleted. The prefix may stay: because a drill borrows it, a
 * recovery of the quorum has given it up, or the deletion is interrupted. A restore of all topics then neither brings
 * the topic back nor misses it.
 */
export function markDeleted(store: RemoteStore, remoteId: Uuid, at: Timestamp): Promise<void> {
  return store.put(deletionMarkKey(remoteId, Math.floor(at)), Buffer.from(MARK_TEXT));
}

/** When each marked prefix was last marked. A manifest that is newer than that shows that the topic lives on. */
export async function readDeletionMarks(store: RemoteStore): Promise<Map<string, number>> {
  const marks = new Map<string, number>();
  for (const { key } of await store.list(DELETED_PREFIX)) {
    const [, remoteId, at] = /^deleted\/([\w-]{22})\/(\d{1,15})$/.exec(key) ?? [];
    if (remoteId !== undefined) marks.set(remoteId, Math.max(marks.get(remoteId) ?? 0, Number(at)));
  }
  return marks;
}
