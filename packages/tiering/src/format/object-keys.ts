import type { LeaderEpoch, Offset, Random, Uuid } from '@moldau/core';

/** Identifies the folder of one upload. No two uploads share one, so no object is ever overwritten. */
export interface SegmentName {
  readonly remoteId: Uuid;
  readonly partition: number;
  /** The epoch of the leader that uploaded it. */
  readonly leaderEpoch: LeaderEpoch;
  /** 16 hexadecimal digits. */
  readonly nonce: string;
}

/** What a key below a partition's prefix says about its object. */
export interface ParsedKey {
  readonly remoteId: Uuid;
  readonly partition: number;
  readonly leaderEpoch: LeaderEpoch;
  /** The prefix of its segment, with the slash. Undefined in the folder of the manifests. */
  readonly folder: string | undefined;
  /** Set if the object is a manifest. It orders those of one leader epoch. */
  readonly counter: number | undefined;
}

export const TOPICS_PREFIX = 'topics/';
export const STORES_PREFIX = 'stores/';
export const DELETED_PREFIX = 'deleted/';

const SEGMENT_KEY =
  /^(topics\/([\w-]{22})\/(\d{1,9})\/(\d{1,10})-[0-9a-f]{16}\/)(?:\d{20}\.log|index|state)(?:\.[\w-]+\.tmp)?$/;
const MANIFEST_KEY = /^topics\/([\w-]{22})\/(\d{1,9})\/manifests\/(\d{1,10})-(\d{1,15})-[0-9a-f]{16}(\.[\w-]+\.tmp)?$/;

export function isRemoteId(text: unknown): text is Uuid {
  return typeof text === 'string' && /^[\w-]{22}$/.test(text);
}

export function drawNonce(random: Pick<Random, 'bytes'>): string {
  return random.bytes(8).toString('hex');
}

export function markerKey(storeId: Uuid): string {
  return STORES_PREFIX + storeId;
}

export function deletionMarksPrefix(remoteId: Uuid): string {
  return `${DELETED_PREFIX}${remoteId}/`;
}

export function deletionMarkKey(remoteId: Uuid, timestamp: number): string {
  return deletionMarksPrefix(remoteId) + timestamp;
}

export function topicPrefix(remoteId: Uuid): string {
  return `${TOPICS_PREFIX}${remoteId}/`;
}

export function partitionPrefix(remoteId: Uuid, partition: number): string {
  return `${topicPrefix(remoteId)}${partition}/`;
}

export function manifestsPrefix(remoteId: Uuid, partition: number): string {
  return `${partitionPrefix(remoteId, partition)}manifests/`;
}

/** The folders of all uploads of one leader begin with this. */
export function epochPrefix(remoteId: Uuid, partition: number, leaderEpoch: number): string {
  return `${partitionPrefix(remoteId, partition)}${leaderEpoch}-`;
}

export function manifestKey({ remoteId, partition, leaderEpoch, nonce }: SegmentName, counter: number): string {
  return `${manifestsPrefix(remoteId, partition)}${leaderEpoch}-${counter}-${nonce}`;
}

export function segmentFolder({ remoteId, partition, leaderEpoch, nonce }: SegmentName): string {
  return `${epochPrefix(remoteId, partition, leaderEpoch)}${nonce}/`;
}

/** A part is named like a segment file, so that Kafka's tools read it. */
export function partKey(segment: SegmentName, baseOffset: Offset): string {
  return `${segmentFolder(segment)}${String(baseOffset).padStart(20, '0')}.log`;
}

export function indexKey(segment: SegmentName): string {
  return `${segmentFolder(segment)}index`;
}

export function stateKey(segment: SegmentName): string {
  return `${segmentFolder(segment)}state`;
}

/** Returns undefined for a key that no broker writes. A sweep leaves such an object alone. */
export function parseKey(key: string): ParsedKey | undefined {
  const [, folder, ...ofSegment] = SEGMENT_KEY.exec(key) ?? [];
  const [remoteId, partition, epoch, counter, temporary] = folder
    ? ofSegment
    : (MANIFEST_KEY.exec(key)?.slice(1) ?? []);
  if (remoteId === undefined) return undefined;
  return {
    remoteId: remoteId as Uuid,
    partition: Number(partition),
    leaderEpoch: Number(epoch) as LeaderEpoch,
    folder,
    counter: folder === undefined && temporary === undefined ? Number(counter) : undefined,
  };
}

/** Returns undefined unless the prefix is the folder of a segment. */
export function parseFolder(prefix: string): ParsedKey | undefined {
  return parseKey(`${prefix}index`);
}

/** The manifests among these keys, newest first. */
export function newestManifestsFirst(keys: readonly string[]): string[] {
  const manifests = keys.flatMap((key) => {
    const { leaderEpoch = 0, counter } = parseKey(key) ?? {};
    return counter === undefined ? [] : { key, leaderEpoch, counter };
  });
  manifests.sort((a, b) => b.leaderEpoch - a.leaderEpoch || b.counter - a.counter || (a.key < b.key ? -1 : 1));
  return manifests.map(({ key }) => key);
}
