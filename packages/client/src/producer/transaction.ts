import { MoldauError } from '@moldau/core';
import type { AnyProducerRecord, ConsumerRecord, RecordMetadata, TopicPartition } from '../record.ts';
import { usageError } from '../usage-error.ts';

/** Offsets that a consumer lets a transaction commit. */
export interface HandedOver {
  readonly group: string;
  readonly memberId: string;
  readonly memberEpoch: number;
  readonly offsets: readonly (TopicPartition & { readonly offset: number; readonly leaderEpoch?: number })[];
  /** Resolves when no commit of the consumer's own is under way that could arrive behind these offsets. */
  readonly after?: Promise<void>;
  /** Throws if the consumer has lost one of the partitions meanwhile. */
  readonly verify?: () => void;
  /** `unknown`: nobody can say yet whether the transaction counts. */
  ended(how: 'committed' | 'aborted' | 'unknown'): void;
}

/** A consumer that belongs to a group. */
export interface GroupReader {
  handOver(records?: readonly ConsumerRecord[]): HandedOver;
}

/** A consumer's records that a transaction may be processing, from the call of `transaction` until its outcome. */
export interface Claim {
  committed(): void;
  rejected(error: unknown): void;
}

/** The key of the method by which a transaction claims a consumer's records. It is not for applications. */
export const claimRecords: unique symbol = Symbol('claimRecords');

export interface ClaimableConsumer {
  [claimRecords](how: { readonly isBound: boolean; readonly producerHasCommitted: boolean }): Claim | undefined;
}

export interface TransactionOptions {
  /**
   * Binds the group consumers whose records the transaction processes. Any rejection rewinds them to their last commit. They need
   * `enableAutoCommit: false`. Use it when one transaction covers several polls, or when the consumer belongs to another client.
   * With `[]` the transaction concerns no consumer. By default a rejection redelivers the last poll of this client's group consumers.
   */
  readonly consumer?: ClaimableConsumer | readonly ClaimableConsumer[] | undefined;
}

/** What counts together. Only for use within the function that got it. */
export interface Transaction {
  /** Need not be awaited: a record that fails aborts the transaction. */
  send(record: AnyProducerRecord): Promise<RecordMetadata>;
  /**
   * With the transaction the consumer's group goes on behind these records, or behind all that the consumer gave so far. After an
   * abort the next poll delivers them again, unless a retry has committed them. Throws, and so aborts the transaction, if the
   * consumer has lost their partition or has been rewound since it delivered them.
   */
  commit(consumer: GroupReader, records?: ConsumerRecord | readonly ConsumerRecord[]): void;
}

/** One that is open. */
export class OpenTransaction implements Transaction {
  readonly handedOver: HandedOver[] = [];
  /** Of the first record or `commit` that failed. */
  failure: MoldauError | undefined;
  /** The coordinator may know of it. */
  hasBegun = false;
  readonly #enqueue: (record: AnyProducerRecord) => Promise<RecordMetadata>;
  #isOver = false;

  constructor(enqueue: (record: AnyProducerRecord) => Promise<RecordMetadata>) {
    this.#enqueue = enqueue;
  }

  send(record: AnyProducerRecord): Promise<RecordMetadata> {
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
      throw usageError('INVALID_REQUEST', 'commit in a transaction without a consumer', hint);
    }
    try {
      this.handedOver.push(
        consumer.handOver(records === undefined || 'topic' in records ? records && [records] : records),
      );
    } catch (error) {
      // If the function catches this, its output must still not be committed without the offsets.
      if (error instanceof MoldauError) this.failure ??= error;
      throw error;
    }
  }

  end(): void {
    this.#isOver = true;
  }

  #checkIsOpen(what: string): void {
    if (!this.#isOver) return;
    const hint = 'await all that belongs to the transaction before its function returns';
    throw usageError('INVALID_TXN_STATE', `${what}: the transaction is over`, hint);
  }
}
