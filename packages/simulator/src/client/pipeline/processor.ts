import type { Cluster, Consumer, ConsumerRecord, Producer, TopicPartition, Transaction } from '@moldau/client';
import { MoldauError, type Ports, partitionName, sleep } from '@moldau/core';
import type { Output } from '../../history/pipeline-history.ts';
import { randomMemoryBudget } from '../memory-budget.ts';
import { decodeValue } from '../record-value.ts';
import { ApplicationAbort } from '../transaction/application-abort.ts';
import type { CopyTargets } from './copy-targets.ts';
import { INPUT_TOPIC, OUTPUT_TOPIC, PROCESSOR_GROUP } from './pipeline-names.ts';

/**
 * `as documented` is the loop of docs/concepts/delivery-semantics.md: one client, one poll for each transaction, and no
 * options. The other styles pass the consumer to `producer.transaction` as an option.
 */
export type LoopStyle = 'as documented' | 'two clients' | 'two polls before' | 'second poll inside';

export interface ProcessorOptions {
  readonly style: LoopStyle;
  readonly transactionalId: string;
  readonly transactionTimeoutMs: number;
  readonly targets: CopyTargets;
  connect(): Cluster;
  /** Whether the transaction handler may throw or stall on purpose. It returns false near the end of the run. */
  misbehaves(): boolean;
  /** Waits for so long that the member may lose its partitions. */
  stall(): Promise<void>;
}

/** The points at which the handler can throw. */
const FAILURES = ['before the first send', 'between sends', 'before tx.commit', 'after tx.commit'] as const;
const FAILS_EVERY = 6;
const STALLS_EVERY = 10;
/** The mean pause after a transaction, in which input accumulates for the next one. */
const PAUSE_MS = 1000;
/** The longest time between the request to create a partition and the first write to it. */
const CREATION_MS = 100;
const SECOND_POLL_MS = 500;

/** One member of the group that runs the consume-transform-produce loop of docs/concepts/delivery-semantics.md with the SDK. */
export class Processor {
  readonly #ports: Ports;
  readonly #options: ProcessorOptions;
  readonly #consumerClient: Cluster;
  readonly #producerClient: Cluster;
  readonly #consumer: Consumer;
  #producer: Producer;
  #transactions = 0;
  #isClosed = false;
  lastError: string | undefined;

