import type { ConsumerRecord } from '@moldau/client';
import { partitionOfKey } from '@moldau/client/internal';
import { expect, test } from 'vitest';
import { recordLine } from '../records/json-record.ts';
import { JobIndex, type JobLog, type JobQuery } from './job-index.ts';
import { pushChange, unwrapJob, waitingJob } from './job-record.ts';

const PARTITIONS = 2;

/** A changelog in memory, which delivers ten records at a time. */
class Changelog implements JobLog {
  readonly scheduler = 'jobs';
  readonly partitions = PARTITIONS;
  readonly records: ConsumerRecord[][] = Array.from({ length: PARTITIONS }, () => []);
  readonly admin = {
    listOffsets: async (queries: { partition: number }[]) =>
      queries.map(({ partition }) => ({ partition, offset: this.records[partition]!.length })),
  } as unknown as JobLog['admin'];
  readonly staleness = { clock: { now: () => this.now }, afterMs: 100 } as NonNullable<JobLog['staleness']>;
  now = 0;
  recordsRead = 0;
  failsAt = Number.POSITIVE_INFINITY;

  append(id: string, due: number | undefined, value: object | null = {}): void {
    const partition = partitionOfKey(id, PARTITIONS);
    const job = value && Buffer.from(JSON.stringify({ at: 1, topic: 'mail', key: null, value: btoa(id), ...value }));
    const headers = due === undefined ? [] : [['moldau.timer', Buffer.from(String(due))]];
    const log = this.records[partition]!;
    log.push({ partition, offset: log.length, key: Buffer.from(id), value: job, headers } as never);
  }

  async *changes(ranges: Parameters<JobLog['changes']>[0]) {
    for (const { partition, from, to } of ranges)
      for (let at = from; at < to; at += 10) {
        if (this.recordsRead >= this.failsAt) throw new Error('the leader is unreachable');
        const [changes, next] = [[], Math.min(at + 10, to)];
        for (const record of this.records[partition]!.slice(at, next)) pushChange(changes, record);
        this.recordsRead += next - at;
        yield { partition, changes, next };
      }
  }

  async jobsAt(partition: number, offsets: readonly number[]) {
    const jobs = offsets.map((offset) => unwrapJob(this.records[partition]![offset]!));
    return jobs.map((job) => waitingJob(job, recordLine(job.record)));
  }
}

async function allJobs(index: JobIndex, log: JobLog, query: Partial<JobQuery> = {}) {
  const jobs = [];
  for (let after: string | null | undefined; after !== null;) {
    const page = await index.list(log, { limit: 700, now: 0, after, ...query });
    expect(page.skipped).toBe(jobs.length);
    jobs.push(...page.jobs);
    after = page.next;
  }
  return jobs;
}

test('the pages have each waiting job once, by its next time, while jobs come and go', async () => {
  const [log, index, expected] = [new Changelog(), new JobIndex(), new Map<string, number>()];
  for (let round = 0, step = 0; round < 4; round++) {
    for (let left = 6000; left > 0; left--, step++) {
      const [id, due] = [`job-${(step * 7919) % (3001 + 2000 * round)}`, (step * 31) % 50];
      const isRemoved = step % 3 === round;
      log.append(id, due, isRemoved ? null : {});
      if (isRemoved) expected.delete(id);
      else expected.set(id, due);
    }
    const jobs = await allJobs(index, log);
    expect(new Map(jobs.map(({ id, due }) => [id, due]))).toEqual(expected);
    expect(jobs.map(({ due }) => due)).toEqual([...expected.values()].sort((one, other) => one - other));
    expect([index.size, log.recordsRead]).toEqual([expected.size, step]);
  }
});

test('a failed read shows nothing, and the next one continues it', async () => {
  const [log, index] = [new Changelog(), new JobIndex()];
  for (const value of [{}, null]) for (let number = 0; number < 100; number++) log.append(`job-${number}`, 5, value);
  log.failsAt = 30;
  await expect(allJobs(index, log)).rejects.toThrow('unreachable');
  await expect(index.get(log, 'job-0')).rejects.toThrow('unreachable');
  log.failsAt = Number.POSITIVE_INFINITY;
  expect(await Promise.all([allJobs(index, log), allJobs(index, log)])).toEqual([[], []]);
  expect(log.recordsRead).toBe(200);
});

