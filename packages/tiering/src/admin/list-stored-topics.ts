import { maxOf, type Uuid } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { Manifest, RemoteSegment, TopicDescription } from '../format/manifest.ts';
import { isRemoteId, TOPICS_PREFIX, topicPrefix } from '../format/object-keys.ts';
import { mapConcurrently } from '../slots.ts';
import type { RemoteStore } from '../store/remote-store.ts';
import { newestManifest } from '../store/stored-objects.ts';
import type { Tier } from '../tier.ts';

export const REQUESTS_AT_ONCE = 8;

/** Describes every prefix in the store by its newest manifests. The cost grows with the partitions, not the records. */
export async function listStoredTopics({ store, host }: Tier): Promise<messages.client.StoredTopic[]> {
  const topics: messages.client.StoredTopic[] = [];
  const lastSegments = new Map<string, RemoteSegment[]>();
  /** The manifests by partition, of the few prefixes that continue another. */
  const successors = new Map<messages.client.StoredTopic, Map<number, Manifest | undefined>>();
  for (const remoteId of (await store.folders(TOPICS_PREFIX)).filter(isRemoteId)) {
    const partitions = await storedPartitions(store, remoteId);
    const found = await mapConcurrently(partitions, REQUESTS_AT_ONCE, (partition) =>
      newestManifest(store, remoteId, partition),
    );
    const manifests = found.filter((manifest) => manifest !== undefined);
    const leftovers = manifests.length > 0 ? [] : await store.list(topicPrefix(remoteId));
    // Some servers go on listing a prefix after its last object is gone.
    if (manifests.length + leftovers.length === 0) continue;
    const summaries = manifests.map((manifest) => manifest.summary());
    const topic = newestDescription(manifests);
    const stored = {
      remoteId,
      name: topic?.name ?? '',
      partitions: topic?.partitions ?? 0,
      bytes: [...summaries, ...leftovers].reduce((sum, { bytes }) => sum + bytes, 0),
      newestTimestamp: maxOf(
        summaries.map(({ maxTimestamp }) => maxTimestamp),
        -1,
      ),
      ...useOf(host.image, remoteId),
      continues: [...new Set(manifests.flatMap(({ remoteIds }) => remoteIds))].filter((id) => id !== remoteId),
      clusterId: topic?.clusterId ?? '',
      supersededBy: '',
    };
    topics.push(stored);
    lastSegments.set(
      remoteId,
      manifests.flatMap(({ last }) => last ?? []),
    );
    if (stored.continues.length > 0)
      successors.set(stored, new Map(partitions.map((partition, index) => [partition, found[index]])));
  }
  const byId = new Map(topics.map((topic) => [topic.remoteId, topic]));
  for (const [{ remoteId, name, clusterId, continues }, manifests] of successors)
    for (const earlier of continues.flatMap((id) => byId.get(id) ?? [])) {
      // Another cluster may have been a drill. And after a recovery from backups, the old prefix has later records.
      const hasAll = lastSegments.get(earlier.remoteId)!.every((last) => reaches(manifests.get(last.partition), last));
      if (earlier.name === name && earlier.clusterId === clusterId && hasAll) earlier.supersededBy = remoteId;
    }
  return topics.sort((a, b) => (a.name === b.name ? b.newestTimestamp - a.newestTimestamp : a.name < b.name ? -1 : 1));
}

/** Whether the manifest has this segment, or has dropped it as expired. */
function reaches(manifest: Manifest | undefined, { baseOffset, endOffset, nonce }: RemoteSegment): boolean {
  if (manifest === undefined) return false;
  return manifest.startOffset >= endOffset || manifest.segmentAt(baseOffset)?.nonce === nonce;
}

/** The partitions that have a folder below the prefix, in order. */
export async function storedPartitions(store: RemoteStore, remoteId: Uuid): Promise<number[]> {
  const names = await store.folders(topicPrefix(remoteId));
  return names
    .filter((name) => /^(?:0|[1-9]\d{0,8})$/.test(name))
    .map(Number)
    .sort((a, b) => a - b);
}

/** The topic as the most recent of its manifests has it. A partition count never falls. */
export function newestDescription(manifests: readonly Manifest[]): TopicDescription | undefined {
  const [newest] = manifests.toSorted((a, b) => b.writtenAt - a.writtenAt);
  return newest && { ...newest.topic, partitions: maxOf(manifests.map(({ topic }) => topic.partitions)) };
}

function useOf({ remote, topics }: ClusterImage, remoteId: Uuid): { use: string; usedBy: string } {
  const owner = remote.ownerOf(remoteId);
  const user = owner ?? remote.topics.values().find(({ borrowedIds }) => borrowedIds.includes(remoteId));
  if (user === undefined) return { use: remote.deletions.has(remoteId) ? 'deleting' : '', usedBy: '' };
  const use = owner === undefined ? 'borrowed' : owner.remoteId === remoteId ? 'tiered' : 'inherited';
  return { use, usedBy: topics.get(user.topicId)!.name };
}
