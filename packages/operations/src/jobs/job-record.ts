// Reads the records of `NAME.waiting.changelog`, which processing/src/jobs/stored-job.ts describes.
import type { ConsumerRecord } from '@moldau/client';
import type { RecordLine, WaitingJob } from '../shapes/index.ts';

const TIMER_HEADER = 'moldau.timer';

/** A change is three numbers: the hash of the job's id, its next time, and the offset of the record. */
export const CHANGE_LENGTH = 3;
/** It replaces the offset of a tombstone. */
export const REMOVED = -1;

export interface UnwrappedJob {
  readonly schedule: Pick<WaitingJob, 'id' | 'due' | 'cron' | 'timeZone' | 'topic'>;
  /** The changelog record, with the key, the value and the headers that the job will write. */
  readonly record: ConsumerRecord;
}

/** Appends what an index needs of a record, without parsing its value. */
export function pushChange(changes: number[], record: ConsumerRecord): void {
  const { key, value, offset } = record;
  if (key !== null) changes.push(hashOfId(key), timerOf(record) ?? Infinity, value === null ? REMOVED : offset);
}

/** The hash cyrb53, but never 0. One in 18,000 schedulers with a million jobs has two ids with the same hash. */
export function hashOfId(id: Uint8Array): number {
  let [low, high] = [0xdeadbeef, 0x41c6ce57];
  for (const byte of id) {
    low = Math.imul(low ^ byte, 2654435761);
    high = Math.imul(high ^ byte, 1597334677);
  }
  low = Math.imul(low ^ (low >>> 16), 2246822507) ^ Math.imul(high ^ (high >>> 13), 3266489909);
  high = Math.imul(high ^ (high >>> 16), 2246822507) ^ Math.imul(low ^ (low >>> 13), 3266489909);
  return 2 ** 32 * (high & 0x1fffff) + (low >>> 0) || 1;
}

export function unwrapJob(stored: ConsumerRecord): UnwrappedJob {
  const known = { id: String(stored.key), due: timerOf(stored) };
  const decode = (text: string | null) => (text === null ? null : Buffer.from(checkText(text), 'base64'));
  try {
    const { cron, timeZone = 'UTC', topic, key, value, headers = [] } = JSON.parse(String(stored.value));
    const repetition =
      cron === undefined ? { cron: null, timeZone: null } : { cron: checkText(cron), timeZone: checkText(timeZone) };
    const pairs = headers.map(([name, text]: [string, string | null]) => [checkText(name), decode(text)]);
    return {
      schedule: { ...known, ...repetition, topic: checkText(topic) },
      record: { ...stored, key: decode(key), value: decode(value), headers: pairs },
    };
  } catch {
    return { schedule: { ...known, cron: null, timeZone: null, topic: null }, record: stored };
  }
}

/** `line` shows the job's record. */
export function waitingJob({ schedule }: UnwrappedJob, line: RecordLine): WaitingJob {
  const { topic: _topic, timestamp: _timestamp, leaderEpoch: _leaderEpoch, ...contents } = line;
  return { ...schedule, ...contents };
}

/** The value's `at` is only the first time of a repeating job. */
function timerOf({ headers }: ConsumerRecord): number | null {
  const timer = Number(headers.find(([name]) => name === TIMER_HEADER)?.[1]?.toString());
  return Number.isSafeInteger(timer) ? timer : null;
}

function checkText(value: unknown): string {
  if (typeof value !== 'string') throw new TypeError('the value is not a job');
  return value;
}
