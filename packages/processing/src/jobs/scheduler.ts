import {
  type Cluster,
  topic as defineTopic,
  MoldauError,
  nullable,
  type OutgoingRecord,
  type Timestamp,
  type Topic,
  text,
} from '@moldau/client';
import { andThen, BY_KEY, encodeRecord, libraryClientOf, sizeOf, validateRecord } from '@moldau/client/internal';
import { checkOptions, invalidConfig, mistakenTime, topicNameError } from '@moldau/core';
import { DURATION_MS_MAX, REAL_TIMES_FROM } from '../operators/per-key.ts';
import { checkIntegers, checkTexts } from '../runtime/argument-checks.ts';
import { ensureTopics, PURGED } from '../runtime/internal-topics.ts';
import type { OpenStateDirectory } from '../state/state-file.ts';
import { TASKS_MAX } from '../task/layout.ts';
import { timeOf } from '../topology/check-arguments.ts';
import { inputStep } from '../topology/input-step.ts';
import type { Item } from '../topology/item.ts';
import type { Plan } from '../topology/plan.ts';
import { streamOf } from '../topology/stream.ts';
import { planOf, Topology } from '../topology.ts';
import { checkCronDialect, checkTimeZone } from './check-schedule.ts';
import { nextCronTime } from './cron.ts';
import {
  isRunRequest,
  type RunRequest,
  recordOf,
  type StoredJob,
  storedContents,
  storedJobs,
  storedRequests,
} from './stored-job.ts';

const WRITING = 'writing a job';
/** A job that is due this soon after a request to run it is left to its timer, so a repeating one is not written twice. */
const IMMINENT_MS = 1000;

/**
 * Options for {@link scheduler}. They apply when its topics are created. If you create `NAME.requests` yourself, give
 * it `retention.ms=-1`.
 */
export interface SchedulerOptions {
  /** The number of tasks. Defaults to the cluster's `num.partitions`. */
  readonly partitions?: number | undefined;
  /** Defaults to the cluster's `default.replication.factor`. */
  readonly replicationFactor?: number | undefined;
}

/**
 * A record to write later. It has exactly one of `at`, `delayMs` and `cron`.
 *
 * In `cron`, Sunday is 0 or 7, and `0/15` means every 15 from 0. A year as the sixth field and Quartz's numeric
 * weekdays are rejected. A job that is scheduled again with the same `cron` and `timeZone` keeps its next time, and a
 * repeating job keeps its schedule after a failure. A repetition does not wait until the previous one is handled.
 *
 * When the clocks change, a skipped local time runs at the end of the gap, and a repeated one runs only the first time.
 *
 * The record is encoded when it is scheduled, so it keeps the schema of that time.
 */
export interface ScheduledJob<To extends Topic = Topic> {
  /**
   * Identifies the job. It replaces a waiting job with the same id. The id of a finished job is forgotten, so
   * scheduling it again writes it again.
   */
  readonly id: string;
  /** The topic, key, value and headers to write. */
  readonly record: OutgoingRecord<To> & { readonly partition?: undefined; readonly timestamp?: undefined };
  /** When the job is due. A time in the past means now. */
  readonly at?: number | Date | undefined;
  /** The time from now until the job is due. */
  readonly delayMs?: number | undefined;
  /** Repeats the job: minute, hour, day, month and weekday, optionally after a field for the second. */
  readonly cron?: string | undefined;
  /**
   * The IANA time zone of `cron`. Defaults to `UTC`. `EST` and `MST` have no daylight saving time, and `Etc/GMT+5` is
   * five hours behind UTC.
   */
  readonly timeZone?: string | undefined;
}

/** A producer, a transaction, or the `producer` of a test driver. */
export interface JobSender {
  /** Sends a record. */
  send(record: OutgoingRecord<never>): unknown;
  /** Replaces the system's clock. */
  readonly now?: () => number;
}

/**
 * A topology that writes each scheduled record once, when it is due. Create one with {@link scheduler}. Any process can
 * schedule jobs, and at least one must call `run`, whose `deadLetterTopic` defaults to `NAME.failed`.
 *
 * Jobs are due by the clock of the scheduler's process. After downtime, it applies the waiting requests before it
 * writes overdue jobs. Only the controller can confirm that a target topic is missing, so while it is unreachable, such
 * a job delays the later ones.
 */
