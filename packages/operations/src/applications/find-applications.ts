// Recognizes topologies, schedulers and sources by their topic `NAME.tasks`, and all applications by their reports. A sink
// that does not report looks like any other consumer group.
// The records are those of processing/src/task/task-records.ts and connectors/src/source/positions.ts.
import type { GroupOffset } from '@moldau/client';
import { mapConcurrently, STATUS_SUFFIX } from '@moldau/core';
import type { ApplicationKind } from '../shapes/index.ts';
import {
  type ApplicationLookup,
  jsonOf,
  type LogRange,
  lastIn,
  partitionCountOf,
  QUERY_TIMEOUT_MS,
  TASKS_SUFFIX,
  type TextRecord,
  unlessUnavailable,
} from './application-lookup.ts';
import { readStatus, type Status } from './read-reports.ts';

export const READS_AT_ONCE = 8;

/** A name that may be that of an application. */
export interface Candidate {
  readonly name: string;
  /** The partition count of its tasks topic. */
  readonly tasks: number | undefined;
  /** It is false if the caller may not see that topic's settings. */
  readonly isCompacted: boolean;
  /** The id of this cluster, if the name has a status topic. */
  readonly cluster: string | undefined;
}

export interface Application {
  readonly name: string;
  readonly kind: ApplicationKind;
  readonly tasks: number;
  /** A topology's inputs, changelogs and repartition topics, or a source's outputs. Offsets show no changelog or output. */
  readonly topics: readonly string[];
  /** The committed records of a task. It is undefined if only reports or the group's offsets point to the application. */
  readonly log: LogRange | undefined;
  /** It is undefined without a status topic. */
  readonly status?: Status | undefined;
  /** Whether only offsets point to it, which a user's consumer of its own `NAME.tasks` could have committed too. */
  readonly isDoubtful?: boolean;
}

/** What a topology has stored at its last start. It does not say which input feeds which step. */
export interface LastStart {
  readonly at: number;
  /** For each stateful step, the number of tasks among which its keys are divided. */
  readonly keyTasks: readonly number[];
  /** It is false for a release that accepts no added partitions. */
  readonly canGrow: boolean;
}

/** Finds the applications with these names, or all. Other topics and groups cause no request. */
export async function findApplications(lookup: ApplicationLookup, names?: readonly string[]): Promise<Application[]> {
  const candidates = (await unlessUnavailable(lookup, findCandidates(lookup, names))) ?? [];
  const found = await mapConcurrently(candidates, READS_AT_ONCE, (candidate) => recognize(lookup, candidate));
  return found.filter((application) => application !== undefined);
}

/** Returns the names that have a status topic, or a tasks topic that may be compacted. */
export async function findCandidates(lookup: ApplicationLookup, names?: readonly string[]): Promise<Candidate[]> {
  const { admin, signal } = lookup;
  const counts = await lookup.markingTopics();
  const known = new Set(counts.keys().map((topic) => topic.slice(0, topic.lastIndexOf('.'))));
  const wanted = names?.filter((name) => known.has(name)) ?? [...known];
  const marked = (suffix: string) => wanted.map((name) => name + suffix).filter((topic) => counts.has(topic));
  const resources = marked(TASKS_SUFFIX).map((name) => ({ type: 'topic' as const, name }));
  const topics = marked(STATUS_SUFFIX).slice(0, 1);
  const [configs = [], described] = await Promise.all([
    resources.length > 0 ? unlessUnavailable(lookup, admin.describeConfigs(resources, { signal })) : [],
    topics.length > 0 ? admin.metadata({ topics, signal }) : undefined,
  ]);
  const policies = new Map(
    configs.map(({ name, entries }) => [name, entries.find((entry) => entry.name === 'cleanup.policy')?.value]),
  );
  return wanted.flatMap((name) => {
    const policy = policies.get(name + TASKS_SUFFIX);
    const tasks = policy?.includes('compact') === false ? undefined : counts.get(name + TASKS_SUFFIX);
    const cluster = (counts.get(name + STATUS_SUFFIX) ?? 0) >= 2 ? described?.clusterId : undefined;
    return tasks === undefined && cluster === undefined
      ? []
      : { name, tasks, isCompacted: policy !== undefined, cluster };
  });
}

/** The tasks topic has priority, because a process that was started under another's name reports its failure too. */
export async function recognize(lookup: ApplicationLookup, candidate: Candidate): Promise<Application | undefined> {
  const { name, tasks = 0, isCompacted, cluster } = candidate;
  const [commit, status] = await Promise.all([
    tasks > 0 ? unlessUnavailable(lookup, lastCommit(lookup, name + TASKS_SUFFIX, tasks)) : undefined,
    cluster === undefined ? undefined : readStatus(lookup, name, cluster),
  ]);
  const committed = commit ? fromRecord(name, tasks, commit.record, commit.log) : undefined;
  const [report] = status?.reports ?? [];
  if (committed !== undefined) return { ...committed, status };
  if (report !== undefined) {
    const roles = report.kind === 'source' ? ['output'] : ['input', 'internal'];
    const topics = report.topics.flatMap(({ topic, role }) => (roles.includes(role) ? topic : []));
    return { name, kind: report.kind, tasks, topics, log: undefined, status };
  }
  const mayBeOwn = status !== undefined && !status.isMirrored;
  if (!mayBeOwn && (commit !== undefined || !isCompacted)) return undefined;
  const inferred = await fromOffsets(lookup, name, tasks, mayBeOwn ? status : undefined);
  return inferred && { ...inferred, status };
}

