import { type Offset, type Timestamp, totalLength } from '@moldau/core';
import { baseOffset, batchBytes, crc32c, maxTimestamp, nextOffset, recordCountOf } from '@moldau/records';
import { type EpochStart, LeaderEpochCache, type PendingMarker, type ProducerSeed } from '@moldau/storage';
import type { RemoteSegment } from '../format/manifest.ts';
import { drawNonce, indexKey, partKey, type SegmentName, stateKey } from '../format/object-keys.ts';
import { crcOfSealed } from '../format/sealed-object.ts';
import { type AbortedRange, type Chunk, encodeIndex } from '../format/segment-index.ts';
import { encodeState } from '../format/segment-state.ts';
import { RemoteError } from '../remote-error.ts';
import { type LeaderContext, putAsLeader } from './leader-context.ts';

export interface UploadPlan {
  readonly from: Offset;
  /** At most the last stable offset. */
  readonly upTo: Offset;
  /** The producers at `from`. The upload takes ownership of them. */
  readonly state: ProducerSeed;
  /** The leader epochs of the records below `from`. */
  readonly epochs: readonly EpochStart[];
  /** How long to wait before the part at this offset. */
  pauseMs(offset: Offset): number;
}

export interface Uploaded {
  readonly segment: RemoteSegment;
  readonly epochs: readonly EpochStart[];
  /** The encoded state at the segment's end. */
  readonly state: Buffer;
}

const REMOVED = 'the records were deleted during their upload';

/** Puts the parts, the index and the state of one remote segment. They count only once a committed manifest names them. */
export class SegmentUpload {
  readonly #context: LeaderContext;
  readonly #plan: UploadPlan;
  readonly #name: SegmentName;
  readonly #epochs: LeaderEpochCache;
  readonly #chunks: Chunk[] = [];
  readonly #puts: Promise<void>[] = [];
  #failure: unknown;
  #next: Offset;

  constructor(context: LeaderContext, plan: UploadPlan) {
    const { tier, replica, leaderEpoch } = context;
    this.#context = context;
    this.#plan = plan;
    const { partition } = replica.partition;
    this.#name = { remoteId: replica.topic.remoteId, partition, leaderEpoch, nonce: drawNonce(tier.host.random) };
    this.#epochs = new LeaderEpochCache(plan.epochs);
    this.#next = plan.from;
    replica.tiering.continuePromotion(plan.state.producers);
    plan.state.producers.settledOffset = plan.upTo;
  }