test('a truncated partition is read again', async () => {
  const [log, index] = [new Changelog(), new JobIndex()];
  for (const due of [1, 2]) log.append('id', due);
  expect((await index.get(log, 'id')).due).toBe(2);
  log.records[partitionOfKey('id', PARTITIONS)]!.pop();
  expect((await index.get(log, 'id')).due).toBe(1);
});

test('only a partition that has not been read for too long is read again', async () => {
  const [log, index] = [new Changelog(), new JobIndex()];
  for (const id of 'abcdef') log.append(id, 1);
  await allJobs(index, log);
  for (log.now = 60; log.now < 300; log.now += 60) await index.get(log, 'a');
  expect(await allJobs(index, log)).toHaveLength(6);
  expect(log.recordsRead).toBe(6 + log.records[1 - partitionOfKey('a', PARTITIONS)]!.length);
});

const DAILY = { cron: '@daily' };
test.each<[string, string, object, [due: number, value: object | null][], number?]>([
  ['a job has ended', 'removed', {}, [[0, null]]],
  [
    'a job has ended and is scheduled again',
    'removed',
    {},
    [
      [0, null],
      [9000, {}],
    ],
  ],
  ['the timer has not fired yet', 'due', {}, [[100, {}]]],
  [
    'a job was moved before its timer is known to have fired',
    'unknown',
    {},
    [
      [100, {}],
      [9000, {}],
    ],
  ],
  [
    'a job was due and has ended',
    'removed',
    {},
    [
      [100, {}],
      [0, null],
    ],
  ],
  [
    'a repeating job was due and has its time again',
    'due',
    DAILY,
    [
      [100, DAILY],
      [5000, DAILY],
    ],
  ],
  [
    'a repeating job was due and is canceled',
    'unknown',
    DAILY,
    [
      [100, DAILY],
      [0, null],
    ],
  ],
  ['a job is left to its timer', 'due', {}, [], 4000],
  ['a repeating job is stored again', 'due', DAILY, [[5000, DAILY]]],
  ['a repeating job has passed its time', 'due', DAILY, [[9000, DAILY]]],
  ['nothing has changed', 'ignored', {}, []],
  ['a job was moved', 'ignored', {}, [[9000, {}]]],
  ['a repeating job has another schedule', 'ignored', DAILY, [[9000, { cron: '@weekly' }]]],
  ['a repeating job was canceled', 'ignored', DAILY, [[0, null]]],
  [
    'a repeating job was stored again and canceled',
    'unknown',
    DAILY,
    [
      [5000, DAILY],
      [0, null],
    ],
  ],
])('if %s, the outcome of a run is %s', async (_, outcome, value, changes, now = 200) => {
  const [log, index] = [new Changelog(), new JobIndex()];
  log.append('id', 5000, value);
  const job = await index.get(log, 'id');
  for (const other of 'abcdef') log.append(other, 0, null);
  for (const change of changes) log.append('id', ...change);
  expect(await index.outcomeOfRun(log, job, now)).toBe(outcome);
});

test('overdue jobs are counted, and a record that is no job or has no timer is listed', async () => {
  const [log, index] = [new Changelog(), new JobIndex()];
  log.append('daily', 30, { cron: '@daily' });
  log.append('once', 10, { headers: [['name', null]] });
  log.append('timerless', undefined);
  log.append('junk', 40, { value: { length: 1e9 } });
  expect(await index.list(log, { limit: 1, now: 20 })).toMatchObject({ total: 4, overdue: 1, jobs: [{ id: 'once' }] });
  expect(await index.get(log, 'daily')).toMatchObject({ due: 30, cron: '@daily', timeZone: 'UTC', value: 'daily' });
  log.append('timerless too', undefined);
  expect((await allJobs(index, log, { limit: 1 })).map(({ due, topic }) => `${due} ${topic}`)).toEqual([
    '10 mail',
    '30 mail',
    '40 null',
    'null mail',
    'null mail',
  ]);
  await expect(allJobs(index, log, { after: '1:2' })).rejects.toThrow('is not the end of a page');
});
