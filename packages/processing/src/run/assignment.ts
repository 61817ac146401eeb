import type { Consumer, ConsumerRecord, TopicPartition } from '@moldau/client';
import { libraryConsumerOf, sharesOf } from '@moldau/client/internal';
import { getOrCreate, partitionName, within } from '@moldau/core';
import type { TaskStatus } from '../run-contract.ts';
import { FETCHING } from '../runtime/log-reads.ts';
import { needsSeek } from '../runtime/poll-errors.ts';
import { FETCH_VALID_MS } from '../state/changelog-reader.ts';
import type { Input } from '../task/input.ts';
import type { Task } from '../task/task.ts';
import { AssignedTask } from './assigned-task.ts';
import type { TaskHost } from './restore-task.ts';
import type { RunParts } from './run-parts.ts';

/** A longer time between two fetches does not count as idle, because the process may have been paused or throttled. */
const OBSERVED_GAP_MAX_MS = 1000;
/** The fraction of the backlog's memory that the inputs of idle tasks share when it is used up. */
const RESERVE_FRACTION = 1 / 2;

/** The group member of a process. It turns assigned partitions into tasks, and feeds them. */
export class Assignment {
  readonly consumer: Consumer;
  readonly #host: TaskHost;
  readonly #tasks = new Map<number, AssignedTask>();
  readonly #paused = new WeakSet<Input>();
  /** Each gives up the partitions of a revocation that waits for a commit. */
  readonly #revocations: (() => void)[] = [];
  /** The memory that the waiting records of each input may have after the next poll. */
  #inputBytes = Number.POSITIVE_INFINITY;
  #isBusy = false;
  #isClosed = false;

