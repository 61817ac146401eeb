import type { Cluster, MoldauError, Producer, TopicPartition, Transaction } from '@moldau/client';
import type { CopyOf } from './events.ts';
import { type HistoryLog, partitionName } from './history-log.ts';

/** Longer than one fault, and short enough that an abandoned transaction does not block consumers for most of a round. */
const TRANSACTION_TIMEOUT_MS = 15_000;
/** docs/sdk/transactions.md: after these errors the transaction may be committed. After any other it is not. */
const INDETERMINATE = ['REQUEST_TIMED_OUT', 'PRODUCER_FENCED'];

/** Thrown on purpose by the function of a transaction. */
export class PlannedAbort extends Error {}

/** Never rejects: a failed send is recorded, and fails the transaction by itself. */
export type Send = (to: TopicPartition, copyOf?: CopyOf) => Promise<void>;

/** An SDK producer that gives each record a unique value and records what becomes of it. */
export class RecordingProducer {
  readonly name: string;
  readonly #make: () => Producer;
  readonly #log: HistoryLog;
  #producer: Producer;
  #sends = 0;
  #transactions = 0;

  constructor(
    name: string,
    client: Cluster,
    log: HistoryLog,
    { transactional, prefix = '' }: { readonly transactional: boolean; readonly prefix?: string },
  ) {
    this.name = name;
    this.#log = log;
    const options = transactional
      ? { transactionalId: prefix + name, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS }
      : {};
    this.#make = () => client.producer(options);
    this.#producer = this.#make();
  }

  get producer(): Producer {
    return this.#producer;
  }

  send(to: TopicPartition): Promise<void> {
    return this.#send(this.#producer, to, {});
  }

  /** Rejects as `Producer.transaction` does. A fenced producer is replaced. */
  async transaction(work: (send: Send, tx: Transaction) => Promise<void> | void): Promise<void> {
    const transaction = `${this.name}/t${this.#transactions++}`;
    let hasReturned = false;
    try {
      await this.#producer.transaction(async (tx) => {
        await work((to, copyOf) => this.#send(tx, to, { transaction, ...(copyOf && { copyOf }) }), tx);
        hasReturned = true;
      });
      this.#log.add({ type: 'end', transaction, outcome: 'committed' });
    } catch (error) {
      const name = (error as MoldauError).error;
      const outcome = hasReturned && INDETERMINATE.includes(name) ? 'unknown' : 'aborted';
      this.#log.add({ type: 'end', transaction, outcome });
      if (!(error instanceof PlannedAbort)) this.#log.note(`${transaction}: ${error}`);
      if (name === 'PRODUCER_FENCED') {
        await this.#producer.close({ timeoutMs: 0 });
        this.#producer = this.#make();
      }
      throw error;
    }
  }

  #send(
    sender: Pick<Transaction, 'send'>,
    { topic, partition }: TopicPartition,
    context: { readonly transaction?: string; readonly copyOf?: CopyOf },
  ): Promise<void> {
    const value = `${this.name}/${this.#sends++}`;
    this.#log.add({
      type: 'send',
      client: this.name,
      partition: partitionName({ topic, partition }),
      value,
      ...context,
    });
    return sender.send({ topic, partition, value }).then(
      ({ offset }) => this.#log.add({ type: 'ack', value, offset }),
      (error: MoldauError) => this.#log.note(`${value}: ${error.error}`),
    );
  }
}
