// The records from before an input has grown lie where its former partition count has put them. A replay with more
// tasks would give them to another task than the later records of their keys, so a reset keeps the division of the keys.
import { MoldauError, type TopicPartition } from '@moldau/client';
import type { LibraryClient } from '@moldau/client/internal';
import { CHANGELOG } from '../runtime/internal-topics.ts';
import { readLastValues } from '../runtime/log-reads.ts';
import { sleepUnlessAborted } from '../runtime/retry.ts';
import { describeTopics, type TopicFacts } from '../runtime/topic-descriptions.ts';
import { emptyRecords, keyTasksOf, type TaskRecords } from '../task/task-records.ts';
import type { Plan } from '../topology/plan.ts';

const METADATA_WAIT = { attempts: 100, pauseMs: 100 } as const;

type BoundedLog = TopicPartition & { readonly from: number; readonly end: number };

export interface KeptLayout {
  readonly tasks: number;
  /** The inputs that have grown, with the number of tasks among which their keys are divided. */
  readonly grown: [topic: string, tasks: number][];
  readonly tasksTopic: TopicFacts;
  /** Whether a run could use that topic. The reset then overwrites its records, so that no crash loses the layout. */
  readonly keepsTopic: boolean;
}

/** Returns undefined unless an input has gained partitions since the first run. */
export async function layoutToKeep(client: LibraryClient, plan: Plan): Promise<KeptLayout | undefined> {
  const inputs = new Set(plan.sources.flatMap(({ topic, isPurged }) => (isPurged ? [] : topic.name)));
  if (inputs.size === 0) return undefined;
  const facts = await describeTopics(client, [plan.tasksTopic, ...inputs], new AbortController().signal, 0);
  const tasksTopic = facts.get(plan.tasksTopic);
  if (tasksTopic === undefined) return undefined;
  const logs = await boundsOf(client, plan.tasksTopic, tasksTopic.partitions);
  const stored = await readTopology(client, logs);
  const tasks = stored?.tasks ?? tasksTopic.partitions;
  const [keyTasks, ids] = [keyTasksOf(plan, stored), new Map(stored?.topics)];
  const grown: KeptLayout['grown'] = [];
  for (const topic of inputs) {
    const [now, owners] = [facts.get(topic), keyTasks.get(topic) ?? tasks];
    if (now === undefined || now.partitions <= owners) continue;
    // A mirror gives topics new ids, and after a reset no ids are stored.
    const isSame = stored?.cluster === now.clusterId ? ids.get(topic) === now.id : ids.size === 0 || ids.has(topic);
    if (isSame || (!ids.has(topic) && keyTasks.has(topic))) grown.push([topic, owners]);
  }
  const isComplete = logs.filter(({ from }) => from === 0).length === tasksTopic.partitions;
  const keepsTopic = isComplete && tasksTopic.partitions === tasks && tasksTopic.cleanupPolicy === 'compact';
  return grown.length === 0 ? undefined : { tasks, grown, tasksTopic, keepsTopic };
}

/** Leaves nothing but the layout in the tasks topic, and first creates that again unless it was kept. */
export async function restoreLayout(client: LibraryClient, plan: Plan, kept: KeptLayout): Promise<void> {
  const [{ tasks, grown, tasksTopic: former, keepsTopic }, topic] = [kept, plan.tasksTopic];
  const producer = client.producer({ acks: 'all' });
  try {
    if (!keepsTopic) {
      await client.admin.createTopic({
        name: topic,
        partitions: tasks,
        replicationFactor: former.replicas,
        configs: CHANGELOG,
      });
      await waitUntilReplaced(client, topic, former.id);
    }
    const records = Object.entries(emptyRecords(tasks, grown));
    const recordsOf = (partition: number) =>
      records.map(([key, value]) => ({ topic, partition, key, value: JSON.stringify(value) }));
    await producer.sendMany(Array.from({ length: tasks }, (_, partition) => recordsOf(partition)).flat());
  } catch (cause) {
    if (!(cause instanceof MoldauError)) throw cause;
    const hint = keepsTopic
      ? 'call reset() again'
      : `before the next run, create it with ${tasks} partitions and cleanup.policy=compact, or the state of keys may be split`;
    throw new MoldauError(cause.error, `the reset of '${plan.name}' has not restored ${topic}`, { cause, hint });
  } finally {
    await producer.close();
  }
}

/** A broker with stale metadata would accept records for the deleted topic. */
async function waitUntilReplaced(client: LibraryClient, topic: string, formerId: string): Promise<void> {
  const { signal } = new AbortController();
  for (let attempt = 0; attempt < METADATA_WAIT.attempts; attempt++) {
    const id = (await describeTopics(client, [topic], signal, 0)).get(topic)?.id;
    if (id !== undefined && id !== formerId) return;
    await sleepUnlessAborted(client.ports, METADATA_WAIT.pauseMs, signal);
  }
  throw new MoldauError('LEADER_NOT_AVAILABLE', `a broker does not know the new ${topic} yet`, { isLocal: true });
}

/** Leaves out the partitions that are unavailable. */
async function boundsOf(client: LibraryClient, topic: string, partitions: number): Promise<BoundedLog[]> {
  const logs = Array.from({ length: partitions }, (_, partition) => ({ topic, partition }));
  const boundsAt = (at: 'beginning' | 'end') =>
    client.admin.listOffsets(
      logs.map((log) => ({ ...log, at })),
      { readCommitted: true },
    );
  const [starts, ends] = await Promise.all([boundsAt('beginning'), boundsAt('end')]);
  return logs.flatMap((log, index) => {
    const [start, end] = [starts[index]!, ends[index]!];
    return start.error === undefined && end.error === undefined ? { ...log, from: start.offset, end: end.offset } : [];
  });
}

/** All tasks store the same layout. A reset is also the remedy for lost partitions, so any one of them will do. */
async function readTopology(
  client: LibraryClient,
  logs: readonly BoundedLog[],
): Promise<TaskRecords['topology'] | undefined> {
  for (const { from, end, ...log } of logs) {
    const value = (await readLastValues(client, log, { from, end }, new AbortController().signal)).get('topology');
    if (value !== undefined) return JSON.parse(value);
  }
  return undefined;
}
