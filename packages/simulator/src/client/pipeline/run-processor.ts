import {
  type Cluster,
  type Consumer,
  type ConsumerRecord,
  NonRetriableError,
  type RunTransaction,
  type TopicPartition,
} from '@moldau/client';
import { MoldauError, type Ports, partitionName, sleep } from '@moldau/core';
import type { Output } from '../../history/pipeline-history.ts';
import { randomMemoryBudget } from '../memory-budget.ts';
import { decodeValue } from '../record-value.ts';
import { ApplicationAbort } from '../transaction/application-abort.ts';
import { INPUT_TOPIC, OUTPUT_TOPIC, PROCESSOR_GROUP } from './pipeline-names.ts';
import type { ProcessorOptions } from './processor.ts';

/** One in this many input records can never be processed. */
const POISON_EVERY = 7;
const FAILS_EVERY = 6;
const STALLS_EVERY = 25;
/** The mean duration of a handler. Input accumulates meanwhile, so that polls return several records. */
const HANDLER_MS = 150;
const RESTART_MS = 200;

/**
 * One member of the group that processes its input with a transactional `run`. Its dead letters go to the output topic,
 * so that each input record must appear there once, as either.
 */
export class RunProcessor {
  readonly #ports: Ports;
  readonly #options: Omit<ProcessorOptions, 'style'>;
  readonly #client: Cluster;
  readonly #consumer: Consumer;
  #isClosed = false;
  lastError: string | undefined;

  constructor(ports: Ports, options: Omit<ProcessorOptions, 'style'>) {
    this.#ports = ports;
    this.#options = options;
    this.#client = options.connect();
    const enableAutoCommit = ports.random.integer(4) > 0;
    const subscription = { group: PROCESSOR_GROUP, topics: [INPUT_TOPIC], from: 'beginning' } as const;
    this.#consumer = this.#client.consumer({ ...subscription, ...randomMemoryBudget(ports), enableAutoCommit });
    this.#consumer.on('commitFailed', ({ error }) => this.#report('a commit failed', error));
    void this.#run();
  }

  async close(timeoutMs: number): Promise<void> {
    this.#isClosed = true;
    await this.#client.close({ timeoutMs });
  }

  /** A run ends when it is fenced or exceeds `max.poll.interval.ms`. The next one uses the same consumer. */
  async #run(): Promise<void> {
    const { random } = this.#ports;
    const { transactionalId, transactionTimeoutMs } = this.#options;
    while (!this.#isClosed) {
      const options = {
        transactionalId,
        producer: { transactionTimeoutMs },
        retries: random.integer(3),
        backoff: { initialMs: 50 + random.integer(500) },
        ...(random.integer(2) === 0 && { timeoutMs: 800 }),
        deadLetterTopic: OUTPUT_TOPIC,
      };
      const running =
        random.integer(2) === 0
          ? this.#consumer.run({ ...options, handle: (record, { tx }) => this.#transform([record], tx) })
          : this.#consumer.run({ ...options, handleBatch: (records, tx) => this.#transform(records, tx) });
      await running.catch((error) => this.#report('the run failed', error));
      await sleep(this.#ports, RESTART_MS);
    }
  }

  /** It sends before it fails or stalls, and ignores its signal, so the SDK must discard that output. */
  async #transform(records: readonly ConsumerRecord[], tx: RunTransaction): Promise<void> {
    const { random } = this.#ports;
    const { targets, misbehaves, stall } = this.#options;
    targets.createIfDue();
    const target: TopicPartition | undefined = random.integer(2) === 0 ? targets.created.at(-1) : undefined;
    for (const { partition, value: input } of records) {
      const sequence = decodeValue(input);
      const output: Output = { partition, sequence, copiedTo: target && partitionName(target) };
      const value = JSON.stringify(output);
      tx.send({ topic: OUTPUT_TOPIC, partition: 0, value });
      if (target !== undefined) tx.send({ ...target, value });
      if (sequence % POISON_EVERY === POISON_EVERY - 1) throw new NonRetriableError('the record is poison');
    }
    if (!misbehaves()) return;
    await (random.integer(STALLS_EVERY) === 0 ? stall() : sleep(this.#ports, random.next() * 2 * HANDLER_MS));
    if (random.integer(FAILS_EVERY) === 0) throw new ApplicationAbort('after its sends');
  }

  /** Any error other than those of the SDK is a bug, and ends the simulation. */
  #report(message: string, error: unknown): void {
    if (!(error instanceof MoldauError)) throw error;
    this.lastError = error.message;
    this.#ports.logger.info(message, { error: error.message });
  }
}
