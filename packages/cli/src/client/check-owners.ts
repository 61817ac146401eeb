import type { Cluster } from '@moldau/client';
import {
  type ApplicationLookup,
  consequencesOf,
  LOOKUP_TIMEOUT_MS,
  type LogRange,
  type PlannedChange,
  TASKS_SUFFIX,
  type TextRecord,
} from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';

/** A poll does not return for a transaction marker, so the reader checks its position this often. */
const POLL_MS = 20;

interface CheckOptions {
  /** Turns a rejection into a warning. */
  readonly onlyWarns?: boolean;
  /** The last line of a rejection. */
  readonly hint?: string;
}

/** Warns of what a change does to applications. Throws a CommandFailure if the change is rejected for that. */
export async function checkOwners(
  cluster: Cluster,
  change: PlannedChange,
  { onlyWarns = false, hint }: CheckOptions = {},
): Promise<void> {
  const consequences = await consequencesOf(lookupIn(cluster), change);
  const rejections = consequences.flatMap(({ message, isRejected }) => (isRejected && !onlyWarns ? message : []));
  if (rejections.length > 0) throw new CommandFailure('rejected', rejections.concat(hint ?? []));
  for (const { message } of consequences) printNotice(`warning: ${message}`);
}

function lookupIn(cluster: Cluster): ApplicationLookup {
  const signal = AbortSignal.timeout(LOOKUP_TIMEOUT_MS);
  return {
    admin: cluster.admin,
    signal,
    async tasksTopics() {
      const topics = (await cluster.admin.metadata({ signal })).topics.filter(({ name }) =>
        name.endsWith(TASKS_SUFFIX),
      );
      return new Map(topics.map(({ name, partitions }) => [name, partitions.length]));
    },
    lastRecord: (range, key) => lastRecord(cluster, range, key, signal),
  };
}

async function lastRecord(
  cluster: Cluster,
  { from, to, ...log }: LogRange,
  wanted: string | undefined,
  signal: AbortSignal,
): Promise<TextRecord | undefined> {
  await using consumer = cluster.consumer({
    assignments: [{ ...log, from: { offset: from } }],
    groupId: '',
    autoOffsetReset: 'earliest',
    isolationLevel: 'read_committed',
    fetchMaxWaitMs: POLL_MS,
    signal,
  });
  let last: TextRecord | undefined;
  while ((consumer.position(log) ?? from) < to) {
    const records = await consumer.poll({ timeoutMs: POLL_MS });
    signal.throwIfAborted();
    const found = records.findLast(({ key }) => wanted === undefined || String(key) === wanted);
    if (found !== undefined) last = { key: String(found.key), value: String(found.value) };
  }
  return last;
}
