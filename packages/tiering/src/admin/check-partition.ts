import { Errors, minOf, type Offset, pushAll, type StoredObject, totalLength } from '@moldau/core';
import { hasRemoteRecords, ownedIds, type RemotePointer, type RemoteTopic } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { PendingMarker } from '@moldau/storage';
import type { Manifest, RemoteSegment } from '../format/manifest.ts';
import { indexKey, partKey, segmentFolder, stateKey } from '../format/object-keys.ts';
import type { AbortedRange, Chunk } from '../format/segment-index.ts';
import { CorruptObject, isDamage, MissingObject, RemoteError } from '../remote-error.ts';
import { readChunks, readIndex, readManifest, readState } from '../store/stored-objects.ts';
import type { Tier } from '../tier.ts';
import { surveySegments } from './survey-segments.ts';
import { UnindexedAborts } from './unindexed-aborts.ts';

type Request = messages.client.CheckStoredPartitionRequest;
type Response = Partial<messages.client.CheckStoredPartitionResponse>;
type Damage = MissingObject | CorruptObject;

/** A full check returns after the first segment that ends later than this, so that the client can show its progress. */
const STEP_MS = 1000;
const DONE = -1;
const SPARED = 'inherited objects that the restore did not take stay until the topic is deleted';

/** Compares the committed manifest of a partition with the store. It changes nothing. */
export async function checkPartition(tier: Tier, request: Request): Promise<Response> {
  const { image } = tier.host;
  const topicId = image.topicNamed(request.topic)?.id;
  if (topicId === undefined || image.partition(topicId, request.partition) === undefined)
    throw new RemoteError(
      `there is no partition ${request.topic}-${request.partition}`,
      Errors.UNKNOWN_TOPIC_OR_PARTITION,
    );
  const topic = image.remote.topics.get(topicId);
  if (topic === undefined)
    throw new RemoteError(`topic '${request.topic}' has no tiered storage`, Errors.INVALID_REQUEST);
  await tier.marker.verify();
  const current = () => image.remote.pointer(topicId, request.partition);
  for (;;) {
    const pointer = current();
    const manifest = pointer?.manifestKey
      ? await readManifest(tier.store, pointer, topic.remoteId).catch(damageOf)
      : undefined;
    // The leader may have replaced the manifest meanwhile.
    if (isDamage(manifest) && current() !== pointer) continue;
    if (isDamage(manifest)) return { nextOffset: DONE, problems: [problemOf(manifest)] };
    // The later steps of a full check need no listing.
    const isListed = !request.full || request.fromOffset === 0;
    const { incomplete = [], orphans = [] } = isListed
      ? await compareListing(tier, topic, request, pointer, manifest)
      : {};
    const checked =
      manifest && hasRemoteRecords(pointer)
        ? await checkSegments(tier, request, manifest, incomplete, current)
        : undefined;
    return { nextOffset: DONE, ...checked, problems: [...(checked?.problems ?? []), ...orphans] };
  }
}

async function checkSegments(
  tier: Tier,
  { full, fromOffset }: Request,
  manifest: Manifest,
  incomplete: readonly RemoteSegment[],
  current: () => RemotePointer | undefined,
): Promise<Response> {
  const { clock } = tier.host;
  const endAt = clock.now() + STEP_MS;
  const checked = { segments: 0, bytes: 0, problems: [] as messages.client.ObjectProblem[] };
  const suspects = new Set(incomplete.map(({ baseOffset }) => baseOffset));
  for (const segment of manifest.segments(fromOffset)) {
    if (full && checked.segments > 0 && clock.now() > endAt) return { ...checked, nextOffset: segment.baseOffset };
    const isSound = !full && !suspects.has(segment.baseOffset);
    const listed = full || isSound ? undefined : await tier.store.list(segmentFolder(segment));
    const { damages = [], aborts = [] } = isSound ? {} : await findDamage(tier, manifest, segment, listed);
    // Retention may have deleted the segment meanwhile.
    const startOffset = current()?.startOffset ?? Number.POSITIVE_INFINITY;
    if (segment.endOffset > startOffset) pushAll(checked.problems, damages.map(problemOf));
    const visible = aborts.filter(({ lastOffset }) => lastOffset > startOffset);
    if (visible.length > 0) checked.problems.push(problemOf(lackingIndex(segment, visible)));
    checked.segments++;
    checked.bytes += segment.bytes;
  }
  return checked;
}

