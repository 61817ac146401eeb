import { type Instant, instantAfter, type Timestamp } from '@moldau/core';
import type { TransactionRecord } from '@moldau/kafka-protocol';
import type { CoordinatorShard, Moment, ShardEntry } from '../runtime/coordinator-shard.ts';
import { DeadlineQueue } from '../runtime/deadline-queue.ts';
import { IdMap } from '../runtime/id-map.ts';
import { addPartitions, verifyPartitions } from './add-partitions.ts';
import { describeTransaction, listTransactions } from './describe-transactions.ts';
import { abortOpen, completeTransaction, endTransaction, markersOf } from './end-transaction.ts';
import { initProducerId } from './init-producer-id.ts';
import { NOTHING } from './respond.ts';
import { isPrepared, Status, type Transaction } from './transaction.ts';
import type { TransactionDecision, TransactionInput, TransactionPorts, TransactionReply } from './transaction-calls.ts';
import { TransactionalIdExpiry } from './transactional-id-expiry.ts';

/** The delay before an abort is retried if its producer has run out of epochs and no new id is available. */
const RETRY_MS = 100;

/** The transaction coordinator for one partition of `__transaction_state`. */
export class TransactionShard implements CoordinatorShard<TransactionInput, TransactionRecord, TransactionReply> {
  readonly #ports: TransactionPorts;
  readonly #transactions = new IdMap<Transaction>();
  /** When each open transaction times out. */
  readonly #deadlines = new IdMap<Instant>();
  readonly #deadlineQueue = new DeadlineQueue();
  readonly #expiry: TransactionalIdExpiry;

  constructor(ports: TransactionPorts) {
    this.#ports = ports;
    this.#expiry = new TransactionalIdExpiry(ports.configuration, this.#transactions);
  }

  decide(input: TransactionInput, at: Moment): TransactionDecision {
    if (input.type === 'listTransactions') return listTransactions(input, this.#transactions, at.wall);
    const { transactionalId } = input.request;
    const known = this.#transactions.get(transactionalId);
    switch (input.type) {
      case 'initProducerId':
        return initProducerId(input, known, this.#ports, at);
      case 'addPartitions': {
        // Start the timeout before the append. If the append fails, no transaction is open and the timeout is ignored.
        if (known !== undefined && known.transactionStatus !== Status.Ongoing)
          this.#startTimeout(transactionalId, known, at);
        return addPartitions(input, known, at);
      }
      case 'verifyPartitions':
        return verifyPartitions(input, known);
      case 'endTransaction':
        return endTransaction(input, known, this.#ports, at);
      case 'completeTransaction':
        return completeTransaction(input, known, at);
      case 'describeTransaction':
        return describeTransaction(input, known);
    }
  }

  query(input: TransactionInput, wall: Timestamp): TransactionDecision | undefined {
    return input.type === 'listTransactions' ? listTransactions(input, this.#transactions, wall) : undefined;
  }

  /** Aborts one timed-out transaction, or expires unused transactional ids. */
  tick(at: Moment): TransactionDecision {
    for (let id = this.#deadlineQueue.nextDue(at.now); id !== undefined; id = this.#deadlineQueue.nextDue(at.now)) {
      const known = this.#transactions.get(id);
      const deadline = this.#deadlines.get(id);
      if (known?.transactionStatus === Status.Ongoing && deadline !== undefined && deadline <= at.now) {
        const aborted = abortOpen(id, known, known.producerEpoch, this.#ports, at);
        if (aborted !== undefined)
          return { ...aborted, whenCommitted: [...aborted.whenCommitted, timedOut(id, known)] };
        this.#deadlines.set(id, instantAfter(at.now, RETRY_MS));
      }
      this.#deadlineQueue.cancel(id);
      const next = this.#deadlines.get(id);
      if (next !== undefined && next > at.now) this.#deadlineQueue.schedule(id, next);
      else this.#deadlines.delete(id);
    }
    const tombstones = this.#expiry.tick(at);
    return tombstones.length === 0 ? NOTHING : { records: tombstones, whenCommitted: [] };
  }

  replay(entry: ShardEntry<TransactionRecord>): void {
    if (entry.type === 'marker') return;
    const { key, value } = entry.record;
    if (value === null) this.#transactions.delete(key.transactionalId);
    else this.#transactions.set(key.transactionalId, value);
  }

  /** Restarts the timeouts, and resends the markers of prepared transactions, because some partitions may lack them. */
  lead(at: Moment): void {
    this.#expiry.lead(at);
    for (const [id, known] of this.#transactions) {
      if (known.transactionStatus === Status.Ongoing) this.#startTimeout(id, known, at);
      else if (isPrepared(known)) this.#ports.writeMarkers(markersOf(id, known, this.#ports));
    }
  }

  imageChanged(): void {}

  nextDeadline(): Instant | undefined {
    const [alarm, search] = [this.#deadlineQueue.next, this.#expiry.nextDeadline()];
    return alarm === undefined || (search !== undefined && search < alarm) ? search : alarm;
  }

  #startTimeout(transactionalId: string, { transactionTimeoutMs }: Transaction, { now }: Moment): void {
    const deadline = instantAfter(now, transactionTimeoutMs);
    this.#deadlines.set(transactionalId, deadline);
    this.#deadlineQueue.schedule(transactionalId, deadline);
  }
}

function timedOut(transactionalId: string, { producerId, transactionTimeoutMs }: Transaction) {
  const fields = { transactionalId, producerId, timeoutMs: transactionTimeoutMs };
  return {
    type: 'report',
    level: 'warn',
    message: 'transaction aborted: it exceeded transaction.timeout.ms',
    fields,
  } as const;
}
