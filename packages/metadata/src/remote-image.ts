import { type LeaderEpoch, type Offset, type Timestamp, type TopicId, type Uuid, ZERO_UUID } from '@moldau/core';
import { type MetadataRecordOf, metadataRecord } from '@moldau/kafka-protocol';
import type { ImageDelta } from './image-delta.ts';

type NoOpRecord = MetadataRecordOf<'NoOpRecord'>;

/** A topic with tiered storage. It is immutable. */
export interface RemoteTopic {
  readonly topicId: TopicId;
  /** Names the prefix to which its leaders upload. It is random, and new each time tiered storage is turned on. */
  readonly remoteId: Uuid;
  /** The prefixes of other topics or clusters that its manifests may name. Nothing in them is ever deleted. */
  readonly borrowedIds: readonly Uuid[];
  /** The prefixes that a restore has taken over. They are swept and deleted like the topic's own. */
  readonly inheritedIds: readonly Uuid[];
  /** The first leader epoch after a restore, or NO_EPOCH. The producers of earlier epochs are another cluster's. */
  readonly restoredEpoch: LeaderEpoch;
}

/** Says which part of a partition is in the object store. Nothing else does. It is immutable. */
export interface RemotePointer {
  readonly topicId: TopicId;
  readonly partition: number;
  /** Counts the commits, from 1. */
  readonly version: number;
  /** The partition's log start offset. */
  readonly startOffset: Offset;
  /** The remote end. The store has the records from `startOffset` up to here. */
  readonly endOffset: Offset;
  /** The leader epoch of the record before `endOffset`. */
  readonly lastEpoch: LeaderEpoch;
  /** The largest timestamp and the size of the manifest's segments, some of which may be below `startOffset` by now. */
  readonly maxTimestamp: Timestamp;
  readonly bytes: number;
  /** Empty before the first manifest. */
  readonly manifestKey: string;
  readonly manifestCrc: number;
}

/** The tiered topics with their pointers, and the prefixes that are still to be emptied. */
export class RemoteImage {
  #storeId: Uuid | undefined;
  #topics = new Map<TopicId, RemoteTopic>();
  #pointers = new Map<TopicId, Map<number, RemotePointer>>();
  #deletions = new Set<Uuid>();

  /** Undefined until a broker has marked the store, and again once the cluster has nothing in it. */
  get storeId(): Uuid | undefined {
    return this.#storeId;
  }

  get topics(): ReadonlyMap<TopicId, RemoteTopic> {
    return this.#topics;
  }

  /** The remote ids of deleted topics, and of those whose tiered storage was turned off. */
  get deletions(): ReadonlySet<Uuid> {
    return this.#deletions;
  }

