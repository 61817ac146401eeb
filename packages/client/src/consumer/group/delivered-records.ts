import type { TopicPartition } from '../../record.ts';

/** The offsets from `from` up to, but not including, `to`. */
export interface OffsetRange {
  readonly from: number;
  readonly to: number;
}

interface FailedRange extends OffsetRange {
  /**
   * True if the records were certainly the failed transaction's input. False if they were merely in the last poll, in
   * which case `consumer.commit()` may still commit them.
   */
  readonly isExplicit: boolean;
}

/**
 * The records of one partition that a consumer delivered between two rewinds. A rewind moves the position back, so that
 * unprocessed records are delivered again.
 */
export class Generation {
  readonly delivered: DeliveredRecords;
  /** The offset that the consumer rewound to, and the generation that began there. Undefined for the current one. */
  rewind: { readonly offset: number; readonly next: Generation } | undefined;

  constructor(delivered: DeliveredRecords) {
    this.delivered = delivered;
  }

  /**
   * The lowest offset that the consumer has since rewound to, or infinity. This generation's records from there on are
   * delivered again, so a transaction that committed them would duplicate their results.
   */
  get staleFrom(): number {
    let offset = Number.POSITIVE_INFINITY;
    for (let { rewind } = this; rewind !== undefined; rewind = rewind.next.rewind)
      offset = Math.min(offset, rewind.offset);
    return offset;
  }
}

/**
 * The records of one partition that polls have delivered since the assignment or the application's last seek: which of them are
 * committed, which are the input of a pending transaction, and which must be delivered again because a transaction failed.
 */
export class DeliveredRecords {
  readonly assignment: TopicPartition & { readonly state: string };
  generation: Generation = new Generation(this);
  /** The records that unfinished transactions may be processing. */
  readonly pending = new Set<OffsetRange>();
  readonly #failed = new Map<string, FailedRange>();
  #from = Number.POSITIVE_INFINITY;
  #to = -1;
  /** The application has committed everything below this offset, directly or in a transaction. */
  #committedTo = -1;

  constructor(assignment: DeliveredRecords['assignment']) {
    this.assignment = assignment;
  }

  /** The offset after the last delivered record; -1 before the first. */
  get end(): number {
    return this.#to;
  }

  /** The records that the application has not committed. Automatic commits do not count. */
  get uncommitted(): OffsetRange | undefined {
    return this.uncommittedPart({ from: this.#from, to: this.#to });
  }

  /** The offset of the first record that must be delivered again. */
  get rewindOffset(): number | undefined {
    return this.#failed.size === 0 ? undefined : this.#firstUncommitted(this.#failed.values());
  }

  add(first: number, last: number): void {
    if (first < this.#to) this.#forgetFrom(first); // An offset reset or a log truncation moved the position back.
    this.#from = Math.min(this.#from, first);
    this.#to = last + 1;
  }

  committed(offset: number): void {
    this.#committedTo = offset;
    for (const [key, { to }] of this.#failed) if (to <= offset) this.#failed.delete(key);
  }

  uncommittedPart({ from, to }: OffsetRange): OffsetRange | undefined {
    const first = Math.max(from, this.#committedTo);
    return first < to ? { from: first, to } : undefined;
  }

  /** Marks records of that generation for redelivery, except those that are committed or already being delivered again. */
  fail(generation: Generation, { from, to }: OffsetRange, isExplicit: boolean): void {
    const range = this.uncommittedPart({ from, to: Math.min(to, generation.staleFrom) });
    if (range !== undefined) this.#failed.set(`${range.from}-${range.to}-${isExplicit}`, { ...range, isExplicit });
  }

  /** Whether committing records from this offset on would skip the whole input of a failed transaction. */
  hasFailedBefore(offset: number): boolean {
    return this.#failed.values().some(({ to }) => to <= offset);
  }

  /**
   * Called by `consumer.commit()`. Cancels the redelivery of failed records, unless one of the ranges is `isExplicit`.
   */
  clearImplicitFailures(): void {
    if (!this.#failed.values().some(({ isExplicit }) => isExplicit)) this.#failed.clear();
  }

  /** A commit outside of a transaction must not go beyond this offset. */
  commitLimit(isAutomatic: boolean): number {
    const pending = isAutomatic ? this.#firstUncommitted(this.pending) : undefined;
    return Math.min(this.rewindOffset ?? Number.POSITIVE_INFINITY, pending ?? Number.POSITIVE_INFINITY);
  }

  /** Starts a new generation, because the records from this offset on will be delivered again. */
  rewind(offset: number): void {
    const next = new Generation(this);
    this.generation.rewind = { offset, next };
    this.generation = next;
    this.#forgetFrom(offset);
  }

  #forgetFrom(offset: number): void {
    this.#to = offset;
    this.#committedTo = Math.min(this.#committedTo, offset);
    for (const [key, range] of this.#failed)
      if (this.uncommittedPart({ from: range.from, to: Math.min(range.to, offset) }) === undefined)
        this.#failed.delete(key);
  }

  #firstUncommitted(ranges: Iterable<OffsetRange>): number | undefined {
    let first: number | undefined;
    for (const range of ranges) {
      const from = this.uncommittedPart(range)?.from;
      if (from !== undefined && (first === undefined || from < first)) first = from;
    }
    return first;
  }
}
