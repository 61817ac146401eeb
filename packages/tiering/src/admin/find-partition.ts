import { maxOf, type Offset, type Uuid } from '@moldau/core';
import type { RemoteSegment } from '../format/manifest.ts';
import { newestManifestsFirst, parseKey, segmentFolder } from '../format/object-keys.ts';
import type { RemoteStore } from '../store/remote-store.ts';
import { readableManifests, type StoredManifest } from '../store/stored-objects.ts';
import { PartitionListing } from './partition-listing.ts';

/** What a restore has found of one partition. */
export interface FoundPartition {
  readonly partition: number;
  /** The highest leader epoch in any of its keys. */
  readonly leaderEpoch: number;
  /** The records that can be restored. Undefined without a readable manifest. */
  readonly chosen: (StoredManifest & { readonly startOffset: Offset }) | undefined;
  /** Why those may be fewer than were uploaded. */
  readonly damage: string | undefined;
}

const FOLDERS_SHOWN_MAX = 3;
/** A listing is no snapshot. While the topic's leader is at work, it may show a manifest without its objects. */
const LISTINGS_MAX = 3;

export async function findPartition(store: RemoteStore, remoteId: Uuid, partition: number): Promise<FoundPartition> {
  for (let listings = 1, before: string | undefined; ; listings++) {
    const found = await inspect(store, remoteId, partition);
    if (found.damage === undefined || found.damage === before || listings === LISTINGS_MAX) return found;
    before = found.damage;
  }
}

/** Chooses the newest manifest, behind its last hole. If that leaves no record, an older one may have some. */
async function inspect(store: RemoteStore, remoteId: Uuid, partition: number): Promise<FoundPartition> {
  const listing = new PartitionListing(store, partition);
  const keys = await listing.keys(remoteId);
  const [newestKey] = newestManifestsFirst(keys);
  const isUploaded = keys.some((key) => key.endsWith('/state'));
  const withoutManifest = isUploaded ? 'its manifest is missing' : undefined;
  let damage = newestKey === undefined ? withoutManifest : `the manifest ${newestKey} is corrupt`;
  let chosen: FoundPartition['chosen'];
  for await (const { key, manifest } of readableManifests(store, keys)) {
    const holes: RemoteSegment[] = [];
    for (const segment of manifest.segments()) if (!(await listing.isComplete(segment))) holes.push(segment);
    if (key === newestKey) damage = describeHoles(holes);
    const startOffset = holes.at(-1)?.endOffset ?? manifest.startOffset;
    const isUsable = holes.length === 0 || startOffset < manifest.endOffset;
    if (isUsable || chosen === undefined) chosen = { key, manifest, startOffset };
    if (isUsable) break;
  }
  const epochs = keys.map((key) => parseKey(key)?.leaderEpoch ?? 0);
  return { partition, leaderEpoch: maxOf(epochs, 0), chosen, damage };
}

function describeHoles(holes: readonly RemoteSegment[]): string | undefined {
  if (holes.length === 0) return undefined;
  const more = holes.length > FOLDERS_SHOWN_MAX ? ` and ${holes.length - FOLDERS_SHOWN_MAX} more segments` : '';
  return `objects are missing in ${holes.slice(0, FOLDERS_SHOWN_MAX).map(segmentFolder).join(', ')}${more}`;
}
