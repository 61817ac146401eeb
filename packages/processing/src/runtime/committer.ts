import {
  type AnyProducerRecord,
  type GroupReader,
  MoldauError,
  type Producer,
  type ProducerOptions,
  type RecordMetadata,
  type TopicPartition,
  type Transaction,
} from '@moldau/client';
import { durable, type LibraryClient, type LibraryTransaction } from '@moldau/client/internal';
import type { Retrying } from './retry.ts';
import { RECORD_BYTES_MAX } from './topic-descriptions.ts';

/** No code of the application runs inside a transaction. The next owner of a task waits this long for one that hangs. */
const TRANSACTION_TIMEOUT_MS = 10_000;
/** A transaction's records are sent at once, so large batches add no delay. */
const BATCH_BYTES = 256 * 1024;

type Send = (record: AnyProducerRecord) => Promise<RecordMetadata>;

export interface CommitFailure {
  readonly error: MoldauError;
  /** Whether the transaction may be committed. */
  readonly isUnknown: boolean;
  /** The records that have failed. */
  readonly rejected: readonly (readonly [AnyProducerRecord, MoldauError])[];
}

/** Runs the transactions of one process. */
export class Committer {
  readonly #client: LibraryClient & Retrying;
  readonly #options: ProducerOptions;
  /** Whether another process may have the same transactional id. */
  readonly #isStatic: boolean;
  #producer: Producer;
  #stalledAt: number | undefined;
  #isClosed = false;

  constructor(
    client: LibraryClient & Retrying,
    application: string,
    instanceId: string | undefined,
    own: ProducerOptions,
  ) {
    const transactionalId = `${application}.${instanceId ?? client.ports.random.uuid()}`;
    const { transactionTimeoutMs = TRANSACTION_TIMEOUT_MS, batchSize = BATCH_BYTES } = own;
    const { maxRequestSize = RECORD_BYTES_MAX } = own;
    this.#client = client;
    this.#isStatic = instanceId !== undefined;
    this.#options = {
      ...durable,
      maxBlockMs: transactionTimeoutMs,
      ...own,
      transactionTimeoutMs,
      batchSize,
      maxRequestSize,
      transactionalId,
    };
    this.#producer = this.#newProducer();
  }

  get timeoutMs(): number {
    return this.#options.transactionTimeoutMs!;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Ends a transaction that this process or its predecessor has left open. */
  prepare(): Promise<void> {
    return this.#transact(() => {});
  }

  /**
   * Commits the records that `write` sends together with the offsets that `fence` returns. Both are called when the
   * transaction begins. Resolves to undefined on success.
   */
  async commit(fence: () => GroupReader, write: (send: Send) => void): Promise<CommitFailure | undefined> {
    const beganAt = this.#client.ports.clock.wall();
    const sent: [AnyProducerRecord, Promise<RecordMetadata>][] = [];
    let isUnknown = false;
    try {
      await this.#transact((tx) => {
        tx.commit(reportingUnknownOutcome(fence(), () => (isUnknown = true)));
        write((record) => {
          const result = tx.send(record);
          sent.push([record, result]);
          return result;
        });
      });
    } catch (error) {
      if (!(error instanceof MoldauError)) throw error;
      const results = await Promise.allSettled(sent.map(([, result]) => result));
      const rejected = results.flatMap((one, at) => ('reason' in one ? [[sent[at]![0], one.reason] as const] : []));
      return { error: isUnknown ? error : this.#explained(error, beganAt), isUnknown, rejected };
    }
    this.#endStall();
    return undefined;
  }

  /**
   * Commits the records together with the offsets that `fence` returns when the transaction begins. Resolves to the offset
   * of the last record. If it rejects, the transaction may still be committed.
   */
  async commitRecords(records: readonly AnyProducerRecord[], fence: () => GroupReader): Promise<number> {
    const beganAt = this.#client.ports.clock.wall();
    let last: Promise<RecordMetadata> | undefined;
    await this.#transact((tx) => {
      tx.commit(fence());
      last = (tx as LibraryTransaction).sendAll(records);
    }).catch((error) => {
      throw error instanceof MoldauError ? this.#explained(error, beganAt) : error;
    });
    this.#endStall();
    return (await last!).offset;
  }

  /**
   * Returns an offset for each partition that no committed record has reached. On Apache Kafka a deposed leader can report
   * an old end, but it cannot acknowledge a record. The records are aborted.
   */
  async probeEnds(partitions: readonly TopicPartition[]): Promise<number[]> {
    const abort = new MoldauError('TRANSACTION_ABORTABLE', 'a broker did not report the offset of a record');
    let ends: number[] = [];
    await this.#transact(async (tx) => {
      const sent = partitions.map(({ topic, partition }) => tx.send({ topic, partition, key: '', value: null }));
      ends = (await Promise.all(sent)).map(({ offset }) => offset);
      throw abort;
    }).catch((error) => {
      if (error !== abort || ends.includes(-1)) throw error;
    });
    return ends;
  }

  /** Aborts a transaction that is still open, without waiting for the brokers. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.#producer.close({ timeoutMs: 0 });
  }

  /** One unavailable partition holds up the whole process, until its records time out. */
  #newProducer(): Producer {
    return this.#client.producer(this.#options).on('stalled', (error) => {
      this.#client.reporter?.stalls.set(this, error);
      if (this.#stalledAt !== undefined) return;
      this.#stalledAt = this.#client.ports.clock.now();
      this.#client.reporter?.stalled(error, []);
    });
  }

  #endStall(): void {
    if (this.#stalledAt !== undefined)
      this.#client.reporter?.recovered(this.#client.ports.clock.now() - this.#stalledAt);
    this.#client.reporter?.stalls.delete(this);
    this.#stalledAt = undefined;
  }

  /** A broker reports the records of a transaction that has timed out as those of a fenced producer. */
  #explained(cause: MoldauError, beganAt: number): MoldauError {
    const tookMs = this.#client.ports.clock.wall() - beganAt;
    if (cause.error !== 'INVALID_PRODUCER_EPOCH' || tookMs < this.timeoutMs) return cause;
    const hint = 'look for a producer quota or an unavailable partition, or raise producer.transactionTimeoutMs';
    return new MoldauError('TRANSACTION_ABORTABLE', `a transaction has timed out after ${tookMs} ms`, { cause, hint });
  }

  /** A random transactional id is fenced only by an operator's abort or by its expiry, so a new producer can continue. */
  async #transact(work: (tx: Transaction) => unknown): Promise<void> {
    const producer = this.#producer;
    try {
      await producer.transaction(work, { consumer: [] });
    } catch (cause) {
      if (!(cause instanceof MoldauError) || cause.error !== 'PRODUCER_FENCED') throw cause;
      const { what } = cause.parts();
      if (this.#isStatic)
        throw new MoldauError(cause.error, what, {
          hint: 'another process has the same instanceId, an operator has aborted the transaction, or the id has expired',
        });
      if (producer === this.#producer && !this.#isClosed) this.#producer = this.#newProducer();
      void producer.close({ timeoutMs: 0 });
      throw new MoldauError('TRANSACTION_ABORTABLE', what, { cause });
    }
  }
}

function reportingUnknownOutcome(offsets: GroupReader, onUnknown: () => unknown): GroupReader {
  const handedOver = offsets.handOver();
  const ended: typeof handedOver.ended = (how) => {
    if (how === 'unknown') onUnknown();
    handedOver.ended(how);
  };
  return { handOver: () => ({ ...handedOver, ended }) };
}
