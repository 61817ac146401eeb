/** The memory of the pairs that a join collects in one round, and of those of a single record. */
const PAIR_BYTES_MAX = { round: 16 * 1024 * 1024, record: 64 * 1024 * 1024 } as const;

/** Makes the task repeat a round with fewer records. */
export class RoundTooLarge extends Error {}

/** Limits a step's results in one round. Each record of a hot key can match thousands in a join, and a window can be large. */
export class OutputBudget {
  readonly #mayShrink: boolean;
  #usedBytes = 0;

  constructor(mayShrink: boolean) {
    this.#mayShrink = mayShrink;
  }

  /** Throws unless the current record may have pairs of this size. */
  check(bytes: number): void {
    this.checkRound(bytes);
    if (this.#usedBytes + bytes > PAIR_BYTES_MAX.record)
      throw new RangeError(
        `the record has more than ${PAIR_BYTES_MAX.record / 2 ** 20} MiB of pairs; filter its key out, or lower withinMs`,
      );
  }

  /** Throws if a round that can be smaller has these results besides its pairs, and they are too large together. */
  checkRound(bytes: number): void {
    if (this.#mayShrink && this.#usedBytes + bytes > PAIR_BYTES_MAX.round) throw new RoundTooLarge();
  }

  use(bytes: number): void {
    this.#usedBytes += bytes;
  }
}
