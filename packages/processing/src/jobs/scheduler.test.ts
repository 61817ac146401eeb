import { json, topic } from '@moldau/client';
import { expect, test } from 'vitest';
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
  return { jobs, driver, schedule, written };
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
  ['a topic of the scheduler', { at: NOW, record: { topic: 'jobs.tasks', value: '' } }],
])('an invalid job is rejected: %s', async (message, job) => {
  const { driver, schedule } = start();
  await expect(schedule('id', job)).rejects.toThrow(message);
  expect(driver.read('jobs.requests')).toEqual([]);
});
