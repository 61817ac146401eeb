import { isControl, isTransactional, lastOffset, producerIdOf } from './batch-header.ts';
import { decodeControlRecord } from './control-records.ts';

export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

/** Tells which batches of one answer belong to aborted transactions. They are to be shown to it in their order. */
export class AbortedBatches {
  /** The next to begin is the last. */
  readonly #ahead: AbortedTransaction[];
  readonly #producers = new Set<number>();

  constructor(aborted: readonly AbortedTransaction[]) {
    this.#ahead = aborted.toSorted((a, b) => b.firstOffset - a.firstOffset);
  }

  includes(batch: Buffer, at: number): boolean {
    if (!isTransactional(batch, at)) return false;
    for (let next = this.#ahead.at(-1); next && next.firstOffset <= lastOffset(batch, at); next = this.#ahead.at(-1)) {
      this.#producers.add(next.producerId);
      this.#ahead.pop();
    }
    const producer = producerIdOf(batch, at);
    // Behind the marker the producer may have gone on, and committed.
    if (isControl(batch, at) && decodeControlRecord(batch, at)?.type === 'abort') this.#producers.delete(producer);
    return this.#producers.has(producer);
  }
}
