import type { FinalRead, HistoryCheck, Read, Send } from './client-history.ts';

/** P1: every record that was acknowledged with acks=all, or that a consumer has read, is in the log at the end. */
export class NothingLost implements HistoryCheck {
  readonly name = 'P1 nothing acknowledged is lost';
  compared = 0;
  /** For each partition, the numbers of the sends that must be present. */
  readonly #required = new Map<number, Set<number>>();
  /** The offset of each required send, by its number. Records below the log start offset are exempt. */
  readonly #offsets: number[] = [];

  acknowledged(send: Send, offset: number): undefined {
    if (send.acks === 'all') this.#require(send, offset);
  }

  read({ send, offset }: Read): undefined {
    this.#require(send, offset);
  }

  finalRead({ partition, logStartOffset, records }: FinalRead): string | undefined {
    const required = this.#required.get(partition) ?? new Set();
    this.compared += required.size;
    for (const { send } of records) required.delete(send.number);
    const missing = [...required].filter((number) => {
      const offset = this.#offsets[number] ?? -1;
      return offset < 0 ? logStartOffset === 0 : offset >= logStartOffset;
    });
    if (missing.length === 0) return undefined;
    const first = missing[0] as number;
    return `partition ${partition} lacks ${missing.length} records, the first is ${first} at offset ${this.#offsets[first]}`;
  }

  #require(send: Send, offset: number): void {
    const required = this.#required.get(send.partition) ?? new Set();
    this.#required.set(send.partition, required.add(send.number));
    if ((this.#offsets[send.number] ?? -1) < 0) this.#offsets[send.number] = offset;
  }
}
