import type { Cluster, Consumer, ConsumerRecord, Producer } from '@moldau/client';
import { MoldauError } from '@moldau/core';
import { INPUT_TOPIC } from '../pipeline/pipeline-names.ts';
import { ApplicationAbort } from './application-abort.ts';
import { TRANSACTIONAL_TOPIC } from './transactional-topic.ts';
import type { Outcome, Parts, TransactionalWriter, WriterOptions } from './transactional-writer.ts';

const INPUT = { topic: INPUT_TOPIC, partition: 0 };
const POLL_MS = 1000;
/** The errors with which `transaction` reports that it does not know the outcome of a commit. */
const UNDECIDED: readonly string[] = ['PRODUCER_FENCED', 'REQUEST_TIMED_OUT'];

/** Writes transactions with the SDK. Its consumer commits offsets in a group without being a member. */
export class SdkWriter implements TransactionalWriter {
  readonly #producer: Producer;
  readonly #consumer: Consumer;
  isFenced = false;
  lastError: string | undefined;

  constructor(cluster: Cluster, { transactionalId, group, timeoutMs }: WriterOptions) {
    this.#producer = cluster.producer({ transactionalId, transactionTimeoutMs: timeoutMs });
    this.#producer.on('error', () => {});
    this.#consumer = cluster.consumer({ group, assignments: [INPUT], enableAutoCommit: false, maxPollRecords: 1 });
  }

  async transact(work: (parts: Parts) => Promise<void>): Promise<Outcome> {
    let hasReturned = false;
    try {
      await this.#producer.transaction(async (transaction) => {
        await work({
          send: async (results) => {
            await Promise.all(results.map((result) => transaction.send({ topic: TRANSACTIONAL_TOPIC, ...result })));
          },
          commitOffset: async (offset) => transaction.commit(this.#consumer, await this.#read(offset - 1)),
        });
        hasReturned = true;
      });
      return 'committed';
    } catch (error) {
      if (!(error instanceof MoldauError || error instanceof ApplicationAbort)) throw error;
      this.lastError = error.message;
      this.isFenced = error instanceof MoldauError && error.error === 'PRODUCER_FENCED';
      return hasReturned && error instanceof MoldauError && UNDECIDED.includes(error.error) ? 'unknown' : 'aborted';
    } finally {
      this.#consumer.pause();
    }
  }

  /** Reads the input record at `offset`. If it is not available, throws, which aborts the transaction. */
  async #read(offset: number): Promise<ConsumerRecord> {
    this.#consumer.seek(INPUT, { offset });
    this.#consumer.resume();
    const [record] = await this.#consumer.poll({ timeoutMs: POLL_MS });
    if (record?.offset !== offset) throw new ApplicationAbort(`input ${offset} is not available`);
    return record;
  }
}
