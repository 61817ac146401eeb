import { type LeaderEpoch, NO_EPOCH, type Offset } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import { batchBytes, isControl, lastOffset, leaderEpochOf, nextOffset } from '@moldau/records';
import { ClusterImage, type LogPosition } from './cluster-image.ts';
import { ImageDelta } from './image-delta.ts';
import { imageDifference } from './image-difference.ts';
import { decodeMetadataBatch } from './metadata-batch.ts';
import { decodeVotersBatch } from './quorum-voters.ts';
import { decodeSnapshot, type SnapshotId } from './snapshot.ts';

/** Called after committed records have been applied to the image. A listener must not retain the image's maps. */
export type ImageListener = (image: ClusterImage, delta: ImageDelta) => void;

/**
 * Replays the committed metadata log into an image and publishes one delta per `load`. A large delta is published in
 * parts, so that the caller can yield to the event loop between them. The records of a metadata transaction (KIP-868)
 * are applied only at its end, so listeners never see half of one.
 */
export class MetadataLoader {
  /** Always the same object. Loading a snapshot replaces its contents. */
  readonly image = new ClusterImage();
  readonly #listeners = new Set<ImageListener>();
  readonly #partitionsPerDelta: number;
  #transaction: { record: MetadataRecord; at: LogPosition }[] | undefined;
  #loadedOffset = 0 as Offset;
  #loadedEpoch: LeaderEpoch = NO_EPOCH;
  #bytesSinceSnapshot = 0;
  #publishedOffset = 0 as Offset;
  /** The unpublished parts of a large delta. */
  #parts: Iterator<ImageDelta, undefined> | undefined;
  #nextPart: ImageDelta | undefined;

  /** A delta with more partitions than this is published in parts. */
  constructor(partitionsPerDelta = Number.POSITIVE_INFINITY) {
    this.#partitionsPerDelta = partitionsPerDelta;
  }

  /** Where the next batch must begin. Ahead of `image.endOffset` while a transaction is open. */
  get loadedOffset(): Offset {
    return this.#loadedOffset;
  }
  /**
   * The epoch of the last loaded batch, including control batches. A new quorum leader becomes the active controller
   * once this equals its own epoch.
   */
  get loadedEpoch(): LeaderEpoch {
    return this.#loadedEpoch;
  }
  /** Whether a metadata transaction is open. A new active controller must abort it before it writes anything. */
  get inTransaction(): boolean {
    return this.#transaction !== undefined;
  }
  /** The bytes loaded since the last snapshot, which `metadata.log.max.record.bytes.between.snapshots` limits. */
  get bytesSinceSnapshot(): number {
    return this.#bytesSinceSnapshot;
  }

  /** Listeners have been notified of all records below this offset. */
  get publishedOffset(): Offset {
    return this.#publishedOffset;
  }

  /** Whether parts of a delta are still unpublished. The caller must then call `publishMore`. */
  get isPublishing(): boolean {
    return this.#nextPart !== undefined;
  }

  /** Returns a function that removes the listener. */
  listen(listener: ImageListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Loads whole committed batches that continue at `loadedOffset`. Batches below it are skipped. */
  load(batches: Buffer): void {
    while (this.isPublishing) this.publishMore();
    const delta = new ImageDelta();
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
      if (nextOffset(batches, at) <= this.#loadedOffset) continue;
      this.#loadBatch(batches, at, delta);
      this.#loadedOffset = nextOffset(batches, at);
      this.#loadedEpoch = leaderEpochOf(batches, at);
    }
    this.#bytesSinceSnapshot += batches.length;
    this.#publish(delta);
  }

  /** Loads a snapshot if it is ahead of what has been loaded. Throws a MoldauError if the snapshot is corrupt. */
  loadSnapshot(bytes: Buffer, id: SnapshotId): void {
    if (id.endOffset <= this.#loadedOffset) return;
    while (this.isPublishing) this.publishMore();
    const image = decodeSnapshot(bytes, id);
    const delta = imageDifference(this.image, image);
    this.image.become(image);
    this.#transaction = undefined;
    this.#loadedOffset = id.endOffset;
    this.#loadedEpoch = id.epoch;
    this.#bytesSinceSnapshot = 0;
    this.#publish(delta);
    while (this.isPublishing) this.publishMore();
  }

  /** Publishes the next part of a large delta. The next `load` first publishes all remaining parts. */
  publishMore(): void {
    const delta = this.#nextPart;
    if (delta === undefined) return;
    this.#nextPart = this.#parts?.next().value;
    this.#notifyListeners(delta);
  }

  /** Removes all listeners. */
  close(): void {
    this.#listeners.clear();
  }

  /** Called when a snapshot of the current image is on disk. */
  snapshotTaken(): void {
    this.#bytesSinceSnapshot = 0;
  }

  #loadBatch(batches: Buffer, start: number, delta: ImageDelta): void {
    const epoch = leaderEpochOf(batches, start);
    if (isControl(batches, start)) {
      const voters = decodeVotersBatch(batches, start);
      if (voters !== undefined) this.image.setVoters(voters, delta);
      if (this.#transaction === undefined) this.image.advance({ offset: lastOffset(batches, start), epoch });
      return;
    }
    for (const { offset, record } of decodeMetadataBatch(batches, start))
      this.#loadRecord(record, { offset, epoch }, delta);
  }

  #loadRecord(record: MetadataRecord, at: LogPosition, delta: ImageDelta): void {
    switch (record.type) {
      case 'BeginTransactionRecord':
        this.#transaction = [];
        break;
      case 'EndTransactionRecord':
        for (const waiting of this.#transaction ?? []) this.image.replay(waiting.record, waiting.at, delta);
        this.#transaction = undefined;
        this.image.advance(at);
        break;
      case 'AbortTransactionRecord':
        this.#transaction = undefined;
        this.image.advance(at);
        break;
      default:
        if (this.#transaction === undefined) this.image.replay(record, at, delta);
        else this.#transaction.push({ record, at });
    }
  }

  #publish(delta: ImageDelta): void {
    if (delta.partitionCount <= this.#partitionsPerDelta) return this.#notifyListeners(delta);
    this.#parts = delta.inParts(this.#partitionsPerDelta);
    this.#nextPart = this.#parts.next().value;
    // The first part has the broker changes and must not wait: partition leaders have to stop counting the
    // replication progress that a restarted broker reported before its restart.
    this.publishMore();
  }

  #notifyListeners(delta: ImageDelta): void {
    if (!this.isPublishing) this.#publishedOffset = this.image.endOffset;
    for (const listener of this.#listeners) listener(this.image, delta);
  }
}
