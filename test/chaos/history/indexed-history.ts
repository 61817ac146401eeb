import type { EventOf, HistoryEvent, ReadRecord, TransactionOutcome } from './events.ts';

/** A client's claim that a value is at an offset: an acknowledgement, a poll or the final read. */
export interface Observation {
  readonly partition: string;
  readonly offset: number;
  readonly value: string;
  readonly client: string;
  readonly isRead: boolean;
}

/** The events of a history, with the lookups that the checks share. */
export class IndexedHistory {
  readonly events: readonly HistoryEvent[];
  /** By value, in the order of each client's calls. */
  readonly sends = new Map<string, EventOf<'send'>>();
  /** The acknowledged offset by value. */
  readonly acks = new Map<string, number>();
  /** The final read by partition. */
  readonly logs = new Map<string, readonly ReadRecord[]>();
  /** The index in its partition's final read by value. */
  readonly positions = new Map<string, number>();
  readonly #outcomes = new Map<string, TransactionOutcome>();

  constructor(events: readonly HistoryEvent[]) {
    this.events = events;
    for (const event of events) {
      if (event.type === 'send') this.sends.set(event.value, event);
      else if (event.type === 'ack') this.acks.set(event.value, event.offset);
      else if (event.type === 'end') this.#outcomes.set(event.transaction, event.outcome);
      else if (event.type === 'log') this.logs.set(event.partition, event.records);
    }
    for (const records of this.logs.values())
      for (const [index, [, value]] of records.entries()) this.positions.set(value, index);
  }

  /** The outcome as the producer knows it. Outside a transaction, a failed send may still have been written. */
  outcomeOf({ value, transaction }: EventOf<'send'>): TransactionOutcome {
    if (transaction !== undefined) return this.#outcomes.get(transaction) ?? 'unknown';
    return this.acks.has(value) ? 'committed' : 'unknown';
  }

  *observations(): Generator<Observation> {
    for (const [value, offset] of this.acks) {
      const { partition, client } = this.sends.get(value)!;
      if (offset >= 0) yield { partition, offset, value, client, isRead: false };
    }
    for (const event of this.events) {
      if (event.type !== 'poll' && event.type !== 'log') continue;
      const client = event.type === 'log' ? 'the final read' : event.client;
      for (const [offset, value] of event.records)
        yield { partition: event.partition, offset, value, client, isRead: true };
    }
  }
}
