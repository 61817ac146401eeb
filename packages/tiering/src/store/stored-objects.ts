import type { FrameMemory, Hold, Uuid } from '@moldau/core';
import type { RemotePointer } from '@moldau/metadata';
import { crc32c } from '@moldau/records';
import type { ProducerSeed } from '@moldau/storage';
import { Manifest, type RemoteSegment } from '../format/manifest.ts';
import {
  indexKey,
  manifestsPrefix,
  newestManifestsFirst,
  parseKey,
  partKey,
  stateKey,
  topicPrefix,
} from '../format/object-keys.ts';
import { type Chunk, decodeIndex, type SegmentIndex } from '../format/segment-index.ts';
import { decodeState } from '../format/segment-state.ts';
import { CorruptObject, isDamage, MissingObject } from '../remote-error.ts';
import { keysOf, type RemoteStore } from './remote-store.ts';

export interface StoredManifest {
  readonly key: string;
  readonly manifest: Manifest;
}

export const RESTORE_ADVICE =
  'if the nodes were started from a backup, mark them as restored and run moldau quorum recover';
const OUTDATED = `the store has later records than the metadata; ${RESTORE_ADVICE}`;

/** Whether the pointer still names a manifest from before a restore or a recovery. */
export function hasForeignManifest({ manifestKey }: RemotePointer, remoteId: Uuid): boolean {
  return manifestKey !== '' && parseKey(manifestKey)?.remoteId !== remoteId;
}

/** Reads the manifest of a pointer. A foreign one may have been replaced, but its successors list the same segments. */
export async function readManifest(store: RemoteStore, pointer: RemotePointer, remoteId: Uuid): Promise<Manifest> {
  const { manifestKey, manifestCrc, partition, endOffset } = pointer;
  try {
    return Manifest.decode(manifestKey, await store.get(manifestKey), manifestCrc);
  } catch (error) {
    const owner = parseKey(manifestKey)?.remoteId;
    if (!(error instanceof MissingObject) || owner === undefined) throw error;
    const newest = await newestManifest(store, owner, partition);
    if (owner === remoteId)
      throw (newest?.endOffset ?? 0) > endOffset ? new MissingObject(manifestKey, OUTDATED) : error;
    const successor = newest?.upTo(endOffset);
    if (successor?.endOffset !== endOffset) throw error;
    return successor;
  }
}

/** The partitions that have a folder below the prefix, in order. */
export async function storedPartitions(store: RemoteStore, remoteId: Uuid): Promise<number[]> {
  const names = await store.folders(topicPrefix(remoteId));
  return names
    .filter((name) => /^(?:0|[1-9]\d{0,8})$/.test(name))
    .map(Number)
    .sort((a, b) => a - b);
}

/** The keys in the folder of a partition's manifests, which may include those of interrupted writes. */
export async function manifestKeys(store: RemoteStore, remoteId: Uuid, partition: number): Promise<string[]> {
  return keysOf(await store.list(manifestsPrefix(remoteId, partition)));
}

/** The newest manifest of the first partition that has a readable one. */
export async function anyNewestManifest(store: RemoteStore, remoteId: Uuid): Promise<Manifest | undefined> {
  for (const partition of await storedPartitions(store, remoteId)) {
    const manifest = await newestManifest(store, remoteId, partition);
    if (manifest !== undefined) return manifest;
  }
  return undefined;
}

/** The newest readable manifest of a partition. It may be uncommitted, but then too it has only committed records. */
export async function newestManifest(
  store: RemoteStore,
  remoteId: Uuid,
  partition: number,
): Promise<Manifest | undefined> {
  const keys = await manifestKeys(store, remoteId, partition);
  for await (const { manifest } of readableManifests(store, keys)) return manifest;
  return undefined;
}

/** The manifests among these keys, newest first. Those that are corrupt, or were deleted meanwhile, are skipped. */
export async function* readableManifests(store: RemoteStore, keys: readonly string[]): AsyncGenerator<StoredManifest> {
  for (const key of newestManifestsFirst(keys)) {
    const manifest = await store
      .get(key)
      .then((bytes) => Manifest.decode(key, bytes))
      .catch((error) => {
        if (!isDamage(error)) throw error;
      });
    if (manifest !== undefined) yield { key, manifest };
  }
}

export async function readIndex(store: RemoteStore, segment: RemoteSegment): Promise<SegmentIndex> {
  return decodeIndex(segment, await store.get(indexKey(segment)));
}

export async function readState(store: RemoteStore, segment: RemoteSegment): Promise<ProducerSeed> {
  return decodeState(segment, await store.get(stateKey(segment)));
}

/** The batches of a chunk. `hold` is set if they are in pooled memory, which is reused once it is released. */
export interface ChunkBytes {
  readonly bytes: Buffer;
  readonly hold: Hold | undefined;
}

/**
 * Downloads neighboring chunks of one part with one request, each into its own buffer. A corrupt one does not fail the
 * others.
 */
export async function readChunks(
  store: RemoteStore,
  segment: RemoteSegment,
  chunks: readonly Chunk[],
  frames?: FrameMemory,
): Promise<(ChunkBytes | CorruptObject)[]> {
  const { partOffset, position: start } = chunks[0]!;
  const key = partKey(segment, partOffset);
  const allocate = ({ length }: Chunk): ChunkBytes => {
    const frame = frames?.take(length);
    frame?.finish();
    return { bytes: frame?.bytes ?? Buffer.allocUnsafeSlow(length), hold: frame };
  };
  const { targets, bytes } = await store.getInto(key, start, () => chunks.map(allocate));
  return chunks.map(({ position, length, crc }, index) => {
    const own = targets[index]!;
    if (position + length <= start + bytes && crc32c(own.bytes) === crc) return own;
    return new CorruptObject(key, `the ${length} bytes at position ${position} differ from the upload`);
  });
}
