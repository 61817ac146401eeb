// A job as JSON, in the topic of requests and in the changelog. Its record's bytes are in Base64.
import type { AnyProducerRecord, Codec } from '@moldau/client';
import { timeOf } from '../topology/check-arguments.ts';

type Base64 = string | null;

export interface StoredJob {
  /** When the job is due, or when a repeating job is first due. */
  readonly at: number;
  readonly cron?: string | undefined;
  readonly timeZone?: string | undefined;
  readonly topic: string;
  readonly key: Base64;
  readonly value: Base64;
  readonly headers?: readonly (readonly [name: string, value: Base64])[];
}

/** Makes a waiting job due at once, if its next time is still `due`. */
export interface RunRequest {
  readonly op: 'run';
  readonly due: number;
}

export const storedJobs: Codec<StoredJob> = {
  encode: (job) => JSON.stringify(job),
  decode: (bytes) => checkJob(JSON.parse(bytes.toString())),
};

export const storedRequests: Codec<StoredJob | RunRequest> = {
  encode: (request) => JSON.stringify(request),
  decode(bytes) {
    const request: StoredJob | RunRequest = JSON.parse(bytes.toString());
    if (!isRunRequest(request)) return checkJob(request);
    timeOf(request.due, '`due`');
    return request;
  },
};

/** A job may have any further fields, also one named `op`. */
export function isRunRequest(request: StoredJob | RunRequest): request is RunRequest {
  return (request as RunRequest).op === 'run' && !('topic' in request);
}

function checkJob(job: StoredJob): StoredJob {
  const { at, cron = '', timeZone = '', topic, key, value, headers = [] } = job;
  timeOf(at, '`at`');
  const texts = [cron, timeZone, topic, ...headers.map(([name]) => name)];
  const contents = [key, value, ...headers.map(([, content]) => content)].filter((content) => content !== null);
  if ([...texts, ...contents].some((each) => typeof each !== 'string')) throw new TypeError('the value is not a job');
  return job;
}

export function storedContents({ topic, key = null, value, headers = [] }: AnyProducerRecord): Omit<StoredJob, 'at'> {
  const encode = (bytes: AnyProducerRecord['value']) => (bytes === null ? null : Buffer.from(bytes).toString('base64'));
  const stored = { topic, key: encode(key), value: encode(value) };
  return headers.length === 0 ? stored : { ...stored, headers: headers.map(([name, bytes]) => [name, encode(bytes)]) };
}

/** The record to write when the job is due. */
export function recordOf(id: string, { at, topic, key, value, headers = [] }: StoredJob): AnyProducerRecord {
  const decode = (text: Base64) => (text === null ? null : Buffer.from(text, 'base64'));
  const added = [['moldau.job.id', id] as const, ['moldau.job.due', String(at)] as const];
  // A worker that schedules a record again may pass on the headers that identified the former job.
  const own = headers
    .filter(([name]) => !added.some(([other]) => other === name))
    .map(([name, text]) => [name, decode(text)] as const);
  return { topic, key: decode(key), value: decode(value), headers: [...own, ...added] };
}
