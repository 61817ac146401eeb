import { MoldauError } from '@moldau/client';
import { type LibraryClient, usageError } from '@moldau/client/internal';
import { CHANGELOG, PURGED, SOURCE_POSITION_KEY } from '../runtime/internal-topics.ts';
import { readLastCommit } from '../runtime/log-reads.ts';
import { deleteStatusTopic } from '../runtime/status-reporter.ts';
import { deleteStoppedGroup } from '../runtime/stopped-group.ts';
import { belongsToSource } from '../task/task-records.ts';
import type { Plan } from '../topology/plan.ts';
import { layoutToKeep, restoreLayout } from './kept-layout.ts';

/** Deletes the group and the internal topics, and returns the names of those. */
export async function resetTopology(client: LibraryClient, plan: Plan): Promise<string[]> {
  const { admin } = client;
  // A list omits the topics that the client may not describe, and those that its broker does not know yet.
  const { topics } = await admin.metadata();
  const tasks = topics.find(({ name }) => name === plan.tasksTopic)?.partitions.length;
  if (tasks !== undefined) await checkOwnsTasks(client, plan, tasks);
  // A purged input goes too: the rest of a scheduler's requests would repeat some jobs and not others.
  const purged = plan.sources.flatMap(({ topic, isPurged }) => (isPurged ? topic.name : []));
  const used = [...plan.changelogs, ...purged, ...(plan.hasLateRecords ? [plan.lateTopic] : [])];
  const unused = topics.flatMap(({ name }) => (plan.isInternal(name) && !used.includes(name) ? name : []));
  const former = await ofRemovedSteps(client, unused);
  await deleteStoppedGroup(admin, plan.name, [plan.tasksTopic, ...plan.sourceTopics]);
  const layout = tasks === undefined ? undefined : await layoutToKeep(client, plan);
  if (layout !== undefined)
    client.ports.warn?.(
      `the reset of '${plan.name}' keeps its ${layout.tasks} tasks, because the older records of ${layout.grown.map(([topic]) => topic).join(', ')} lie in fewer partitions; if those records are gone, delete ${plan.tasksTopic} to get a task for each partition`,
    );
  if (layout?.keepsTopic === false)
    client.ports.warn?.(
      `the reset of '${plan.name}' replaces ${plan.tasksTopic}, which no run could use; if it is interrupted and that topic is missing, create it with ${layout.tasks} partitions and cleanup.policy=compact`,
    );
  await deleteStatusTopic(client, plan.name);
  const others = [...used, ...former].filter((name) => name !== plan.tasksTopic);
  const deleted: string[] = [];
  // The tasks topic goes last, so that a run detects a reset that was interrupted.
  for (const names of layout?.keepsTopic ? [others] : [others, [plan.tasksTopic]]) {
    const results = (await admin.deleteTopics(names)).filter(
      (one) => one.error?.error !== 'UNKNOWN_TOPIC_OR_PARTITION',
    );
    const failed = results.filter((one) => one.error !== undefined);
    const cause = failed[0]?.error;
    const what = `the reset of '${plan.name}' has not deleted ${failed.map(({ name }) => name).join(', ')}`;
    if (cause !== undefined) throw new MoldauError(cause.error, what, { cause, hint: 'call reset() again' });
    for (const { name } of results) deleted.push(name);
  }
  if (layout !== undefined) await restoreLayout(client, plan, layout);
  const kept = unused.filter((name) => !former.includes(name));
  if (kept.length > 0)
    client.ports.warn?.(
      `the reset of '${plan.name}' has kept ${kept.join(', ')}, which none of its steps uses; delete any that a removed step has left`,
    );
  return deleted.sort();
}

/** A name alone could be that of a user's topic, so it must also have all the settings with which a run creates it. */
async function ofRemovedSteps({ admin }: LibraryClient, names: readonly string[]): Promise<string[]> {
  const resources = names.flatMap((name) => (name.endsWith('.late') ? [] : ({ type: 'topic', name } as const)));
  if (resources.length === 0) return [];
  return (await admin.describeConfigs(resources)).flatMap(({ name, entries, error }) => {
    if (error?.error === 'UNKNOWN_TOPIC_OR_PARTITION' || error?.error === 'TOPIC_AUTHORIZATION_FAILED') return [];
    if (error !== undefined) throw error;
    const settings = new Map(entries.map((entry) => [entry.name, entry.value]));
    const expected = Object.entries(name.endsWith('.changelog') ? CHANGELOG : PURGED);
    return expected.every(([setting, value]) => settings.get(setting) === value) ? name : [];
  });
}

/** The tasks topic is read only if the group leaves a doubt, because a reset is also the remedy for its loss. */
async function checkOwnsTasks(client: LibraryClient, { name, tasksTopic }: Plan, tasks: number): Promise<void> {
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
    if (values.has('progress')) return;
    const hint = 'give the topology its own name, or delete that topic if nothing needs it';
    if (values.size > 0) throw usageError('INVALID_CONFIG', `${tasksTopic} has records that no topology wrote`, hint);
  }
}
