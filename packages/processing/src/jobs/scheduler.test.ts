import { json, topic } from '@moldau/client';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { type ScheduledJob, scheduler, testDriver } from '../index.ts';
import { nextCronTime } from './cron.ts';

const NOW = Date.UTC(2026, 0);
const HOUR = 3_600_000;
const mail = topic('mail', { value: json<string>() });

function start() {
  const jobs = scheduler('jobs');
  const driver = testDriver(jobs, { now: NOW, partitions: 2 });
  const schedule = (id: string, when: Partial<ScheduledJob>, value = id) =>
    jobs.schedule(driver.producer, { id, record: { topic: mail, value }, ...when } as ScheduledJob);
  const written = () => driver.read(mail).map(({ value, timestamp }) => `${value} ${(timestamp - NOW) / HOUR}`);
  const run = (id: string, due: unknown) =>
    driver.producer.send({ topic: 'jobs.requests', key: id, value: JSON.stringify({ op: 'run', due }) });
  return { jobs, driver, schedule, written, run };
}

test('a job is written once when it is due, unless it is replaced or canceled', async () => {
  const { jobs, driver, schedule, written } = start();
  for (const id of ['kept', 'replaced', 'canceled']) await schedule(id, { delayMs: HOUR });
  await schedule('replaced', { at: new Date(NOW + 2 * HOUR) }, 'new');
  await schedule('past', { at: NOW - HOUR });
  await jobs.cancel(driver.producer, 'canceled');
  await driver.restart();
  await driver.advanceTime(5 * HOUR);
  await driver.restart();
  expect(written()).toEqual(['past 0', 'kept 1', 'new 2']);
  const last = driver.read(mail)[2]!;
  expect([last.header('moldau.job.id'), last.header('moldau.job.due')]).toEqual(['replaced', `${NOW + 2 * HOUR}`]);
});

test('a repeating job runs once after downtime', async () => {
  const { driver, schedule, written } = start();
  await schedule('hourly', { cron: '0 * * * *' });
  await driver.advanceTime(2 * HOUR);
  await driver.restart({ downtimeMs: 5.5 * HOUR });
  await schedule('hourly', { cron: '0 * * * *' }, 'again');
  await driver.advanceTime(HOUR);
  expect(written()).toEqual(['hourly 1', 'hourly 2', 'hourly 7.5', 'again 8']);
});

test('a request to run a job applies only while the job has that time', async () => {
  const { jobs, driver, schedule, written, run } = start();
  for (const id of ['run', 'moved', 'canceled']) await schedule(id, { delayMs: HOUR });
  await schedule('moved', { delayMs: 2 * HOUR });
  await jobs.cancel(driver.producer, 'canceled');
  for (const id of ['run', 'run', 'moved', 'canceled', 'unknown']) await run(id, NOW + HOUR);
  await driver.advanceTime(3 * HOUR);
  expect(written()).toEqual(['run 0', 'moved 2']);
  expect(driver.read('jobs.failed')).toEqual([]);
});

test('a repeating job that is run by hand keeps its schedule', async () => {
  const { driver, schedule, written, run } = start();
  await schedule('hourly', { cron: '0 * * * *' });
  await driver.advanceTime(HOUR / 2);
  await run('hourly', NOW + HOUR);
  await driver.restart();
  await driver.advanceTime(1.5 * HOUR);
  expect(written()).toEqual(['hourly 0.5', 'hourly 1', 'hourly 2']);
  expect(new Set(driver.read(mail).map((record) => record.header('moldau.job.due'))).size).toBe(3);
});

describe.each([{ delayMs: HOUR }, { cron: '0 * * * *' }])('the job %j is written once', (when) => {
  test.each([-1000, -1, 0, 1])('if it is run by hand %d ms after it is due', async (ms) => {
    const { driver, schedule, written, run } = start();
    await schedule('id', when);
    await driver.advanceTime(HOUR + ms);
    await run('id', NOW + HOUR);
    await driver.advanceTime(HOUR / 2);
    expect(written()).toEqual(['id 1']);
  });

  test('if an earlier request to run it arrives after it is written', async () => {
    const { driver, schedule, written } = start();
    await schedule('id', when);
    await driver.advanceTime(HOUR);
    const value = JSON.stringify({ op: 'run', due: NOW + HOUR });
    await driver.producer.send({ topic: 'jobs.requests', key: 'id', value, timestamp: NOW });
    await driver.advanceTime(HOUR / 2);
    expect(written()).toEqual(['id 1']);
  });
});

