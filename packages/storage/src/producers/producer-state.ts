import {
  type ErrorCode,
  Errors,
  type Instant,
  NO_OFFSET,
  type Offset,
  type ProducerId,
  type Timestamp,
} from '@moldau/core';
import {
  baseOffset,
  baseSequenceOf,
  crc32c,
  decodeControlRecord,
  isTransactional,
  lastSequenceOf,
  producerEpochOf,
  producerIdOf,
  readInt64,
  writeInt64,
} from '@moldau/records';
import { OpenTransactions } from './open-transactions.ts';
import type { PendingMarker } from './pending-marker.ts';
import { ProducerHistory } from './producer-history.ts';
import { type ProducerStateEntry, producerAfter, UNKNOWN_SEQUENCE } from './producer-state-entry.ts';
import { isOfLocalProducer, type Promotion, promotionBelow } from './promotion.ts';
import { checkAnySequence, checkDataBatch, checkTransactionMarker } from './transaction-checks.ts';

/** Duplicates are detected among this many recent batches, the most that a producer has in flight (KIP-98). */
const DUPLICATE_WINDOW = 5;
const SEQUENCES = 2 ** 31;
/** Sequences wrap around (I7). One that is at most this far below a producer's last one is old, and any other is ahead. */
const OLD_SEQUENCES = 2 ** 24;
/** An empty map that all partitions without idempotent producers share, to save memory. It is never modified. */
const NO_PRODUCERS = new Map<ProducerId, ProducerHistory>();
const NO_END = Number.POSITIVE_INFINITY;
const SNAPSHOT_HEADER_BYTES = 10;
const SNAPSHOT_ENTRY_BYTES = 46;

export type LogOffsets = Readonly<Record<'highWatermark' | 'segmentsEndOffset' | 'flushedOffset', Offset>>;

/**
 * The offset at which a snapshot is taken. It is flushed and committed, because the state cannot be rolled back from a
 * snapshot. The segments reach it, because recovery trusts their transaction indexes up to there.
 */
export function settledOffsetOf({ highWatermark, flushedOffset, segmentsEndOffset }: LogOffsets): Offset {
  return Math.min(highWatermark, flushedOffset, segmentsEndOffset) as Offset;
}

/**
 * The state of a partition's idempotent producers (KIP-98). It keeps each producer's last five batches below
 * `settledOffset` and all batches above it, so that only a truncation of committed records has to reread the log.
 */
export class ProducerState {
  #producers = NO_PRODUCERS;
  /** No truncation or snapshot is expected below this offset. */
  settledOffset = 0 as Offset;
  /** Below this offset, compaction may have removed batches before this state could see them. */
  unseenBelow = 0 as Offset;
  /** Counts the replayed batches. `limitProducerHistory` resets it. */
  untrimmedBatches = 0;
  /** Set if the log was copied from another cluster and then promoted. */
  promotion: Promotion | undefined;
  /** Set if the log was restarted at the remote end of a tiered partition. */
  pendingMarkers: readonly PendingMarker[] | undefined;
  #transactions: OpenTransactions | undefined;

  get size(): number {
    return this.#producers.size;
  }

  /** Unlike `knows`, this includes the producers of a mirror's source. */
  has(id: ProducerId): boolean {
    return this.#producers.has(id);
  }

  knows(id: ProducerId): boolean {
    return this.#local(id) !== undefined;
  }

