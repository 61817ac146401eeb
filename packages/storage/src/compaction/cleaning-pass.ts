import type { IoError, Offset, Timestamp } from '@moldau/core';
import { MoldauError } from '@moldau/core';
import {
  baseOffset,
  batchBytes,
  checkBatch,
  compressionOf,
  type DecompressionMeter,
  isControl,
  isTransactional,
  nextOffset,
  type RecordVisitor,
  recordCountOf,
  scanKeys,
  scanKeysInSlices,
} from '@moldau/records';
import type { Log } from '../log/log.ts';
import { ProducerState } from '../producers/producer-state.ts';
import { type LogSegment, SEGMENT_OFFSETS_MAX } from '../segment/log-segment.ts';
import { type BatchVisitor, scanBatches } from '../segment/scan-batches.ts';
import { BatchCleaner, type CleaningRules, placeholderOf } from './batch-cleaner.ts';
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

type Visitor = (batch: Buffer, at: number) => boolean | Promise<boolean>;

/** What the first reading of the dirty range finds. */
type DirtyRange = Pick<CleaningRules, 'keys' | 'upTo' | 'transactions'>;

/** The pass yields after decompressing this much, however few bytes it has read. */
const DECOMPRESSED_SLICE_BYTES = 1024 * 1024;
/** It also yields after this many records, which take a fraction of a millisecond. A batch counts as several more. */
const SLICE_RECORDS = 1024;
const BATCH_COST_RECORDS = 8;
const GROUP_BYTES_MAX = 4 * 1024 ** 3;
/**
 * The latest delete horizon, 71,000 years from now. A batch's timestamps become deltas from its horizon, and clients
 * that decode those as doubles are exact only within ±2^52.
 */