  constructor(parts: RunParts) {
    const { layout, ports, reporter } = parts.environment;
    this.consumer = parts.client.consumer({
      group: layout.plan.name,
      topics: [...layout.plan.sources.map(({ topic }) => topic.name), layout.plan.tasksTopic],
      assignor: ports.isKafka ? 'range' : 'copartitioned',
      groupInstanceId: parts.options.instanceId,
      from: 'end',
      autoOffsetReset: 'none',
      enableAutoCommit: false,
      ...FETCHING,
      // These run one at a time, so a restore in one would block all revocations.
      onAssigned: (partitions) => this.#setOwned(partitions, true),
      onLost: (partitions) => this.#setOwned(partitions, false),
      onRevoked: (partitions) => this.#revoke(partitions),
    });
    this.consumer.on('stalled', (event) => reporter.forward('stalled', event));
    this.consumer.on('recovered', (event) => reporter.forward('recovered', event));
    libraryConsumerOf(this.consumer).limitPolls({
      bytesOf: (partition) => this.#inputBytes - (this.#inputOf(partition)?.waitingBytes ?? 0),
      isIdle: () => !this.#isBusy,
      hasSlowWork: false,
    });
    const share = () => 1 / Math.max([...this.#tasks.values()].filter(({ phase }) => phase === 'restoring').length, 1);
    this.#host = { ...parts, consumer: this.consumer, share };
  }

  get running(): Task[] {
    return [...this.#tasks.values()].flatMap(({ running }) => running ?? []);
  }

  get status(): TaskStatus[] {
    const statuses = Array.from(this.#tasks.values(), ({ status }) => status);
    return statuses.filter(({ phase }) => phase !== 'closed').sort((a, b) => a.task - b.task);
  }

  get isRevoking(): boolean {
    return this.#revocations.length > 0;
  }

  of({ partition }: Task): AssignedTask {
    return this.#tasks.get(partition)!;
  }

  /** Starts and closes tasks. Called only between two rounds. */
  reconcile(): void {
    for (const [partition, task] of this.#tasks) {
      task.reconcile();
      if (task.isGone) this.#tasks.delete(partition);
    }
  }

  endRevocations(): void {
    for (const end of this.#revocations.splice(0)) end();
  }

  /**
   * Adds the next records to the inputs of the running tasks, within the memory budget. Beyond it, each input of idle tasks
   * still gets a small share, because the records of another may wait for it.
   */
  async poll(timeoutMs: number, isBusy: boolean): Promise<void> {
    const { consumer } = this;
    const { ending, configuration } = this.#host.environment;
    const inputs = this.running.flatMap((task) => [...task.inputs.values()]);
    for (const input of inputs) this.#throttle(input);
    const waitingBytes = inputs.reduce((sum, input) => sum + input.waitingBytes, 0);
    this.#isBusy = isBusy;
    const { backlog } = sharesOf(configuration['fetch.buffer.bytes']);
    const reserve = isBusy ? 0 : (backlog * RESERVE_FRACTION) / inputs.length;
    this.#inputBytes = waitingBytes < backlog ? Number.POSITIVE_INFINITY : reserve;
    const records = await consumer.poll({ timeoutMs, signal: ending }).catch((error) => this.#recover(error));
    for (const record of records) this.#inputOf(record)?.add(record);
    libraryConsumerOf(consumer).compact(() => inputs.values().flatMap((input) => input.records));
    const unserved = new Set(consumer.unserved.map(partitionName));
    for (const task of this.running) for (const input of task.inputs.values()) this.#observe(input, unserved);
    // A revocation that outlasts max.poll.interval.ms ends without a callback.
    const assigned = new Set(consumer.assignment.map(partitionName));
    const owned = [...this.#tasks].flatMap(([partition, task]) =>
      [...task.owned].map((topic) => ({ topic, partition })),
    );
    const gone = owned.filter((partition) => !assigned.has(partitionName(partition)));
    if (gone.length > 0) this.#setOwned(gone, false);
  }

  /** Keeps the membership while the process waits for work that has time limits of its own. */
  async keepAliveDuring<Result extends object>(work: Promise<Result>): Promise<Result> {
    const { ports, configuration } = this.#host.environment;
    const everyMs = Math.min(configuration['max.poll.interval.ms'] / 3, 1000);
    while (!this.#isClosed && (await within(ports, everyMs, work)) === undefined)
      libraryConsumerOf(this.consumer).keepAlive();
    return await work;
  }

  /** Stops all tasks, checkpoints their state, and leaves the group. */
  async close(timeoutMs: number): Promise<void> {
    this.#isClosed = true;
    this.endRevocations();
    const tasks = [...this.#tasks.values()];
    for (const task of tasks) {
      task.owned.clear();
      task.stop();
    }
    this.reconcile();
    await Promise.all([this.consumer.close({ timeoutMs }), ...tasks.map(({ closed }) => closed)]);
  }

  #inputOf({ topic, partition }: TopicPartition): Input | undefined {
    return this.#tasks.get(partition)?.running?.inputs.get(topic);
  }

  #observe(input: Input, unserved: ReadonlySet<string>): void {
    const { consumer } = this;
    const partition = { topic: input.topic, partition: input.partition };
    const position = consumer.position(partition);
    const fetchedAt = libraryConsumerOf(consumer).fetchedAt(partition);
    if (position === undefined || !Number.isFinite(fetchedAt)) return;
    const end = unserved.has(partitionName(input)) ? undefined : consumer.highWatermark(partition);
    const isCurrent = this.#host.environment.ports.clock.now() - fetchedAt < FETCH_VALID_MS;
    const elapsedMs = Number.isFinite(input.fetchedAt) ? Math.min(fetchedAt - input.fetchedAt, OBSERVED_GAP_MAX_MS) : 0;
    input.observe({ position, lag: consumer.lag(partition), end, fetchedAt, isCurrent }, elapsedMs);
  }

  #throttle(input: Input): void {
    const { topic, partition, isFull } = input;
    if (isFull === this.#paused.has(input)) return;
    this.#paused[isFull ? 'add' : 'delete'](input);
    this.consumer[isFull ? 'pause' : 'resume']([{ topic, partition }]);
  }

  /** A partition that has failed needs a seek. The restore does that, and names an offset that is really lost. */
  #recover(error: unknown): ConsumerRecord[] {
    if (!needsSeek(error, this.#host.options.instanceId, this.#host.environment.reporter)) return [];
    for (const task of this.running) this.of(task).stop();
    return [];
  }

  #setOwned(partitions: readonly TopicPartition[], isOwned: boolean): void {
    if (this.#isClosed) return;
    for (const { topic, partition } of partitions) {
      const task = getOrCreate(this.#tasks, partition, () => new AssignedTask(this.#host, partition));
      task.owned[isOwned ? 'add' : 'delete'](topic);
      task.stop();
    }
    this.consumer.pause(partitions);
  }

  #revoke(partitions: readonly TopicPartition[]): Promise<void> | undefined {
    if (this.#isClosed) return undefined;
    return new Promise((resolve) => this.#revocations.push(() => resolve(this.#setOwned(partitions, false))));
  }
}
