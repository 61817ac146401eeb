import type { Consumer, GroupReader, RecordMetadata } from '@moldau/client';
import type { CommitFailure } from '../runtime/committer.ts';
import type { Task } from '../task/task.ts';
import type { RunParts } from './run-parts.ts';

/** Commits the output, the state and the offsets of these tasks together (SP1). Resolves to undefined on success. */
export async function commitTasks(
  { client, committer }: RunParts,
  consumer: Consumer,
  tasks: readonly Task[],
): Promise<CommitFailure | undefined> {
  const beganAt = client.ports.clock.wall();
  const lastChanges: [Task, Promise<RecordMetadata>][] = [];
  const failure = await committer.commit(
    () => offsetsOf(consumer, tasks),
    (send) => {
      for (const task of tasks) {
        for (const record of task.output.records) void send(record);
        for (const records of task.changelogRecords()) {
          const last = records.map(send).at(-1);
          if (last !== undefined) lastChanges.push([task, last]);
        }
      }
    },
  );
  if (failure !== undefined) return failure;
  const ends = await Promise.all(lastChanges.map(([, last]) => last));
  if (committer.isClosed) return undefined; // The tasks are writing their last checkpoints.
  for (const [index, [{ state }]] of lastChanges.entries()) state.advance(ends[index]!, ends[index]!.offset + 1);
  for (const task of tasks) {
    task.state.completeAt(beganAt);
    task.committed();
  }
  return undefined;
}

/**
 * Each task has an offset in the tasks topic, even if it has read nothing. So the group coordinator rejects the output
 * of a timer in a task that has moved (SP4).
 */
function offsetsOf(consumer: Consumer, tasks: readonly Task[]): GroupReader {
  const offsets = tasks.flatMap(({ inputs, partition, state, environment, lost }) => {
    lost.throwIfAborted();
    const own = { topic: environment.layout.plan.tasksTopic, partition };
    const read = Array.from(inputs.values(), ({ topic, offset }) => ({ topic, partition, offset }));
    return [...read, { ...own, offset: state.position(own) }];
  });
  return consumer.atOffsets(offsets);
}
