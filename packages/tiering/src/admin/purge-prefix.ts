import { Errors, type Uuid } from '@moldau/core';
import { hasRemoteRecords, type RemoteTopic } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { isRemoteId } from '../format/object-keys.ts';
import { expected, RemoteError } from '../remote-error.ts';
import { markDeleted, UNMARKED_WARNING } from '../store/deletion-marks.ts';
import { emptyPrefix } from '../store/empty-prefix.ts';
import { anyNewestManifest, hasForeignManifest, readManifest } from '../store/stored-objects.ts';
import type { Tier } from '../tier.ts';
import { listStoredTopics } from './list-stored-topics.ts';
import { unknownPrefix } from './restore-topic.ts';

/** One call deletes for this long, and at least this many objects, so that looking for manifests does not dominate. */
const STEP_MS = 5000;
const DELETIONS_MIN = 1000;

/** Deletes objects of a prefix at an operator's request, unless a topic of this cluster needs them. */
export async function purgePrefix(tier: Tier, remoteId: string): Promise<Partial<messages.client.PurgePrefixResponse>> {
  const { host, store } = tier;
  if (!isRemoteId(remoteId)) throw unknownPrefix(remoteId);
  const inUse = ({ topicId }: RemoteTopic, how: string) =>
    new RemoteError(
      `topic '${host.image.topics.get(topicId)?.name}' ${how} prefix ${remoteId}; delete the topic first`,
      Errors.POLICY_VIOLATION,
    );
  const owner = host.image.remote.ownerOf(remoteId);
  if (owner !== undefined) throw inUse(owner, 'owns');
  for (const topic of [...host.image.remote.topics.values()])
    if (topic.borrowedIds.includes(remoteId) && (await stillBorrows(tier, topic, remoteId)))
      throw inUse(topic, 'reads from');
  const manifest = await anyNewestManifest(store, remoteId);
  const unmarked = new Map<Uuid, string>();
  if (manifest !== undefined) {
    const earlier = manifest.lineage.inheritedIds.length > 0 ? await soleInheritance(tier, remoteId) : [];
    // A full store must still be emptied.
    for (const id of [...earlier, remoteId])
      await markDeleted(store, id, host.clock.wall()).catch((error) => {
        const cause = expected(error).message;
        host.logger.warn(UNMARKED_WARNING, { remoteId: id, cause });
        unmarked.set(id, cause);
      });
  }
  let endAt: number | undefined;
  const emptied = await emptyPrefix(store, remoteId, (deleted) => {
    if (deleted < DELETIONS_MIN) return false;
    endAt ??= host.clock.now() + STEP_MS;
    return host.clock.now() >= endAt;
  });
  if (emptied.deleted === 0) throw unknownPrefix(remoteId);
  if (emptied.remaining === 0) unmarked.delete(remoteId);
  const warnings = Array.from(
    unmarked,
    ([id, cause]) =>
      `cannot mark prefix ${id} as deleted: ${cause}; until it is purged, moldau storage restore --all needs --skip-unknown`,
  );
  return { ...emptied, warnings };
}

/**
 * The prefixes that the topic has taken over, and that only its manifests explain. A mark deletes nothing, but makes a
 * restore advise a purge, so a prefix that another topic may need gets none.
 */
async function soleInheritance(tier: Tier, remoteId: Uuid): Promise<Uuid[]> {
  const stored = await listStoredTopics(tier);
  const inherited = stored.find((topic) => topic.remoteId === remoteId)?.inheritedIds ?? [];
  const others = stored.filter((topic) => topic.remoteId !== remoteId);
  const needed = new Set(others.flatMap((topic) => [...topic.continues, ...topic.inheritedIds, ...topic.borrowedIds]));
  return others
    .filter(({ name, use, isDamaged }) => name === '' && use === '' && !isDamaged)
    .map((topic) => topic.remoteId as Uuid)
    .filter((id) => inherited.includes(id) && !needed.has(id));
}

/** Once retention has dropped the last borrowed segment, no manifest of the topic can name the prefix again. */
async function stillBorrows({ host, store }: Tier, topic: RemoteTopic, remoteId: Uuid): Promise<boolean> {
  for (const { partition } of host.image.topics.get(topic.topicId)?.partitions ?? []) {
    const pointer = host.image.remote.pointer(topic.topicId, partition);
    if (pointer !== undefined && hasForeignManifest(pointer, topic.remoteId)) return true;
    if (hasRemoteRecords(pointer) && (await readManifest(store, pointer, topic.remoteId)).remoteIds.includes(remoteId))
      return true;
  }
  return false;
}
