import { type LeaderEpoch, minOf, type Offset } from '@moldau/core';
import { ownedIds, type RemoteTopic } from '@moldau/metadata';
import type { Manifest } from '../format/manifest.ts';
import {
  epochPrefix,
  newestManifestsFirst,
  type ParsedKey,
  parseFolder,
  parseKey,
  partitionPrefix,
  segmentFolder,
} from '../format/object-keys.ts';
import { manifestKeys, readableManifests, type StoredManifest } from '../store/stored-objects.ts';
import type { LeaderContext } from './leader-context.ts';

/** Objects that no manifest will name again. */
export interface Garbage {
  readonly folders: readonly string[];
  /** They are deleted last, so that a successor can learn from them what is left to do. */
  readonly manifests: readonly string[];
}

export interface Search {
  /** The pointer's manifest, if it has one. */
  readonly committed: StoredManifest | undefined;
  /** The keys of the manifests in the topic's own prefix. */
  readonly ownKeys: readonly string[];
  /** The folders and manifests that this leader is writing, or has already found. The set may grow meanwhile. */
  readonly known: ReadonlySet<string>;
  /** Whether to list the uploads of all leader epochs. */
  readonly isFull: boolean;
}

/** With more epochs than this, one listing of the whole partition needs fewer requests. */
const EPOCHS_MAX = 8;

/**
 * Finds what failed uploads and earlier leaders have left. It lists only the topic's own prefix. In an inherited one,
 * it finds only what the restored manifest and its predecessors have named, so that objects which the restore never
 * saw are spared.
 */
export async function findGarbage(
  context: LeaderContext,
  { committed, ownKeys, known, isFull }: Search,
): Promise<Garbage> {
  const { store, replica, leaderEpoch } = context;
  const { topic } = replica;
  const stale = ownKeys.filter((key) => key !== committed?.key && isUpTo(parseKey(key), leaderEpoch));
  const manifests = [...stale, ...(await inheritedManifests(context, committed))].filter((key) => !known.has(key));
  const folders = new Set<string>();
  if (committed !== undefined)
    for await (const { manifest } of readableManifests(store, manifests))
      for (const folder of droppedFolders(topic, manifest, 0, committed.manifest.startOffset)) folders.add(folder);
  const named = new Set(committed?.manifest.segments().map(segmentFolder));
  for (const prefix of prefixesToList(context, isFull ? [] : ownKeys))
    for await (const { prefixes } of store.pages(prefix, { isShallow: true }))
      for (const folder of prefixes)
        if (!named.has(folder) && isUpTo(parseFolder(folder), leaderEpoch)) folders.add(folder);
  return { folders: [...folders].filter((folder) => !named.has(folder) && !known.has(folder)), manifests };
}

/** The folders of the manifest's segments that end after `from` and at or below `upTo`, except borrowed ones. */
export function droppedFolders(topic: RemoteTopic, manifest: Manifest, from: number, upTo: Offset): string[] {
  const owned = ownedIds(topic);
  const dropped = manifest.segmentsEndingWithin(from, upTo);
  return [...dropped.filter(({ remoteId }) => owned.includes(remoteId)).map(segmentFolder)];
}

/** The objects of later epochs stay, because a deposed leader does not know the manifests of its successors. */
function isUpTo(parsed: ParsedKey | undefined, leaderEpoch: LeaderEpoch): boolean {
  return !(parsed === undefined || parsed.leaderEpoch > leaderEpoch);
}

/** The manifest from which the partition was taken over, and the older ones beside it. */
async function inheritedManifests(
  { store, replica }: LeaderContext,
  committed: StoredManifest | undefined,
): Promise<string[]> {
  const restored = committed?.manifest.lineage.inheritedManifest ?? '';
  const owner = parseKey(restored)?.remoteId;
  if (owner === undefined || !replica.topic.inheritedIds.includes(owner)) return [];
  // A foreign manifest describes the take-over of another topic.
  if (parseKey(committed!.key)?.remoteId !== replica.topic.remoteId) return [];
  const stored = await manifestKeys(store, owner, replica.partition.partition);
  const ordered = newestManifestsFirst([...new Set([restored, ...stored])]);
  return ordered.slice(ordered.indexOf(restored)).filter((key) => stored.includes(key));
}

/** A manifest stays until its epoch has been swept, so only the epochs from the oldest manifest on can have remains. */
function prefixesToList({ replica, leaderEpoch }: LeaderContext, manifests: readonly string[]): string[] {
  const { remoteId } = replica.topic;
  const { partition } = replica.partition;
  const epochs = leaderEpoch + 1 - minOf(manifests.flatMap((key) => parseKey(key)?.leaderEpoch ?? []));
  return epochs < 1 || epochs > EPOCHS_MAX
    ? [partitionPrefix(remoteId, partition)]
    : Array.from({ length: epochs }, (_, back) => epochPrefix(remoteId, partition, leaderEpoch - back));
}
