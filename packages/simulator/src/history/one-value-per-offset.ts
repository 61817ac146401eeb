import type { FinalRead, HistoryCheck, Read, Send } from './client-history.ts';

/**
 * P18, P19: every read of an offset and every acks=all acknowledgment of it refer to the same record. A record
 * acknowledged with acks=1 can be lost (P21), and its offset is then reused.
 */
export class OneValuePerOffset implements HistoryCheck {
  readonly name = 'P18 one value per offset';
  compared = 0;
  /** The number of the send at each partition and offset. */
  readonly #values: number[][] = [];

  acknowledged(send: Send, offset: number): string | undefined {
    return offset < 0 || send.acks !== 'all' ? undefined : this.#agree(send, offset, 'acknowledged');
  }

  read({ send, offset }: Read): string | undefined {
    return this.#agree(send, offset, 'read');
  }

  finalRead({ records }: FinalRead): string | undefined {
    for (const { send, offset } of records) {
      const problem = this.#agree(send, offset, 'read at the end');
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  #agree(send: Send, offset: number, how: string): string | undefined {
    this.#values[send.partition] ??= [];
    const values = this.#values[send.partition] as number[];
    const known = values[offset];
    values[offset] ??= send.number;
    if (known === undefined) return undefined;
    this.compared++;
    if (known === send.number) return undefined;
    return `record ${send.number} was ${how} at offset ${offset} of partition ${send.partition}, where record ${known} was`;
  }
}
