import type { Cluster } from '@moldau/client';
import { partitionOfKey } from '@moldau/client/internal';
import { type Clock, firstIndex, getOrCreate, Slots } from '@moldau/core';
import type { LogRange } from '../applications/application-lookup.ts';
import { HttpError, invalidRequest } from '../http-error.ts';
import type { JobPage, WaitingJob } from '../shapes/index.ts';
import { shellWord } from '../text/shell-word.ts';
import { CHANGE_LENGTH, hashOfId, REMOVED } from './job-record.ts';
import { JobTable } from './job-table.ts';

/** So that rebuilding or visiting one table is a short step. */
const TABLES_PER_PARTITION = 128;
/** The scheduler leaves a job that is due this soon to its timer. */
const IMMINENT_MS = 1000;

export interface JobChanges {
  readonly partition: number;
  /** As `pushChange` has appended them. */
  readonly changes: ArrayLike<number>;
  /** The first offset that has not been read. */
  readonly next: number;
}

/** Reads the committed records of a scheduler's changelog with the caller's permissions. */
export interface JobLog {
  readonly admin: Cluster['admin'];
  readonly scheduler: string;
  readonly partitions: number;
  /** It ends only when all ranges have been read, and otherwise throws. */
  changes(ranges: readonly LogRange[]): AsyncIterable<JobChanges>;
  /** Returns the jobs at these ascending offsets, except those that compaction has removed. */
  jobsAt(partition: number, offsets: readonly number[]): Promise<WaitingJob[]>;
  /** For an index that is kept: a partition that has not been read for `afterMs` may have lost tombstones. */
  readonly staleness?: { readonly clock: Pick<Clock, 'now'>; readonly afterMs: number };
  /** Lets other work run during a long computation. */
  pause?(): Promise<void> | undefined;
}

export interface JobQuery {
  readonly limit: number;
  /** The `next` of the previous page. */
  readonly after?: string | undefined;
  /** The time by which jobs count as overdue. */
  readonly now: number;
}

/** `removed` does not show whether a job that does not repeat was written or canceled. */
export type RunOutcome = 'due' | 'removed' | 'ignored' | 'unknown';

/** The place of a job in a list. */
interface Position {
  readonly due: number;
  readonly partition: number;
  readonly offset: number;
}

export function changelogOf(scheduler: string): string {
  return `${scheduler}.waiting.changelog`;
}

export function noScheduler(name: string): HttpError {
  const why = `the topic ${changelogOf(name)} does not exist`;
  return new HttpError(
    404,
    'UNKNOWN_TOPIC_OR_PARTITION',
    `no scheduler '${name}' has run`,
    why,
    'see moldau apps list',
  );
}

/**
 * Knows when each waiting job of one scheduler is due, and at which offset it is stored. Each call first reads the
 * changelog up to its end, from where the previous call stopped, because a part of it would contain canceled jobs.
 */
export class JobIndex {
  readonly #partitions = new Map<number, { next: number; readAt: number; readonly tables: readonly JobTable[] }>();
  readonly #calls = new Slots(1);

