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
import type { CleanablePart } from './cleanable-part.ts';
import { KeyTable } from './key-table.ts';
import type { SegmentCopy } from './segment-copy.ts';
import { TransactionEnds } from './transaction-ends.ts';

export interface PassOptions {
  /** The wall clock; 0 where it cannot be trusted: then no deletion goes. */
  readonly now: Timestamp;
  /** Where the horizon of a deletion is counted from. */
  readonly wall: Timestamp;
  readonly keyBytesMax: number;
  /** Random bytes that key the hash of record keys in this pass. */
  readonly hashSecret: Buffer;
  readonly bufferBytes: number;
  /** Resolves when others have had their turn, and so many bytes more may be read or written. */
  pace(bytes: number): Promise<void>;
  /** While the log is pinned. */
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
/** The log was truncated, closed, or lost segments to retention meanwhile. */
const OVER: IoError = { code: 'ECANCELED', message: 'the log is not what it was' };

/** One cleaning of one log: finds the last offset of each key, then copies what has to stay, the oldest segments first. */
export class CleaningPass {
  readonly #log: Log;
  readonly #part: CleanablePart;
  readonly #options: PassOptions;
  #generation: number;
  /** What the batches say that stay. */
  readonly #left = new ProducerState();
  /** Read or written since others had their turn. */
  #bytes = 0;
  /** Since the pass last yielded. */
  readonly #decompressed: DecompressionMeter = { bytes: 0 };

  constructor(log: Log, part: CleanablePart, options: PassOptions) {
    this.#log = log;
    this.#part = part;
    this.#options = options;
    this.#generation = part.generation;
  }

  /** Rejects with ECANCELED when the log changed meanwhile, with EBADMSG when it is damaged. */
  async run(): Promise<PassResult> {
    const { cleanedTo } = this.#log.cleaned;
    const transactions = await this.#findTransactionEnds(cleanedTo);
    const { keys, upTo } = await this.#findKeys(cleanedTo, transactions);
    const { producers, settings, allHave } = this.#log;
    const cleaner = new BatchCleaner({
      keys,
      upTo,
      cleanedTo,
      transactions,
      meter: this.#decompressed,
      producerBatches: producers.rememberedBatches(),
      isLiving: (id) => producers.knows(id),
      now: this.#options.now,
      horizon: (this.#options.wall + settings['delete.retention.ms']) as Timestamp,
      allHave: allHave ?? (0 as Offset),
    });
    let [bytesBefore, bytesAfter] = [0, 0];
    const left = this.#part.segments.filter((segment) => segment.baseOffset < upTo);
    while (left.length > 0) {
      const { group, bytes } = await this.#cleanNext(left, cleaner, upTo);
      for (const segment of group) bytesBefore += segment.bytes;
      bytesAfter += bytes;
    }
    return { bytesBefore, bytesAfter };
  }

  async #findTransactionEnds(from: Offset): Promise<TransactionEnds> {
    const ends = new TransactionEnds();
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

  /** The last offset of each key from `from` on, as far as the table has room. */
  async #findKeys(from: Offset, transactions: TransactionEnds): Promise<{ keys: KeyTable; upTo: Offset }> {
    const keys = new KeyTable(this.#part.upTo - from, this.#options.keyBytesMax, this.#options.hashSecret);
    let full: Offset | undefined;
    const take = (offset: Offset, key: Buffer | null) => {
      if (key === null || offset < from || full !== undefined) return;
      if (!keys.set(key, offset)) full = offset;
    };
    for (const segment of this.#part.segments) {
      if (segment.nextOffset <= from || full !== undefined) continue;
      await this.#scan(segment, true, undefined, (batch, at) => {
        if (nextOffset(batch, at) <= from || isControl(batch, at) || transactions.isAborted(batch, at)) return true;
        readable(() => scanKeys(batch, at, take, { meter: this.#decompressed }));
        return full === undefined;
      });
    }
    return { keys, upTo: full ?? this.#part.upTo };
  }

  /** Takes the first of them, and as many more as fit into one segment with what was left of those before. */
  async #cleanNext(
    left: LogSegment[],
    cleaner: BatchCleaner,
    upTo: Offset,
  ): Promise<{ readonly group: readonly LogSegment[]; readonly bytes: number }> {
    const { cleanup, settings } = this.#log;
    const group: LogSegment[] = [];
    const copy = await cleanup.beginCopy(left[0]!.baseOffset, this.#options.bufferBytes);
    let isChanged = false;
    let isInPlace = false;
    let end: Buffer | undefined;
    try {
      do {
        const segment = left.shift()!;
        group.push(segment);
        await this.#scan(segment, true, copy, (batch, at) => {
          const cleaned = cleaner.clean(batch, at);
          if (cleaned !== undefined) this.#add(cleaned, copy);
          if (cleaned?.buffer !== batch.buffer) isChanged = true;
          if (nextOffset(batch, at) === segment.nextOffset) end = cleaned ? undefined : placeholderOf(batch, at);
          return true;
        });
      } while (canJoin(group, copy.segment, left[0], settings['segment.bytes']));
      // So that the next segment begins where this one ends.
      if (end !== undefined) copy.add(end);
      const cleanedTo = Math.min(group.at(-1)!.nextOffset, upTo) as Offset;
      if (isChanged || group.length > 1) {
        await copy.finish();
        await this.#putInPlace(group, copy, { gapsBelow: upTo, goneTo: cleaner.goneTo, cleanedTo });
        isInPlace = true;
      } else if (this.#generation === this.#log.generation) cleanup.noteCleaned(cleanedTo);
      else throw OVER;
      return { group, bytes: copy.segment.bytes };
    } finally {
      if (!isInPlace) await copy.abandon();
    }
  }

  /** What was aborted is told by the batches that are left: without its marker a transaction would seem to go on in the next. */
  #add(batch: Buffer, copy: SegmentCopy): void {
    copy.add(batch);
    if (!isTransactional(batch)) return;
    this.#left.replay(batch, 0);
    for (const each of this.#left.transactions?.takeAborted(nextOffset(batch)) ?? []) copy.segment.aborted!.add(each);
    this.#left.transactions?.committed(nextOffset(batch));
    this.#left.settledOffset = nextOffset(batch);
  }

  async #putInPlace(
    old: readonly LogSegment[],
    { segment }: SegmentCopy,
    cleaned: Parameters<Log['cleanup']['replaceSegments']>[2],
  ): Promise<void> {
    for (;;) {
      const outcome = await this.#log.cleanup.replaceSegments(old, segment, cleaned, this.#generation);
      if (outcome === 'over') throw OVER;
      if (outcome === 'done') break;
      await this.#options.wait();
    }
    this.#generation = this.#log.generation;
  }

  /** All batches of a closed segment, or those of the growing one that are there, each checked if it is read `whole`. */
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
      if (this.#generation !== this.#log.generation) throw OVER;
    };
    const end = await segment.file.use((file) => scanBatches(file, { from: 0, to, whole }, checked, pause));
    if (end < to && !isDone)
      throw { code: 'EBADMSG', message: `the batch at offset ${next} is damaged` } satisfies IoError;
  }
}

/** What is left of a group goes into one segment with the next. A stop loses the work on a group, so it has an end. */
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

/** What older versions took may be anything: such a batch stays as it is, and its keys replace none. */
function readable(work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
  }
}
