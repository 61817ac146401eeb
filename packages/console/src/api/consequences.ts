import { runAfter } from '@moldau/core';
import type { Consequences, LogRange, PlannedChange, RecordLine, TextRecord } from '@moldau/operations';
import { consequencesOf, LOOKUP_TIMEOUT_MS, TASKS_SUFFIX } from '@moldau/operations';
import { TopicReader } from '../records/topic-reader.ts';
import { slicerOf } from '../time-slicer.ts';
import { dictionary, list, oneOf, optional, readBody, text, whole } from './read-json.ts';
import type { RequestContext, Route } from './route.ts';

/** Previews what a change would do to topologies, schedulers and sources. */
export const consequencesRoute: Route = {
  method: 'POST',
  path: 'consequences',
  needs: 'own',
  changesNothing: true,
  handle: consequences,
};

async function consequences(context: RequestContext): Promise<Consequences> {
  const { node, user, cluster } = context;
  const change = readChange(context.body);
  const kind = change.action.endsWith('-offsets') ? 'group' : 'topic';
  await slicerOf(node).each(change.names, (name) => user.authorize('describe', kind, name));
  const late = new AbortController();
  const timer = runAfter(node, LOOKUP_TIMEOUT_MS, () => late.abort());
  const signal = AbortSignal.any([context.signal, late.signal]);
  const lookup = {
    admin: cluster.admin,
    signal,
    tasksTopics: () => tasksTopics(context),
    lastRecord: (range: LogRange, key?: string) => lastRecord({ ...context, signal }, range, key),
  };
  return { consequences: await consequencesOf(lookup, change).finally(() => timer.cancel()) };
}

function readChange(body: Buffer): PlannedChange {
  const { action, partitions, ...rest } = readBody(body, {
    action: oneOf('add-partitions', 'configure-topics', 'delete-topics', 'delete-offsets', 'reset-offsets'),
    names: list(text),
    partitions: optional(whole(1)),
    set: optional(dictionary(text)),
    remove: optional(list(text)),
  });
  if (action === 'add-partitions') return { ...rest, action, partitions: whole(1)(partitions, 'partitions') };
  return { ...rest, action };
}

async function tasksTopics({ node, user }: RequestContext): Promise<Map<string, number>> {
  const counts = new Map<string, number>();
  await slicerOf(node).each(node.image.topics.values(), ({ name, partitions }) => {
    if (name.endsWith(TASKS_SUFFIX) && user.may('describe', 'topic', name)) counts.set(name, partitions.length);
  });
  return counts;
}

async function lastRecord(
  context: RequestContext,
  { topic, partition, from, to }: LogRange,
  key: string | undefined,
): Promise<TextRecord | undefined> {
  if (!context.user.may('read', 'topic', topic)) return undefined;
  const unused = { keySchema: undefined, where: undefined, schema: undefined, message: undefined, logicalTypes: false };
  const reader = new TopicReader(context, { ...unused, topic, key, keyAs: 'text', as: 'hex' });
  let line: string | undefined;
  for (let next = from; next < to;) {
    const [read] = await reader.read([{ partition, from: next, to }], { take: 1, keep: 'last', extent: 'one' });
    line = read?.matches.at(-1)?.line ?? line;
    next = read?.next ?? next;
  }
  if (line === undefined) return undefined;
  const record: RecordLine = JSON.parse(line);
  return { key: String(record.key), value: String(record.value) };
}