  async run(): Promise<Uploaded> {
    const { tier, replica } = this.#context;
    const { from, upTo } = this.#plan;
    const { generation } = replica.tiering;
    try {
      while (this.#next < upTo && this.#failure === undefined) await this.#startPart();
    } finally {
      await Promise.all(this.#puts);
    }
    if (this.#failure !== undefined) throw this.#failure;
    const endOffset = this.#next;
    const aborted = await replica.tiering.abortedWithin(from, endOffset);
    if (aborted === undefined) throw new RemoteError(REMOVED);
    // A compaction removes aborted batches together with their index entries, so both must come from one generation.
    if (replica.tiering.generation !== generation) throw new RemoteError('the log changed during its upload');
    const chunks = this.#chunks;
    const index = encodeIndex({ chunks, aborted });
    const state = encodeState(this.#finalState(aborted), endOffset);
    await putAsLeader(this.#context, indexKey(this.#name), index);
    await putAsLeader(this.#context, stateKey(this.#name), state);
    const segment = {
      ...this.#name,
      baseOffset: from,
      endOffset,
      maxTimestamp: chunks.reduce((time, chunk) => Math.max(time, chunk.maxTimestamp), -1) as Timestamp,
      uploadedAt: Math.floor(tier.host.clock.wall()) as Timestamp,
      bytes: totalLength(chunks),
      parts: this.#puts.length,
      indexCrc: crcOfSealed(index),
      stateCrc: crcOfSealed(state),
    };
    return { segment, epochs: this.#epochs.entries, state };
  }

  /** Reads the next part after its pause, when the broker has a slot and memory. It resolves while the PUT is still running. */
  async #startPart(): Promise<void> {
    const { tier, lifetime } = this.#context;
    const pauseMs = this.#plan.pauseMs(this.#next);
    if (pauseMs > 0) await lifetime.sleep(pauseMs);
    const { partBytes } = tier.limits;
    const { transfers } = tier.host.memory;
    let heldBytes = 0;
    const release = () => {
      transfers.release(heldBytes);
      tier.uploadSlots.release();
    };
    await tier.uploadSlots.acquire();
    try {
      if (!transfers.tryAcquire(partBytes)) await lifetime.wait<void>((done) => transfers.wait(partBytes, done));
      heldBytes = partBytes;
      const key = partKey(this.#name, this.#next);
      const { pieces, bytes } = await this.#readPart();
      // The last chunk of a full part exceeds its size a little. Counting that would leave a quarter of the pool unused.
      heldBytes = Math.min(bytes, partBytes);
      transfers.release(partBytes - heldBytes);
      const put = tier.uploadThrottle.admit(bytes, lifetime).then(() => putAsLeader(this.#context, key, pieces));
      const fail = (error: unknown) => {
        this.#failure ??= error;
      };
      this.#puts.push(put.catch(fail).finally(release));
    } catch (error) {
      release();
      throw error;
    }
  }

  /** The chunks stay in the buffers into which they were read, because joining them would block the event loop. */
  async #readPart(): Promise<{ readonly pieces: readonly Buffer[]; readonly bytes: number }> {
    const { tier, replica, lifetime } = this.#context;
    const { partBytes, chunkBytes } = tier.limits;
    const partOffset = this.#next;
    const pieces: Buffer[] = [];
    let position = 0;
    while (position < partBytes && this.#next < this.#plan.upTo) {
      lifetime.check();
      const read = await replica.tiering.read(this.#next, chunkBytes);
      lifetime.check();
      if (read === undefined) throw new RemoteError(REMOVED);
      const bytes = this.#takeChunk(read, partOffset, position);
      pieces.push(bytes);
      position += bytes.length;
    }
    return { pieces, bytes: position };
  }

  /** Takes as many of these batches as make one chunk, and replays them onto the producers and epochs. */
  #takeChunk(read: Buffer, partOffset: Offset, position: number): Buffer {
    const { chunkBytes } = this.#context.tier.limits;
    const { upTo, state } = this.#plan;
    let length = 0;
    let newest = -1;
    for (; length < read.length; length += batchBytes(read, length)) {
      if (length > 0 && (baseOffset(read, length) >= upTo || length + batchBytes(read, length) > chunkBytes)) break;
      // Only a gap from an earlier compaction can make the first batch reach beyond the planned end.
      if (nextOffset(read, length) > Math.max(upTo, this.#context.replica.log.lastStableOffset))
        throw new RemoteError(`the batch at offset ${baseOffset(read, length)} is not stable yet`);
      state.producers.replay(read, length);
      if (recordCountOf(read, length) > 0) newest = Math.max(newest, maxTimestamp(read, length));
    }
    const bytes = read.subarray(0, length);
    this.#next = this.#epochs.assignBatches(bytes, this.#next);
    const maxTime = newest as Timestamp;
    this.#chunks.push({
      endOffset: this.#next,
      partOffset,
      position,
      length,
      maxTimestamp: maxTime,
      crc: crc32c(bytes),
    });
    return bytes;
  }

  /** Every transaction that is open at the end has ended since, so one that was not aborted was committed. */
  #finalState(aborted: readonly AbortedRange[]): ProducerSeed {
    const { producers, markers: earlier } = this.#plan.state;
    const { tiering } = this.#context.replica;
    const endOffset = this.#next;
    producers.retain((id) => tiering.knowsProducer(id));
    const abortedLater = new Set(
      aborted.filter(({ lastOffset }) => lastOffset >= endOffset).map(({ producerId }) => producerId),
    );
    const markers: PendingMarker[] = [];
    for (const [producerId, { transactionStart: firstOffset }] of producers.lastBatches(endOffset)) {
      if (firstOffset < 0) continue;
      const known = earlier.find((marker) => marker.producerId === producerId && marker.firstOffset === firstOffset);
      markers.push(known ?? { producerId, firstOffset, committed: !abortedLater.has(producerId) });
    }
    return { producers, markers };
  }
}
