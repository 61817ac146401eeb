// A connector's process is a member of the group that has the connector's name, and runs a task for each assigned partition.
//
// The member polls and checks its topics in two independent loops. Neither waits for a task, so a stalled task stays assigned.
// The two signals of the run's `Lifetime` end it:
//
//   ending     The loops stop, and an assignment starts no task. Each task may finish its write or commit.
//   abandoned  The time for that has passed. Nothing waits for a task any longer, and the member leaves the group.
import type { Consumer, ConsumerRecord, TopicPartition } from '@moldau/client';
import { libraryConsumerOf } from '@moldau/client/internal';
import { partitionName, unlessAborted } from '@moldau/core';
import {
  FETCHING,
  LEAVE_TIMEOUT_MS,
  needsSeek,
  type StatusReporter,
  sleepUnlessAborted,
} from '@moldau/processing/runtime';
import { type ConnectorRun, retryInRun } from './connector-run.ts';
import type { PartitionTask } from './partition-task.ts';

const CHECK_EVERY_MS = 10_000;
/** A broker keeps a paused process in the group for this long, if its connection stays open. */
const POLL_INTERVAL_MAX_MS = 30_000;

/** The polled records that a task keeps. */
export interface TaskBacklog {
  /** The records that wait for the next write. */
  readonly waiting: readonly ConsumerRecord[];
  /** The memory of those records, and of the ones that are being written. */
  readonly bytes: number;
  /** The bytes that the next poll may add. */
  readonly room: number;
}

/** The limit for the backlogs of all tasks together. */
export function backlogBytesOf({ configuration }: ConnectorRun): number {
  return configuration['fetch.buffer.bytes'] / 2;
}

/** What differs between the member of a source and that of a sink. */
export interface MemberRole<Task> {
  readonly topics: readonly string[];
  readonly status: StatusReporter;
  /** The replication factor of a new status topic. */
  readonly replicas: number;
  newTask(consumer: Consumer, partition: TopicPartition): Task;
  /** Called regularly, because the group only revokes the partitions of a deleted topic. */
  checkTopics(): Promise<unknown>;
  /** Called for every task after each poll. With an error, the task's partition may need a seek. */
  polled?(task: Task, records: readonly ConsumerRecord[], error: unknown): void;
  backlogOf?(task: Task): TaskBacklog;
}

/** Resolves when the run has ended and the member has left the group. */
export function runMember<Task extends PartitionTask>(run: ConnectorRun, role: MemberRole<Task>): Promise<void> {
  return new Member(run, role).runUntilEnded();
}

class Member<Task extends PartitionTask> {
  readonly #run: ConnectorRun;
  readonly #role: MemberRole<Task>;
  readonly #consumer: Consumer;
  /** The latest task of each partition. One that has stopped stays here, because its successor must wait for it. */
  readonly #tasks = new Map<string, Task>();

  constructor(run: ConnectorRun, role: MemberRole<Task>) {
    this.#run = run;
    this.#role = role;
    this.#consumer = run.consumer({
      ...FETCHING,
      group: run.name,
      topics: role.topics,
      groupInstanceId: run.instanceId,
      maxPollIntervalMs: Math.min(run.configuration['max.poll.interval.ms'], POLL_INTERVAL_MAX_MS),
      from: 'end',
      autoOffsetReset: 'none',
      enableAutoCommit: false,
      onAssigned: (partitions) => this.#startTasks(partitions),
      onRevoked: (partitions) => this.#stopTasks(partitions),
      onLost: (partitions) => this.#abandonTasks(partitions),
    });
    run.reporter.follow(this.#consumer);
    const tasks = () => [...this.#tasks.values()].flatMap((task) => task.snapshot() ?? []);
    role.status.joined({ ...role, consumer: this.#consumer, tasks });
    libraryConsumerOf(this.#consumer).limitPolls({
      bytesOf: (partition) => {
        const task = this.#taskOf(partition);
        return (task && role.backlogOf?.(task).room) ?? Number.POSITIVE_INFINITY;
      },
      totalBytes: () => this.#room,
      isIdle: () => this.#room > 0,
      hasSlowWork: true,
    });
  }

  /** No task can use it up alone, so that one stuck write of a huge record does not stop the other partitions. */
  get #room(): number {
    const limit = backlogBytesOf(this.#run);
    let room = limit;
    for (const task of this.#tasks.values()) room -= Math.min(this.#role.backlogOf?.(task).bytes ?? 0, limit - 1);
    return room;
  }

  async runUntilEnded(): Promise<void> {
    await Promise.all([this.#repeat(() => this.#poll()), this.#repeat(() => this.#checkTopicsLater())]);
    await this.#stopAllTasks();
    await this.#consumer.close({ timeoutMs: LEAVE_TIMEOUT_MS });
  }

  /** An error of `work` ends the run, and with it both loops. */
  async #repeat(work: () => Promise<void>): Promise<void> {
    const { ending, fail } = this.#run.lifetime;
    while (!ending.aborted) await work().catch(fail);
  }

  async #poll(): Promise<void> {
    const { lifetime, instanceId, reporter } = this.#run;
    let records: readonly ConsumerRecord[] = [];
    let failure: unknown;
    try {
      // A poll does not return for a transaction marker, so it needs a timeout.
      records = await this.#consumer.poll({ timeoutMs: FETCHING.fetchMaxWaitMs, signal: lifetime.ending });
    } catch (error) {
      if (needsSeek(error, instanceId, reporter)) failure = error;
    }
    const byPartition = Map.groupBy(records, partitionName);
    for (const [name, task] of this.#tasks) this.#role.polled?.(task, byPartition.get(name) ?? [], failure);
    const waiting = () => this.#tasks.values().flatMap((task) => this.#role.backlogOf?.(task).waiting ?? []);
    libraryConsumerOf(this.#consumer).compact(waiting);
  }

  async #checkTopicsLater(): Promise<void> {
    const run = this.#run;
    await sleepUnlessAborted(run.ports, CHECK_EVERY_MS, run.lifetime.ending);
    await retryInRun(run, this.#role.checkTopics);
  }

  #startTasks(partitions: readonly TopicPartition[]): void {
    if (this.#run.lifetime.ending.aborted) return;
    for (const partition of partitions) {
      const task = this.#role.newTask(this.#consumer, partition);
      task.start(this.#taskOf(partition));
      this.#tasks.set(partitionName(partition), task);
    }
  }

  /** The rebalance waits for the result, so that a task can finish its write or commit before its partition moves. */
  #stopTasks(partitions: readonly TopicPartition[]): Promise<unknown> | undefined {
    if (this.#run.lifetime.abandoned.aborted) return undefined;
    return Promise.all(partitions.map((partition) => this.#taskOf(partition)?.stop()));
  }

  /** Another member may own these partitions already, so their tasks must not finish their work. */
  #abandonTasks(partitions: readonly TopicPartition[]): void {
    for (const partition of partitions) this.#taskOf(partition)?.abandon();
  }

  async #stopAllTasks(): Promise<void> {
    const stopped = Promise.all(this.#tasks.values().map((task) => task.stop()));
    try {
      await unlessAborted(stopped, this.#run.lifetime.abandoned);
    } catch {
      for (const task of this.#tasks.values()) task.abandon();
    }
  }

  #taskOf(partition: TopicPartition): Task | undefined {
    return this.#tasks.get(partitionName(partition));
  }
}
