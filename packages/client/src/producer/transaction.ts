import { MoldauError } from '@moldau/core';
import type { ConsumerRecord, RecordMetadata, TopicPartition } from '../record.ts';
import { type AnyConsumerRecord, type OutgoingRecord, rawOf, type Topic } from '../topic/topic.ts';
import { usageError } from '../usage-error.ts';

/** The offsets that a consumer passes to a transaction to commit. */
export interface HandedOver {
  /** The id of the consumer's group. */
  readonly group: string;
  /** The consumer's member id, which the coordinator uses for fencing. */
  readonly memberId: string;
  /** Replaces `memberId` if it is set. It resolves to undefined if the member must not commit in a transaction. */
  readonly resolveMemberId?: () => Promise<string | undefined>;
  /** The consumer's member epoch, which the coordinator uses for fencing. */
  readonly memberEpoch: number;
  /** The offset of the next record to read in each partition. `topicId` distinguishes the topic from a later one of its name. */
  readonly offsets: readonly (TopicPartition & {
    readonly offset: number;
    readonly leaderEpoch?: number;
    readonly topicId?: Buffer;
  })[];
  /** Resolves when the consumer has no commit in flight that could arrive after these offsets and overwrite them. */
  readonly after?: Promise<void>;
  /** @internal Gives the consumer a way to renew its offsets in later transactions of the same producer. */
  readonly takenBy?: (transact: Transact) => void;
  /** @internal Called when the offsets are pending at the group coordinator. It rejects to abort the transaction. */
  readonly confirm?: () => Promise<void>;
  /** Throws if the consumer has lost one of the partitions meanwhile. */
  readonly verify?: () => void;
  /**
   * Reports the transaction's outcome to the consumer. It is `unknown` if the commit request got no definite response.
   */
  ended(how: 'committed' | 'aborted' | 'unknown'): void;
  /** Called if a transaction that ended as `unknown` turns out to be committed. */
  committedLate?(): void;
}

/** Runs a transaction that commits only offsets. It calls `handOver` when the transaction begins. */
export type Transact = (handOver: () => HandedOver) => Promise<void>;

/** Returns the function of a transaction that commits only offsets. */
export function commitOnly(handOver: () => HandedOver): (transaction: Transaction) => void {
  return (transaction) => {
    const handedOver = handOver();
    if (handedOver.offsets.length > 0) transaction.commit({ handOver: () => handedOver });
  };
}

/** The key of the producer's internal method that renews a consumer's offsets. Applications do not use it. */
export const renewOffsets: unique symbol = Symbol('renewOffsets');

/** A consumer whose offsets a transaction can commit: a {@link Consumer} with a `group`. */
export interface GroupReader {
  /** Called by {@link Transaction.commit}. Applications do not call it. */
  handOver(records?: readonly ConsumerRecord[]): HandedOver;
}

/** Reports a transaction's outcome to a consumer whose records it may be processing. `rejected` redelivers them. */
export interface Claim {
  committed(): void;
  rejected(error: unknown): void;
}

/** The key of the internal method that notifies a consumer of a new transaction. Applications do not use it. */
export const claimRecords: unique symbol = Symbol('claimRecords');

/** A consumer that can redeliver its records when a transaction fails. {@link Consumer} implements it. */
export interface ClaimableConsumer {
  /** @internal */
  [claimRecords](how: { readonly isBound: boolean; readonly producerHasCommitted: boolean }): Claim | undefined;
}

/** Options for {@link Producer.transaction}. */
export interface TransactionOptions {
  /**
   * The group consumers whose records the transaction processes. If it fails, they return to their last committed
   * offsets. They need `enableAutoCommit: false`. Use this option when one transaction covers several polls, or when
   * the consumer belongs to another client. With `[]` the transaction affects no consumer. By default a failure
   * redelivers the last poll of this client's group consumers.
   *
   * Without `[]`, the SDK treats a consumer as unrelated only if it has polled again without ever being passed to
   * `tx.commit`, and the producer has committed without it.
   */
  readonly consumer?: ClaimableConsumer | readonly ClaimableConsumer[] | undefined;
}