const HORIZON_MAX = 2 ** 51;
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
  /** Bytes read or written since the pass last yielded. */
  #bytes = 0;
  /** Records visited since the pass last yielded. */
  #records = 0;
  /** Bytes decompressed since the pass last yielded. */
  readonly #decompressed: DecompressionMeter = { bytes: 0 };
  /** A new buffer for each read would cause page faults and full garbage collections. */
  #readBuffer = Buffer.alloc(0);

  constructor(log: Log, part: CleanableRange, options: PassOptions) {
    this.#log = log;
    this.#part = part;
    this.#options = options;
    this.#generation = part.generation;
  }

  /** Rejects with `ECANCELED` if the log changes during the pass, and with `EBADMSG` if it is corrupt. */
  async run(): Promise<PassResult> {
    const { cleanedTo } = this.#log.cleaned;
    const { keys, upTo, transactions } = await this.#findKeys(cleanedTo);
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
      horizon: Math.min(Math.ceil(this.#options.wall + settings['delete.retention.ms']), HORIZON_MAX) as Timestamp,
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

  /**
   * Maps each key at or after `from` to its last offset, until the map is full. Finding the outcomes of transactions
   * takes another reading of the range, so that is done only if the range has a transaction, or may have one.
   */
  async #findKeys(from: Offset): Promise<DirtyRange> {
    const keys = new OffsetMap(this.#part.upTo - from, this.#options.keyBytesMax, this.#options.hashSecret);
    let transactions: TransactionOutcomes | undefined;
    const { formerCleanedTo = 0 } = this.#log.cleaned;
    const take: RecordVisitor<void> = (offset, key) => {
      if (key !== null && offset >= from) keys.add(key, offset);
    };
    const visit: Visitor = (batch, at) => {
      if (nextOffset(batch, at) <= from) return true;
      if (transactions === undefined && isTransactional(batch, at)) {
        return this.#findTransactionOutcomes(from).then((found) => {
          transactions = found;
          return visit(batch, at);
        });
      }
      if (isControl(batch, at) || transactions?.isAborted(batch, at)) return true;
      return this.#addKeys(batch, at, keys, take);
    };
    for (const segment of this.#part.segments)
      if (segment.nextOffset > from && keys.fullAt === undefined) await this.#scan(segment, true, undefined, visit);
    keys.flush();
    const { fullAt, firstRepeatAt } = keys;
    const isUnclean = firstRepeatAt !== undefined && firstRepeatAt < formerCleanedTo;
    if (isUnclean && this.#generation === this.#log.generation) this.#log.cleanup.markFormerlyUnclean();
    // The unread rest of the range may have a later marker of a producer, which lets its earlier markers expire.
    if (fullAt !== undefined) transactions ??= await this.#findTransactionOutcomes(from);
    return { keys, upTo: fullAt ?? this.#part.upTo, transactions: transactions ?? new TransactionOutcomes() };
  }

  /** Passes the keys of a batch to `take`, which adds them to `keys`. Returns whether the map can hold more. */
  #addKeys(batch: Buffer, at: number, keys: OffsetMap, take: RecordVisitor<void>): boolean | Promise<boolean> {
    const count = recordCountOf(batch, at);
    const pause = () => this.#pause();
    if (!keys.isReadyFor(count)) return keys.grow(count, pause).then(() => this.#addKeys(batch, at, keys, take));
    // Other work would overwrite the shared buffer into which a batch is decompressed.
    if (count > SLICE_RECORDS && compressionOf(batch, at) === 'none') {
      const scanned = scanKeysInSlices(batch, at, take, { sliceRecords: SLICE_RECORDS, pause });
      return scanned.catch(ignoreUnparsable).then(() => keys.fullAt === undefined);
    }
    try {
      scanKeys(batch, at, take, { meter: this.#decompressed });
    } catch (error) {
      ignoreUnparsable(error);
    }
    return keys.fullAt === undefined;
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
    this.#bytes += batch.length;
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

  /**
   * Visits the batches that a segment has now. With `whole`, it reads their records into the pass's buffer and verifies
   * their checksums. A scan without `whole` has buffers of its own, so `visit` may start one.
   */
  async #scan(segment: LogSegment, whole: boolean, copy: SegmentCopy | undefined, visit: Visitor): Promise<void> {
    const range = {
      from: 0,
      to: segment.bytes,
      whole,
      allocate: whole ? (bytes: number) => this.#reuseBuffer(bytes) : undefined,
    };
    let [isDone, next] = [false, segment.baseOffset];
    const pause = () => this.#pause(copy);
    const visited = (goesOn: boolean) => {
      isDone = !goesOn;
      const isSliceOver = this.#records >= SLICE_RECORDS || this.#decompressed.bytes >= DECOMPRESSED_SLICE_BYTES;
      return isSliceOver ? pause().then(() => goesOn) : goesOn;
    };
    const checked: BatchVisitor = (batch, at) => {
      if (whole && (checkBatch(batch, at, batch.length) !== undefined || baseOffset(batch, at) < next)) return false;
      next = nextOffset(batch, at);
      this.#bytes += batchBytes(batch, at);
      if (whole) this.#records += recordCountOf(batch, at) + BATCH_COST_RECORDS;
      const goesOn = visit(batch, at);
      return typeof goesOn === 'boolean' ? visited(goesOn) : goesOn.then(visited);
    };
    const end = await segment.file.use((file) => scanBatches(file, range, checked, pause));
    if (end < range.to && !isDone)
      throw { code: 'EBADMSG', message: `the batch at offset ${next} is corrupt` } satisfies IoError;
  }

  #reuseBuffer(bytes: number): Buffer {
    if (bytes > this.#readBuffer.length) this.#readBuffer = Buffer.allocUnsafeSlow(2 * bytes);
    return this.#readBuffer.subarray(0, bytes);
  }

  async #pause(copy?: SegmentCopy): Promise<void> {
    await copy?.write();
    const bytes = this.#bytes;
    this.#bytes = 0;
    this.#records = 0;
    this.#decompressed.bytes = 0;
    await this.#options.pace(bytes);
    if (this.#generation !== this.#log.generation || !isCompacted(this.#log)) throw LOG_CHANGED;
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

/** Ignores the error of a batch with unparsable records, which older versions accepted. Such a batch is retained. */
function ignoreUnparsable(error: unknown): void {
  if (!(error instanceof MoldauError)) throw error;
}
