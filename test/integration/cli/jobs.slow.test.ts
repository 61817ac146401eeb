// `moldau jobs` and the HTTP API show and change the jobs of a real scheduler.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { partitionOfKey } from '@moldau/client/internal';
import type { JobPage } from '@moldau/operations';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { readTopic } from '../../../packages/testing/src/read-topic.ts';
import { HttpClient } from '../../kit/http-client.ts';
import { PASSWORD, PLAIN, SECURED, userOf } from '../../kit/plain-users.ts';
import { moldau, type Result } from '../../kit/programs/moldau.ts';
import { HOSTILE, HOUR_MS, startScheduler } from '../../kit/waiting-jobs.ts';

const cluster = await startCluster({ brokers: 1, settings: SECURED });
const client = await userOf(cluster, 'root');
const folder = mkdtempSync(join(tmpdir(), 'moldau-jobs-'));
afterAll(async () => {
  await cluster.stop();
  rmSync(folder, { recursive: true });
});

function jobs(words: readonly string[], user = 'root'): Promise<Result> {
  const file = join(folder, `${user}.properties`);
  const jaas = `sasl.jaas.config=${PLAIN} username="${user}" password="${PASSWORD}";`;
  writeFileSync(file, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n${jaas}\n`);
  return moldau(['jobs', ...words, '--config', file], '', cluster.bootstrap);
}

const http = (user = 'root') =>
  new HttpClient(cluster.http[0]!, { authorization: `Basic ${btoa(`${user}:${PASSWORD}`)}` });
const json = async (...words: string[]) => JSON.parse((await jobs([...words, '--json'])).stdout);
const idsOf = ({ jobs }: JobPage) => jobs.map(({ id }) => id);
const allow = (user: string, operation: string, resourceName: string) =>
  client.admin.addAcls([{ principal: `User:${user}`, operation, resourceType: 'topic', resourceName }]);

test('the command and the console list the same pages, over both protocols', async () => {
  await using scheduler = await startScheduler(client, 'paged');
  const at = Date.now() + HOUR_MS;
  const ids = Array.from({ length: 600 }, (_, index) => `job-${index}`);
  const record = { value: 'x'.repeat(2000) };
  await scheduler.schedule(ids.map((_, index) => (index * 77) % 600).map((n) => ({ id: ids[n]!, at: at + n, record })));
  await scheduler.schedule([{ id: 'job-0', at: at + 600 }]);
  const first = await json('list', 'paged', '--limit', '20');
  expect(first).toMatchObject({ total: 600, overdue: 0, skipped: 0 });
  expect(idsOf(first)).toEqual(ids.slice(1, 21));
  expect(await http().json('GET applications/paged/jobs?limit=20')).toEqual(first);
  const rest = await json('list', 'paged', '--limit', '1000', '--after', first.next, '--protocol', 'kafka');
  expect([idsOf(rest), rest.skipped, rest.next]).toEqual([[...ids.slice(21), 'job-0'], 20, null]);
  expect(idsOf(await http().json(`GET applications/paged/jobs?after=${first.next}`))).toEqual(ids.slice(21, 71));
  expect((await jobs(['list', 'paged'])).stderr).toMatch(/continue with --after \d+:\d:\d+\n/);
});

test('a job has its contents as text, and a repeating one its next time', async () => {
  await using scheduler = await startScheduler(client, 'shown');
  const record = { key: Buffer.from([0xff]), value: HOSTILE, headers: [[HOSTILE, 'é']] };
  const began = Date.now();
  await scheduler.schedule([
    { id: HOSTILE, delayMs: HOUR_MS, record },
    { id: '007', cron: '* * * * * *', timeZone: 'Europe/Prague' },
  ]);
  const job = await json('get', 'shown', HOSTILE);
  expect(job).toMatchObject({ ...record, id: HOSTILE, topic: 'shown-out', key: { base64: '/w==' }, cron: null });
  expect(await http().json(`GET applications/shown/jobs/${encodeURIComponent(`~${HOSTILE}`)}`)).toEqual(job);
  for (const { stdout } of [await jobs(['list', 'shown']), await jobs(['get', 'shown', HOSTILE])]) {
    expect(stdout).toContain('onerror=alert(1)>\\x1b[2J');
    expect(stdout).not.toContain('\x1b');
  }
  await expect.poll(async () => (await json('get', 'shown', '007')).due).toBeGreaterThan(began + 2000);
  expect((await jobs(['list', 'shown', '--limit', '1'])).stdout).toMatch(
    /^2 waiting, \d overdue\nid .*\n007 .*Z .* \* \* \* \* \* \* \(Europe\/Prague\) +shown-out +007\n$/,
  );
});

test('a long id does not widen the other rows of a list', async () => {
  await using scheduler = await startScheduler(client, 'wide');
  const ids = ['f'.repeat(64), 'x'.repeat(3000)];
  await scheduler.schedule(ids.map((id, index) => ({ id, delayMs: (index + 1) * HOUR_MS })));
  expect((await jobs(['list', 'wide'])).stdout).toMatch(/^f{64} {2,40}\d.*\nx{100}… /m);
  expect(idsOf(await json('list', 'wide'))).toEqual(ids);
});

test('the console forgets a partition whose tombstones compaction may have removed', async () => {
  const ids = ['a', 'b', 'c', 'd', 'e', 'f'];
  const [watched, canceled] = [0, 1].map((partition) => ids.find((id) => partitionOfKey(id, 2) === partition)!);
  const topic = 'compacted.waiting.changelog';
  const configs = { 'cleanup.policy': 'compact,delete', 'delete.retention.ms': '1000' };
  await client.admin.createTopic({ name: topic, partitions: 2, configs });
  const producer = client.producer();
  const store = (key: string, value: string | null) =>
    producer.send({ topic, key, value, partition: partitionOfKey(key, 2) });
  for (const id of [watched!, canceled!]) await store(id, '{}');
  expect((await http().json('GET applications/compacted/jobs')).total).toBe(2);
  await store(canceled!, null);
  await client.admin.deleteRecords([{ topic, partition: 1, offset: 2 }]);
  await sleep(600);
  await http().json(`GET applications/compacted/jobs/${watched}`);
  expect((await http().json('GET applications/compacted/jobs')).total).toBe(1);
});

test('a cancellation is only requested until the scheduler has applied it', async () => {
  {
    await using scheduler = await startScheduler(client, 'canceled');
    await scheduler.schedule(['a', 'b', 'c'].map((id, index) => ({ id, delayMs: (index + 1) * HOUR_MS })));
    expect(idsOf(await http().json('GET applications/canceled/jobs'))).toEqual(['a', 'b', 'c']);
    expect(await json('cancel', 'canceled', 'a', '--timeout', '1m')).toMatchObject({ id: 'a', state: 'removed' });
    expect(await json('cancel', 'canceled', 'typo', '--timeout', '1m')).toMatchObject({ state: 'absent' });
    await http().json('DELETE applications/canceled/jobs/b', {});
    await expect.poll(async () => idsOf(await http().json('GET applications/canceled/jobs'))).toEqual(['c']);
  }
  const late = await jobs(['cancel', 'canceled', 'a', '--timeout', '200ms']);
  expect(late).toMatchObject({ code: 0, stdout: expect.stringMatching(/^requested to cancel 'a'/) });
  expect(late.stderr).toMatch(/^warning: no job 'a' is waiting/);
  expect((await jobs(['get', 'canceled', 'a'])).code).toBe(2);
  expect((await http().send('GET applications/canceled/jobs/a')).json.error.code).toBe('NO_JOB');
});

test('the changes of an aborted or an open transaction are not shown', async () => {
  {
    await using scheduler = await startScheduler(client, 'pending');
    await scheduler.schedule([{ id: 'kept', delayMs: HOUR_MS }]);
  }
  const tombstone = { topic: 'pending.waiting.changelog', key: 'kept', value: null };
  const expectKept = async () => {
    for (const page of [await json('list', 'pending'), await http().json('GET applications/pending/jobs')])
      expect(idsOf(page)).toEqual(['kept']);
  };
  const aborted = client.producer({ transactionalId: 'pending' }).transaction(async (transaction) => {
    await transaction.send({ ...tombstone, partition: partitionOfKey('kept', 2) });
    await expectKept();
    throw new Error('given up');
  });
  await expect(aborted).rejects.toThrow('given up');
  await client.producer().send({ ...tombstone, key: 'other', partition: partitionOfKey('kept', 2) });
  await expectKept();
});

test('a user without Read sees no job, also after another user has listed them', async () => {
  await using scheduler = await startScheduler(client, 'secret');
  await scheduler.schedule([{ id: 'id', delayMs: HOUR_MS, record: { value: 'wages' } }]);
  expect((await http().json('GET applications/secret/jobs')).total).toBe(1);
  await allow('viewer', 'describe', '*');
  await allow('worker', 'write', 'secret.requests');
  for (const user of ['viewer', 'worker']) {
    for (const path of ['jobs', 'jobs/id'])
      expect((await http(user).send(`GET applications/secret/${path}`)).status).toBe(403);
    for (const words of [['list'], ['get', 'id'], ['run', 'id']]) {
      const { code, stdout, stderr } = await jobs(words.toSpliced(1, 0, 'secret'), user);
      expect([code, stdout, stderr]).toEqual([1, '', expect.stringContaining('TOPIC_AUTHORIZATION_FAILED')]);
    }
  }
  expect((await http('viewer').send('DELETE applications/secret/jobs/id', {})).status).toBe(403);
  expect((await jobs(['cancel', 'secret', 'id'], 'viewer')).code).toBe(1);
  expect((await jobs(['cancel', 'secret', 'id'], 'worker')).stdout).toMatch(/^requested /);
  await expect.poll(async () => (await http().json('GET applications/secret/jobs')).total).toBe(0);
});

test("nothing is written to a user's own topic NAME.requests", async () => {
  await client.admin.createTopic({ name: 'own.requests', partitions: 1 });
  const { code, stderr } = await jobs(['cancel', 'own', 'id']);
  expect([code, stderr]).toEqual([2, expect.stringContaining("no scheduler 'own' has run")]);
  for (const line of ['DELETE applications/own/jobs/id', 'GET applications/own/jobs'])
    expect((await http().send(line, line.startsWith('GET') ? undefined : {})).status).toBe(404);
  expect(await readTopic(client, 'own.requests')).toEqual([]);
});

test('a job is run by hand once, and only while every process supports that', async () => {
  const written = async () => (await readTopic(client, 'manual-out')).map(({ value }) => String(value));
  let yearly: { due: number };
  {
    await using scheduler = await startScheduler(client, 'manual');
    await scheduler.schedule([
      { id: 'once', delayMs: HOUR_MS },
      { id: 'yearly', cron: '@yearly' },
    ]);
    const { due } = await json('get', 'manual', 'once');
    yearly = await json('get', 'manual', 'yearly');
    const request = () => http().send('POST applications/manual/jobs/once/run', { due });
    await expect.poll(async () => (await request()).status).toBe(200);
    expect((await request()).status).toBe(200);
    await scheduler.catchUp();
    expect(await json('run', 'manual', 'yearly', '--timeout', '1m')).toMatchObject({ state: 'due' });
    await expect.poll(written).toEqual(['once', 'yearly']);
    const { jobs: left } = await json('list', 'manual');
    expect(left).toMatchObject([{ id: 'yearly', due: yearly.due }]);
    expect(left).not.toEqual([yearly]); // The console's page relies on the new offset.
  }
  const { code, stderr } = await jobs(['run', 'manual', 'yearly']);
  expect([code, stderr]).toEqual([2, expect.stringContaining('cannot run a job by hand')]);
  expect((await http().send('POST applications/manual/jobs/yearly/run', { due: yearly.due })).status).toBe(409);
  expect(await readTopic(client, 'manual.failed')).toEqual([]);
});

test('a run fails if the job was rescheduled before the scheduler read the request', async () => {
  await using scheduler = await startScheduler(client, 'moved');
  await scheduler.schedule([{ id: 'id', delayMs: HOUR_MS }]);
  await expect.poll(async () => (await http().json('GET applications/moved')).requests).toContain('run');
  const request = { topic: 'moved.requests', partition: partitionOfKey('id', 2) };
  const job = { at: Date.now() + 2 * HOUR_MS, topic: 'moved-out', key: null, value: null };
  const end = async () => (await client.admin.listOffsets([{ ...request, at: 'end' }]))[0]!.offset;
  // The open transaction holds up the scheduler until the command has sent its request.
  const { running } = await client.producer({ transactionalId: 'moved' }).transaction(async (transaction) => {
    await transaction.send({ ...request, key: 'id', value: JSON.stringify(job) });
    await expect.poll(end).toBe(2);
    const running = jobs(['run', 'moved', 'id', '--timeout', '1m', '--json']);
    await expect.poll(end).toBe(3);
    return { running };
  });
  const { code, stdout, stderr } = await running;
  expect([code, JSON.parse(stdout).state, stderr]).toEqual([1, 'ignored', expect.stringContaining('was not run')]);
  expect(await readTopic(client, 'moved-out')).toEqual([]);
  const again = await jobs(['run', 'moved', 'id', '--timeout', '1m']);
  expect(again).toMatchObject({ code: 0, stdout: expect.stringMatching(/no longer waiting|is due/) });
});

test('--decode shows a value that has a schema as JSON', async () => {
  await using other = await startCluster({ brokers: 1, schemaRegistry: true });
  const schema = JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'total', type: 'int' }] });
  await new HttpClient(new URL(other.schemaRegistryUrl).host).json('POST /subjects/any-value/versions', { schema });
  await using scheduler = await startScheduler(await other.client(), 'typed');
  await scheduler.schedule([{ id: 'id', delayMs: HOUR_MS, record: { value: Buffer.from([0, 0, 0, 0, 1, 84]) } }]);
  for (const words of ['list typed', 'get typed id']) {
    const line = `jobs ${words} --decode --schema-registry ${other.schemaRegistryUrl}`;
    expect((await moldau(line.split(' '), '', other.bootstrap)).stdout).toContain('{"total":42}');
  }
});
