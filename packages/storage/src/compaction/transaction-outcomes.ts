import { firstIndex, getOrCreate, type Offset, type ProducerId } from '@moldau/core';
import { baseOffset, decodeControlRecord, isControl, isTransactional, lastOffset, producerIdOf } from '@moldau/records';

interface Aborted {
  readonly from: Offset;
  readonly upTo: Offset;
}

/**
 * The outcomes of the transactions in a range of a log. Add the batches of the range in order, then later batches while
 * `isOpenBefore` is true.
 */
export class TransactionOutcomes {
  /** Each producer's aborted transactions, oldest first. Committed transactions are not stored. */
  readonly #aborted = new Map<ProducerId, Aborted[]>();
  readonly #lastMarkers = new Map<ProducerId, Offset>();
  readonly #open = new Map<ProducerId, Offset>();

  /** Whether a transaction that started before `end` has no marker yet. */
  isOpenBefore(end: Offset): boolean {
    for (const from of this.#open.values()) if (from < end) return true;
    return false;
  }

  add(batch: Buffer, at: number): void {
    if (!isTransactional(batch, at)) return;
    const id = producerIdOf(batch, at);
    const from = this.#open.get(id);
    if (!isControl(batch, at)) {
      if (from === undefined) this.#open.set(id, baseOffset(batch, at));
      return;
    }
    this.#lastMarkers.set(id, lastOffset(batch, at));
    this.#open.delete(id);
    if (from === undefined || decodeControlRecord(batch, at)?.type !== 'abort') return;
    getOrCreate(this.#aborted, id, () => []).push({ from, upTo: baseOffset(batch, at) });
  }

  isAborted(batch: Buffer, at: number): boolean {
    if (this.#aborted.size === 0 || !isTransactional(batch, at) || isControl(batch, at)) return false;
    const offset = baseOffset(batch, at);
    const aborted = this.#aborted.get(producerIdOf(batch, at)) ?? [];
    const next = firstIndex(0, aborted.length, (index) => aborted[index]!.upTo > offset);
    return next < aborted.length && aborted[next]!.from <= offset;
  }

  /** Whether no later marker of the same producer has been added. */
  isLastMarker(batch: Buffer, at: number): boolean {
    return lastOffset(batch, at) >= (this.#lastMarkers.get(producerIdOf(batch, at)) ?? -1);
  }
}
