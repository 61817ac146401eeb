import type { IoError, Offset, Timestamp, Yield } from '@moldau/core';
import { MoldauError } from '@moldau/core';
import {
  baseOffset,
  batchBytes,
  checkBatch,
  type DecompressionMeter,
  isControl,
  isTransactional,
  nextOffset,
  scanKeys,
} from '@moldau/records';
import type { Log } from '../log/log.ts';
import { ProducerState } from '../producers/producer-state.ts';
import { type LogSegment, SEGMENT_OFFSETS_MAX } from '../segment/log-segment.ts';
import { type BatchVisitor, scanBatches } from '../segment/scan-batches.ts';
import { BatchCleaner, placeholderOf } from './batch-cleaner.ts';
import type { CleanableRange } from './cleanable-range.ts';
import { isCompacted } from './compaction-state.ts';
import { OffsetMap } from './offset-map.ts';
import type { SegmentCopy } from './segment-copy.ts';
import { TransactionOutcomes } from './transaction-outcomes.ts';

export interface PassOptions {
  /** The wall clock, or 0 for a while after a clock jump, in which case no tombstone is removed. */
  readonly now: Timestamp;
  /** The time from which new delete horizons are counted. */
  readonly wall: Timestamp;
  readonly keyBytesMax: number;
  /** Random bytes that key the hash of record keys in this pass. */
  readonly hashSecret: Buffer;
  readonly bufferBytes: number;
  /** Yields to other work and throttles the pass, which has read or written `bytes` since the last call. */
  pace(bytes: number): Promise<void>;
  /** Waits before the next attempt to replace segments, while a reader such as a loading coordinator prevents that. */
  wait(): Promise<void>;
}

export interface PassResult {
  readonly bytesBefore: number;
  readonly bytesAfter: number;
}

type Visitor = (batch: Buffer, at: number) => boolean;

/** The pass yields after decompressing this much, however few bytes it has read. */
const DECOMPRESSED_SLICE_BYTES = 1024 * 1024;
const GROUP_BYTES_MAX = 4 * 1024 ** 3;
/** During the pass the log was truncated or closed, retention deleted its segments, or its policy changed. */
const LOG_CHANGED: IoError = { code: 'ECANCELED', message: 'the log changed during compaction' };

/** One compaction of one log. It finds the last offset of each key, then copies the retained records, oldest first. */
export class CleaningPass {
  readonly #log: Log;
  readonly #part: CleanableRange;
  readonly #options: PassOptions;
  #generation: number;
  /** The producer state rebuilt from the retained batches. */
  readonly #retainedProducers = new ProducerState();
  /** Bytes read since the pass last yielded. */
  #bytes = 0;
  /** Bytes decompressed since the pass last yielded. */
  readonly #decompressed: DecompressionMeter = { bytes: 0 };

  constructor(log: Log, part: CleanableRange, options: PassOptions) {
    this.#log = log;
    this.#part = part;
    this.#options = options;
    this.#generation = part.generation;
  }

  /** Rejects with `ECANCELED` if the log changes during the pass, and with `EBADMSG` if it is corrupt. */
  async run(): Promise<PassResult> {
    const { cleanedTo } = this.#log.cleaned;
    const transactions = await this.#findTransactionOutcomes(cleanedTo);
    const { keys, upTo } = await this.#findKeys(cleanedTo, transactions);
    const { producers, settings, allHave } = this.#log;
    const cleaner = new BatchCleaner({
      keys,
      upTo,
      cleanedTo,
      transactions,
      meter: this.#decompressed,
      producerBatches: producers.referencedOffsets(),
      isKnownProducer: (id) => producers.knows(id),
      now: this.#options.now,
      horizon: (this.#options.wall + settings['delete.retention.ms']) as Timestamp,
      allHave: allHave ?? (0 as Offset),
    });
    let [bytesBefore, bytesAfter] = [0, 0];
    const remaining = this.#part.segments.filter((segment) => segment.baseOffset < upTo);
    while (remaining.length > 0) {
      const { group, bytes } = await this.#cleanNext(remaining, cleaner, upTo);
      for (const segment of group) bytesBefore += segment.bytes;
      bytesAfter += bytes;
    }
    return { bytesBefore, bytesAfter };
  }

  async #findTransactionOutcomes(from: Offset): Promise<TransactionOutcomes> {
    const ends = new TransactionOutcomes();
    const { upTo } = this.#part;
    const { highWatermark } = this.#log;
    for (const segment of this.#log.segments.slice()) {
      if (segment.nextOffset <= from) continue;
      if (segment.baseOffset >= upTo && !ends.isOpenBefore(upTo)) break;
      const visit: Visitor = (batch, at) => {
        if (nextOffset(batch, at) > highWatermark) return false;
        if (nextOffset(batch, at) > from) ends.add(batch, at);
        return true;
      };
      await this.#scan(segment, false, undefined, visit);
    }
    return ends;
  }

