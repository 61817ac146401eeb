import { Errors, type Ports, sleep } from '@moldau/core';
import type { Attempt, TransactionHistory } from '../../history/transaction-history.ts';
import type { SimulatedTopic } from '../cluster-client.ts';
import { CoordinatorLink } from '../group/coordinator-link.ts';
import { encodeValue } from '../record-value.ts';
import { ApplicationAbort } from './application-abort.ts';
import type { Parts, TransactionalWriter } from './transactional-writer.ts';

export interface TransactionalProducerOptions {
  readonly brokers: readonly string[];
  readonly transactionalId: string;
  readonly group: string;
  readonly topic: SimulatedTopic;
  /** The group commits its offsets for partition 0 of this topic. */
  readonly inputTopic: string;
  readonly history: TransactionHistory;
  /** The mean pause between two transactions. */
  readonly pauseMs: number;
}

const INPUTS_MAX = 2;
const RESTS_EVERY = 3;
const REST_MS = 300;
const ABORTS_EVERY = 5;
const RETRY_MS = 50;
const LAST_VERSION_WITH_TOPIC_NAMES = 9;

/** Processes numbered inputs in transactions, starting at the committed offset of its group. */
export class TransactionalProducer {
  readonly #ports: Ports;
  readonly #options: TransactionalProducerOptions;
  readonly #writer: TransactionalWriter;
  readonly #link: CoordinatorLink;
  /** The number of the next input to process, or undefined if it must be read from the group's committed offset. */
  #position: number | undefined;
  #isStopped = false;
  /** Whether a transaction is in progress. */
  isBusy = false;

  constructor(ports: Ports, writer: TransactionalWriter, options: TransactionalProducerOptions) {
    this.#ports = ports;
    this.#options = options;
    this.#writer = writer;
    this.#link = new CoordinatorLink(ports, { brokers: options.brokers, group: options.group });
    void this.#run();
  }

  /** Starts no more transactions. */
  stop(): void {
    this.#isStopped = true;
  }

  get isFenced(): boolean {
    return this.#writer.isFenced;
  }

  get lastError(): string | undefined {
    return this.#writer.lastError;
  }

  async #run(): Promise<void> {
    while (!this.#isStopped && !this.isFenced) {
      this.isBusy = true;
      await this.#transact();
      this.isBusy = false;
      await sleep(this.#ports, this.#ports.random.next() * 2 * this.#options.pauseMs);
    }
    this.#link.close();
  }

  async #transact(): Promise<void> {
    let attempt: Attempt | undefined;
    const outcome = await this.#writer.transact(async (parts) => {
      const { history, transactionalId } = this.#options;
      const from = this.#position ?? (await this.#fetchPosition());
      attempt = history.begin(transactionalId, from, from + 1 + this.#ports.random.integer(INPUTS_MAX));
      await this.#work(attempt, parts);
    });
    if (attempt === undefined) return;
    const { transactionalId, from, to } = attempt;
    const why = outcome === 'committed' ? undefined : this.lastError;
    this.#ports.logger.info(`transaction ${outcome}`, { transactionalId, from, to, why });
    attempt.outcome = outcome;
    this.#position = outcome === 'committed' ? attempt.to : undefined;
  }

  async #work(attempt: Attempt, { send, commitOffset }: Parts): Promise<void> {
    const { random } = this.#ports;
    const { topic, history } = this.#options;
    for (let input = attempt.from; input < attempt.to; input++) {
      const first = random.integer(topic.partitions);
      // Beyond one round of the partitions, a partition gets several records at once.
      const results = Array.from({ length: 1 + random.integer(2 * topic.partitions) }, (_, i) => ({
        partition: (first + i) % topic.partitions,
        value: encodeValue(history.write(attempt), random.integer(100)),
      }));
      await send(results);
      if (random.integer(RESTS_EVERY) === 0) await sleep(this.#ports, random.next() * REST_MS);
    }
    const aborts = random.integer(ABORTS_EVERY) === 0;
    if (aborts && random.integer(2) === 0) throw new ApplicationAbort();
    await commitOffset(attempt.to);
    if (aborts) throw new ApplicationAbort();
  }

  /** Fetches the group's committed offset, retrying while an open transaction could still change it. */
  async #fetchPosition(): Promise<number> {
    const { group, inputTopic, history, transactionalId } = this.#options;
    for (;;) {
      const floor = history.floor(transactionalId);
      const offset = await fetchStableOffset(this.#link, group, inputTopic);
      if (offset !== undefined) {
        history.fetched(transactionalId, offset, floor);
        return offset;
      }
      await sleep(this.#ports, RETRY_MS);
    }
  }
}

/**
 * Fetches the group's stable offset for partition 0 of topic `name`. Resolves to undefined if the caller must retry.
 */
export async function fetchStableOffset(
  link: CoordinatorLink,
  groupId: string,
  name: string,
): Promise<number | undefined> {
  const topics = [{ name, partitionIndexes: [0] }];
  const request = { groups: [{ groupId, topics }], requireStable: true };
  const response = await link.send('offsetFetch', request, LAST_VERSION_WITH_TOPIC_NAMES);
  const [group] = response?.groups ?? [];
  if (group === undefined || !link.handleErrorCode(group.errorCode)) return undefined;
  const { committedOffset, errorCode } = group.topics[0]!.partitions[0]!;
  return errorCode === Errors.NONE ? Math.max(committedOffset, 0) : undefined;
}
