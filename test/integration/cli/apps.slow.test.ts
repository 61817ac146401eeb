// `moldau apps` and `doctor` show what applications report, as far as the user's permissions allow.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { topic } from '@moldau/client';
import { runSink } from '@moldau/connectors';
import type { DescribedApplication } from '@moldau/operations';
import { scheduler, topology } from '@moldau/processing';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { NumberSink, start } from '../../kit/connectors/runners.ts';
import { HttpClient } from '../../kit/http-client.ts';
import { PASSWORD, PLAIN, SECURED, userOf } from '../../kit/plain-users.ts';
import { moldau, type Result } from '../../kit/programs/moldau.ts';
import { codecs } from '../../kit/stopped-applications.ts';
import { until } from '../../kit/until.ts';

const cluster = await startCluster({ brokers: 1, settings: SECURED });
const client = await userOf(cluster, 'root');
const folder = mkdtempSync(join(tmpdir(), 'moldau-apps-'));
const [input, output] = [topic('in', codecs), topic('out', codecs)];
beforeAll(async () => {
  await client.admin.createTopics([input, output].map((each) => ({ ...each, partitions: 1 })));
  await client.producer().send({ topic: input, key: 'k', value: 1 });
  await run('acls grant operator --to User:viewer');
});
afterAll(async () => {
  await cluster.stop();
  rmSync(folder, { recursive: true });
});