  /** Maps each key at or after `from` to its last offset, until the map is full. */
  async #findKeys(from: Offset, transactions: TransactionOutcomes): Promise<{ keys: OffsetMap; upTo: Offset }> {
    const keys = new OffsetMap(this.#part.upTo - from, this.#options.keyBytesMax, this.#options.hashSecret);
    let full: Offset | undefined;
    const { formerCleanedTo = 0 } = this.#log.cleaned;
    let isUnclean = false;
    const take = (offset: Offset, key: Buffer | null) => {
      if (key === null || offset < from || full !== undefined) return;
      isUnclean ||= offset < formerCleanedTo && keys.get(key) >= 0;
      if (!keys.set(key, offset)) full = offset;
    };
    for (const segment of this.#part.segments) {
      if (segment.nextOffset <= from || full !== undefined) continue;
      await this.#scan(segment, true, undefined, (batch, at) => {
        if (nextOffset(batch, at) <= from || isControl(batch, at) || transactions.isAborted(batch, at)) return true;
        ignoreUnparsable(() => scanKeys(batch, at, take, { meter: this.#decompressed }));
        return full === undefined;
      });
    }
    if (isUnclean && this.#generation === this.#log.generation) this.#log.cleanup.markFormerlyUnclean();
    return { keys, upTo: full ?? this.#part.upTo };
  }

  /** Compacts the first remaining segment, and as many more as fit into the same cleaned segment. */
  async #cleanNext(
    remaining: LogSegment[],
    cleaner: BatchCleaner,
    upTo: Offset,
  ): Promise<{ readonly group: readonly LogSegment[]; readonly bytes: number }> {
    const { cleanup, settings } = this.#log;
    const group: LogSegment[] = [];
    const copy = await cleanup.beginCopy(remaining[0]!.baseOffset, this.#options.bufferBytes);
    let isChanged = false;
    let isSwapped = false;
    let end: Buffer | undefined;
    try {
      do {
        const segment = remaining.shift()!;
        group.push(segment);
        await this.#scan(segment, true, copy, (batch, at) => {
          const cleaned = cleaner.clean(batch, at);
          if (cleaned !== undefined) this.#add(cleaned, copy);
          if (cleaned?.buffer !== batch.buffer) isChanged = true;
          if (nextOffset(batch, at) === segment.nextOffset) end = cleaned ? undefined : placeholderOf(batch, at);
          return true;
        });
      } while (canJoin(group, copy.segment, remaining[0], settings['segment.bytes']));
      // Keep a placeholder for the last batch, so that this segment ends where the next one starts.
      if (end !== undefined) copy.add(end);
      const cleanedTo = Math.min(group.at(-1)!.nextOffset, upTo) as Offset;
      if (isChanged || group.length > 1) {
        await copy.finish();
        const { goneTo, tombstonesGoneTo } = cleaner;
        await this.#swapIn(group, copy, { gapsBelow: upTo, goneTo, tombstonesGoneTo, cleanedTo });
        isSwapped = true;
      } else if (this.#generation === this.#log.generation) cleanup.markCleaned(cleanedTo);
      else throw LOG_CHANGED;
      return { group, bytes: copy.segment.bytes };
    } finally {
      if (!isSwapped) await copy.abandon();
    }
  }

  /**
   * Copies a retained batch and updates the new segment's transaction index. The old index cannot be reused: an entry
   * whose abort marker was removed would make consumers drop the producer's next transaction.
   */
  #add(batch: Buffer, copy: SegmentCopy): void {
    copy.add(batch);
    if (!isTransactional(batch)) return;
    this.#retainedProducers.replay(batch, 0);
    for (const each of this.#retainedProducers.transactions?.takeAborted(nextOffset(batch)) ?? [])
      copy.segment.aborted!.add(each);
    this.#retainedProducers.transactions?.committed(nextOffset(batch));
    this.#retainedProducers.settledOffset = nextOffset(batch);
  }

  async #swapIn(
    old: readonly LogSegment[],
    { segment }: SegmentCopy,
    cleaned: Parameters<Log['cleanup']['replaceSegments']>[2],
  ): Promise<void> {
    for (;;) {
      const outcome = await this.#log.cleanup.replaceSegments(old, segment, cleaned, this.#generation);
      if (outcome === 'stale') throw LOG_CHANGED;
      if (outcome === 'done') break;
      await this.#options.wait();
    }
    // Count only the swap, so that a truncation during it ends the pass.
    this.#generation++;
  }

  /** Visits the batches that a segment has now. With `whole`, it reads their records and verifies their checksums. */
  async #scan(segment: LogSegment, whole: boolean, copy: SegmentCopy | undefined, visit: Visitor): Promise<void> {
    const to = segment.bytes;
    let [isDone, next] = [false, segment.baseOffset];
    const checked: BatchVisitor = (batch, at) => {
      if (whole && (checkBatch(batch, at, batch.length) !== undefined || baseOffset(batch, at) < next)) return false;
      next = nextOffset(batch, at);
      this.#bytes += batchBytes(batch, at);
      isDone = !visit(batch, at);
      return this.#decompressed.bytes < DECOMPRESSED_SLICE_BYTES ? !isDone : pause().then(() => !isDone);
    };
    const pause: Yield = async () => {
      await copy?.write();
      const bytes = this.#bytes;
      this.#bytes = 0;
      this.#decompressed.bytes = 0;
      await this.#options.pace(bytes);
      if (this.#generation !== this.#log.generation || !isCompacted(this.#log)) throw LOG_CHANGED;
    };
    const end = await segment.file.use((file) => scanBatches(file, { from: 0, to, whole }, checked, pause));
    if (end < to && !isDone)
      throw { code: 'EBADMSG', message: `the batch at offset ${next} is corrupt` } satisfies IoError;
  }
}

/**
 * Whether the next segment can be merged into the cleaned copy. The total input per copy is limited too, because a
 * restart discards an unfinished copy.
 */
function canJoin(
  group: readonly LogSegment[],
  copy: LogSegment,
  next: LogSegment | undefined,
  bytesMax: number,
): next is LogSegment {
  if (next === undefined || copy.bytes + next.bytes > bytesMax) return false;
  const read = group.reduce((sum, segment) => sum + segment.bytes, next.bytes);
  return read <= GROUP_BYTES_MAX && next.nextOffset - copy.baseOffset <= SEGMENT_OFFSETS_MAX;
}

/**
 * Runs `work`, and ignores a batch with unparsable records, which older versions accepted. Such a batch is retained.
 */
function ignoreUnparsable(work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
  }
}
