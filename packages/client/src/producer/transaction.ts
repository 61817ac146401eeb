import { MoldauError } from '@moldau/core';
import type { ConsumerRecord, ProducerRecord, RecordMetadata } from '../record.ts';

/** Offsets that a consumer lets a transaction commit. */
export interface HandedOver {
  readonly group: string;
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly offsets: readonly { readonly topic: string; readonly partition: number; readonly offset: number }[];
  /** Resolves when no commit of the consumer's own is under way that could arrive behind these offsets. */
  readonly after?: Promise<void>;
  /** `unknown`: nobody can say yet whether the transaction counts. */
  ended(how: 'committed' | 'aborted' | 'unknown'): void;
}

/** A consumer that belongs to a group. */
export interface GroupReader {
  handOver(records?: readonly ConsumerRecord[]): HandedOver;
}

/** What counts together. Only for use within the function that got it. */
export interface Transaction {
  /** Need not be awaited: a record that fails aborts the transaction. */
  send(record: ProducerRecord): Promise<RecordMetadata>;
  /**
   * With the transaction the consumer's group goes on behind these records, or behind all that the consumer gave so far. After an
   * abort the consumer gives them again.
   */
  commit(consumer: GroupReader, records?: ConsumerRecord | readonly ConsumerRecord[]): void;
}

/** One that is open. */
export class OpenTransaction implements Transaction {
  readonly handedOver: HandedOver[] = [];
  /** Of the first record that failed. */
  failure: MoldauError | undefined;
  /** The coordinator may know of it. */
  hasBegun = false;
  readonly #enqueue: (record: ProducerRecord) => Promise<RecordMetadata>;
  #isOver = false;

  constructor(enqueue: (record: ProducerRecord) => Promise<RecordMetadata>) {
    this.#enqueue = enqueue;
  }

  send(record: ProducerRecord): Promise<RecordMetadata> {
    this.#checkIsOpen('send');
    this.hasBegun = true;
    const sent = this.#enqueue(record);
    sent.catch((error: MoldauError) => {
      this.failure ??= error;
    });
    return sent;
  }

  commit(consumer: GroupReader, records?: ConsumerRecord | readonly ConsumerRecord[]): void {
    this.#checkIsOpen('commit');
    if (typeof consumer?.handOver !== 'function') {
      const hint = 'write tx.commit(consumer, records); the transaction itself is committed when its function returns';
      throw new MoldauError('INVALID_REQUEST', 'commit in a transaction without a consumer', { hint });
    }
    this.handedOver.push(
      consumer.handOver(records === undefined || 'topic' in records ? records && [records] : records),
    );
  }

  end(): void {
    this.#isOver = true;
  }

  #checkIsOpen(what: string): void {
    if (!this.#isOver) return;
    const hint = 'await all that belongs to the transaction before its function returns';
    throw new MoldauError('INVALID_TXN_STATE', `${what}: the transaction is over`, { hint });
  }
}
