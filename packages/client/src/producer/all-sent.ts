import type { RecordMetadata } from '../record.ts';
import type { Listener } from './pending-record.ts';

/** `Promise.all` for the records of one `sendMany`, without a promise for each. */
export class AllSent {
  readonly #outcome = Promise.withResolvers<RecordMetadata[]>();
  readonly #results: (RecordMetadata | undefined)[] = [];
  /** The number of unsettled records, plus one until `end` is called. */
  #open = 1;

  /** Registers one more record. Returns its index in the results, which the caller passes back to `listener`. */
  expect(): number {
    this.#open++;
    return this.#results.push(undefined) - 1;
  }

  readonly listener: Listener<number> = (error, at, index) => {
    if (error !== undefined) return this.#outcome.reject(error);
    this.#results[index] = at;
    this.#settleOne();
  };

  /** Call this after registering the last record. The promise resolves when all records are acknowledged. */
  end(): Promise<RecordMetadata[]> {
    this.#settleOne();
    return this.#outcome.promise;
  }

  #settleOne(): void {
    if (--this.#open === 0) this.#outcome.resolve(this.#results as RecordMetadata[]);
  }
}
