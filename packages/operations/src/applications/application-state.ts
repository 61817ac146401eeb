// Decides an application's state from its group and its reports. It is `running` only if each member has recently said so.
import type { GroupMember } from '@moldau/client';
import { counted, ERROR_KEY, REPORT_EVERY_MS, REPORT_VALID_MS, REPORTED_STATES, STATUS_SUFFIX } from '@moldau/core';
import type { ApplicationRow } from '../shapes/index.ts';
import { causeText, type Report, type Status } from './read-reports.ts';

/** An idle application cannot show that it has recovered, so a failure counts only for this long. */
const FAILURE_VALID_MS = 300_000;

export interface StateOfApplication extends Pick<ApplicationRow, 'state' | 'cause'> {
  /** The recent report of each member that has one, by the member's id. */
  readonly current: ReadonlyMap<string, Report>;
}

/** `members` is undefined if the group could not be described. */
export function stateOf(
  name: string,
  members: readonly GroupMember[] | undefined,
  status: Status | undefined,
  now: number,
): StateOfApplication {
  const latest = latestOfEachProcess(status?.reports ?? []);
  // The clocks of the broker and the reader may differ in either direction.
  const recent = latest.filter(({ at }) => Math.abs(now - at) < REPORT_VALID_MS);
  const living = recent.filter((report) => !isLast(report));
  const current = new Map(
    members?.flatMap(({ id }) => living.filter(({ member }) => member === id).map((report) => [id, report] as const)),
  );
  const unknown = (cause: string) => ({ state: 'unknown', cause, current }) as const;
  const topic = name + STATUS_SUFFIX;
  if (members === undefined)
    return unknown(
      'its group cannot be described, in an outage or for lack of Describe on it or on a topic that it reads',
    );
  // A static member stays in its group after its process has ended.
  if (members.every(({ id }) => latest.some((report) => report.member === id && isLast(report))))
    return { ...afterEnd(latest[0], recent[0], members.length), current };
  if (status === undefined)
    return unknown(`${topic} does not exist, or is hidden; an earlier release sends no reports`);
  if (status.recent !== undefined) return { ...fromOffsets(topic, status.recent, members.length), current };
  if (status.reports === undefined) return unknown(`${topic} is unavailable, or its records are too large`);
  const rank = ({ state }: Report) => REPORTED_STATES.indexOf(state);
  const [worst] = [...current.values()].sort((one, other) => rank(other) - rank(one));
  const failure = latest.find(({ state, at }) => state === 'failed' && now - at < FAILURE_VALID_MS);
  // A report from before the failure does not cover the tasks that its member has taken over.
  const hasRecovered = ({ at }: Report) =>
    current.values().every((report) => report.at > at) && !lacksProgress([...current.values()]);
  if (failure !== undefined && worst?.state !== 'stalled' && !hasRecovered(failure))
    return {
      state: 'failed',
      cause: `it has made no progress since it failed: ${causeText(failure.cause) ?? 'Error'}`,
      current,
    };
  if (worst !== undefined && worst.state !== 'running')
    return { state: worst.state, cause: causeText(worst.cause) ?? `a member is ${worst.state}`, current };
  const silent = members.length - current.size;
  if (silent > 0)
    return unknown(`the last minute has no report from ${silent} of ${counted(members.length, 'member')}`);
  // A source has no backlog whose first record would show that it has recovered.
  const killed = latest.filter(
    (report) =>
      report.kind === 'source' &&
      report.tasks.length > 0 &&
      !isLast(report) &&
      now - report.at < FAILURE_VALID_MS &&
      !members.some(({ id }) => id === report.member),
  );
  if (killed.length > 1 && lacksProgress([...current.values()]))
    return unknown(
      `${killed.length} processes have recently ended without a report, and it has made no progress since`,
    );
  return { state: 'running', cause: null, current };
}

/** Keeps the order. The brokers of the two partitions may have different clocks, so the sequence decides. */
function latestOfEachProcess(reports: readonly Report[]): Report[] {
  const latest = new Map<string, Report>();
  for (const report of reports)
    if (report.sequence > (latest.get(report.key)?.sequence ?? -1)) latest.set(report.key, report);
  return reports.filter((report) => report.key !== ERROR_KEY && latest.get(report.key) === report);
}

/** A member without lag has nothing to show, so it counts only if no other has progressed either. */
function lacksProgress(reports: readonly Report[]): boolean {
  const active = reports.filter(({ tasks }) => tasks.length > 0);
  const idle = active.filter(({ processed, deadLetters }) => processed + deadLetters === 0);
  return idle.some(({ tasks }) => idle.length === active.length || tasks.some(({ lag }) => lag !== 0));
}

function isLast({ state }: Report): boolean {
  return state === 'stopped' || state === 'failed';
}

function afterEnd(
  last: Report | undefined,
  recent: Report | undefined,
  members: number,
): Pick<ApplicationRow, 'state' | 'cause'> {
  if (last?.state === 'failed') return { state: 'failed', cause: causeText(last.cause) ?? 'a process has failed' };
  if (members > 0) return { state: 'stopped', cause: 'its processes have ended' };
  const obstacle = recent?.state === 'stalled' ? causeText(recent.cause) : null;
  return {
    state: 'stopped',
    cause: obstacle === null ? 'its group has no members' : `no process is in its group: ${obstacle}`,
  };
}

/** A process writes at most three reports of the state `running` a minute, so more than that come from several. */
function fromOffsets(
  topic: string,
  { running, other }: NonNullable<Status['recent']>,
  members: number,
): Pick<ApplicationRow, 'state' | 'cause'> {
  if (other > 0)
    return {
      state: 'unhealthy',
      cause: `a process has recently reported a problem or its end; the details need Read on ${topic}`,
    };
  if (running > (members - 1) * (REPORT_VALID_MS / REPORT_EVERY_MS)) return { state: 'running', cause: null };
  return { state: 'unknown', cause: `the last minute has too few reports for ${counted(members, 'member')}` };
}
