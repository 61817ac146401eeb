import { type Consumer, MoldauError, type TopicPartition } from '@moldau/client';
import { isUsageError } from '@moldau/client/internal';
import { partitionName, unlessAborted } from '@moldau/core';
import type { RestoreProgress } from '../run-contract.ts';
import { offsetsAt } from '../runtime/log-reads.ts';
import { MISMATCHES_MAX, retry } from '../runtime/retry.ts';
import { ChangelogReader } from '../state/changelog-reader.ts';
import { entryOf } from '../state/changelog-record.ts';
import type { LocalState } from '../state/local-state.ts';
import type { OpenOptions } from '../task/open-inputs.ts';
import { Task } from '../task/task.ts';
import { needsReset, progressKey, readRecord } from '../task/task-records.ts';
import type { RunParts } from './run-parts.ts';

export interface TaskHost extends RunParts {
  readonly consumer: Consumer;
  /** Whether that group member has only the partitions of the tasks topic. */
  readonly isDetached: boolean;
  /** The fraction of the process's memory between checkpoints that one restore may use. */
  readonly share: () => number;
}

export interface Restore {
  readonly partition: number;
  readonly state: LocalState;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: RestoreProgress) => void;
}

/** Restores a task whose partitions are all assigned to this process (SP3). It keeps trying during an outage. */
export function restoreTask(parts: TaskHost, restore: Restore): Promise<Task> {
  let mismatches = 0;
  return retry(parts.environment, restore.signal, () =>
    attempt(parts, restore, mismatches === MISMATCHES_MAX - 1).catch((cause) => {
      if (!isUsageError(cause) || ++mismatches === MISMATCHES_MAX) throw cause;
      throw new MoldauError('OFFSET_NOT_AVAILABLE', cause.parts().what, { isLocal: true });
    }),
  );
}

async function attempt(
  parts: TaskHost,
  { partition, state, signal, onProgress }: Restore,
  isLast: boolean,
): Promise<Task> {
  const { client, environment, topics, committer, options, share } = parts;
  const { layout, ports } = environment;
  const logs = layout.plan.changelogs.map((topic) => ({ topic, partition }));
  const sources = layout.partitionsOf(partition);
  const beganAt = ports.clock.wall();
  await unlessAborted(topics.refresh(), signal);
  // The last stable offset can be behind a transaction that is already committed.
  const query = ports.isKafka ? committer.probeEnds(logs) : offsetsAt(client, logs, 'end', signal);
  const ends = await unlessAborted(query, signal);
  const changelogs = logs.map((log, index) => {
    const { id: topicId, deleteRetentionMs } = topics.get(log.topic);
    return { ...log, topicId, deleteRetentionMs, end: ends[index]! };
  });
  await state.follow(changelogs, beganAt);
  for (const [index, start] of (await offsetsAt(client, logs, 'beginning', signal)).entries()) {
    if (start <= state.position(logs[index]!)) continue;
    const what = `${partitionName(logs[index]!)} has no offsets below ${start}, so its state may be incomplete`;
    // Only Moldau's compaction is known never to move the log start offset.
    if (!ports.isKafka) throw needsReset(what);
    ports.warn?.(what);
  }
  const reader = new ChangelogReader(client, { state, changelogs, entryOf, share, signal });
  await reader.catchUp(onProgress).finally(() => reader.consumer.close());
  state.completeAt(beganAt);
  const bounds = await boundsOf(parts, sources, signal);
  const task = new Task(environment, {
    partition,
    state,
    ids: topics.ids,
    dropSteps: options.dropSteps,
    acceptDataLoss: isLast && options.acceptDataLoss,
    bounds,
    lost: signal,
  });
  await unlessAborted(checkGroupOffsets(parts, partition, state, sources), signal);
  return task;
}

async function boundsOf(
  { client, environment: { layout } }: TaskHost,
  sources: readonly TopicPartition[],
  signal: AbortSignal,
): Promise<OpenOptions['bounds']> {
  const needsStable = sources.some(({ topic }) => layout.plan.readersOf(topic)[0]!.from === 'end');
  const [starts, ends, stable] = await Promise.all([
    offsetsAt(client, sources, 'beginning', signal),
    offsetsAt(client, sources, 'end', signal),
    offsetsAt(client, needsStable ? sources : [], 'stable', signal),
  ]);
  return new Map(
    sources.map((source, at) => [partitionName(source), { start: starts[at]!, end: ends[at]!, stable: stable[at] }]),
  );
}

/** A task resumes at its own offsets. Those of the group show whether it has lost them, or an operator expects others. */
async function checkGroupOffsets(
  { consumer, environment: { layout, ports } }: TaskHost,
  task: number,
  state: LocalState,
  sources: readonly TopicPartition[],
): Promise<void> {
  const { name, tasksTopic } = layout.plan;
  const progress = new Map(readRecord(state.store(tasksTopic), 'progress'));
  for (const [index, offset] of (await consumer.committed(sources)).entries()) {
    const own = progress.get(progressKey(sources[index]!, task))?.offset;
    if (offset === undefined || offset === own) continue;
    const what = `the group ${name} has offset ${offset} in ${partitionName(sources[index]!)}, but ${tasksTopic} has ${own ?? 'none'}`;
    if (progress.size === 0) throw needsReset(what, "if the group is another application's, rename the topology; or ");
    ports.warn?.(`${what}; a topology ignores the offsets of its group`);
  }
}
