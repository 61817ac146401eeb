import type { Offset, ProducerId } from '@moldau/core';
import type { AbortedTransaction } from './aborted-index.ts';

interface EndedTransaction {
  readonly firstOffset: Offset;
  readonly marker: Offset;
}

/** The transactions that hold readers back, and those that were aborted since segments were last told. */
export class OpenTransactions {
  /** First offsets, rising. */
  #open = new Map<ProducerId, Offset>();
  /** In the order of their markers, which may not be committed or written yet. */
  #ended: EndedTransaction[] = [];
  /** In the order of their markers. */
  #aborted: AbortedTransaction[] = [];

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

  /**
   * Below it everything is committed and every transaction has ended. Never above the HighWatermark: a transaction may begin in
   * the part that is not committed yet, and a marker that is not committed may be lost.
   */
  lastStableOffset(startOffset: Offset, highWatermark: Offset): Offset {
    let stable = Math.min(this.#firstOpen ?? highWatermark, highWatermark);
    for (const { firstOffset, marker } of this.#ended)
      if (marker >= highWatermark && firstOffset < stable) stable = firstOffset;
    // Retention may have taken the beginning of a transaction.
    return Math.max(stable, startOffset) as Offset;
  }

  /** Everything below is committed and in the files: transactions whose markers stand there hold nobody back any more. */
  committed(offset: Offset): void {
    let count = 0;
    while (count < this.#ended.length && this.#ended[count]!.marker < offset) count++;
    if (count > 0) this.#ended.splice(0, count);
  }

  /** Aborted ones whose marker stands before `writtenOffset`, each once. */
  takeAborted(writtenOffset: Offset): readonly AbortedTransaction[] {
    const waiting = this.#aborted.findIndex(({ lastOffset }) => lastOffset >= writtenOffset);
    return this.#aborted.splice(0, waiting < 0 ? this.#aborted.length : waiting);
  }

  /** Those that `takeAborted` has not given yet. */
  get aborted(): readonly AbortedTransaction[] {
    return this.#aborted;
  }

  /** Everything from `endOffset` on is gone, markers too; `open` are the transactions without one that are left. */
  truncateTo(endOffset: Offset, open: readonly (readonly [ProducerId, Offset])[]): void {
    this.#open = new Map(open.toSorted(([, a], [, b]) => a - b));
    this.#ended = this.#ended.filter(({ marker }) => marker < endOffset);
    this.#aborted = this.#aborted.filter(({ lastOffset }) => lastOffset < endOffset);
  }

  get #firstOpen(): Offset | undefined {
    return this.#open.values().next().value;
  }
}
