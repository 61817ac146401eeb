import type { Consumer, ConsumerRecord, TopicPartition } from '@moldau/client';
import { partitionName, unlessAborted } from '@moldau/core';
import { FETCHING, LEAVE_TIMEOUT_MS, needsSeek, sleepUnlessAborted } from '@moldau/processing/runtime';
import { type ConnectorRun, retryInRun } from './connector-run.ts';
import type { PartitionTask } from './partition-task.ts';

const CHECK_EVERY_MS = 10_000;
/** A broker keeps a paused process in the group for this long, if its connection stays open. */
const POLL_INTERVAL_MAX_MS = 30_000;

export interface Member<Task> {
  readonly topics: readonly string[];
  newTask(consumer: Consumer, partition: TopicPartition): Task;
  /** Called regularly, because the group only revokes the partitions of a deleted topic. */
  checkTopics(): Promise<unknown>;
  /** Called for every task after each poll. With an error, the task's partition may need a seek. */
  polled?(task: Task, records: readonly ConsumerRecord[], error: unknown): void;
}

/** Runs a task for each assigned partition, until the run ends. No poll waits for a task, so a stalled one stays assigned. */
export async function runMember<Task extends PartitionTask>(run: ConnectorRun, member: Member<Task>): Promise<void> {
  const { ending, abandoned, fail } = run.lifetime;
  const tasks = new Map<string, Task>();
  const consumer: Consumer = run.consumer({
    ...FETCHING,
    group: run.name,
    topics: member.topics,
    groupInstanceId: run.instanceId,
    maxPollIntervalMs: Math.min(run.configuration['max.poll.interval.ms'], POLL_INTERVAL_MAX_MS),
    from: 'end',
    autoOffsetReset: 'none',
    enableAutoCommit: false,
    onAssigned: (partitions) => {
      for (const partition of ending.aborted ? [] : partitions) {
        const task = member.newTask(consumer, partition);
        task.start(tasks.get(partitionName(partition)));
        tasks.set(partitionName(partition), task);
      }
    },
    onRevoked: (partitions) =>
      abandoned.aborted || Promise.all(partitions.map((each) => tasks.get(partitionName(each))?.stop())),
    onLost: (partitions) => partitions.map((each) => tasks.get(partitionName(each))?.abandon()),
  });
  consumer.on('stalled', (event) => run.reporter.forward('stalled', event));
  consumer.on('recovered', (event) => run.reporter.forward('recovered', event));
  const poll = async () => {
    let failure: unknown;
    // A poll does not return for a transaction marker, so it needs a timeout.
    const records = await consumer.poll({ timeoutMs: FETCHING.fetchMaxWaitMs, signal: ending }).catch((error) => {
      if (needsSeek(error, run.instanceId, run.reporter)) failure = error;
      return [];
    });
    const byPartition = Map.groupBy(records, partitionName);
    for (const [name, task] of tasks) member.polled?.(task, byPartition.get(name) ?? [], failure);
  };
  const check = () =>
    sleepUnlessAborted(run.ports, CHECK_EVERY_MS, ending).then(() => retryInRun(run, member.checkTopics));
  const repeat = async (work: () => Promise<unknown>) => {
    while (!ending.aborted) await work().catch(fail);
  };
  await Promise.all([repeat(poll), repeat(check)]);
  await unlessAborted(Promise.all(tasks.values().map((task) => task.stop())), abandoned).catch(() => {
    for (const task of tasks.values()) task.abandon();
  });
  await consumer.close({ timeoutMs: LEAVE_TIMEOUT_MS });
}
