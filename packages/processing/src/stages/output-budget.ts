/** The memory of the pairs that a join collects in one round, and of those of a single record. */
const PAIR_BYTES_MAX = { round: 16 * 1024 * 1024, record: 64 * 1024 * 1024 } as const;

/** Makes the task repeat a round with fewer records. */
export class RoundTooLarge extends Error {}

/** Limits the pairs of a join in one round, because each record of a hot key can match thousands. */
export class OutputBudget {
  readonly #mayShrink: boolean;
  #usedBytes = 0;

  constructor(mayShrink: boolean) {
    this.#mayShrink = mayShrink;
  }

  /** Throws unless the current record may have pairs of this size. */
  check(bytes: number): void {
    if (this.#mayShrink && this.#usedBytes + bytes > PAIR_BYTES_MAX.round) throw new RoundTooLarge();
    if (this.#usedBytes + bytes > PAIR_BYTES_MAX.record)
      throw new RangeError(
        `the record has more than ${PAIR_BYTES_MAX.record / 2 ** 20} MiB of pairs; filter its key out, or lower withinMs`,
      );
  }

  use(bytes: number): void {
    this.#usedBytes += bytes;
  }
}
