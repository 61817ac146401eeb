import { Errors, errorInfo, maxOf, type Offset, topicSettings, type Uuid } from '@moldau/core';
import { drawRemoteId } from '@moldau/metadata';
import { type messages, methods } from '@moldau/rpc';
import type { RemoteSegment } from '../format/manifest.ts';
import { isRemoteId, newestManifestsFirst, parseKey, segmentFolder } from '../format/object-keys.ts';
import { RemoteError } from '../remote-error.ts';
import { mapConcurrently } from '../slots.ts';
import type { RemoteStore } from '../store/remote-store.ts';
import { readableManifests, type StoredManifest } from '../store/stored-objects.ts';
import type { Tier } from '../tier.ts';
import { callController } from '../tiering-host.ts';
import { newestDescription, REQUESTS_AT_ONCE, storedPartitions } from './list-stored-topics.ts';
import { PartitionListing } from './partition-listing.ts';

/** What a restore has found of one partition. */
interface FoundPartition {
  readonly partition: number;
  /** The highest leader epoch in any of its keys. */
  readonly leaderEpoch: number;
  /** Undefined if nothing of the partition was ever committed to the store. */
  readonly chosen?: StoredManifest & { readonly startOffset: Offset };
}

const RETENTION = ['retention.ms', 'retention.bytes'] as const;
const FOLDERS_SHOWN_MAX = 3;

/** Creates a topic from the manifests of a prefix. It reads the store, and writes only to the metadata. */
export async function restoreTopic(
  { store, host, lifetime }: Tier,
  request: messages.client.RestoreTopicRequest,
): Promise<Partial<messages.client.RestoreTopicResponse>> {
  const { remoteId: sourceId, takeOver, skipDamaged, validateOnly } = request;
  if (!isRemoteId(sourceId)) throw unknownPrefix(sourceId);
  const found = await mapConcurrently(await storedPartitions(store, sourceId), REQUESTS_AT_ONCE, (partition) =>
    findPartition(store, sourceId, partition, skipDamaged),
  );
  const manifests = found.flatMap(({ chosen }) => chosen?.manifest ?? []);
  const topic = newestDescription(manifests);
  if (topic === undefined) throw unknownPrefix(sourceId);
  const name = request.name || topic.name;
  const { configs, replacedConfigs } = restoredConfigs(topic.configs);
  const earlierIds = [...new Set(manifests.flatMap(({ remoteIds }) => remoteIds))].filter((id) => id !== sourceId);
  const pointers = found.flatMap(({ partition, chosen }) => (chosen === undefined ? [] : pointerOf(partition, chosen)));
  const response = await callController(host, lifetime, methods.Controller.RestoreRemoteTopic, {
    name,
    partitions: topic.partitions,
    replicationFactor: request.replicationFactor || topic.replicationFactor,
    configs,
    remoteId: drawRemoteId(host.random),
    // The source itself may only have borrowed the earlier prefixes, so they are never taken over with it.
    borrowedIds: takeOver ? earlierIds : [sourceId, ...earlierIds],
    inheritedIds: takeOver ? [sourceId] : [],
    leaderEpoch: maxOf(found.map(({ leaderEpoch }) => leaderEpoch)) + 1,
    pointers,
    validateOnly,
  });
  if (response === undefined)
    throw new RemoteError(
      'no active controller responds; start a majority of the voters, and upgrade all nodes',
      Errors.NOT_CONTROLLER,
    );
  if (response.error !== Errors.NONE) throw new RemoteError(response.message, errorInfo(response.error).code);
  const byPartition = new Map(found.map(({ partition, chosen }) => [partition, chosen]));
  const partitions = Array.from({ length: topic.partitions }, (_, partition) => {
    const { manifest, startOffset = 0 as Offset } = byPartition.get(partition) ?? {};
    const { endOffset = 0, startOffset: storedStart = 0 } = manifest ?? {};
    const bytes = manifest?.summary(startOffset).bytes ?? 0;
    return { partition, startOffset, endOffset, bytes, skippedOffsets: startOffset - storedStart };
  });
  return { name, partitions, replacedConfigs };
}

export function unknownPrefix(remoteId: string): RemoteError {
  return new RemoteError(
    `the store has no topic with the id '${remoteId}'; moldau storage list shows the ids`,
    Errors.RESOURCE_NOT_FOUND,
  );
}

/** Chooses the newest manifest whose objects all exist. With `skipDamaged` it is the newest one, behind its last hole. */
async function findPartition(
  store: RemoteStore,
  remoteId: Uuid,
  partition: number,
  skipDamaged: boolean,
): Promise<FoundPartition> {
  const listing = new PartitionListing(store, partition);
  const keys = await listing.keys(remoteId);
  const found = {
    partition,
    leaderEpoch: maxOf(
      keys.map((key) => parseKey(key)?.leaderEpoch ?? 0),
      0,
    ),
  };
  let holes: RemoteSegment[] | undefined;
  for await (const stored of readableManifests(store, keys)) {
    const incomplete: RemoteSegment[] = [];
    for (const segment of stored.manifest.segments())
      if (!(await listing.isComplete(segment))) incomplete.push(segment);
    const startOffset = incomplete.at(-1)?.endOffset ?? stored.manifest.startOffset;
    if (incomplete.length === 0 || skipDamaged) return { ...found, chosen: { ...stored, startOffset } };
    holes ??= incomplete;
  }
  const [unreadable] = newestManifestsFirst(keys);
  if (unreadable === undefined || skipDamaged) return found;
  const folders = holes?.slice(0, FOLDERS_SHOWN_MAX).map(segmentFolder).join(', ');
  const more =
    (holes?.length ?? 0) > FOLDERS_SHOWN_MAX ? ` and ${holes!.length - FOLDERS_SHOWN_MAX} more segments` : '';
  const problem =
    folders === undefined ? `the manifest ${unreadable} is corrupt` : `objects are missing in ${folders}${more}`;
  throw new RemoteError(
    `partition ${partition} is damaged: ${problem}; put the objects back, or restore what follows them with --skip-damaged`,
    Errors.CORRUPT_MESSAGE,
  );
}

function pointerOf(
  partition: number,
  { key, manifest, startOffset }: NonNullable<FoundPartition['chosen']>,
): messages.peer.RemotePointer {
  const { endOffset, lastEpoch, crc: manifestCrc } = manifest;
  return {
    partition,
    version: 1,
    startOffset,
    endOffset,
    lastEpoch,
    ...manifest.summary(startOffset),
    manifestKey: key,
    manifestCrc,
  };
}

/** The old retention would expire an old backup at once, so it goes on to limit only what the brokers keep. */
function restoredConfigs(
  stored: Readonly<Record<string, string>>,
): Record<'configs' | 'replacedConfigs', Map<string, string>> {
  const configs = new Map(Object.entries(stored).filter(([name]) => Object.hasOwn(topicSettings, name)));
  const replacedConfigs = new Map<string, string>();
  for (const name of RETENTION) {
    const value = configs.get(name);
    configs.set(name, '-1');
    if (value === undefined || value === '-1') continue;
    replacedConfigs.set(name, value);
    if ((configs.get(`local.${name}`) ?? '-2') === '-2') configs.set(`local.${name}`, value);
  }
  configs.delete('remote.log.copy.disable');
  configs.set('remote.storage.enable', 'true');
  return { configs, replacedConfigs };
}