/** Names the damaged objects of a segment: from this listing if there is one, and otherwise by downloading them. */
async function findDamage(
  tier: Tier,
  manifest: Manifest,
  segment: RemoteSegment,
  listed: readonly StoredObject[] | undefined,
): Promise<{ readonly damages: Damage[]; readonly aborts: readonly AbortedRange[] }> {
  const { store, downloadThrottle, lifetime } = tier;
  const index = await readIndex(store, segment).catch(damageOf);
  const hasState = listed?.some(({ key }) => key === stateKey(segment));
  const found: unknown[] = [index, hasState ? undefined : await readState(store, segment).catch(damageOf)];
  const parts = isDamage(index) ? [] : Map.groupBy(index.chunks, ({ partOffset }) => partKey(segment, partOffset));
  const aborts =
    listed !== undefined || isDamage(index)
      ? undefined
      : new UnindexedAborts(index, await pendingAt(tier, manifest, segment));
  for (const [key, chunks] of parts) {
    if (listed !== undefined) found.push(compareSize(key, chunks, listed));
    else {
      await downloadThrottle.admit(sizeOf(chunks), lifetime);
      for (const read of await readChunks(store, segment, chunks).catch((error) => [damageOf(error)]))
        if (isDamage(read)) found.push(read);
        else aborts?.add(read.bytes);
    }
  }
  const damages = found.filter(isDamage);
  // A damaged chunk may hide the marker between two transactions.
  return { damages, aborts: damages.length === 0 ? (aborts?.found ?? []) : [] };
}

/** The transactions that are open where the segment begins. The check of the segment before reports a damaged state. */
async function pendingAt(
  { store }: Tier,
  manifest: Manifest,
  { baseOffset }: RemoteSegment,
): Promise<readonly PendingMarker[]> {
  const previous = manifest.segmentAt((baseOffset - 1) as Offset);
  const state = previous && (await readState(store, previous).catch(damageOf));
  return state === undefined || isDamage(state) ? [] : state.markers;
}

function lackingIndex(segment: RemoteSegment, aborts: readonly AbortedRange[]): CorruptObject {
  const from = minOf(aborts.map(({ firstOffset }) => firstOffset));
  const end = aborts.at(-1)!.lastOffset + 1;
  return new CorruptObject(
    indexKey(segment),
    `read_committed consumers receive aborted records from offset ${from} on, because the index lacks ${aborts.length} of the aborted transactions; save the records that you need, and delete those before offset ${end} with kafka-delete-records.sh`,
  );
}

function compareSize(key: string, chunks: readonly Chunk[], listed: readonly StoredObject[]): Damage | undefined {
  const bytes = listed.find((object) => object.key === key)?.bytes;
  if (bytes === undefined) return new MissingObject(key);
  return bytes === sizeOf(chunks)
    ? undefined
    : new CorruptObject(key, `it has ${bytes} bytes instead of ${sizeOf(chunks)}`);
}

async function compareListing(
  { store }: Tier,
  topic: RemoteTopic,
  { partition, fromOffset }: Request,
  pointer: RemotePointer | undefined,
  manifest: Manifest | undefined,
): Promise<{ readonly incomplete: RemoteSegment[]; readonly orphans: messages.client.ObjectProblem[] }> {
  const remoteIds = ownedIds(topic);
  const orphans: messages.client.ObjectProblem[] = [];
  const incomplete = await surveySegments(store, {
    partition,
    manifest,
    remoteIds,
    found(key, { remoteId }, isNamed) {
      if (isNamed || key === pointer?.manifestKey || fromOffset > 0 || !remoteIds.includes(remoteId)) return;
      orphans.push({ kind: 'orphan', key, detail: remoteId === topic.remoteId ? '' : SPARED });
    },
  });
  return { incomplete, orphans: orphans.sort((a, b) => (a.key < b.key ? -1 : 1)) };
}

function sizeOf(chunks: readonly Chunk[]): number {
  return totalLength(chunks);
}

function damageOf(error: unknown): Damage {
  if (isDamage(error)) return error;
  throw error;
}

function problemOf(damage: Damage): messages.client.ObjectProblem {
  return { kind: damage instanceof CorruptObject ? 'corrupt' : 'missing', key: damage.key, detail: damage.detail };
}
