import type { Consumer, TopicPartition } from '@moldau/client';
import { libraryConsumerOf } from '@moldau/client/internal';
import { getOrCreate, partitionName, within } from '@moldau/core';
import type { TaskStatus } from '../run-contract.ts';
import { FETCHING } from '../runtime/log-reads.ts';
import { needsSeek } from '../runtime/poll-errors.ts';
import type { Input } from '../task/input.ts';
import { type Layout, REPORTS_PER_WAVE_MAX } from '../task/layout.ts';
import type { Task } from '../task/task.ts';
import { AssignedTask } from './assigned-task.ts';
import { InputReader } from './input-reader.ts';
import type { TaskHost } from './restore-task.ts';
import type { RunParts } from './run-parts.ts';

interface Detached {
  readonly inputs: readonly Input[];
  readonly reader: InputReader;
}

/** A slow round is followed by a single poll, so that has space for a report of every task besides the records. */
function fetchingOf({ reportsPerWave }: Layout) {
  return { ...FETCHING, maxPollRecords: FETCHING.maxPollRecords + Math.min(reportsPerWave, REPORTS_PER_WAVE_MAX) };
}

/**
 * The group member of a process. It turns assigned partitions into tasks, and feeds them. If no assignor keeps a task's
 * partitions together, the member subscribes only to the tasks topic, and a consumer without a group reads the inputs.
 */
export class Assignment {
  readonly consumer: Consumer;
  readonly #host: TaskHost;
  readonly #tasks = new Map<number, AssignedTask>();
  readonly #member: InputReader;
  #detached: Detached | undefined;
  /** Each gives up the partitions of a revocation that waits for a commit. */
  readonly #revocations: (() => void)[] = [];
  #isClosed = false;

  constructor(parts: RunParts) {
    const { layout, ports } = parts.environment;
    const isDetached = !layout.isAssignable(ports.isKafka === true);
    this.consumer = parts.client.consumer({
      group: layout.plan.name,
      topics: [...(isDetached ? [] : layout.plan.sourceTopics), layout.plan.tasksTopic],
      assignor: ports.isKafka ? 'range' : 'copartitioned',
      groupInstanceId: parts.options.instanceId,
      from: 'end',
      autoOffsetReset: 'none',
      enableAutoCommit: false,
      ...fetchingOf(layout),
      // These run one at a time, so a restore in one would block all revocations.
      onAssigned: (partitions) => this.#setOwned(partitions, true),
      onLost: (partitions) => this.#setOwned(partitions, false),
      onRevoked: (partitions) => this.#revoke(partitions),
    });
    this.#member = new InputReader(this.consumer, parts.environment);
    const share = () => 1 / Math.max([...this.#tasks.values()].filter(({ phase }) => phase === 'restoring').length, 1);
    this.#host = { ...parts, consumer: this.consumer, isDetached, share };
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

  /** Adds the next records to the inputs of the running tasks. */
  async poll(timeoutMs: number, isBusy: boolean): Promise<void> {
    const { consumer } = this;
    const inputs = () => this.running.flatMap((task) => [...task.inputs.values()]);
    const detached = this.#host.isDetached ? this.#detachedReader(inputs()) : undefined;
    try {
      await this.#member.poll(this.#host.isDetached ? () => [] : inputs, detached ? 0 : timeoutMs, isBusy);
      await detached?.reader.poll(() => detached.inputs, timeoutMs, isBusy);
    } catch (error) {
      this.#recover(error);
    }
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
    await Promise.all([
      this.consumer.close({ timeoutMs }),
      this.#detached?.reader.consumer.close(),
      ...tasks.map(({ closed }) => closed),
    ]);
  }

  /** A consumer without a group has fixed partitions, so it is replaced when a task starts or stops. */
  #detachedReader(inputs: readonly Input[]): Detached | undefined {
    const former = this.#detached;
    if (former?.inputs.length === inputs.length && inputs.every((input, index) => input === former.inputs[index]))
      return former;
    void former?.reader.consumer.close();
    if (former !== undefined) this.#host.environment.reporter.stalls.delete(former.reader.consumer);
    this.#detached = undefined;
    if (inputs.length === 0) return undefined;
    const assignments = inputs.map(({ topic, partition, readerPosition }) => ({
      topic,
      partition,
      from: readerPosition,
    }));
    const consumer = this.#host.client.consumer({
      assignments,
      autoOffsetReset: 'none',
      ...fetchingOf(this.#host.environment.layout),
    });
    this.#detached = { inputs, reader: new InputReader(consumer, this.#host.environment) };
    return this.#detached;
  }

  /** A partition that has failed needs a seek. The restore does that, and names an offset that is really lost. */
  #recover(error: unknown): void {
    if (!needsSeek(error, this.#host.options.instanceId, this.#host.environment.reporter)) return;
    for (const task of this.running) this.of(task).stop();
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