  /** The number of jobs in what has been read. */
  get size(): number {
    let size = 0;
    for (const { tables } of this.#partitions.values()) for (const table of tables) size += table.size;
    return size;
  }

  async list(log: JobLog, query: JobQuery): Promise<JobPage> {
    const after = query.after === undefined ? undefined : parsePosition(query.after);
    const { first, ...counts } = await this.#calls.run(async () => {
      await this.#extend(log, [...Array(log.partitions).keys()]);
      return await this.#select(log, query, after);
    });
    const jobs: WaitingJob[] = [];
    for (const [partition, its] of Map.groupBy(first, ({ partition }) => partition)) {
      const offsets = its.map(({ offset }) => offset).sort((one, other) => one - other);
      for (const job of await log.jobsAt(partition, offsets)) jobs.push(job);
    }
    const positionOf = (job: WaitingJob) => ({ ...job, due: job.due ?? Infinity });
    jobs.sort((one, other) => compare(positionOf(one), positionOf(other)));
    const last = first.at(-1);
    const hasMore = counts.skipped + first.length < counts.total;
    return { ...counts, jobs, next: last && hasMore ? `${last.due}:${last.partition}:${last.offset}` : null };
  }

  /** Reads only the partition of this id. Throws an HttpError with the code `NO_JOB` if no such job is waiting. */
  async get(log: JobLog, id: string): Promise<WaitingJob> {
    const [partition, hash] = [partitionOfKey(id, log.partitions), hashOfId(Buffer.from(id))];
    const offset = await this.#calls.run(async () => {
      await this.#extend(log, [partition]);
      return this.#tableOf(partition, hash).offsetOf(hash);
    });
    const [job] = offset === REMOVED ? [] : await log.jobsAt(partition, [offset]);
    if (job?.id === id) return job;
    const why = 'it was written or canceled, or the scheduler has not read it yet';
    const remedy = `see moldau jobs list ${shellWord(log.scheduler)}`;
    throw new HttpError(404, 'NO_JOB', `no job '${id}' is waiting in '${log.scheduler}'`, why, remedy);
  }

  /** Infers what a request to run a job has done. Call it with the result of `get`, once the request is applied. */
  async outcomeOfRun(log: JobLog, job: WaitingJob, now: number): Promise<RunOutcome> {
    const [place, hash] = [
      { topic: changelogOf(log.scheduler), partition: job.partition },
      hashOfId(Buffer.from(job.id)),
    ];
    // The group's offset can be visible before the changelog's transaction marker, so this is the high watermark.
    const [end] = await log.admin.listOffsets([{ ...place, at: 'end' }], { readCommitted: false });
    if (end!.error !== undefined) throw end!.error;
    // A transaction stores only a job's last state, so a repeating job that was run may appear with the same time.
    let isRewritten = false;
    const range = { ...place, from: this.#partitions.get(job.partition)!.next, to: end!.offset };
    for await (const { changes } of log.changes([range]))
      for (let at = 0; at < changes.length; at += CHANGE_LENGTH) {
        if (changes[at] !== hash) continue;
        const [due, offset] = [changes[at + 1]!, changes[at + 2]!];
        if (offset === REMOVED) return job.cron === null ? 'removed' : isRewritten ? 'unknown' : 'ignored';
        // A later request can still replace a job that is due, so the next change decides.
        if (due <= now || (due === job.due && (job.cron !== null || !isRewritten))) isRewritten = true;
        else if (await hasFired(log, job, offset)) return 'due';
        else return isRewritten ? 'unknown' : 'ignored';
      }
    return isRewritten || job.due! <= now + IMMINENT_MS ? 'due' : 'ignored';
  }

  async #extend(log: JobLog, partitions: readonly number[]): Promise<void> {
    const topic = changelogOf(log.scheduler);
    const queries = partitions.map((partition) => ({ topic, partition, at: 'end' as const }));
    const [now, afterMs] = [log.staleness?.clock.now() ?? 0, log.staleness?.afterMs ?? Infinity];
    const ends = await log.admin.listOffsets(queries, { readCommitted: true });
    const ranges = ends.flatMap(({ partition, offset: to, error }) => {
      if (error !== undefined) throw error;
      const { next = 0, readAt = now } = this.#partitions.get(partition) ?? {};
      const isTruncated = to < next;
      if (isTruncated || now - readAt > afterMs) this.#partitions.delete(partition);
      const { next: from } = getOrCreate(this.#partitions, partition, () => ({
        next: 0,
        readAt: now,
        tables: Array.from({ length: TABLES_PER_PARTITION }, () => new JobTable()),
      }));
      return from < to ? { topic, partition, from, to } : [];
    });
    for await (const { partition, changes, next } of ranges.length > 0 ? log.changes(ranges) : []) {
      for (let at = 0; at < changes.length; at += CHANGE_LENGTH)
        this.#tableOf(partition, changes[at]!).set(changes[at]!, changes[at + 1]!, changes[at + 2]!);
      this.#partitions.get(partition)!.next = next;
    }
    for (const partition of partitions) this.#partitions.get(partition)!.readAt = now;
  }

  #tableOf(partition: number, hash: number): JobTable {
    return this.#partitions.get(partition)!.tables[hash & (TABLES_PER_PARTITION - 1)]!;
  }

  /** One pass finds a page, so no sorted copy of the index has to be kept. */
  async #select(log: JobLog, { limit, now }: JobQuery, after: Position | undefined) {
    const found = { total: this.size, overdue: 0, skipped: 0, first: [] as Position[] };
    const { first } = found;
    for (const [partition, { tables }] of this.#partitions)
      for (const table of tables) {
        await log.pause?.();
        table.visitJobs((_, due, offset) => {
          const job = { due, partition, offset };
          if (due < now) found.overdue++;
          if (after !== undefined && compare(job, after) <= 0) found.skipped++;
          else if (first.length < limit || compare(job, first[limit - 1]!) < 0) insert(first, { ...job }, limit);
        });
      }
    return found;
  }
}

/** While a repeating job keeps its schedule, only its timer changes its next time. */
async function hasFired(log: JobLog, { partition, cron, timeZone }: WaitingJob, offset: number): Promise<boolean> {
  const [later] = await log.jobsAt(partition, [offset]);
  return cron !== null && later?.cron === cron && later.timeZone === timeZone;
}

function compare(one: Position, other: Position): number {
  return one.due === other.due ? one.partition - other.partition || one.offset - other.offset : one.due - other.due;
}

function insert(sorted: Position[], job: Position, limit: number): void {
  const at = firstIndex(0, sorted.length, (index) => compare(sorted[index]!, job) > 0);
  sorted.splice(at, 0, job);
  if (sorted.length > limit) sorted.pop();
}

function parsePosition(text: string): Position {
  if (!/^(?:-?\d+|Infinity):\d+:\d+$/.test(text))
    throw invalidRequest(`'${text}' is not the end of a page`, 'pass the `next` of the previous page as `after`');
  const [due, partition, offset] = text.split(':').map(Number) as [number, number, number];
  return { due, partition, offset };
}