/** A task writes this record only when it starts, so this may read its whole partition. */
export async function lastStart(lookup: ApplicationLookup, { log }: Application): Promise<LastStart | undefined> {
  const record = log && (await unlessUnavailable(lookup, lastIn(lookup, log, 'topology')));
  const { steps, tasks } = jsonOf(record);
  if (record === undefined || !Array.isArray(steps)) return undefined;
  const keyTasks = pairsIn(steps).flatMap(([, shape]) => partitionCountOf(Object(shape).partitions) ?? []);
  return { at: record.timestamp, keyTasks, canGrow: tasks !== undefined };
}

/** Resolves to null if nothing was ever committed to the topic. */
async function lastCommit(
  lookup: ApplicationLookup,
  topic: string,
  tasks: number,
): Promise<{ readonly record: TextRecord; readonly log: LogRange } | null | undefined> {
  const queries = Array.from({ length: tasks }, (_, partition) => ({ topic, partition, at: 'end' as const }));
  const ends = await lookup.admin.listOffsets(queries, {
    readCommitted: true,
    signal: lookup.signal,
    timeoutMs: QUERY_TIMEOUT_MS,
  });
  if (ends.every(({ offset, error }) => error === undefined && offset === 0)) return null;
  const first = ends.find(({ offset, error }) => error === undefined && offset > 0);
  if (first === undefined) throw ends.find(({ error }) => error !== undefined)!.error;
  const log = { topic, partition: first.partition, from: 0, to: first.offset };
  const record = await lastIn(lookup, log);
  return record && { record, log };
}

/** Every commit of a topology ends with `progress`, and every commit of a source has `position`. */
function fromRecord(name: string, tasks: number, record: TextRecord, log: LogRange): Application | undefined {
  const stored = jsonOf(record);
  if (record.key === 'position' && Number.isInteger(stored.format) && 'position' in stored)
    return { name, kind: 'source', tasks, topics: pairsIn(stored.topics).map(([topic]) => topic), log };
  const used = pairsIn(stored).filter(([, known]) => Array.isArray(Object(known).times) && !Object(known).isUnread);
  if (record.key !== 'progress' || used.length === 0) return undefined;
  const topics = [...new Set(used.map(([key]) => key.split(':', 1)[0]!))];
  const isScheduler = topics.includes(`${name}.requests`) && topics.includes(`${name}.waiting.changelog`);
  return { name, kind: isScheduler ? 'scheduler' : 'topology', tasks, topics, log };
}

async function fromOffsets(
  lookup: ApplicationLookup,
  name: string,
  tasks: number,
  status: Status | undefined,
): Promise<Application | undefined> {
  const offsets = await unlessUnavailable(lookup, lookup.admin.groupOffsets(name, { signal: lookup.signal }));
  if (status?.isUnused && offsets?.length === 0) return undefined;
  const hasStatus = status !== undefined;
  const read = new Set(offsets?.map(({ topic }) => topic));
  const isFetched = await isConsumed(lookup, offsets?.filter(({ topic }) => topic === name + TASKS_SUFFIX) ?? []);
  if (isFetched || !read.delete(name + TASKS_SUFFIX))
    return hasStatus
      ? { name, kind: tasks > 0 && !isFetched ? 'topology' : 'sink', tasks, topics: [...read], log: undefined }
      : undefined;
  const isScheduler = read.size === 1 && read.has(`${name}.requests`);
  const kind = isScheduler ? 'scheduler' : read.size > 0 ? 'topology' : 'source';
  return { name, kind, tasks, topics: [...read], log: undefined, isDoubtful: !hasStatus && !isScheduler };
}

/**
 * A consumer commits the leader epoch of the last record that it has fetched. The libraries commit their offsets with a new
 * record, so one of theirs has an epoch only if the log continues after it.
 */
async function isConsumed(lookup: ApplicationLookup, offsets: readonly GroupOffset[]): Promise<boolean> {
  const fetched = offsets.filter(({ leaderEpoch }) => leaderEpoch >= 0);
  if (fetched.length === 0) return false;
  const queries = fetched.map(({ topic, partition }) => ({ topic, partition, at: 'end' as const }));
  const options = { signal: lookup.signal, timeoutMs: QUERY_TIMEOUT_MS };
  const ends = await unlessUnavailable(lookup, lookup.admin.listOffsets(queries, options));
  return fetched.some(({ offset }, index) => offset === ends?.[index]?.offset);
}

function pairsIn(list: unknown): (readonly [string, unknown])[] {
  return Array.isArray(list) ? list.filter((pair) => Array.isArray(pair) && typeof pair[0] === 'string') : [];
}
