// The records from before an input has grown lie where its former partition count has put them. A replay with more
// tasks would give them to another task than the later records of their keys, so a reset keeps the division of the keys.
import { MoldauError } from '@moldau/client';
import type { LibraryClient } from '@moldau/client/internal';
import { CHANGELOG } from '../runtime/internal-topics.ts';
import { readLastValues } from '../runtime/log-reads.ts';
import { sleepUnlessAborted } from '../runtime/retry.ts';
import { describeTopics, type TopicFacts } from '../runtime/topic-descriptions.ts';
import { emptyRecords, keyTasksOf, type TaskRecords } from '../task/task-records.ts';
import type { Plan } from '../topology/plan.ts';

const METADATA_WAIT = { attempts: 100, pauseMs: 100 } as const;

export interface KeptLayout {
  readonly tasks: number;
  /** The inputs that have grown, with the number of tasks among which their keys are divided. */
  readonly grown: [topic: string, tasks: number][];
  readonly tasksTopic: TopicFacts;
}

/** Returns undefined unless an input has gained partitions since the first run. */
export async function layoutToKeep(client: LibraryClient, plan: Plan): Promise<KeptLayout | undefined> {
  const inputs = new Set(plan.sources.flatMap(({ topic, isPurged }) => (isPurged ? [] : topic.name)));
  if (inputs.size === 0) return undefined;
  const facts = await describeTopics(client, [plan.tasksTopic, ...inputs], new AbortController().signal, 0);
  const tasksTopic = facts.get(plan.tasksTopic);
  if (tasksTopic === undefined) return undefined;
  const stored = await readTopology(client, plan.tasksTopic, tasksTopic.partitions);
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
  return grown.length === 0 ? undefined : { tasks, grown, tasksTopic };
}

/** Creates the tasks topic again, with nothing but the layout. */
export async function restoreLayout(client: LibraryClient, plan: Plan, kept: KeptLayout): Promise<void> {
  const [{ tasks, grown, tasksTopic: former }, topic] = [kept, plan.tasksTopic];
  const producer = client.producer({ acks: 'all' });
  try {
    await client.admin.createTopic({
      name: topic,
      partitions: tasks,
      replicationFactor: former.replicas,
      configs: CHANGELOG,
    });
    await waitUntilReplaced(client, topic, former.id);
    const records = Object.entries(emptyRecords(tasks, grown));
    for (let partition = 0; partition < tasks; partition++)
      await producer.sendMany(records.map(([key, value]) => ({ topic, partition, key, value: JSON.stringify(value) })));
  } catch (cause) {
    if (!(cause instanceof MoldauError)) throw cause;
    const hint = `before the next run, create it with ${tasks} partitions and cleanup.policy=compact, or the state of keys may be split`;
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

/** All tasks store the same layout. A reset is also the remedy for lost partitions, so any one of them will do. */
async function readTopology(
  client: LibraryClient,
  topic: string,
  partitions: number,
): Promise<TaskRecords['topology'] | undefined> {
  const logs = Array.from({ length: partitions }, (_, partition) => ({ topic, partition }));
  const boundsAt = (at: 'beginning' | 'end') =>
    client.admin.listOffsets(
      logs.map((log) => ({ ...log, at })),
      { readCommitted: true },
    );
  const [starts, ends] = await Promise.all([boundsAt('beginning'), boundsAt('end')]);
  for (const [index, log] of logs.entries()) {
    const [start, end] = [starts[index]!, ends[index]!];
    if (start.error !== undefined || end.error !== undefined) continue;
    const range = { from: start.offset, end: end.offset };
    const value = (await readLastValues(client, log, range, new AbortController().signal)).get('topology');
    if (value !== undefined) return JSON.parse(value);
  }
  return undefined;
}
