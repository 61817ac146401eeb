import { Fifo } from '../../producer/fifo.ts';
import type { ConsumerRecord } from '../../record.ts';

/** A record that `run` has taken. */
export interface TrackedRecord {
  readonly record: ConsumerRecord;
  /** In a group: the life of its partition that it belongs to. */
  readonly given: UnfinishedRecords | undefined;
}

/** Records of one partition that were given out, by their offsets. They may be finished in any order. */
export class UnfinishedRecords {
  #given = new Fifo<number>();
  readonly #finished = new Set<number>();
  #inWork = 0;
  #doneBelow = -1;

  /** The oldest one: nothing may be committed beyond it. */
  get first(): number | undefined {
    const { first } = this.#given;
    return first === undefined ? undefined : Math.max(first, this.#doneBelow);
  }

  /** Whether some code has one of them in its hands. */
  get areInWork(): boolean {
    return this.#inWork > 0;
  }

  give(offset: number): void {
    if (offset < this.#doneBelow) this.#doneBelow = -1; // the reader has gone back
    this.#given.push(offset);
  }

  begin(): void {
    this.#inWork++;
  }

  /** Nothing works on it any more. `done`: it need not come again. */
  end(offset: number, done: boolean): void {
    this.#inWork--;
    if (!done) return;
    if (offset === this.#given.first) this.#given.shift();
    else this.#finished.add(offset);
    while (this.#given.first !== undefined && this.#finished.delete(this.#given.first)) this.#given.shift();
  }

  /** Those that were given below this offset need not come again, also while they are in work. */
  doneBelow(offset: number): void {
    this.#doneBelow = offset;
  }

  /** All that were given are done. */
  endAll(): void {
    this.#inWork = 0;
    if (this.#given.length > 0) this.#given = new Fifo();
  }
}