/**
 * An open transaction, which {@link Producer.transaction} passes to its function. It is committed when that function
 * returns, and cannot be used afterward.
 */
export interface Transaction {
  /**
   * Sends a record as part of the transaction. The promise need not be awaited, because a failed record aborts the
   * transaction.
   *
   * @returns The record's position. `read_committed` consumers see the record only after the commit.
   * @throws INVALID_TXN_STATE if the transaction has ended. For the errors of a record, see {@link Producer.send}.
   */
  send<To extends Topic>(record: OutgoingRecord<To>): Promise<RecordMetadata>;
  /**
   * Adds a consumer's offsets to the transaction, so that its group continues after these records once the transaction
   * commits. After an abort the next poll delivers them again, unless a retry has committed them.
   *
   * @param consumer A group consumer that is not in a call of `run`.
   * @param records The processed records. Defaults to all that the consumer has delivered so far.
   * @throws UNKNOWN_MEMBER_ID if the consumer has lost a partition since it delivered the records. This aborts the
   *   transaction.
   * @throws TRANSACTION_ABORTABLE if the consumer has been rewound since then, or if the commit would skip the records
   *   of a failed transaction. This aborts the transaction too.
   */
  commit(consumer: GroupReader, records?: AnyConsumerRecord | readonly AnyConsumerRecord[]): void;
}

/** A transaction as the libraries of this repository use it. */
export interface LibraryTransaction extends Transaction {
  /** Like `send`, without a promise for each record. Resolves to the position of the last, so there must be one. */
  sendAll(records: readonly OutgoingRecord[]): Promise<RecordMetadata>;
}

/** Passes the records of a transaction to its producer. */
export interface TransactionSender {
  enqueue(record: OutgoingRecord, unexpected: unknown): Promise<RecordMetadata>;
  enqueueAll(records: readonly OutgoingRecord[], delivery: (error: MoldauError | undefined) => void): void;
}

/** Collects the offsets and the first failure of a transaction while its function runs. */
export class OpenTransaction implements LibraryTransaction {
  readonly handedOver: HandedOver[] = [];
  /** The error of the first `send` or `commit` that failed. */
  failure: MoldauError | undefined;
  /** Whether records or offsets were sent, so that the coordinator needs an EndTxn request. */
  hasBegun = false;
  readonly #sender: TransactionSender;
  #hasEnded = false;

  constructor(sender: TransactionSender) {
    this.#sender = sender;
  }

  sendAll(records: readonly OutgoingRecord[]): Promise<RecordMetadata> {
    this.#checkIsOpen('send');
    this.hasBegun = true;
    this.#sender.enqueueAll(records.slice(0, -1), (error) => {
      this.failure ??= error;
    });
    return this.send(records.at(-1)!);
  }

  send(record: OutgoingRecord, unexpected?: unknown): Promise<RecordMetadata> {
    this.#checkIsOpen('send');
    this.hasBegun = true;
    const sent = this.#sender.enqueue(record, unexpected);
    sent.catch((error: MoldauError) => {
      this.failure ??= error;
    });
    return sent;
  }

  commit(consumer: GroupReader, records?: AnyConsumerRecord | readonly AnyConsumerRecord[]): void {
    this.#checkIsOpen('commit');
    if (typeof consumer?.handOver !== 'function') {
      const hint = 'write tx.commit(consumer, records); the transaction itself is committed when its function returns';
      throw usageError('INVALID_REQUEST', 'the first argument of tx.commit must be a consumer', hint);
    }
    try {
      const listed = records === undefined || 'topic' in records ? records && [records] : records;
      this.handedOver.push(consumer.handOver(listed && Array.from(listed, rawOf)));
    } catch (error) {
      // Remember the failure: even if the application catches it, the records must not be committed without the
      // offsets.
      if (error instanceof MoldauError) this.failure ??= error;
      throw error;
    }
  }

  /** Whether its function has returned, failed or been given up. */
  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  end(): void {
    this.#hasEnded = true;
  }

  #checkIsOpen(what: string): void {
    if (!this.#hasEnded) return;
    const hint = 'await all work of the transaction before its function returns';
    throw usageError('INVALID_TXN_STATE', `${what}: the transaction has ended`, hint);
  }
}