export class Scheduler extends Topology {
  readonly #requests: string;
  readonly #now: () => number;

  /** @internal Applications call {@link scheduler} instead. */
  constructor(name: string, options: SchedulerOptions, openDirectory: OpenStateDirectory, now: () => number) {
    super(name, openDirectory);
    checkOptions(options, { partitions: 'number', replicationFactor: 'number' });
    const { partitions = 1, replicationFactor = 1 } = options;
    checkIntegers({ partitions, replicationFactor }, 1, 'scheduler()');
    if (partitions > TASKS_MAX)
      throw invalidConfig(`scheduler() with partitions=${partitions}`, `use at most ${TASKS_MAX}`);
    this.#requests = `${name}.requests`;
    this.#now = now;
    const plan = planOf(this)!;
    plan.created.push({ ...options, name: this.#requests, configs: PURGED });
    plan.deadLetterTopic = `${name}.failed`;
    plan.created.push({ ...options, name: plan.deadLetterTopic, configs: { 'cleanup.policy': 'delete' } });
    addSteps(plan, this.#requests);
  }

  /**
   * Schedules a job, or replaces the waiting one with its id. With a producer it resolves when the job is durable.
   *
   * @throws INVALID_CONFIG for an invalid time, cron expression, time zone or topic name, and the errors of `producer.send`.
   */
  async schedule<To extends Topic = never>(sender: JobSender, job: ScheduledJob<To>): Promise<void> {
    checkOptions(job, { id: true, record: true, at: true, delayMs: 'number', cron: true, timeZone: true });
    if (job.record === undefined) throw invalidConfig('a job without a `record`', 'write record: { topic, value }');
    checkOptions(job.record as object, { topic: true, key: true, value: true, headers: true });
    const { id, cron, timeZone } = job;
    const now = (sender?.now ?? this.#now)() as Timestamp;
    const at = firstTime(job as ScheduledJob, now);
    await andThen(encodeRecord(job.record as OutgoingRecord, undefined), (record) => {
      const invalid = validateRecord(record, sizeOf(record), now, now);
      if (invalid !== undefined) throw invalid;
      const nameError = topicNameError(record.topic);
      if (nameError !== undefined) throw invalidConfig(`a job for ${JSON.stringify(record.topic)}`, nameError);
      checkTarget(planOf(this)!, this.#requests, record.topic);
      return this.#send(sender, id, { at, cron, timeZone, ...storedContents(record) });
    });
  }

  /** Cancels the job with this id, if one is waiting. A job that becomes due within a second may still be written. */
  async cancel(sender: JobSender, id: string): Promise<void> {
    await this.#send(sender, id, null);
  }

  /** Creates `NAME.requests` and the dead-letter topic `NAME.failed`, unless they exist. `run` does that too. */
  async createTopics(client: Cluster): Promise<void> {
    await ensureTopics(libraryClientOf(client, 'createTopics()'), planOf(this)!.created, new AbortController().signal);
  }

  async #send(sender: JobSender, id: string, job: StoredJob | null): Promise<void> {
    checkTexts({ id: id ?? null }, 'a job');
    if (typeof sender?.send !== 'function')
      throw invalidConfig('the first argument cannot send a job', 'pass client.producer() or a transaction');
    const request = { topic: this.#requests, key: id, value: job && JSON.stringify(job), [BY_KEY]: true };
    try {
      await sender.send(request);
    } catch (cause) {
      if (!(cause instanceof MoldauError) || cause.error !== 'UNKNOWN_TOPIC_OR_PARTITION') throw cause;
      throw new MoldauError(cause.error, this.#requests, { hint: "call the scheduler's createTopics(client) first" });
    }
  }
}

function firstTime({ at, delayMs, cron, timeZone }: ScheduledJob, now: number): number {
  if ([at, delayMs, cron].filter((given) => given !== undefined).length !== 1)
    throw invalidConfig('the time of a job', 'pass exactly one of `at`, `delayMs` and `cron`');
  checkTexts({ cron, timeZone }, 'a job');
  if (cron !== undefined) {
    checkCronDialect(cron);
    checkTimeZone(timeZone ?? 'UTC');
    const next = nextCronTime(cron, timeZone ?? 'UTC', now);
    if (next !== undefined) return next;
    throw invalidConfig(
      `the cron expression ${JSON.stringify(cron)} matches no future time`,
      'check its day and month',
    );
  }
  if (timeZone !== undefined) throw invalidConfig('a job with `timeZone` but no `cron`', 'remove the time zone');
  // The clock of a test may start near 0, where times and durations look alike.
  const isRealClock = now > 2 * DURATION_MS_MAX;
  if (delayMs !== undefined) {
    checkIntegers({ delayMs: typeof delayMs === 'number' ? Math.ceil(delayMs) : delayMs }, 0, 'a job');
    if (isRealClock && Math.abs(delayMs - now) < DURATION_MS_MAX)
      throw invalidConfig(`a job with delayMs=${delayMs}, which is decades`, 'use `at` for a time');
    return now + Math.ceil(delayMs);
  }
  try {
    const time = Math.ceil(timeOf(at, 'it'));
    const mistake = mistakenTime(time, now);
    if (mistake !== undefined) throw new RangeError(mistake);
    if (isRealClock && time > 0 && time < DURATION_MS_MAX)
      throw new RangeError(
        `${time} ms are in the year ${new Date(time).getUTCFullYear()}; use \`delayMs\` for a duration`,
      );
    return time;
  } catch (error) {
    throw invalidConfig('the `at` of a job', (error as Error).message);
  }
}

function checkTarget(plan: Plan, requests: string, topic: string): void {
  if (topic === requests || plan.isInternal(topic))
    throw invalidConfig(`a job for ${topic}, which is a topic of the scheduler`, 'name another topic');
}

/** The clock of a request's producer may be wrong. Event time only orders a task's requests, and dates a run by hand. */
function addSteps(plan: Plan, requests: string): void {
  const input = inputStep('stream', defineTopic(requests, { key: text, value: nullable(storedRequests) }), {
    time: (_, { timestamp }) => (timestamp >= REAL_TIMES_FROM && timestamp < Date.UTC(5000, 0) ? timestamp : 0),
  });
  streamOf<string, StoredJob | RunRequest | null>(plan, plan.add({ ...input, isPurged: true })).process('waiting', {
    state: storedJobs,
    clock: 'wall',
    handle(job, { state, time, timerAt, headers }) {
      if (job === null) return { state: null };
      // The timer writes the job, so that a dead letter holds the job and not this request.
      if (isRunRequest(job)) return timerAt === job.due && time < job.due - IMMINENT_MS ? { timerAt: time } : {};
      checkTarget(plan, requests, job.topic);
      // A redriven letter stands for one write. Its id may have been canceled or scheduled again since.
      if (headers.some(([name, step]) => name === 'x-step' && String(step) === WRITING)) return { output: [job] };
      if (job.cron === undefined) return { state: job, timerAt: time > 0 && job.at < DURATION_MS_MAX ? 0 : job.at };
      nextCronTime(job.cron, job.timeZone ?? 'UTC', job.at - 1); // Throws if another client has sent an invalid one.
      // Applications register their repeating jobs at each start. That must neither skip nor repeat a time.
      const isSame = job.cron === state?.cron && job.timeZone === state.timeZone;
      return { state: job, timerAt: (isSame ? timerAt : undefined) ?? job.at };
    },
    onTimer({ state: job, time, timerAt }) {
      const output = [{ ...job, at: timerAt! }];
      const next = job.cron === undefined ? undefined : nextCronTime(job.cron, job.timeZone ?? 'UTC', time);
      return next === undefined ? { state: null, output } : { timerAt: next, output };
    },
  });
  const toRecord = ({ key, value }: Item) => recordOf(key as string, value as StoredJob);
  // The stored job has the time for which it was scheduled, but a redrive must repeat the time of this run.
  const toLetter = ({ origin, value }: Item) => ({ ...origin, value: Buffer.from(JSON.stringify(value)) });
  plan.add({ kind: 'sink', label: WRITING, parents: plan.steps.slice(-1), topic: undefined, toRecord, toLetter });
}
