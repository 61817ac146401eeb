/** The memory of the results that a step collects in one round, and of the pairs of a single record in a join. */
const BYTES_MAX = { round: 16 * 1024 * 1024, record: 64 * 1024 * 1024 } as const;
/** An estimate of the objects of one result. */
export const RESULT_OBJECT_BYTES = 500;

/** Makes the task repeat a round with fewer records. */
export class RoundTooLarge extends Error {}

/** Limits a step's results in one round. Each record of a hot key can match thousands in a join, and a window can be large. */
export class OutputBudget {
  readonly #mayShrink: boolean;
  #usedBytes = 0;
  #otherBytes = 0;

  constructor(mayShrink: boolean) {
    this.#mayShrink = mayShrink;
  }

  /** Throws unless the current record may have pairs of this size. */
  check(bytes: number): void {
    this.checkRound(bytes);
    if (this.#usedBytes + bytes > BYTES_MAX.record)
      throw new RangeError(
        `the record has more than ${BYTES_MAX.record / 2 ** 20} MiB of pairs; filter its key out, or lower withinMs`,
      );
  }

  /** Throws if a round that can be smaller has these results besides its pairs, and they are too large together. */
  checkRound(bytes: number): void {
    if (this.#mayShrink && this.#usedBytes + this.#otherBytes + bytes > BYTES_MAX.round) throw new RoundTooLarge();
  }

  /** Counts results that are no pairs, so no record fails for their size. Throws like `checkRound`. */
  addResults(bytes: number): void {
    this.#otherBytes += bytes;
    this.checkRound(0);
  }

  use(bytes: number): void {
    this.#usedBytes += bytes;
  }
}
