import type { Offset, Uuid } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { RemoteSegment } from '../format/manifest.ts';
import { newestManifestsFirst, type ParsedKey, segmentFolder } from '../format/object-keys.ts';
import type { RemoteStore } from '../store/remote-store.ts';
import { manifestKeys, readableManifests, type StoredManifest } from '../store/stored-objects.ts';
import { factsOf, type ManifestFacts } from './manifest-facts.ts';
import { surveySegments } from './survey-segments.ts';

/** What a restore has found of one partition. */
export interface FoundPartition {
  readonly partition: number;
  /** The highest leader epoch in any of its keys. */
  readonly leaderEpoch: number;
  /** The records that can be restored. Undefined without a readable manifest. */
  readonly chosen: Chosen | undefined;
  /** Why those may be fewer than were uploaded. */
  readonly damage: string | undefined;
}

interface Chosen {
  readonly manifest: ManifestFacts;
  readonly pointer: messages.peer.RemotePointer;
  /** The offsets of the manifest before the pointer's start. */
  readonly skippedOffsets: number;
}

export const MANIFEST_MISSING = 'its manifest is missing';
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
  const keys = await manifestKeys(store, remoteId, partition);
  const [newestKey] = newestManifestsFirst(keys);
  let [leaderEpoch, isUploaded] = [0, false];
  const found = (key: string, parsed: ParsedKey) => {
    leaderEpoch = Math.max(leaderEpoch, parsed.leaderEpoch);
    isUploaded ||= key.endsWith('/state');
  };
  const survey = { partition, remoteIds: [remoteId], found };
  let damage = newestKey && `the manifest ${newestKey} is corrupt`;
  let chosen: Chosen | undefined;
  for await (const { key, manifest } of readableManifests(store, keys)) {
    const holes = await surveySegments(store, { ...survey, manifest });
    if (key === newestKey) damage = describeHoles(holes);
    const startOffset = holes.at(-1)?.endOffset ?? manifest.startOffset;
    const isUsable = holes.length === 0 || startOffset < manifest.endOffset;
    if (isUsable || chosen === undefined) chosen = choose(partition, { key, manifest }, startOffset);
    if (isUsable) break;
  }
  if (chosen === undefined) await surveySegments(store, { ...survey, manifest: undefined });
  if (newestKey === undefined && isUploaded) damage = MANIFEST_MISSING;
  return { partition, leaderEpoch, chosen, damage };
}

function choose(partition: number, { key, manifest }: StoredManifest, startOffset: Offset): Chosen {
  const { endOffset, lastEpoch, crc: manifestCrc } = manifest;
  const summary = manifest.summary(startOffset);
  return {
    manifest: factsOf(manifest),
    pointer: { partition, version: 1, startOffset, endOffset, lastEpoch, ...summary, manifestKey: key, manifestCrc },
    skippedOffsets: startOffset - manifest.startOffset,
  };
}

function describeHoles(holes: readonly RemoteSegment[]): string | undefined {
  if (holes.length === 0) return undefined;
  const more = holes.length > FOLDERS_SHOWN_MAX ? ` and ${holes.length - FOLDERS_SHOWN_MAX} more segments` : '';
  return `objects are missing in ${holes.slice(0, FOLDERS_SHOWN_MAX).map(segmentFolder).join(', ')}${more}`;
}
