import type { RecordMetadata } from '../record.ts';
import type { Listener } from './pending-record.ts';

/** `Promise.all` for the records of one `sendMany`, without a promise for each. */
export class AllSent {
  readonly #outcome = Promise.withResolvers<RecordMetadata[]>();
  readonly #places: (RecordMetadata | undefined)[] = [];
  /** Records that are not settled, and one until `end`. */
  #open = 1;

  /** Answers the token of one more record. */
  expect(): number {
    this.#open++;
    return this.#places.push(undefined) - 1;
  }

  readonly listener: Listener<number> = (error, at, index) => {
    if (error !== undefined) return this.#outcome.reject(error);
    this.#places[index] = at;
    this.#settleOne();
  };

  /** There are no more records. */
  end(): Promise<RecordMetadata[]> {
    this.#settleOne();
    return this.#outcome.promise;
  }

  #settleOne(): void {
    if (--this.#open === 0) this.#outcome.resolve(this.#places as RecordMetadata[]);
  }
}
