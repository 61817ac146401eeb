import { Fifo } from '../../producer/fifo.ts';

/** Finished offsets behind an unfinished one are dropped once there are this many, and they are the majority. */
const COMPACT_AT = 1024;

/** The offsets of one partition's delivered records that are not processed yet. They may finish in any order. */
export class UnfinishedRecords {
  #delivered = new Fifo<number>();
  readonly #finished = new Set<number>();
  #inProgress = 0;
  #doneBelow = -1;

  /** The offset of the oldest unfinished record. No higher offset may be committed. */
  get first(): number | undefined {
    const { first } = this.#delivered;
    return first === undefined ? undefined : Math.max(first, this.#doneBelow);
  }

  /** The number of offsets in memory. */
  get size(): number {
    return this.#delivered.length + this.#finished.size;
  }

  /** Whether the application is processing any record of this partition. */
  get isInProgress(): boolean {
    return this.#inProgress > 0;
  }

  add(offset: number): void {
    if (offset < this.#doneBelow) this.#doneBelow = -1; // The position has moved back.
    this.#delivered.push(offset);
  }

  begin(): void {
    this.#inProgress++;
  }

  /** The application has stopped processing the record. If `done` is false, it must be delivered again. */
  end(offset: number, done: boolean): void {
    this.#inProgress--;
    if (done) this.finish(offset);
  }

  /** Stops counting any record as in progress. The unfinished ones stay so. */
  stopAll(): void {
    this.#inProgress = 0;
  }

  finish(offset: number): void {
    if (offset === this.#delivered.first) this.#delivered.shift();
    else this.#finished.add(offset);
    while (this.#delivered.first !== undefined && this.#finished.delete(this.#delivered.first)) this.#delivered.shift();
    if (this.#finished.size >= COMPACT_AT && this.#finished.size > this.#delivered.length / 2) this.#compact();
  }

  /** A record that never finishes must not keep the offsets of all later ones in memory. */
  #compact(): void {
    const unfinished = new Fifo<number>();
    for (const offset of this.#delivered) if (!this.#finished.delete(offset)) unfinished.push(offset);
    this.#delivered = unfinished;
    this.#finished.clear();
  }

  /** Treats the records below this offset as processed, even those that are still in progress. */
  doneBelow(offset: number): void {
    this.#doneBelow = offset;
  }

  /** Marks all delivered records as processed. */
  endAll(): void {
    this.#inProgress = 0;
    if (this.#delivered.length > 0) this.#delivered = new Fifo();
  }
}
