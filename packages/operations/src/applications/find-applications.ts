// Recognizes topologies, schedulers and sources by their topic `NAME.tasks`. A sink looks like any other consumer group.
// The records are those of processing/src/task/task-records.ts and connectors/src/source/positions.ts.
import type { Cluster, TopicPartition } from '@moldau/client';
import { MoldauError, mapConcurrently, STATUS_SUFFIX } from '@moldau/core';
import { HttpError } from '../http-error.ts';
import type { ApplicationKind } from '../shapes/index.ts';

export const TASKS_SUFFIX = '.tasks';
/** The limit of a whole lookup, which must not hold up a change for long during an outage. */
export const LOOKUP_TIMEOUT_MS = 10_000;
/** The last commit is nearly always this close to the log end. */
const TAIL_OFFSETS = 100;
const READS_AT_ONCE = 8;

/** The offsets from `from` up to, but not including, `to`. */
export interface LogRange extends TopicPartition {
  readonly from: number;
  readonly to: number;
}

export interface TextRecord {
  readonly key: string;
  readonly value: string;
  readonly timestamp: number;
}

/** Reads the cluster with the caller's permissions. A node must not decode batches as the command does, so each has its own. */
export interface ApplicationLookup {
  readonly admin: Cluster['admin'];
  /** Aborts after `LOOKUP_TIMEOUT_MS`. */
  readonly signal: AbortSignal;
  /** The time by the wall clock. */
  now(): number;
  /** The partition count of each topic that the caller may describe and for which `marksApplication` holds. */
  markingTopics(): Promise<ReadonlyMap<string, number>>;
  /** The committed records of a short range. It rejects with TOPIC_AUTHORIZATION_FAILED if the caller lacks Read. */
  records(range: LogRange): Promise<TextRecord[]>;
  /** The last committed record in the range, or the last one with this key. */
  lastRecord(range: LogRange, key?: string): Promise<TextRecord | undefined>;
}

export interface Application {
  readonly name: string;
  readonly kind: ApplicationKind;
  readonly tasks: number;
  /** A topology's inputs, changelogs and repartition topics, or a source's outputs. Offsets show no changelog or output. */
  readonly topics: readonly string[];
  /** The committed records of a task. It is undefined if only the group's offsets point to the application. */
  readonly log: LogRange | undefined;
}

export interface StatefulStep {
  readonly name: string;
  /** The number of tasks among which the step's keys are divided. */
  readonly tasks: number;
  /** A join has two sides. The record says how many `keyBy` steps feed them, but of the inputs it names only a table. */
  readonly sides: number;
  readonly repartitions: number;
  readonly table: string | undefined;
}

export function marksApplication(topic: string): boolean {
  return topic.endsWith(TASKS_SUFFIX) || topic.endsWith(STATUS_SUFFIX);
}

/** Finds the applications with these names, or all. The number of requests depends only on the compacted tasks topics. */
export async function findApplications(lookup: ApplicationLookup, names?: readonly string[]): Promise<Application[]> {
  const { admin, signal } = lookup;
  const counts = (await unlessUnavailable(lookup, lookup.markingTopics())) ?? new Map<string, number>();
  const wanted = names?.map((name) => name + TASKS_SUFFIX) ?? [...counts.keys()];
  const topics = wanted.filter((topic) => counts.has(topic) && topic.endsWith(TASKS_SUFFIX));
  if (topics.length === 0) return [];
  const resources = topics.map((name) => ({ type: 'topic' as const, name }));
  const configs = (await unlessUnavailable(lookup, admin.describeConfigs(resources, { signal }))) ?? [];
  const policies = new Map(
    configs.map(({ name, entries }) => [name, entries.find((entry) => entry.name === 'cleanup.policy')?.value]),
  );
  const candidates = topics.filter((topic) => policies.get(topic)?.includes('compact') ?? true);
  const found = await mapConcurrently(candidates, READS_AT_ONCE, async (topic) => {
    const [name, tasks] = [topic.slice(0, -TASKS_SUFFIX.length), counts.get(topic)!];
    const commit = await unlessUnavailable(lookup, lastCommit(lookup, topic, tasks));
    if (commit !== undefined) return fromRecord(name, tasks, commit.record, commit.log);
    return policies.get(topic) === undefined ? undefined : await fromOffsets(lookup, name, tasks);
  });
  return found.filter((application) => application !== undefined);
}

