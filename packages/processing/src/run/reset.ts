import { type Admin, MoldauError } from '@moldau/client';
import type { LibraryClient } from '@moldau/client/internal';
import { readLastCommit } from '../state/changelog-reader.ts';
import { belongsToSource, SOURCE_POSITION_KEY } from '../task/task-records.ts';
import type { Plan } from '../topology/plan.ts';

/** Deletes the group and the internal topics, and returns the names of those. */
export async function resetTopology(client: LibraryClient, plan: Plan): Promise<string[]> {
  const { admin } = client;
  // A list omits the topics that the client may not describe, and those that its broker does not know yet.
  const { topics } = await admin.metadata();
  const listed = topics.flatMap(({ name }) => (plan.isInternal(name) ? name : []));
  const tasks = topics.find(({ name }) => name === plan.tasksTopic)?.partitions.length;
  if (tasks !== undefined) await checkIsNoSource(client, plan, tasks);
  await deleteStoppedGroup(admin, plan.name, [plan.tasksTopic, ...plan.sources.map(({ topic }) => topic.name)]);
  // A purged input goes too: the rest of a scheduler's requests would repeat some jobs and not others.
  const purged = plan.sources.flatMap(({ topic, isPurged }) => (isPurged ? topic.name : []));
  const all = new Set([...plan.changelogs, ...purged, plan.lateTopic, ...listed]);
  const others = [...all].filter((name) => name !== plan.tasksTopic);
  const deleted: string[] = [];
  // The tasks topic goes last, so that a run detects a reset that was interrupted.
  for (const names of [others, [plan.tasksTopic]]) {
    const results = (await admin.deleteTopics(names)).filter(
      (one) => one.error?.error !== 'UNKNOWN_TOPIC_OR_PARTITION',
    );
    const failed = results.filter((one) => one.error !== undefined);
    const cause = failed[0]?.error;
    const what = `the reset of '${plan.name}' has not deleted ${failed.map(({ name }) => name).join(', ')}`;
    if (cause !== undefined) throw new MoldauError(cause.error, what, { cause, hint: 'call reset() again' });
    for (const { name } of results) deleted.push(name);
  }
  return deleted.sort();
}

/** The tasks topic is read only if the group leaves a doubt, because a reset is also the remedy for its loss. */
async function checkIsNoSource(client: LibraryClient, { name, tasksTopic }: Plan, tasks: number): Promise<void> {
  if ((await client.admin.groupOffsets(name)).some(({ topic }) => topic !== tasksTopic)) return;
  for (let partition = 0; partition < tasks; partition++) {
    const log = { topic: tasksTopic, partition };
    const { offset: end, error } = (
      await client.admin.listOffsets([{ ...log, at: 'end' }], { readCommitted: true })
    )[0]!;
    if (error?.error === 'UNKNOWN_TOPIC_OR_PARTITION') return;
    if (error !== undefined) throw error;
    const values = await readLastCommit(client, log, end, new AbortController().signal);
    if (values.has(SOURCE_POSITION_KEY)) throw belongsToSource(tasksTopic);
    if (values.size > 0) return;
  }
}

/**
 * Deletes the group of an application that reads `topics`. It keeps a queue of that name, and a group whose offsets are
 * all in other topics. Throws NON_EMPTY_GROUP while the application has members.
 */
export async function deleteStoppedGroup(admin: Admin, name: string, topics: readonly string[]): Promise<void> {
  const described = (await admin.describeGroups([name]))[0]!;
  if (described.error?.error === 'GROUP_ID_NOT_FOUND' || described.type === 'share') return;
  if (described.error !== undefined) throw described.error;
  const offsets = described.members.length > 0 ? [] : await admin.groupOffsets(name);
  if (offsets.length > 0 && !offsets.some(({ topic }) => topics.includes(topic))) return;
  const { error } = (await admin.deleteGroups([name]))[0]!;
  if (error?.error === 'NON_EMPTY_GROUP') {
    const hint = 'stop all its processes; one with an instanceId stays a member until its session times out';
    throw new MoldauError(error.error, `cannot reset '${name}'`, { hint });
  }
  if (error !== undefined && error.error !== 'GROUP_ID_NOT_FOUND') throw error;
}
