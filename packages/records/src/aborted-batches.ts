import { isControl, isTransactional, lastOffset, producerIdOf } from './batch-header.ts';
import { decodeControlRecord } from './control-records.ts';

export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

/** Identifies the batches of aborted transactions in one fetch response. Pass it the batches in order. */
export class AbortedBatches {
  /** The aborted transactions whose first offset has not been reached yet, highest offset first. */
  readonly #pending: AbortedTransaction[];
  readonly #producers = new Set<number>();

  constructor(aborted: readonly AbortedTransaction[]) {
    this.#pending = aborted.toSorted((a, b) => b.firstOffset - a.firstOffset);
  }

  includes(batch: Buffer, at: number): boolean {
    if (!isTransactional(batch, at)) return false;
    for (
      let next = this.#pending.at(-1);
      next && next.firstOffset <= lastOffset(batch, at);
      next = this.#pending.at(-1)
    ) {
      this.#producers.add(next.producerId);
      this.#pending.pop();
    }
    const producer = producerIdOf(batch, at);
    // The producer's batches after the abort marker belong to a new transaction, which may have committed.
    if (isControl(batch, at) && decodeControlRecord(batch, at)?.type === 'abort') this.#producers.delete(producer);
    return this.#producers.has(producer);
  }
}