/**
 * Returns a topology's stateful steps, or undefined if they are unknown. A task writes them only when it starts, so this
 * may read its whole partition. `canGrow` is false for a release that accepts no added partitions.
 */
export async function storedSteps(
  lookup: ApplicationLookup,
  { kind, tasks, log }: Application,
): Promise<{ readonly steps: readonly StatefulStep[]; readonly canGrow: boolean } | undefined> {
  const stored = jsonOf(log && (await unlessUnavailable(lookup, lastIn(lookup, log, 'topology'))));
  if (!Array.isArray(stored.steps)) {
    const waiting = { name: 'waiting', tasks, sides: 1, repartitions: 0, table: undefined };
    return kind === 'scheduler' ? { steps: [waiting], canGrow: true } : undefined;
  }
  const steps = pairsIn(stored.steps).flatMap(([name, shape]) => {
    const { kind: step, partitions, keyBy, table } = Object(shape);
    const sides = step === 'join' || step === 'joinTable' ? 2 : 1;
    const repartitions = String(keyBy).match(/[\w-]+/g)?.length ?? 0;
    return Number.isInteger(partitions) ? { name, tasks: partitions, sides, repartitions, table } : [];
  });
  return { steps, canGrow: stored.tasks !== undefined };
}

async function lastCommit(
  lookup: ApplicationLookup,
  topic: string,
  tasks: number,
): Promise<{ readonly record: TextRecord; readonly log: LogRange } | undefined> {
  const queries = Array.from({ length: tasks }, (_, partition) => ({ topic, partition, at: 'end' as const }));
  const ends = await lookup.admin.listOffsets(queries, { readCommitted: true, signal: lookup.signal });
  const first = ends.find(({ offset, error }) => error === undefined && offset > 0);
  const log = first && { topic, partition: first.partition, from: 0, to: first.offset };
  const record = log && (await lastIn(lookup, log));
  return record && { record, log };
}

async function lastIn(lookup: ApplicationLookup, log: LogRange, key?: string): Promise<TextRecord | undefined> {
  const from = Math.max(log.to - TAIL_OFFSETS, 0);
  const recent = await lookup.lastRecord({ ...log, from }, key);
  return recent ?? (from > 0 ? await lookup.lastRecord({ ...log, to: from }, key) : undefined);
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

async function fromOffsets(lookup: ApplicationLookup, name: string, tasks: number): Promise<Application | undefined> {
  const offsets = await unlessUnavailable(lookup, lookup.admin.groupOffsets(name, { signal: lookup.signal }));
  const read = new Set(offsets?.map(({ topic }) => topic));
  if (!read.delete(name + TASKS_SUFFIX)) return undefined;
  const isScheduler = read.size === 1 && read.has(`${name}.requests`);
  const kind = isScheduler ? 'scheduler' : read.size > 0 ? 'topology' : 'source';
  return { name, kind, tasks, topics: [...read], log: undefined };
}

/** Neither a missing permission nor an outage may prevent a change that the cluster would accept. */
function unlessUnavailable<Result>({ signal }: ApplicationLookup, work: Promise<Result>): Promise<Result | undefined> {
  return work.catch((error: unknown) => {
    if (error instanceof MoldauError || error instanceof HttpError || signal.aborted) return undefined;
    throw error;
  });
}

/** The topic may be a user's own, with any contents. */
function jsonOf(record: TextRecord | undefined): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(record?.value ?? ''));
  } catch {
    return {};
  }
}

function pairsIn(list: unknown): (readonly [string, unknown])[] {
  return Array.isArray(list) ? list.filter((pair) => Array.isArray(pair) && typeof pair[0] === 'string') : [];
}
