import { type Configuration, type Instant, instantAfter } from '@moldau/core';
import { type TransactionRecord, transactionRecords } from '@moldau/kafka-protocol';
import type { Moment } from '../runtime/coordinator-shard.ts';
import { isPrepared, Status, type Transaction } from './transaction.ts';

/** The maximum number of tombstones in one decision. */
const TOMBSTONES_MAX = 1_000;
/** The maximum number of ids checked in one event-loop iteration, which takes a few milliseconds. */
const IDS_MAX = 10_000;

/** Expires transactional ids that have been inactive for `transactional.id.expiration.ms`. */
export class TransactionalIdExpiry {
  readonly #configuration: Configuration;
  readonly #transactions: ReadonlyMap<string, Transaction>;
  #search: Iterator<[string, Transaction]> | undefined;
  #nextSearch: Instant | undefined;

  constructor(configuration: Configuration, transactions: ReadonlyMap<string, Transaction>) {
    this.#configuration = configuration;
    this.#transactions = transactions;
  }

  lead({ now }: Moment): void {
    const pause = this.#configuration['transaction.remove.expired.transaction.cleanup.interval.ms'];
    this.#nextSearch = instantAfter(now, pause);
  }

  nextDeadline(): Instant | undefined {
    return this.#search === undefined ? this.#nextSearch : (0 as Instant);
  }

  /** Returns tombstones for expired ids. If their append fails, the next scan finds them again. */
  tick(at: Moment): TransactionRecord[] {
    if (this.#search === undefined && (this.#nextSearch === undefined || this.#nextSearch > at.now)) return [];
    this.#search ??= this.#transactions[Symbol.iterator]();
    const tombstones: TransactionRecord[] = [];
    for (let left = IDS_MAX; left > 0 && tombstones.length < TOMBSTONES_MAX; left--) {
      const next = this.#search.next();
      if (next.done) {
        this.#search = undefined;
        this.lead(at);
        break;
      }
      const [transactionalId, known] = next.value;
      if (this.#isUnused(known, at)) tombstones.push(transactionRecords.make('TransactionLog', { transactionalId }));
    }
    return tombstones;
  }

  #isUnused(known: Transaction, { retentionTime }: Moment): boolean {
    if (known.transactionStatus === Status.Ongoing || isPrepared(known)) return false;
    const unusedFor = retentionTime - known.transactionLastUpdateTimestampMs;
    return unusedFor >= this.#configuration['transactional.id.expiration.ms'];
  }
}
