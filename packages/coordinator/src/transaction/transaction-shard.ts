import type { Instant } from '@moldau/core';
import type { TransactionRecord } from '@moldau/kafka-protocol';
import { Alarms } from '../runtime/alarms.ts';
import type { CoordinatorShard, Moment, ShardEntry } from '../runtime/coordinator-shard.ts';
import { IdMap } from '../runtime/id-map.ts';
import { addPartitions, verifyPartitions } from './add-partitions.ts';
import { NOTHING } from './answer.ts';
import { describeTransaction, listTransactions } from './describe-transactions.ts';
import { abortOpen, completeTransaction, endTransaction, markersOf } from './end-transaction.ts';
import { initProducerId } from './init-producer-id.ts';
import { isPrepared, Status, type Transaction } from './transaction.ts';
import type { TransactionDecision, TransactionInput, TransactionPorts, TransactionReply } from './transaction-calls.ts';
import { UnusedIds } from './unused-ids.ts';

/** Until a transaction that should be aborted is looked at again, when there is no producer id at hand. */
const RETRY_MS = 100;

/** All transactional ids that belong to one partition of `__transaction_state`. */
export class TransactionShard implements CoordinatorShard<TransactionInput, TransactionRecord, TransactionReply> {
  readonly #ports: TransactionPorts;
  readonly #transactions = new IdMap<Transaction>();
  /** When each open transaction is aborted. */
  readonly #deadlines = new IdMap<Instant>();
  readonly #alarms = new Alarms();
  readonly #unused: UnusedIds;

  constructor(ports: TransactionPorts) {
    this.#ports = ports;
    this.#unused = new UnusedIds(ports.configuration, this.#transactions);
  }

  decide(input: TransactionInput, at: Moment): TransactionDecision {
    if (input.type === 'listTransactions') return listTransactions(input, this.#transactions, at);
    const { transactionalId } = input.request;
    const known = this.#transactions.get(transactionalId);
    switch (input.type) {
      case 'initProducerId':
        return initProducerId(input, known, this.#ports, at);
      case 'addPartitions': {
        // Counts only while a transaction is open, so it does no harm when the append is refused.
        if (known !== undefined && known.transactionStatus !== Status.Ongoing)
          this.#patience(transactionalId, known, at);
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

  /** Aborts one transaction that is open for too long, or forgets ids that nobody uses. */
  tick(at: Moment): TransactionDecision {
    for (let id = this.#alarms.ringing(at.now); id !== undefined; id = this.#alarms.ringing(at.now)) {
      const known = this.#transactions.get(id);
      const deadline = this.#deadlines.get(id);
      if (known?.transactionStatus === Status.Ongoing && deadline !== undefined && deadline <= at.now) {
        const aborted = abortOpen(id, known, known.producerEpoch, this.#ports, at);
        if (aborted !== undefined)
          return { ...aborted, whenCommitted: [...aborted.whenCommitted, timedOut(id, known)] };
        this.#deadlines.set(id, (at.now + RETRY_MS) as Instant);
      }
      this.#alarms.stop(id);
      const next = this.#deadlines.get(id);
      if (next !== undefined && next > at.now) this.#alarms.ring(id, next);
      else this.#deadlines.delete(id);
    }
    const forgotten = this.#unused.tick(at);
    return forgotten.length === 0 ? NOTHING : { records: forgotten, whenCommitted: [] };
  }

  replay(entry: ShardEntry<TransactionRecord>): void {
    if (entry.type === 'marker') return;
    const { key, value } = entry.record;
    if (value === null) this.#transactions.delete(key.transactionalId);
    else this.#transactions.set(key.transactionalId, value);
  }

  /** A decision of a former coordinator stands: its markers are sent again, for some partitions may lack them. */
  lead(at: Moment): void {
    this.#unused.lead(at);
    for (const [id, known] of this.#transactions) {
      if (known.transactionStatus === Status.Ongoing) this.#patience(id, known, at);
      else if (isPrepared(known)) this.#ports.writeMarkers(markersOf(id, known, this.#ports));
    }
  }

  imageChanged(): void {}

  nextDeadline(): Instant | undefined {
    const [alarm, search] = [this.#alarms.next, this.#unused.nextDeadline()];
    return alarm === undefined || (search !== undefined && search < alarm) ? search : alarm;
  }

  #patience(transactionalId: string, { transactionTimeoutMs }: Transaction, { now }: Moment): void {
    const deadline = (now + transactionTimeoutMs) as Instant;
    this.#deadlines.set(transactionalId, deadline);
    this.#alarms.ring(transactionalId, deadline);
  }
}

function timedOut(transactionalId: string, { producerId, transactionTimeoutMs }: Transaction) {
  const fields = { transactionalId, producerId, timeoutMs: transactionTimeoutMs };
  return { type: 'report', level: 'warn', message: 'transaction aborted: open for too long', fields } as const;
}
