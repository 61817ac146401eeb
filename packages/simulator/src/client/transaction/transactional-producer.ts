import { Errors, type Instant, type Ports } from '@moldau/core';
import type { Attempt, TransactionHistory } from '../../history/transaction-history.ts';
import type { SimulatedTopic } from '../cluster-client.ts';
import { CoordinatorLink } from '../group/coordinator-link.ts';
import { encodeValue } from '../record-value.ts';
import { ChangedMind } from './changed-mind.ts';
import type { Parts, TransactionalWriter } from './transactional-writer.ts';

export interface TransactionalProducerOptions {
  readonly brokers: readonly string[];
  readonly transactionalId: string;
  readonly group: string;
  readonly topic: SimulatedTopic;
  /** The group commits its offsets for partition 0 of this topic. */
  readonly inputTopic: string;
  readonly history: TransactionHistory;
  /** Mean pause between two transactions. */
  readonly pauseMs: number;
}

const INPUTS_MAX = 2;
const RESTS_EVERY = 3;
const REST_MS = 300;
const ABORTS_EVERY = 5;
const RETRY_MS = 50;
const NEWEST_WITH_NAMES = 9;

/** Works off inputs, some in each transaction, from where the group of its transactional id stands. */
export class TransactionalProducer {
  readonly #ports: Ports;
  readonly #options: TransactionalProducerOptions;
  readonly #writer: TransactionalWriter;
  readonly #link: CoordinatorLink;
  /** Next input; undefined when only the group knows. */
  #position: number | undefined;
  #isStopped = false;
  /** Within a transaction. */
  isBusy = false;

  constructor(ports: Ports, writer: TransactionalWriter, options: TransactionalProducerOptions) {
    this.#ports = ports;
    this.#options = options;
    this.#writer = writer;
    this.#link = new CoordinatorLink(ports, { brokers: options.brokers, group: options.group });
    void this.#live();
  }

  /** Begins no more transactions. */
  stop(): void {
    this.#isStopped = true;
  }

  get isFenced(): boolean {
    return this.#writer.isFenced;
  }

  get lastError(): string | undefined {
    return this.#writer.lastError;
  }

  async #live(): Promise<void> {
    while (!this.#isStopped && !this.isFenced) {
      this.isBusy = true;
      await this.#transact();
      this.isBusy = false;
      await this.#wait(this.#ports.random.next() * 2 * this.#options.pauseMs);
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
      const results = Array.from({ length: 1 + random.integer(topic.partitions) }, (_, i) => ({
        partition: (first + i) % topic.partitions,
        value: encodeValue(history.write(attempt), random.integer(100)),
      }));
      await send(results);
      if (random.integer(RESTS_EVERY) === 0) await this.#wait(random.next() * REST_MS);
    }
    const changesMind = random.integer(ABORTS_EVERY) === 0;
    if (changesMind && random.integer(2) === 0) throw new ChangedMind();
    await commitOffset(attempt.to);
    if (changesMind) throw new ChangedMind();
  }

  /** Not before all transactions that may move it are over. */
  async #fetchPosition(): Promise<number> {
    const { group, inputTopic, history, transactionalId } = this.#options;
    for (;;) {
      const floor = history.floor(transactionalId);
      const offset = await fetchStableOffset(this.#link, group, inputTopic);
      if (offset !== undefined) {
        history.fetched(transactionalId, offset, floor);
        return offset;
      }
      await this.#wait(RETRY_MS);
    }
  }

  #wait(ms: number): Promise<void> {
    const { timers, clock } = this.#ports;
    return new Promise((resolve) => void timers.at((clock.now() + ms) as Instant, resolve));
  }
}

/** Undefined: ask again. */
export async function fetchStableOffset(
  link: CoordinatorLink,
  groupId: string,
  name: string,
): Promise<number | undefined> {
  const topics = [{ name, partitionIndexes: [0] }];
  const request = { groups: [{ groupId, topics }], requireStable: true };
  const answer = await link.ask('offsetFetch', request, NEWEST_WITH_NAMES);
  const [group] = answer?.groups ?? [];
  if (group === undefined || !link.isFine(group.errorCode)) return undefined;
  const { committedOffset, errorCode } = group.topics[0]!.partitions[0]!;
  return errorCode === Errors.NONE ? Math.max(committedOffset, 0) : undefined;
}
