// Anyone with Write can put anything into a status topic, so every field of a report is checked and limited here.
import {
  ERROR_KEY,
  PROCESS_KEY_PREFIX,
  REPORT_LIMITS,
  REPORT_VALID_MS,
  REPORTED_STATES,
  STATUS_FORMAT,
  STATUS_PARTITIONS,
  STATUS_SUFFIX,
  type StatusReport,
  TOPIC_ROLES,
} from '@moldau/core';
import { toHttpError } from '../http-error.ts';
import type { ApplicationError, ApplicationTask, DescribedApplication } from '../shapes/index.ts';
import {
  type ApplicationLookup,
  jsonOf,
  type LogRange,
  lastIn,
  partitionCountOf,
  QUERY_TIMEOUT_MS,
  type TextRecord,
  unlessUnavailable,
} from './application-lookup.ts';

/** How many records of each partition are read, however few or many are recent. */
const TAIL = { min: 8, max: 1000 } as const;
const KINDS = ['topology', 'scheduler', 'source', 'sink'] as const;
const TIME_MAX = 8.64e15;

/** A report, with its parts already in the shapes of a description. */
export interface Report
  extends Omit<StatusReport, 'format' | 'cause' | 'tasks' | 'steps' | 'jobs'>,
    Pick<DescribedApplication, 'steps' | 'jobs'> {
  readonly key: string;
  /** When the broker appended it. */
  readonly at: number;
  readonly cause: Pick<ApplicationError, 'code' | 'message'> | null;
  readonly tasks: readonly Omit<ApplicationTask, 'member'>[];
}

/** What the caller can learn from a status topic. In an outage that is nothing. */
export interface Status {
  /** The latest reports, newest first. They are undefined if the topic could not be read. */
  readonly reports?: readonly Report[];
  /** The number of recent records in each partition. It is present only if the caller lacks Read. */
  readonly recent?: Readonly<Record<keyof typeof STATUS_PARTITIONS, number>>;
  /** Whether nothing was ever written to the topic, as after an operator has created it. */
  readonly isUnused?: boolean;
  /** Whether the topic has only the reports of another cluster. */
  readonly isMirrored?: boolean;
  /** Reads the last failure, which may be much older than the reports. */
  readonly lastFailure?: () => Promise<Report | undefined>;
}

export async function readStatus(lookup: ApplicationLookup, name: string, cluster: string): Promise<Status> {
  return (await unlessUnavailable(lookup, read(lookup, name + STATUS_SUFFIX, cluster))) ?? {};
}

async function read(lookup: ApplicationLookup, topic: string, cluster: string): Promise<Status> {
  const [running, other] = await recentRanges(lookup, topic);
  if (running.to + other.to === 0) return { reports: [], isUnused: true };
  const tailOf = ({ from, to, ...log }: LogRange) =>
    to === 0 ? [] : lookup.records({ ...log, from: Math.max(Math.min(from, to - TAIL.min), to - TAIL.max, 0), to });
  let records: TextRecord[];
  try {
    records = (await Promise.all([tailOf(running), tailOf(other)])).flat();
  } catch (error) {
    if (toHttpError(error)?.status !== 403) throw error;
    return { recent: { running: running.to - running.from, other: other.to - other.from } };
  }
  const all = records.flatMap((record) => reportOf(record) ?? []);
  const reports = all.filter((report) => report.cluster === cluster);
  const lastFailure = async () => {
    const record = await unlessUnavailable(lookup, lastIn(lookup, { ...other, from: 0 }, ERROR_KEY));
    const report = record && reportOf(record);
    return report?.cluster === cluster ? report : undefined;
  };
  reports.sort((one, next) => next.at - one.at || next.sequence - one.sequence);
  return { reports, isMirrored: reports.length === 0 && all.length > 0, lastFailure };
}

