import type { MoldauError } from '@moldau/core';
import type { TopicPartition } from '../record.ts';
import type { CallOptions } from './admin-contract.ts';

/** The options of {@link Admin.listTransactions}. */
export interface ListTransactionsOptions extends CallOptions {
  /** Lists only the transactions in one of these states, such as `Ongoing`. */
  readonly states?: readonly string[] | undefined;
  /** Lists only the transactions of these producers. */
  readonly producerIds?: readonly number[] | undefined;
  /** Lists only the transactions that started more than this many milliseconds ago. Without `states`, only open ones. */
  readonly longerThanMs?: number | undefined;
}

/** A transactional id and the state of its latest transaction. */
export interface ListedTransaction {
  /** The producer's `transactional.id`. */
  readonly transactionalId: string;
  /** The producer id that the coordinator assigned. */
  readonly producerId: number;
  /** `Empty`, `Ongoing`, `PrepareCommit`, `PrepareAbort`, `CompleteCommit` or `CompleteAbort`. */
  readonly state: string;
}

/** A transaction as its coordinator sees it. */
export interface TransactionDescription extends ListedTransaction {
  /** The current producer epoch. */
  readonly producerEpoch: number;
  /** The producer's `transaction.timeout.ms`. */
  readonly timeoutMs: number;
  /** When the latest transaction started, in milliseconds since 1970, or -1 if there has been none. */
  readonly startedAt: number;
  /** The partitions of the transaction, until its markers have been written. */
  readonly partitions: readonly TopicPartition[];
  /** The broker id of the transaction coordinator. */
  readonly coordinator: number;
  /** Why the transaction could not be described, such as `TRANSACTIONAL_ID_NOT_FOUND`, or undefined. */
  readonly error: MoldauError | undefined;
}

/** An open transaction as the leader of one of its partitions sees it. */
export interface OpenTransaction extends TopicPartition {
  /** The id of the producer that started the transaction. */
  readonly producerId: number;
  /** The epoch of that producer. */
  readonly producerEpoch: number;
  /** The coordinator epoch of the producer's last transaction marker in this partition, or -1 if there is none. */
  readonly coordinatorEpoch: number;
  /** The transaction's first offset in this partition. `read_committed` consumers cannot read past it. */
  readonly startOffset: number;
  /** The timestamp of the transaction's latest record in this partition, in milliseconds since 1970. */
  readonly lastTimestamp: number;
}
