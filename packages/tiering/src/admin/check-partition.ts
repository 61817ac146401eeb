import { Errors, pushAll, type StoredObject } from '@moldau/core';
import { hasRemoteRecords, ownedIds, type RemotePointer, type RemoteTopic } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { Manifest, RemoteSegment } from '../format/manifest.ts';
import { partKey, segmentFolder, stateKey } from '../format/object-keys.ts';
import type { Chunk } from '../format/segment-index.ts';
import { CorruptObject, isDamage, MissingObject, RemoteError } from '../remote-error.ts';
import { readChunks, readIndex, readManifest, readState } from '../store/stored-objects.ts';
import type { Tier } from '../tier.ts';
import { surveySegments } from './survey-segments.ts';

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
    const damages = isSound ? [] : await findDamage(tier, segment, listed);
    // Retention may have deleted the segment meanwhile.
    if (segment.endOffset > (current()?.startOffset ?? Number.POSITIVE_INFINITY))
      pushAll(checked.problems, damages.map(problemOf));
    checked.segments++;
    checked.bytes += segment.bytes;
  }
  return checked;
}

/** Names the damaged objects of a segment: from this listing if there is one, and otherwise by downloading them. */
async function findDamage(
  tier: Tier,
  segment: RemoteSegment,
  listed: readonly StoredObject[] | undefined,
): Promise<Damage[]> {
  const { store, downloadThrottle, lifetime } = tier;
  const index = await readIndex(store, segment).catch(damageOf);
  const hasState = listed?.some(({ key }) => key === stateKey(segment));
  const found: unknown[] = [index, hasState ? undefined : await readState(store, segment).catch(damageOf)];
  const parts = isDamage(index) ? [] : Map.groupBy(index.chunks, ({ partOffset }) => partKey(segment, partOffset));
  for (const [key, chunks] of parts) {
    if (listed !== undefined) found.push(compareSize(key, chunks, listed));
    else {
      await downloadThrottle.admit(sizeOf(chunks), lifetime);
      pushAll(
        found,
        await readChunks(store, segment, chunks).then(
          (read) => read.filter(isDamage),
          (error) => [damageOf(error)],
        ),
      );
    }
  }
  return found.filter(isDamage);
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
  return chunks.reduce((sum, { length }) => sum + length, 0);
}

function damageOf(error: unknown): Damage {
  if (isDamage(error)) return error;
  throw error;
}

function problemOf(damage: Damage): messages.client.ObjectProblem {
  return { kind: damage instanceof CorruptObject ? 'corrupt' : 'missing', key: damage.key, detail: damage.detail };
}