  constructor(ports: Ports, options: ProcessorOptions) {
    this.#ports = ports;
    this.#options = options;
    this.#consumerClient = options.connect();
    this.#producerClient = options.style === 'two clients' ? options.connect() : this.#consumerClient;
    this.#producer = this.#newProducer();
    this.#consumer = this.#consumerClient.consumer({
      group: PROCESSOR_GROUP,
      topics: [INPUT_TOPIC],
      from: 'beginning',
      ...randomMemoryBudget(ports),
      ...(this.#bindsConsumer && { enableAutoCommit: false }),
    });
    void this.#run();
  }

  /** Closes the clients at once, even in the middle of a poll or a transaction. */
  async close(timeoutMs: number): Promise<void> {
    this.#isClosed = true;
    for (const client of new Set([this.#consumerClient, this.#producerClient])) await client.close({ timeoutMs });
  }

  get #bindsConsumer(): boolean {
    return this.#options.style !== 'as documented';
  }

  #newProducer(): Producer {
    const { transactionalId, transactionTimeoutMs } = this.#options;
    const producer = this.#producerClient.producer({ transactionalId, transactionTimeoutMs });
    producer.on('error', () => {}); // the transaction rejects with the same error
    return producer;
  }

  async #run(): Promise<void> {
    while (!this.#isClosed) {
      try {
        for await (const records of this.#consumer.batches()) await this.#process([...records]);
      } catch (error) {
        this.#report('poll failed', error);
      }
    }
  }

  /** After a failed transaction the loop either polls again or retries the same records. */
  async #process(records: ConsumerRecord[]): Promise<void> {
    const { random } = this.#ports;
    const { targets, style } = this.#options;
    if (style === 'two polls before')
      await this.#pollInto(records).catch((error) => this.#report('poll failed', error));
    const fresh = targets.createIfDue();
    if (fresh !== undefined) await sleep(this.#ports, random.next() * CREATION_MS);
    const target = fresh ?? (random.integer(3) === 0 ? targets.created.at(-1) : undefined);
    let isCommitted = await this.#transact(records, target, style === 'second poll inside' && fresh === undefined);
    while (!isCommitted && !this.#isClosed && random.integer(2) === 0)
      isCommitted = await this.#transact(records, target, false);
    if (this.#options.misbehaves()) await sleep(this.#ports, random.next() * 2 * PAUSE_MS);
  }

  async #pollInto(records: ConsumerRecord[]): Promise<void> {
    for (const record of await this.#consumer.poll({ timeoutMs: SECOND_POLL_MS })) records.push(record);
  }

  /** Resolves to whether the transaction was committed. */
  async #transact(
    records: ConsumerRecord[],
    target: TopicPartition | undefined,
    pollsInside: boolean,
  ): Promise<boolean> {
    const { logger } = this.#ports;
    const work = async (tx: Transaction) => {
      if (pollsInside) await this.#pollInto(records);
      const input = records.map(({ partition, offset }) => `${partition}:${offset}`).join(' ');
      logger.info('processing', { style: this.#options.style, input, target });
      await this.#transform(tx, records, target);
    };
    try {
      if (this.#bindsConsumer) await this.#producer.transaction(work, { consumer: this.#consumer });
      else await this.#producer.transaction(work);
      logger.info('processed');
      return true;
    } catch (error) {
      this.#report('processing failed', error);
      // A late InitProducerId request of a dead predecessor can fence its successor.
      if (error instanceof MoldauError && error.error === 'PRODUCER_FENCED' && !this.#isClosed) {
        void this.#producer.close();
        this.#producer = this.#newProducer();
      }
      return false;
    }
  }

  async #transform(tx: Transaction, records: readonly ConsumerRecord[], target?: TopicPartition): Promise<void> {
    const { random } = this.#ports;
    // A transaction that races with the creation of its partition should reach its commit without delay.
    const isRacing = target !== undefined && target === this.#options.targets.pending;
    const misbehaves = this.#options.misbehaves() && !isRacing;
    const fails = misbehaves && random.integer(this.#transactions++ === 0 ? 3 : FAILS_EVERY) === 0;
    const failure = fails ? FAILURES[random.integer(FAILURES.length)] : undefined;
    const reach = (point: (typeof FAILURES)[number]) => {
      if (point === failure) throw new ApplicationAbort(point);
    };
    const stallsAt = misbehaves && random.integer(STALLS_EVERY) === 0 ? random.integer(3) : undefined;
    const awaitsSends = random.integer(4) === 0;
    const copiedTo = target && partitionName(target);
    if (stallsAt === 0) await this.#options.stall();
    reach('before the first send');
    for (const [index, record] of records.entries()) {
      const output: Output = { partition: record.partition, sequence: decodeValue(record.value), copiedTo };
      const value = JSON.stringify(output);
      const sent = tx.send({ topic: OUTPUT_TOPIC, partition: 0, value });
      if (awaitsSends && index === 0) await sent;
      if (index === records.length >> 1) reach('between sends');
      if (target !== undefined) void tx.send({ ...target, value });
    }
    if (stallsAt === 1) await this.#options.stall();
    reach('before tx.commit');
    const namesRecords = random.integer(4) > 0;
    this.#ports.logger.debug('processing calls tx.commit', { namesRecords });
    tx.commit(this.#consumer, namesRecords ? records : undefined);
    if (stallsAt === 2) await this.#options.stall();
    reach('after tx.commit');
  }

  /** Any error other than those of the SDK and of the handler is a bug, and ends the run. */
  #report(message: string, error: unknown): void {
    if (!(error instanceof MoldauError || error instanceof ApplicationAbort)) throw error;
    this.lastError = error.message;
    this.#ports.logger.info(message, { error: error.message });
  }
}