test('a job replaces the headers of the job from which it was scheduled', async () => {
  const { driver, schedule } = start();
  const headers = [['moldau.job.id', 'former'] as const, ['moldau.job.due', '1'] as const];
  await schedule('next', { delayMs: HOUR, record: { topic: mail, value: 'again', headers } });
  await driver.advanceTime(HOUR);
  expect(driver.read(mail)[0]!.headers.map(([, value]) => String(value))).toEqual(['next', `${NOW + HOUR}`]);
});

test('a request to run a job without its time is a dead letter', async () => {
  const { driver, schedule, written, run } = start();
  await schedule('id', { delayMs: HOUR });
  await run('id', undefined);
  await driver.advanceTime(HOUR);
  expect([written(), driver.read('jobs.failed').length]).toEqual([['id 1'], 1]);
});

test.each([
  ['a skipped time', '30 2 * * *', 'Europe/Prague', ['03-28T01:30', '03-29T01:00', '03-30T00:30']],
  ['several skipped times', '*/30 * * * *', 'Europe/Prague', ['03-29T00:30', '03-29T01:00', '03-29T01:30']],
  ['a repeated time', '30 2 * * *', 'Europe/Prague', ['10-24T00:30', '10-25T00:30', '10-26T01:30']],
  ['a start in the repeated hour', '30 1 * * *', 'America/New_York', ['11-01T06:10', '11-02T06:30']],
  ['a change of half an hour', '15 2 * * *', 'Australia/Lord_Howe', ['10-02T15:45', '10-03T15:30', '10-04T15:15']],
  ['weekdays', '0 9 * * MON-FRI', 'Asia/Kathmandu', ['01-02T03:15', '01-05T03:15']],
])('cron handles %s', (_, cron, zone, expected) => {
  const next = expected.slice(0, -1).map((time) => new Date(nextCronTime(cron, zone, Date.parse(`2026-${time}Z`))!));
  expect(next.map((date) => date.toISOString().slice(5, 16))).toEqual(expected.slice(1));
});

test.each<[string, Partial<ScheduledJob>]>([
  ['exactly one of', {}],
  ['exactly one of', { at: NOW, delayMs: 1 }],
  ['"61 * * * *" is invalid', { cron: '61 * * * *' }],
  ['is invalid', { cron: '2027-01-01T00:00:00' }],
  ['matches no future time', { cron: '0 0 30 2 *' }],
  ['"Europe/Praha" is unknown', { cron: '* * * * *', timeZone: 'Europe/Praha' }],
  ['delayMs=-1', { delayMs: -1 }],
  ['in the year 1970', { at: NOW / 1000 }],
  ['it is NaN', { at: new Date('tomorrow') }],
  ['the `id` of a job', { at: NOW, id: '' }],
  ['Amazon EventBridge', { cron: '0 12 * * ? *' }],
  ['Amazon EventBridge', { cron: '0 12 ? * MON-FRI *' }],
  ['Amazon EventBridge', { cron: ' 0/5  8 1 * ? 2030' }],
  ['only for the day or the weekday', { cron: '? 12 * * *' }],
  ['Sunday is 1 in Quartz', { cron: '0 0 12 ? * 2-6' }],
  ['Sunday is 1 in Quartz', { cron: '0 0 12 ? * 6#3 *' }],
  ['Sunday is 1 in Quartz', { cron: '0 0 12 ? * MON,6L' }],
  ['"BST" is an abbreviation', { cron: '0 9 * * *', timeZone: 'BST' }],
  ['"ist" is an abbreviation', { cron: '0 9 * * *', timeZone: 'ist' }],
  ['use `delayMs`', { at: HOUR }],
  ['use `delayMs`', { at: new Date(365 * 24 * HOUR) }],
  ['use `at`', { delayMs: NOW + HOUR }],
  ['did you mean timeZone?', { cron: '0 9 * * *', tz: 'UTC' } as object],
  ['did you mean cron?', { pattern: '0 9 * * *' } as object],
  ['did you mean record', { at: NOW, data: {} } as object],
  ['may contain only letters', { at: NOW, record: { topic: 'emails:welcome', value: '' } }],
  ['the limit is 249', { at: NOW, record: { topic: 'x'.repeat(250), value: '' } }],
  ['a topic of the scheduler', { at: NOW, record: { topic: 'jobs.tasks', value: '' } }],
])('an invalid job is rejected: %s', async (message, job) => {
  const { driver, schedule } = start();
  await expect(schedule('id', job)).rejects.toThrow(message);
  expect(driver.read('jobs.requests')).toEqual([]);
});

