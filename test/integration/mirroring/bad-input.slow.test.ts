import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { MirrorCommand } from '../../kit/mirroring/mirror-command.ts';

const folder = mkdtempSync(join(tmpdir(), 'moldau-mirror-'));
let [source, target] = [] as unknown as [TestCluster, TestCluster];
let mirror: MirrorCommand;

beforeAll(async () => {
  [source, target] = await Promise.all([startCluster({ brokers: 1 }), startCluster({ brokers: 1 })]);
  mirror = new MirrorCommand(target);
  await (await source.client()).admin.createTopics([{ name: 'orders' }, { name: 'taken' }]);
  await (await target.client()).admin.createTopic({ name: 'taken' });
});

afterAll(async () => {
  await Promise.all([source.stop(), target.stop()]);
  rmSync(folder, { recursive: true });
});

test('a mirror that cannot work is rejected in one line, and nothing is created', async () => {
  const [closed] = await freePorts(1);
  const file = join(folder, 'client.properties');
  writeFileSync(file, 'security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nusername=a\npassword=hunter2\n');
  const from = `--source ${source.bootstrap}`;
  const cases = [
    [`old --source ${target.bootstrap} --topics .*`, 'the source is this cluster itself'],
    [`old --source 127.0.0.1:${closed} --topics .*`, `cannot connect to 127.0.0.1:${closed}`],
    [`old ${from} --topics *`, "write '.*'"],
    [`old ${from} --topics orders --groups (a`, "'(a' is not a valid pattern"],
    [`old ${from} --topics ^(?!pii).*`, '; leave names out with --exclude'],
    [`old ${from} --topics taken`, 'a topic with this name exists here'],
    [`old ${from} --topics orders --replication-factor 2`, 'exceeds the 1 brokers'],
    [`old ${from} --topics orders --prefix a/b`, 'cannot begin a topic name'],
    [`a/b ${from} --topics orders`, "a mirror's name must have"],
    [`old ${from} --topics orders --source-config ${file}`, 'has no mirror.secret.file'],
  ];
  for (const [line, cause] of cases) expect(await mirror.rejected(`create ${line}`)).toContain(cause);
  for (const line of [
    'describe old',
    'alter old',
    'delete old',
    'verify old',
    'promote old --all',
    'failover old --all',
  ])
    expect(await mirror.rejected(line)).toContain("there is no mirror 'old'");
  expect(await mirror.ok('list')).toBe('no mirrors\n');
});

test('a name conflict and a pattern without a match are reported, and the other topics are copied', async () => {
  const create = `create some --source ${source.bootstrap} --topics orders,taken,web-*`;
  const { code, stderr } = await mirror.run(`${create} --wait`);
  expect(code).toBe(1);
  expect(stderr).toMatch(/^warning: taken is not copied: .*\nwarning: no topic matches 'web-\*' so far/);
  expect((await mirror.describe('some')).topics.map(({ name }) => name)).toEqual(['orders']);
  expect(await mirror.rejected(create)).toContain('exists already');
  expect(await mirror.rejected('pause some taken')).toContain("has no topic 'taken'");
  expect(await mirror.rejected(`alter some --source ${target.bootstrap}`)).toMatch(/belongs to cluster .*, not to/);
  expect((await mirror.run('failover some')).stderr).toContain('either name the topics or give --all');

  const altered = await mirror.run('alter some --max-rate 20MB/s --groups a,b');
  expect(altered).toMatchObject({ code: 0, stderr: expect.stringContaining("warning: no group matches 'a' so far") });
  const options = { topics: ['orders', 'taken', 'web-*'], exclude: ['__.*'], groups: ['a', 'b'], maxRate: 20e6 };
  expect((await mirror.describe('some')).options).toMatchObject(options);
  await mirror.ok(`create prefixed --source ${source.bootstrap} --topics taken --prefix eu. --wait`);
  expect(await mirror.ok('describe prefixed')).toMatch(/^eu\.taken +mirroring/m);
});

test('a listener name before the source is ignored, unless it promises TLS that is off', async () => {
  const file = join(folder, 'named.properties');
  writeFileSync(file, `bootstrap.servers=INTERNAL://${source.bootstrap}\n`);
  await mirror.ok(`create named --source-config ${file} --topics orders --prefix named. --start EARLIEST --wait`);
  const { admin } = await target.client();
  await admin.alterMirror('named', { bootstrapServers: [`SASL_PLAINTEXT://${source.bootstrap}`] });
  expect((await mirror.describe('named')).options).toMatchObject({ bootstrapServers: [source.bootstrap] });
  await expect(admin.alterMirror('named', { bootstrapServers: [`SASL_SSL://${source.bootstrap}`] })).rejects.toThrow(
    'SASL_SSL:// does not turn TLS on',
  );
});