  /** The deletions that may run. The others wait for a restored topic that borrows the prefix (TS4). */
  get dueDeletions(): Uuid[] {
    if (this.#deletions.size === 0) return [];
    const borrowed = new Set(this.#topics.values().flatMap(({ borrowedIds }) => borrowedIds));
    return [...this.#deletions].filter((remoteId) => !borrowed.has(remoteId));
  }

  get isUsed(): boolean {
    return this.#topics.size + this.#deletions.size > 0;
  }

  pointer(topicId: TopicId, partition: number): RemotePointer | undefined {
    return this.#pointers.get(topicId)?.get(partition);
  }

  /** The topic that writes to this prefix, or that has taken it over. */
  ownerOf(remoteId: Uuid): RemoteTopic | undefined {
    return this.#topics.values().find((topic) => ownedIds(topic).includes(remoteId));
  }

  /** The pointer of the topic that uploads to this prefix, if there is one and the partition has a manifest. */
  pointerIn(remoteId: Uuid, partition: number): RemotePointer | undefined {
    const topic = this.ownerOf(remoteId);
    const pointer = topic?.remoteId === remoteId ? this.pointer(topic.topicId, partition) : undefined;
    return pointer?.manifestKey ? pointer : undefined;
  }

  /** The shortest sequence of records that reproduces this state. */
  *records(): Generator<NoOpRecord> {
    for (const remoteId of this.#deletions) yield remoteDeletionRecord(remoteId, false);
    for (const topic of this.#topics.values()) yield remoteTopicRecord(topic);
    for (const pointer of this.pointers()) yield remotePointerRecord(pointer);
    if (this.#storeId !== undefined) yield remoteStoreRecord(this.#storeId);
  }

  *pointers(): Generator<RemotePointer> {
    for (const pointers of this.#pointers.values()) yield* pointers.values();
  }

  replay(record: NoOpRecord, delta: ImageDelta | undefined): void {
    if (!changesRemoteStorage(record)) return;
    const { remoteStoreId, remoteTopic, removedRemoteTopic, remotePointer, remoteDeletion } = record;
    if (remoteStoreId !== ZERO_UUID) this.#storeId = remoteStoreId;
    if (remoteTopic !== null) {
      this.#topics.set(remoteTopic.topicId, remoteTopic as RemoteTopic);
      delta?.noteRemoteTopic(remoteTopic.topicId);
    }
    if (removedRemoteTopic !== ZERO_UUID) this.removeTopic(removedRemoteTopic, delta);
    if (remotePointer !== null) {
      const { topicId, partition } = remotePointer;
      const pointers = this.#pointers.get(topicId) ?? new Map<number, RemotePointer>();
      this.#pointers.set(topicId, pointers.set(partition, remotePointer as RemotePointer));
      delta?.noteRemotePointer(remotePointer as RemotePointer);
    }
    if (remoteDeletion?.isFinished) this.#deletions.delete(remoteDeletion.remoteId);
    else if (remoteDeletion !== null) this.#deletions.add(remoteDeletion.remoteId);
    if (!this.isUsed) this.#storeId = undefined;
    delta?.noteCluster();
  }

  removeTopic(topicId: TopicId, delta: ImageDelta | undefined): void {
    const topic = this.#topics.get(topicId);
    if (topic === undefined) return;
    this.#topics.delete(topicId);
    this.#pointers.delete(topicId);
    for (const remoteId of ownedIds(topic)) this.#deletions.add(remoteId);
    delta?.noteRemoteTopic(topicId);
  }

  copy(): RemoteImage {
    const copy = new RemoteImage();
    for (const record of this.records()) copy.replay(record, undefined);
    return copy;
  }
}

/** The prefixes in which this topic's leaders may delete. */
export function ownedIds({ remoteId, inheritedIds }: RemoteTopic): Uuid[] {
  return [remoteId, ...inheritedIds];
}

/** Whether the store has records that clients may read. */
export function hasRemoteRecords(pointer: RemotePointer | undefined): pointer is RemotePointer {
  return pointer !== undefined && pointer.startOffset < pointer.endOffset;
}

export function changesRemoteStorage(record: NoOpRecord): boolean {
  const { remoteStoreId, remoteTopic, removedRemoteTopic, remotePointer, remoteDeletion } = record;
  if (remoteStoreId !== ZERO_UUID || removedRemoteTopic !== ZERO_UUID) return true;
  return remoteTopic !== null || remotePointer !== null || remoteDeletion !== null;
}

/** It needs `remote.storage.version` 1, like the other records in this file. */
export function remoteTopicRecord(remoteTopic: RemoteTopic): NoOpRecord {
  return metadataRecord('NoOpRecord', { remoteTopic });
}

export function removeRemoteTopicRecord(topicId: TopicId): NoOpRecord {
  return metadataRecord('NoOpRecord', { removedRemoteTopic: topicId });
}

export function remotePointerRecord(remotePointer: RemotePointer): NoOpRecord {
  return metadataRecord('NoOpRecord', { remotePointer });
}

export function remoteStoreRecord(remoteStoreId: Uuid): NoOpRecord {
  return metadataRecord('NoOpRecord', { remoteStoreId });
}

export function remoteDeletionRecord(remoteId: Uuid, isFinished: boolean): NoOpRecord {
  return metadataRecord('NoOpRecord', { remoteDeletion: { remoteId, isFinished } });
}
