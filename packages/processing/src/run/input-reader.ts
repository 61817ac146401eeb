import type { Consumer, ConsumerRecord, TopicPartition } from '@moldau/client';
import { libraryConsumerOf, sharesOf } from '@moldau/client/internal';
import { partitionName } from '@moldau/core';
import { FETCH_VALID_MS } from '../state/changelog-reader.ts';
import type { Environment } from '../task/environment.ts';
import type { Input } from '../task/input.ts';

/** A longer time between two fetches does not count as idle, because the process may have been paused or throttled. */
const OBSERVED_GAP_MAX_MS = 1000;
/** Records that wait for other inputs may have this fraction of the consumer's budget in addition to it. */
const WAITING_FRACTION = 1 / 2;

/** Feeds inputs from a consumer that has their partitions. */
export class InputReader {
  readonly consumer: Consumer;
  readonly #environment: Environment;
  readonly #paused = new WeakSet<Input>();
  #inputs: ReadonlyMap<string, Input> = new Map();
  /** The memory that the waiting records of an input with one queue may have after the next poll. */
  #inputBytes = Number.POSITIVE_INFINITY;
  #isBusy = false;

  constructor(consumer: Consumer, environment: Environment) {
    this.consumer = consumer;
    this.#environment = environment;
    environment.reporter.follow(consumer);
    libraryConsumerOf(consumer).limitPolls({
      bytesOf: (partition) => this.#bytesOf(partition),
      isIdle: () => !this.#isBusy,
      hasSlowWork: false,
    });
  }

  /**
   * Adds the next records to the inputs, within the memory budget. Beyond it, each input of idle tasks still gets a small
   * share, because the records of another may wait for it. It rejects like a poll. A task may start during it,
   * so `current` is called again afterward.
   */
  async poll(current: () => readonly Input[], timeoutMs: number, isBusy: boolean): Promise<void> {
    const { consumer } = this;
    this.#divideBudget(this.#use(current()), isBusy);
    for (const input of this.#inputs.values()) this.#steer(input);
    const records = await consumer.poll({ timeoutMs, signal: this.#environment.ending });
    const inputs = this.#use(current());
    const { positionOf, takeLoss } = libraryConsumerOf(consumer);
    for (const input of inputs) input.deletions?.observe(positionOf(input)?.compactedTo, takeLoss(input)?.removedTo);
    this.#add(records);
    const unserved = new Set(consumer.unserved.map(partitionName));
    for (const input of inputs) this.#observe(input, unserved);
    libraryConsumerOf(consumer).compact(() =>
      inputs
        .values()
        .flatMap(({ queues }) => queues)
        .flatMap(({ records }) => records),
    );
  }

  #use(inputs: readonly Input[]): readonly Input[] {
    this.#inputs = new Map(inputs.map((input) => [input.name, input]));
    return inputs;
  }

  #divideBudget(inputs: readonly Input[], isBusy: boolean): void {
    const budget = this.#environment.configuration['fetch.buffer.bytes'];
    const { backlog } = sharesOf(budget);
    const { plain = [], merged = [] } = Object.groupBy(inputs, ({ queues }) =>
      queues.length > 1 ? 'merged' : 'plain',
    );
    for (const input of merged) input.limitBytes = (budget * WAITING_FRACTION) / merged.length;
    const waitingBytes = plain.reduce((sum, input) => sum + input.waitingBytes, 0);
    const reserve = isBusy ? 0 : (budget * WAITING_FRACTION) / inputs.length;
    this.#inputBytes = waitingBytes < backlog ? Number.POSITIVE_INFINITY : reserve;
    this.#isBusy = isBusy;
  }

  #bytesOf(partition: TopicPartition): number {
    if (this.#inputBytes === Number.POSITIVE_INFINITY) return this.#inputBytes;
    const input = this.#inputs.get(partitionName(partition));
    if (input?.queues.length !== 1) return Number.POSITIVE_INFINITY;
    return Math.max(this.#inputBytes, input.isAwaited ? input.queues[0]!.lookAheadBytes : 0) - input.waitingBytes;
  }

  #steer(input: Input): void {
    const partition = { topic: input.topic, partition: input.partition };
    if (input.reposition()) this.consumer.seek(partition, input.readerPosition);
    const { isFull } = input;
    if (isFull === this.#paused.has(input)) return;
    this.#paused[isFull ? 'add' : 'delete'](input);
    this.consumer[isFull ? 'pause' : 'resume']([partition]);
  }

  #add(records: readonly ConsumerRecord[]): void {
    let input: Input | undefined;
    for (const record of records) {
      if (input?.partition !== record.partition || input.topic !== record.topic)
        input = this.#inputs.get(partitionName(record));
      input?.add(record);
    }
  }

  #observe(input: Input, unserved: ReadonlySet<string>): void {
    const { consumer } = this;
    const partition = { topic: input.topic, partition: input.partition };
    const position = consumer.position(partition);
    const fetchedAt = libraryConsumerOf(consumer).fetchedAt(partition);
    if (position === undefined || !Number.isFinite(fetchedAt)) return;
    const end = unserved.has(input.name) ? undefined : consumer.highWatermark(partition);
    const isCurrent = this.#environment.ports.clock.now() - fetchedAt < FETCH_VALID_MS;
    const elapsedMs = Number.isFinite(input.fetchedAt) ? Math.min(fetchedAt - input.fetchedAt, OBSERVED_GAP_MAX_MS) : 0;
    input.observe({ position, lag: consumer.lag(partition), end, fetchedAt, isCurrent }, elapsedMs);
  }
}
