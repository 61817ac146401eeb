import type { HistoryCheck, Read, Send } from './client-history.ts';

/** P2, P9, P17: a record is acknowledged with acks=all, or read, only after a leader has committed it. */
export class AcknowledgedIsCommitted implements HistoryCheck {
  readonly name = 'P2 P17 acknowledged or read is committed';
  compared = 0;
  readonly #committedTo: (partition: number) => number;
  /** The last known high watermark of each partition. It only increases, so most records need no new lookup. */
  readonly #known: number[] = [];

  /** `committedTo` returns the largest high watermark that the partition ever had. */
  constructor(committedTo: (partition: number) => number) {
    this.#committedTo = committedTo;
  }

  acknowledged({ acks, number, partition }: Send, offset: number): string | undefined {
    return offset < 0 || acks !== 'all'
      ? undefined
      : this.#check(`record ${number} was acknowledged`, partition, offset);
  }

  read({ consumer, partition, offset }: Read): string | undefined {
    return this.#check(`consumer ${consumer} read`, partition, offset);
  }

  #check(what: string, partition: number, offset: number): string | undefined {
    this.compared++;
    if (offset < (this.#known[partition] ?? 0)) return undefined;
    const committedTo = this.#committedTo(partition);
    this.#known[partition] = committedTo;
    if (offset < committedTo) return undefined;
    return `${what} at offset ${offset} of partition ${partition}, committed up to ${committedTo}`;
  }
}