test.each<[Partial<ScheduledJob>, number]>([
  [{ cron: '0/15 * * * *' }, 0.25],
  [{ cron: '0 30/10 2 1/1 * ? *' }, 2.5],
  [{ cron: '0 0 12 * * ?' }, 12],
  [{ cron: '0 12 ? * 4' }, 12],
  [{ cron: '0 0 12 * * 4' }, 12],
  [{ cron: '0 0 12 ? * THU#1' }, 12],
  [{ cron: '0 0 12 ? * 0-4' }, 12],
  [{ cron: '0 0 12 ? * 1-7' }, 12],
  [{ cron: '@hourly' }, 1],
  ...Object.entries({ utc: 9, GMT: 9, CET: 8, EST: 14, PRC: 1, GB: 9, 'US/Pacific': 17, '+02:00': 7 }).map(
    ([timeZone, hours]): [Partial<ScheduledJob>, number] => [{ cron: '0 9 * * *', timeZone }, hours],
  ),
  [{ at: 0 }, 0],
  [{ at: Date.UTC(1985, 0) }, 0],
])('the job %j is first due after %d hours', async (job, hours) => {
  const { driver, schedule, written } = start();
  await schedule('id', job);
  await driver.advanceTime(hours * HOUR);
  expect(written()).toEqual([`id ${hours}`]);
});

test('a stored job keeps running with a schedule that is now rejected', async () => {
  const { driver, written } = start();
  const job = { at: NOW, cron: '0 30 * * ? *', timeZone: 'BST', topic: 'mail', key: null, value: btoa('"old"') };
  await driver.producer.send({ topic: 'jobs.requests', key: 'old', value: JSON.stringify(job) });
  await driver.restart();
  await driver.advanceTime(2 * HOUR);
  expect(written()).toEqual(['old 0', 'old 0.5', 'old 1.5']);
});

test("the driver's clock may start near 0, but not at a time in another unit", async () => {
  const jobs = scheduler('jobs');
  for (const now of [Date.now() / 1000, new Date(Date.now() / 1000), Date.now() * 1000])
    expect(() => testDriver(jobs, { now })).toThrow(/the `now` of testDriver.* are in the year/);
  expect(testDriver(jobs, { now: 1_000_000 }).now).toBe(1_000_000);
  const driver = testDriver(jobs, { now: 0 });
  await jobs.schedule(driver.producer, { id: 'at', at: HOUR, record: { topic: mail, value: '' } });
  await jobs.schedule(driver.producer, { id: 'delay', delayMs: HOUR, record: { topic: mail, value: '' } });
  await driver.advanceTime(HOUR);
  expect(driver.read(mail).map(({ timestamp }) => timestamp)).toEqual([HOUR, HOUR]);
});

test('the schedules of a time zone share its formatter, which needs much memory', () => {
  const created = vi.spyOn(Intl, 'DateTimeFormat');
  onTestFinished(() => created.mockRestore());
  for (let minute = 0; minute < 60; minute++)
    expect(nextCronTime(`${minute} 12 * * *`, 'Africa/Lagos', NOW)).toBe(NOW + 11 * HOUR + minute * 60_000);
  expect(created).toHaveBeenCalledTimes(1);
});