  /** The history of a producer, unless its last entry is from a mirror's source, whose ids mean nothing here (MI6). */
  #local(id: ProducerId): ProducerHistory | undefined {
    const history = this.#producers.get(id);
    return history === undefined || this.promotion === undefined || this.#isLocal(history.last) ? history : undefined;
  }

  #isLocal({ at }: ProducerStateEntry): boolean {
    return this.promotion === undefined || at >= (this.promotion.producersFrom ?? NO_END);
  }

  /** A snapshot that reaches beyond the promotion leaves out the source's producers. */
  #isInSnapshot(entry: ProducerStateEntry, endOffset: Offset): boolean {
    return this.#isLocal(entry) || endOffset <= (this.promotion?.producersFrom ?? NO_END);
  }

  /** Undefined if no producer has started a transaction in this partition. */
  get transactions(): OpenTransactions | undefined {
    return this.#transactions;
  }

  /** False if `check` may accept the batch without knowing that the log has the producer's previous one. */
  checksSequence(batch: Buffer): boolean {
    const last = this.#local(producerIdOf(batch))?.last;
    return last !== undefined && last.lastSequence !== UNKNOWN_SEQUENCE && !this.#mayFollowUnseen(last, batch, 0);
  }

  /** Whether the batch skips sequences that the producer may have used for batches which this state has not seen. */
  #mayFollowUnseen(last: ProducerStateEntry, batch: Buffer, at: number): boolean {
    if (last.lastOffset + 1 >= this.unseenBelow || last.transactionStart !== NO_OFFSET) return false;
    const first = baseSequenceOf(batch, at);
    if (producerEpochOf(batch, at) !== last.epoch) return producerEpochOf(batch, at) > last.epoch && first !== 0;
    return (last.lastSequence + 1 - first + SEQUENCES) % SEQUENCES > OLD_SEQUENCES;
  }

  /**
   * Returns NONE if the batch is next in sequence, the original's entry if it is a duplicate, or else an error.
   *
   * Compaction removes the last batches of an expired producer, and may keep earlier ones. A state that was built from
   * those has an outdated sequence. So if that is possible, and the entry's timestamp is before `expiredBefore`, the
   * producer may skip ahead, as it may on a replica where it has expired (I3).
   */
  check(batch: Buffer, at: number, transactionVersion = 0, expiredBefore = -NO_END): ErrorCode | ProducerStateEntry {
    const known = this.#local(producerIdOf(batch, at));
    if (known === undefined) return checkAnySequence(undefined, batch, at, transactionVersion);
    const { last } = known;
    const mayBeOutdated = last.timestamp < expiredBefore && this.#mayFollowUnseen(last, batch, at);
    if (mayBeOutdated || last.lastSequence === UNKNOWN_SEQUENCE)
      return checkAnySequence(last, batch, at, transactionVersion);
    const epoch = producerEpochOf(batch, at);
    const first = baseSequenceOf(batch, at);
    const isNext = first === (epoch === last.epoch ? (last.lastSequence + 1) % SEQUENCES : 0);
    if (isNext || epoch !== last.epoch) {
      const result = checkDataBatch(last, batch, at);
      return isNext || result !== Errors.NONE ? result : Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
    }
    const lastSequence = lastSequenceOf(batch, at);
    const isThisOne = (each: ProducerStateEntry) =>
      each.epoch === epoch && each.firstSequence === first && each.lastSequence === lastSequence;
    const original = known.findLast(isThisOne);
    return original !== undefined && this.#isLocal(original) ? original : Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
  }

  /** Checks a batch that the coordinator appends on behalf of a producer. Such a batch has no sequence numbers. */
  checkCoordinatorBatch(batch: Buffer, at: number): ErrorCode {
    const last = this.#local(producerIdOf(batch, at))?.last;
    return last === undefined ? Errors.NONE : checkDataBatch(last, batch, at);
  }

  /** Returns NONE if the marker may be appended, the producer's entry if it is a duplicate, or else an error. */
  checkMarker(marker: Buffer, transactionVersion: number): ErrorCode | ProducerStateEntry {
    return checkTransactionMarker(this.#local(producerIdOf(marker))?.last, marker, transactionVersion);
  }

  /** Updates the state for a batch that is in the log. */
  replay(batch: Buffer, at: number, startOffset = 0 as Offset): void {
    const id = producerIdOf(batch, at);
    if (id < 0) return;
    this.untrimmedBatches++;
    const batches = this.#producers.get(id);
    let last = this.promotion === undefined ? batches?.last : this.#lastBefore(batches?.last, batch, at);
    if (
      last !== undefined &&
      this.#isDeletedTransaction(id, last, startOffset) &&
      !this.#mayContinue(last, batch, at)
    ) {
      this.#transactions!.forget(id);
      last = undefined;
    }
    const open = last?.transactionStart ?? NO_OFFSET;
    // A mirror's source has forgotten that transaction, and this log start has yet to follow. The batch must not prolong it.
    if (open !== NO_OFFSET && !isTransactional(batch, at) && this.promotion?.producersFrom === undefined) return;
    const next = producerAfter(last, batch, at);
    if (next.transactionStart !== open) this.#trackTransaction(id, open, next, batch, at);
    if (batches === undefined) {
      if (this.#producers === NO_PRODUCERS) this.#producers = new Map();
      this.#producers.set(id, new ProducerHistory([next]));
      return;
    }
    batches.push(next);
    batches.trim(this.settledOffset, DUPLICATE_WINDOW);
  }

  /** Notes where the promoted log's own producers begin, and returns the entry that this batch continues, if any. */
  #lastBefore(last: ProducerStateEntry | undefined, batch: Buffer, at: number): ProducerStateEntry | undefined {
    const promotion = this.promotion!;
    if (promotion.producersFrom === undefined) {
      if (!isOfLocalProducer(promotion, batch, at)) return last;
      this.promotion = { epoch: promotion.epoch, producersFrom: baseOffset(batch, at) };
    }
    return last !== undefined && (this.#isLocal(last) || last.transactionStart !== NO_OFFSET) ? last : undefined;
  }

  /** False for a batch that a leader accepts only if it does not know the open transaction of that producer id. */
  #mayContinue(open: ProducerStateEntry, batch: Buffer, at: number): boolean {
    return isTransactional(batch, at) && (this.promotion?.producersFrom === undefined || this.#isLocal(open));
  }

  /** The records of a transaction with a pending marker are not deleted: they are in the object store. */
  #isDeletedTransaction(id: ProducerId, { at, transactionStart }: ProducerStateEntry, startOffset: Offset): boolean {
    if (transactionStart === NO_OFFSET || at >= startOffset) return false;
    return !this.pendingMarkers?.some((marker) => marker.producerId === id && marker.firstOffset === transactionStart);
  }

  /** Forgets the open transactions that have no record from `startOffset` on. Returns whether there was one. */
  forgetTransactionsBelow(startOffset: Offset, producers: 'all' | 'source'): boolean {
    const before = this.size;
    for (const id of this.#transactions?.openProducers ?? []) {
      const { last } = this.#producers.get(id)!;
      if (!this.#isDeletedTransaction(id, last, startOffset)) continue;
      if (producers === 'source' && this.#isLocal(last)) continue;
      this.#transactions!.forget(id);
      this.#producers.delete(id);
    }
    return this.size < before;
  }

  /**
   * Called on the state of a snapshot after which batches are missing, up to `offset`. They may have continued any
   * sequence and ended any transaction. Only the epochs remain, which still fence older producers. With `hasMarkers`, no
   * marker is missing, and the producers with an open transaction stay as they are.
   */
  keepOnlyEpochs(offset: Offset, hasMarkers = false): void {
    const sequences = { firstSequence: -1, lastSequence: UNKNOWN_SEQUENCE, lastOffset: NO_OFFSET, offsetDelta: 0 };
    for (const [id, { last }] of this.#producers) {
      if (hasMarkers && last.transactionStart !== NO_OFFSET) continue;
      const entry = { ...last, ...sequences, at: (offset - 1) as Offset, transactionStart: NO_OFFSET };
      this.#producers.set(id, new ProducerHistory([entry]));
      this.#transactions?.forget(id);
    }
  }

  /** Lets the state drop history that no truncation or snapshot of the log can need any more. */
  settle(log: LogOffsets): void {
    this.#transactions?.committed(Math.min(log.highWatermark, log.segmentsEndOffset) as Offset);
    this.settledOffset = settledOffsetOf(log);
  }

  /** Drops the settled batches of all producers. Otherwise only a producer's next batch does that. */
  trim(): void {
    for (const batches of this.#producers.values()) batches.trim(this.settledOffset, DUPLICATE_WINDOW);
  }

  /** Records that a transaction has started, or that the one that started at offset `open` has ended. */
  #trackTransaction(id: ProducerId, open: Offset, next: ProducerStateEntry, batch: Buffer, at: number): void {
    this.#transactions ??= new OpenTransactions();
    if (open === NO_OFFSET) this.#transactions.begin(id, next.transactionStart);
    else this.#transactions.end(id, open, next.at, decodeControlRecord(batch, at)?.type === 'abort');
  }

  /** Restores the state at `endOffset`. A producer with no known batch below that offset is forgotten. */
  truncateTo(endOffset: Offset): void {
    if (this.settledOffset > endOffset) this.settledOffset = endOffset;
    if (this.unseenBelow > endOffset) this.unseenBelow = endOffset;
    this.promotion = promotionBelow(this.promotion, endOffset);
    for (const [id, batches] of this.#producers) if (!batches.truncateTo(endOffset)) this.#producers.delete(id);
    const open = this.#openTransactions();
    if (open.length > 0) this.#transactions ??= new OpenTransactions();
    this.#transactions?.truncateTo(endOffset, open);
  }

  #openTransactions(): [ProducerId, Offset][] {
    const last = Array.from(this.#producers, ([id, batches]): [ProducerId, Offset] => [
      id,
      batches.last.transactionStart,
    ]);
    return last.filter(([, firstOffset]) => firstOffset !== NO_OFFSET);
  }

  /**
   * Forgets producers that have been idle for `afterMs` and have no open transaction. Idle time counts from the first
   * call that sees their latest batch, because record timestamps can be arbitrary.
   */
  expire(now: Instant, afterMs: number, onExpired?: (id: ProducerId, last: ProducerStateEntry) => void): void {
    for (const [id, batches] of this.#producers) {
      const { last, idleSince: since } = batches;
      if (since === undefined) batches.idleSince = now;
      else if (last.transactionStart === NO_OFFSET && now - since >= afterMs) {
        this.#producers.delete(id);
        onExpired?.(id, last);
      }
    }
  }

  /**
   * Takes the producers of a state that was rebuilt for the log's end, and keeps what only batches below the log start
   * offset have shown. The transaction indexes stay as they are.
   */
  become(rebuilt: ProducerState): void {
    const unindexed = this.#transactions?.aborted ?? [];
    this.#producers = new Map(this.#producers);
    if (rebuilt.unseenBelow > this.unseenBelow) this.unseenBelow = rebuilt.unseenBelow;
    for (const [id, history] of rebuilt.#producers) {
      const own = this.#producers.get(id)?.last;
      if (own === undefined || !reflectsDeletedBatches(own, history.last)) this.#producers.set(id, history);
    }
    if (this.#transactions === undefined && rebuilt.#transactions === undefined) return;
    this.#transactions = rebuilt.#transactions ?? new OpenTransactions();
    this.#transactions.replaceAborted(unindexed);
    this.#transactions.truncateTo(NO_END as Offset, this.#openTransactions());
  }

  /** Takes everything from a state that was decoded for the start of an empty log. */
  adopt(decoded: ProducerState): void {
    this.#producers = decoded.#producers;
    this.#transactions = decoded.#transactions;
    this.settledOffset = decoded.settledOffset;
    this.promotion = decoded.promotion;
  }

  /** Forgets the producers that have no open transaction and for which `isKept` is false. */
  retain(isKept: (id: ProducerId) => boolean): void {
    for (const [id, { last }] of this.#producers)
      if (last.transactionStart === NO_OFFSET && !isKept(id)) this.#producers.delete(id);
  }

  clear(): void {
    this.#producers.clear();
    this.#transactions = undefined;
  }

  /** The last offsets of all batches and markers in the state. Compaction must retain these batches, even if empty. */
  referencedOffsets(): Set<Offset> {
    const offsets = new Set<Offset>();
    for (const batches of this.#producers.values())
      for (const { at, lastOffset } of batches.below(NO_END)) offsets.add(at).add(lastOffset);
    return offsets;
  }

  /** The last entry of each producer below `endOffset`, which is what a snapshot contains. */
  lastBatches(endOffset: Offset): Map<ProducerId, ProducerStateEntry> {
    const last = new Map<ProducerId, ProducerStateEntry>();
    for (const [id, batches] of this.#producers) {
      const [batch] = batches.below(endOffset, 1);
      if (batch === undefined) continue;
      // A promoted log that is adopted and cut can have a transaction of the source open again.
      if (this.#isInSnapshot(batch, endOffset) || batch.transactionStart !== NO_OFFSET) last.set(id, batch);
    }
    return last;
  }

  /** Encodes Kafka's `.snapshot` file, which has the last batch of each producer. */
  encode(endOffset: Offset): Buffer {
    return encodeEntries([...this.lastBatches(endOffset)]);
  }

  /**
   * Encodes the `.producers` file: the batches below `endOffset` that duplicate detection needs, oldest first, in the
   * snapshot format. Returns undefined if there are none.
   */
  encodeRecent(endOffset: Offset): Buffer | undefined {
    const recent: (readonly [ProducerId, ProducerStateEntry])[] = [];
    for (const [id, batches] of this.#producers) {
      const before = batches.below(endOffset, DUPLICATE_WINDOW).filter((each) => this.#isInSnapshot(each, endOffset));
      for (const batch of before) if (batch.epoch === before.at(-1)!.epoch) recent.push([id, batch]);
    }
    return recent.length === 0 ? undefined : encodeEntries(recent);
  }

  /**
   * Decodes a `.snapshot` or `.producers` file taken at `endOffset`. Returns undefined if it is truncated or corrupt.
   */
  static decode(bytes: Buffer, endOffset: Offset): ProducerState | undefined {
    if (bytes.length < SNAPSHOT_HEADER_BYTES || bytes.readInt16BE(0) !== 1) return undefined;
    if (bytes.readUInt32BE(2) !== crc32c(bytes.subarray(6))) return undefined;
    if (bytes.length !== SNAPSHOT_HEADER_BYTES + bytes.readInt32BE(6) * SNAPSHOT_ENTRY_BYTES) return undefined;
    const state = new ProducerState();
    state.#producers = new Map();
    for (let at = SNAPSHOT_HEADER_BYTES; at < bytes.length; at += SNAPSHOT_ENTRY_BYTES) {
      const id = readInt64(bytes, at) as ProducerId;
      const batches = state.#producers.get(id);
      const batch = decodeEntry(bytes, at, endOffset);
      if (batches === undefined) state.#producers.set(id, new ProducerHistory([batch]));
      else batches.push(batch);
    }
    state.settledOffset = endOffset;
    if ([...state.#producers.values()].some((batches) => hasTransactions(batches.last))) {
      state.#transactions = new OpenTransactions();
      state.#transactions.truncateTo(endOffset, state.#openTransactions());
    }
    return state;
  }

  /** Prepends each producer's earlier batches from `older`, if `older` also has the oldest batch known here. */
  mergeOlderBatches(older: ProducerState): void {
    for (const [id, history] of this.#producers) {
      const batches = history.below(NO_END);
      const { epoch, lastSequence, lastOffset } = batches[0]!;
      // This is a marker with a new epoch. A snapshot lacks its offset, so a truncation could remove it by mistake.
      if (lastOffset < 0) continue;
      const before = older.#producers.get(id)?.below(NO_END) ?? [];
      const shared = before.findIndex(
        (each) => each.epoch === epoch && each.lastSequence === lastSequence && each.lastOffset === lastOffset,
      );
      if (shared > 0) this.#producers.set(id, new ProducerHistory(before.slice(0, shared).concat(batches)));
    }
  }
}

/** Whether `own` has a transaction start or a sequence from batches that the rebuild could no longer read. */
function reflectsDeletedBatches(own: ProducerStateEntry, rebuilt: ProducerStateEntry): boolean {
  if (rebuilt.lastSequence === UNKNOWN_SEQUENCE) return true;
  if (own.transactionStart !== NO_OFFSET)
    return own.at === rebuilt.at && own.transactionStart < rebuilt.transactionStart;
  const isMarkerOnly = rebuilt.lastSequence < 0 && rebuilt.transactionStart === NO_OFFSET;
  return isMarkerOnly && own.epoch === rebuilt.epoch && own.lastSequence >= 0;
}

function hasTransactions({ coordinatorEpoch, transactionStart }: ProducerStateEntry): boolean {
  return coordinatorEpoch >= 0 || transactionStart !== NO_OFFSET;
}

/** Encodes a producer snapshot: the version (1), a CRC-32C of the rest, the count, and 46 bytes per entry. */
function encodeEntries(entries: readonly (readonly [ProducerId, ProducerStateEntry])[]): Buffer {
  const bytes = Buffer.alloc(SNAPSHOT_HEADER_BYTES + entries.length * SNAPSHOT_ENTRY_BYTES);
  bytes.writeInt16BE(1, 0);
  bytes.writeInt32BE(entries.length, 6);
  let at = SNAPSHOT_HEADER_BYTES;
  for (const [id, batch] of entries) {
    writeInt64(bytes, id, at);
    bytes.writeInt16BE(batch.epoch, at + 8);
    bytes.writeInt32BE(batch.lastSequence, at + 10);
    writeInt64(bytes, batch.lastOffset, at + 14);
    bytes.writeInt32BE(batch.offsetDelta, at + 22);
    writeInt64(bytes, batch.timestamp, at + 26);
    bytes.writeInt32BE(batch.coordinatorEpoch, at + 34);
    writeInt64(bytes, batch.transactionStart, at + 38);
    at += SNAPSHOT_ENTRY_BYTES;
  }
  bytes.writeUInt32BE(crc32c(bytes.subarray(6)), 2);
  return bytes;
}

function decodeEntry(bytes: Buffer, at: number, endOffset: Offset): ProducerStateEntry {
  const lastSequence = bytes.readInt32BE(at + 10);
  const lastOffset = readInt64(bytes, at + 14) as Offset;
  const offsetDelta = bytes.readInt32BE(at + 22);
  return {
    at: lastOffset >= 0 ? lastOffset : ((endOffset - 1) as Offset),
    epoch: bytes.readInt16BE(at + 8),
    firstSequence: lastSequence < 0 ? -1 : (lastSequence - offsetDelta + SEQUENCES) % SEQUENCES,
    lastSequence,
    lastOffset,
    offsetDelta,
    timestamp: readInt64(bytes, at + 26) as Timestamp,
    coordinatorEpoch: bytes.readInt32BE(at + 34),
    transactionStart: readInt64(bytes, at + 38) as Offset,
  };
}