function run(line: string, user = 'root'): Promise<Result> {
  const file = join(folder, `${user}.properties`);
  const jaas = `sasl.jaas.config=${PLAIN} username="${user}" password="${PASSWORD}";`;
  writeFileSync(file, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n${jaas}\n`);
  return moldau([...line.split(' '), '--config', file], '', cluster.bootstrap);
}

function reaches(name: string, state: string, user = 'root'): Promise<DescribedApplication> {
  return until(`${name} is ${state}`, async () => {
    const described = JSON.parse((await run(`apps describe ${name} --json`, user)).stdout);
    expect(described.state).toBe(state);
    return described;
  });
}

test('a sink without the permission to report runs as before, and one with the template reports', async () => {
  const nothingFound = { code: 1, stdout: '', stderr: expect.stringContaining('found no application') };
  expect(await run('apps list --check')).toEqual(nothingFound);
  await run('acls grant reader --to User:worker --topic in --group store');
  const logger = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  await using worker = await userOf(cluster, 'worker', { logger });
  const sink = new NumberSink();
  const store = () => start((options) => runSink(worker, 'store', ['in'], sink, options));
  await using denied = store();
  await denied.until(() => sink.offsets[0] === 1 && logger.warn.mock.calls.length > 0);
  await denied.stop();
  expect(logger.warn.mock.calls.map(String)).toEqual([expect.stringContaining('store.moldau-status, and tries again')]);
  expect((await run('apps describe store')).stderr).toContain("there is no application 'store'");

  await run('acls grant sink --to User:worker --topic in --group store');
  await using allowed = store();
  await reaches('store', 'running');
  for (const [options, user] of [
    ['', 'root'],
    ['', 'viewer'],
    [' --protocol kafka', 'root'],
  ]) {
    const { code, stdout } = await run(`apps list --check${options}`, user);
    expect(`${code} ${stdout}`).toMatch(
      /^0 application +kind +state +members +lag +cause\nstore +sink +running +1 +0\n$/,
    );
  }
  expect(await run('apps list', 'app')).toEqual({ code: 0, stdout: '', stderr: '' });
  expect(await run('apps list --check', 'app')).toEqual(nothingFound);
  expect((await run('groups reset-offsets store --all-topics --to-earliest')).stderr).toContain("the sink 'store'");
  await allowed.stop();
  await reaches('store', 'stopped');
  expect(await run('apps list --check')).toMatchObject({
    code: 1,
    stderr: 'moldau: 1 of 1 application is not running\n',
  });
  expect((await run('apps list')).code).toBe(0);
  expect(await run('apps forget store', 'worker')).toMatchObject({ code: 1, stdout: '' });
  expect(await run('apps forget store', 'viewer')).toMatchObject({ code: 0, stdout: 'deleted store.moldau-status\n' });
  expect((await run('apps forget store')).code).toBe(2);
  expect((await run('apps list --json')).stdout).toBe('{"applications":[]}\n');
});

test('a status topic that an operator has created is no application before one has run', async () => {
  await run('topics create early.moldau-status --partitions 2');
  for (const user of ['root', 'viewer'])
    expect((await run('apps list --json', user)).stdout).toBe('{"applications":[]}\n');
  expect((await run('apps forget early')).code).toBe(0);
});

test("a failure is shown as text, and neither to a user without Read nor in doctor's bundle", async () => {
  const before = await run('doctor');
  const app = topology('broken');
  const fail = (): number => {
    throw new Error('secret \x1b[2J<b>\nline');
  };
  app.stream(input).map(fail).to(output);
  await expect(app.run(client)).rejects.toThrow('secret');
  await reaches('broken', 'failed');
  for (const command of ['apps list', 'apps describe broken']) {
    const { stdout } = await run(command);
    expect(stdout).toContain('secret \\x1b[2J<b>\\x0aline');
    expect(stdout).not.toContain('\x1b');
    for (const format of ['', ' --json']) {
      const { stdout: shown } = await run(command + format, 'viewer');
      expect([shown.includes('stopped'), shown.includes('secret')]).toEqual([true, false]);
    }
  }
  const bundle = join(folder, 'bundle.tar.gz');
  const { code, stdout } = await run(`doctor --bundle ${bundle}`);
  expect(stdout).toContain("warning: topology 'broken' has the state failed: run moldau apps describe broken\n");
  expect(code).toBe(before.code);
  expect(gunzipSync(readFileSync(bundle)).toString()).not.toContain('secret \\x1b');
});

test('a scheduler counts the jobs in its state file and those that have changed since', async () => {
  const jobs = scheduler('mail');
  await jobs.createTopics(client);
  const [producer, at] = [client.producer(), Date.UTC(2100, 0)];
  const schedule = (id: string) => jobs.schedule(producer, { id, at, record: { topic: 'out', value: id } });
  const serve = () => start(({ signal }) => jobs.run(client, { stateDir: folder, signal }));
  for (const id of 'abc') await schedule(id);
  await using first = serve();
  await first.until(() => jobs.status().processed === 3);
  await first.stop();
  for (const id of 'cde') await schedule(id);
  await jobs.cancel(producer, 'a');
  await using second = serve();
  await second.until(async () => (await reaches('mail', 'running')).counts?.processed === 4);
  const { stdout } = await run('apps describe mail');
  expect(stdout).toMatch(
    /^scheduler mail: running\n1 member, lag 0, last report at .*\n.*\n4 waiting jobs, the first for 2100-01-01T00:00:00Z\n/,
  );
  expect(stdout).toMatch(/\n1 +process 'waiting' +0 /);
});

test('neither the command nor a node collects more than some megabytes of reports', async () => {
  await using _sink = start((options) => runSink(client, 'flooded', ['in'], new NumberSink(), options));
  await reaches('flooded', 'running');
  const producer = client.producer({ compressionType: 'zstd' });
  const record = { topic: 'flooded.moldau-status', partition: 1, key: 'process/x', value: 'x'.repeat(200_000) };
  for (let count = 0; count < 50; count++) await producer.send(record);
  const node = new HttpClient(cluster.http[0]!, { authorization: `Basic ${btoa(`root:${PASSWORD}`)}` });
  const expected = { state: 'unknown', cause: 'flooded.moldau-status is unavailable, or its records are too large' };
  expect(await node.json('GET applications/flooded')).toMatchObject(expected);
  expect(JSON.parse((await run('apps describe flooded --json')).stdout)).toMatchObject(expected);
});
