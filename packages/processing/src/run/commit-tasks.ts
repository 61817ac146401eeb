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
        for (const record of task.outputRecords()) void send(record);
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
  const own = tasks.map(({ partition, state, environment, lost }) => {
    lost.throwIfAborted();
    const log = { topic: environment.layout.plan.tasksTopic, partition };
    return { ...log, offset: state.position(log) };
  });
  const read = tasks.flatMap(({ inputs }) =>
    Array.from(inputs.values(), ({ topic, partition, offset }) => ({ topic, partition, offset })),
  );
  const { layout, ports } = tasks[0]!.environment;
  if (layout.isAssignable(ports.isKafka === true)) return consumer.atOffsets([...read, ...own]);
  // The member does not own these partitions. Their offsets only show the lag.
  return {
    handOver() {
      const handedOver = consumer.atOffsets(own).handOver();
      return { ...handedOver, offsets: [...read, ...handedOver.offsets] };
    },
  };
}