async function recentRanges(lookup: ApplicationLookup, topic: string): Promise<[LogRange, LogRange]> {
  const logs = Object.values(STATUS_PARTITIONS).map((partition) => ({ topic, partition }));
  const offsetsAt = async (at: 'end' | { timestamp: number }) => {
    const options = { signal: lookup.signal, timeoutMs: QUERY_TIMEOUT_MS };
    const queries = logs.map((log) => ({ ...log, at }));
    const results = await lookup.admin.listOffsets(queries, options);
    for (const { error } of results) if (error !== undefined) throw error;
    return results.map(({ offset }) => offset);
  };
  const starts = await offsetsAt({ timestamp: Math.max(Math.floor(lookup.now()) - REPORT_VALID_MS, 0) });
  const ends = await offsetsAt('end');
  const rangeOf = (at: number) => ({ ...logs[at]!, from: starts[at]! < 0 ? ends[at]! : starts[at]!, to: ends[at]! });
  return [rangeOf(0), rangeOf(1)];
}

/** Returns undefined for a record that is not a report of this format. */
function reportOf(record: TextRecord): Report | undefined {
  const { key, value, timestamp: at } = record;
  if (value.length > REPORT_LIMITS.bytes || !(key === ERROR_KEY || key.startsWith(PROCESS_KEY_PREFIX)))
    return undefined;
  const given = jsonOf(record);
  const [kind, state] = [oneOf(KINDS, given.kind), oneOf(REPORTED_STATES, given.state)];
  if (given.format !== STATUS_FORMAT || kind === undefined || state === undefined) return undefined;
  const jobs: Fields = Object(given.jobs);
  return {
    key,
    at,
    kind,
    state,
    cluster: textOf(given.cluster) ?? '',
    member: textOf(given.member) ?? undefined,
    cause: causeOf(given.cause),
    requests: listOf(given.requests).flatMap((request) => textOf(request) ?? []),
    ...countsOf(given, 'sequence', 'processed', 'late', 'deadLetters'),
    tasks: objectsOf(given.tasks).map((task) => ({
      task: textOf(task.task) ?? '',
      state: oneOf(REPORTED_STATES, task.state) ?? 'stalled',
      cause: causeText(causeOf(task.cause)),
      lag: numberOf(task.lag),
      watermark: numberOf(task.watermark),
      heldBy: textOf(task.heldBy),
      committedAt: numberOf(task.committedAt),
      retainedBytes: numberOf(task.retainedBytes),
    })),
    steps: objectsOf(given.steps).map((step, index) => ({
      label: textOf(step.label) ?? '',
      kind: textOf(step.kind) ?? '',
      parents: [...new Set(listOf(step.parents).map(numberOf))].filter(
        (parent): parent is number => Number.isInteger(parent) && parent! < index,
      ),
      topic: textOf(step.topic),
      watermark: numberOf(step.watermark),
      ...countsOf(step, 'records', 'rate', 'late', 'deadLetters'),
    })),
    topics: objectsOf(given.topics).flatMap((each) => {
      const [topic, role] = [textOf(each.topic), oneOf(TOPIC_ROLES, each.role)];
      return topic === null || role === undefined ? [] : { topic, role, multipleOf: partitionCountOf(each.multipleOf) };
    }),
    jobs: given.jobs === undefined ? null : { ...countsOf(jobs, 'count'), firstTimer: numberOf(jobs.firstTimer) },
  };
}

export function causeText(cause: Report['cause']): string | null {
  return cause?.message ?? cause?.code ?? null;
}

type Fields = Readonly<Record<string, unknown>>;

function causeOf(given: unknown): Report['cause'] {
  const code = textOf(Object(given).code);
  return code === null ? null : { code, message: textOf(Object(given).message) };
}

function countsOf<Name extends string>(given: Fields, ...names: Name[]): Record<Name, number> {
  return Object.fromEntries(names.map((name) => [name, numberOf(given[name]) ?? 0])) as Record<Name, number>;
}

/** Every number that passes is also a valid time. */
function numberOf(given: unknown): number | null {
  return typeof given === 'number' && given >= 0 && given <= TIME_MAX ? given : null;
}

function textOf(given: unknown): string | null {
  return typeof given === 'string' ? given.slice(0, REPORT_LIMITS.textLength) : null;
}

function oneOf<Word>(words: readonly Word[], given: unknown): Word | undefined {
  return words.find((word) => word === given);
}

function listOf(given: unknown): unknown[] {
  return Array.isArray(given) ? given.slice(0, REPORT_LIMITS.listLength) : [];
}

function objectsOf(given: unknown): Fields[] {
  return listOf(given).map((each) => Object(each));
}
