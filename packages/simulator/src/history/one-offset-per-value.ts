import type { FinalRead, HistoryCheck, Read, Send } from './client-history.ts';

/** I1: a record of an idempotent producer never appears at two offsets, however often it was retried. */
export class OneOffsetPerValue implements HistoryCheck {
  readonly name = 'I1 one offset per value';
  compared = 0;
  /** The offset of each send, by its number. */
  readonly #offsets: number[] = [];

  acknowledged(send: Send, offset: number): string | undefined {
    return offset < 0 ? undefined : this.#agree(send, offset);
  }

  read({ send, offset }: Read): string | undefined {
    return this.#agree(send, offset);
  }

  finalRead({ records }: FinalRead): string | undefined {
    for (const { send, offset } of records) {
      const problem = this.#agree(send, offset);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  #agree(send: Send, offset: number): string | undefined {
    if (!send.idempotent) return undefined;
    const known = this.#offsets[send.number];
    this.#offsets[send.number] ??= offset;
    if (known === undefined) return undefined;
    this.compared++;
    if (known === offset) return undefined;
    return `record ${send.number} is at offsets ${known} and ${offset} of partition ${send.partition}`;
  }
}
