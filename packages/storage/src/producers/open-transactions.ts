import type { Offset, ProducerId } from '@moldau/core';
import type { AbortedTransaction } from './transaction-index.ts';

interface EndedTransaction {
  readonly firstOffset: Offset;
  readonly marker: Offset;
}

/** Tracks the transactions that hold back the last stable offset, and aborted ones that are not indexed yet. */
export class OpenTransactions {
  /** The first offset of each open transaction, in increasing order. */
  #open = new Map<ProducerId, Offset>();
  /** Ended transactions whose markers may not be committed or written yet, in marker order. */
  #ended: EndedTransaction[] = [];
  /** Aborted transactions that are not in a transaction index yet, in marker order. */
  #aborted: AbortedTransaction[] = [];

  get openCount(): number {
    return this.#open.size;
  }

  get openProducers(): Iterable<ProducerId> {
    return this.#open.keys();
  }

  isOpen(producerId: ProducerId): boolean {
    return this.#open.has(producerId);
  }

  begin(producerId: ProducerId, firstOffset: Offset): void {
    this.#open.set(producerId, firstOffset);
  }

  end(producerId: ProducerId, firstOffset: Offset, marker: Offset, isAborted: boolean): void {
    this.#open.delete(producerId);
    this.#ended.push({ firstOffset, marker });
    if (!isAborted) return;
    const lastStableOffset = this.#firstOpen ?? ((marker + 1) as Offset);
    this.#aborted.push({ producerId, firstOffset, lastOffset: marker, lastStableOffset });
  }

  /** Ends a transaction without a marker. The log must have none of its records. */
  forget(producerId: ProducerId): void {
    this.#open.delete(producerId);
  }

  /**
   * Below this offset every record is committed and every transaction has ended. It never exceeds the high watermark,
   * because a transaction may start above that, and an uncommitted marker may be lost.
   */
  lastStableOffset(startOffset: Offset, highWatermark: Offset): Offset {
    let stable = Math.min(this.#firstOpen ?? highWatermark, highWatermark);
    for (const { firstOffset, marker } of this.#ended)
      if (marker >= highWatermark && firstOffset < stable) stable = firstOffset;
    // Retention may have deleted the start of a transaction.
    return Math.max(stable, startOffset) as Offset;
  }

  /** Forgets the transactions whose markers are below `offset`, up to which the log is committed and written. */
  committed(offset: Offset): void {
    let count = 0;
    while (count < this.#ended.length && this.#ended[count]!.marker < offset) count++;
    if (count > 0) this.#ended.splice(0, count);
  }

  /** Removes and returns the aborted transactions whose markers are below `segmentsEndOffset`. */
  takeAborted(segmentsEndOffset: Offset): readonly AbortedTransaction[] {
    const waiting = this.#aborted.findIndex(({ lastOffset }) => lastOffset >= segmentsEndOffset);
    return this.#aborted.splice(0, waiting < 0 ? this.#aborted.length : waiting);
  }

  /** The aborted transactions that `takeAborted` has not returned yet. */
  get aborted(): readonly AbortedTransaction[] {
    return this.#aborted;
  }

  replaceAborted(aborted: readonly AbortedTransaction[]): void {
    this.#aborted = [...aborted];
  }

  /** Drops the markers at or above `endOffset`. `open` lists the transactions that are open after the truncation. */
  truncateTo(endOffset: Offset, open: readonly (readonly [ProducerId, Offset])[]): void {
    this.#open = new Map(open.toSorted(([, a], [, b]) => a - b));
    this.#ended = this.#ended.filter(({ marker }) => marker < endOffset);
    this.#aborted = this.#aborted.filter(({ lastOffset }) => lastOffset < endOffset);
  }

  get #firstOpen(): Offset | undefined {
    return this.#open.values().next().value;
  }
}
