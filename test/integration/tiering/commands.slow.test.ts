import { once } from 'node:events';
import { globSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { s3Settings } from '../../kit/tiering/s3-settings.ts';
import { TieredCluster } from '../../kit/tiering/tiered-cluster.ts';
import { until } from '../../kit/until.ts';

const newDirectory = () => mkdtempDisposable(join(tmpdir(), 'moldau-store-'));
const settingsOf = (path: string) => ({ 'remote.log.storage.url': `file://${path}` });
const metricsOf = async ({ cluster }: TieredCluster) => (await fetch(`http://${cluster.http[0]}/metrics`)).text();

test('a cluster without a store says why a topic is not tiered', async () => {
  await using tiered = await TieredCluster.start({});
  await tiered.create();
  expect((await tiered.run('doctor')).stdout).toContain('remote.storage.enable');
  expect(await tiered.rejected('storage list')).toContain('remote.log.storage.url');
});

test('a broker without a tiered topic does not load the S3 library', async () => {
  await using server = createServer((socket) => socket.destroy());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  await using tiered = await TieredCluster.start(
    s3Settings(`http://127.0.0.1:${(server.address() as AddressInfo).port}`),
  );
  await tiered.ok('topics create web');
  await tiered.write(['a']);
  expect(await metricsOf(tiered)).not.toMatch(/^moldau_remote_/m);
  expect(Object.keys(createRequire(import.meta.url).cache).filter((path) => /aws-sdk|s3-store/.test(path))).toEqual([]);
});

test('an operator sees uploads, a missing mount and a corrupt object', async () => {
  await using directory = await newDirectory();
  await using tiered = await TieredCluster.start(settingsOf(directory.path), 3);
  await tiered.create();
  await tiered.write(['a', 'b']);
  await tiered.offloaded(2);
  expect(await tiered.ok('topics describe web')).toMatch(/local start +remote end/);
  expect(await tiered.ok('storage status')).toContain('1 tiered topic with');
  expect(await metricsOf(tiered)).toMatch(/^moldau_remote_requests_total\{operation="get",result="ok"\} [1-9]/m);
  expect(await tiered.rejected('configs alter topic web --set remote.storage.enable=false')).toContain(
    'remote.log.delete.on.disable=true',
  );

  renameSync(directory.path, `${directory.path}-away`);
  await tiered.write(['c']);
  await until('the outage is reported', async () => (await tiered.run('doctor')).stdout.includes('create or mount it'));
  expect((await tiered.run('storage status')).code).toBe(1);
  renameSync(`${directory.path}-away`, directory.path);
  await tiered.offloaded(3);
  expect(await tiered.values()).toEqual(['a', 'b', 'c']);

  const [key] = globSync('topics/**/00000000000000000000.log', { cwd: directory.path });
  const bytes = readFileSync(join(directory.path, key!));
  bytes[7]! ^= 1;
  writeFileSync(join(directory.path, key!), bytes);
  expect(await tiered.run('storage check --full')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining(`web-0: ${key} is corrupt`),
  });

  await tiered.cluster.kill(3);
  expect(await tiered.run('storage status')).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('broker 3 does not respond'),
  });
});

test('a new cluster restores a topic for a drill, and purges its prefix afterwards', async () => {
  await using directory = await newDirectory();
  {
    await using lost = await TieredCluster.start(settingsOf(directory.path));
    await lost.create();
    await lost.ok('configs alter topic web --set retention.ms=-1 --set retention.bytes=1000000');
    await lost.write(['a', 'b']);
    await lost.offloaded(2);
  }
  await using tiered = await TieredCluster.start(settingsOf(directory.path));
  const [{ remoteId }] = JSON.parse(await tiered.ok('storage list --json')).topics;
  const mistakes = [
    ['storage restore', 'name one topic, or give --all'],
    ['storage restore wbe', "the store has no topic 'wbe'"],
    ['storage restore web --as a/b', 'a topic name may contain only'],
    ['storage restore web --replication-factor 2', 'replication factor'],
    ['storage check web', 'web'],
    [`storage purge ${remoteId}`, 'confirm with --yes'],
  ] as const;
  for (const [line, message] of mistakes) expect(await tiered.rejected(line)).toContain(message);
  expect(await tiered.ok('storage restore web --dry-run')).toContain('would restore web: 1 partition, 2 offsets');
  const restored = await tiered.ok('storage restore web --as drill');
  expect(restored).toContain('it had retention.ms=-1 retention.bytes=1000000');
  const [, limit] = /deletes .*: moldau (configs alter .*)/.exec(restored) ?? [];
  expect(limit).toBe('configs alter topic drill --set retention.bytes=1000000');
  await tiered.ok(limit!);
  expect(await tiered.values('drill')).toEqual(['a', 'b']);
  expect(await tiered.ok('storage list')).toContain('borrowed by drill');
  expect(await tiered.rejected(`storage purge ${remoteId} --yes`)).toContain("topic 'drill' reads from");
  await tiered.ok('topics delete drill');
  await tiered.ok(`storage purge ${remoteId} --yes`);
  await until('the store is empty', async () => (await tiered.ok('storage list')) === 'the store has no topics\n');
});

test('a restore does not guess which of the clusters in a store is the lost one', async () => {
  await using directory = await newDirectory();
  const start = () => TieredCluster.start(settingsOf(directory.path));
  const listed = (tiered: TieredCluster) => tiered.client.admin.storage.list();
  let lostId: string;
  {
    await using production = await start();
    await production.create();
    await production.write(['a']);
    await production.offloaded(1);
    lostId = (await listed(production))[0]!.clusterId;
    await using drill = await start();
    await drill.ok('storage restore --all');
    await until(
      'the drill has its own prefix',
      async () => (await listed(drill)).filter(({ name }) => name).length === 2,
    );
    await production.write(['b']);
    await production.offloaded(2);
  }
  await using tiered = await start();
  expect(await tiered.rejected('storage restore web')).toContain("2 topics named 'web'");
  expect(await tiered.rejected('storage restore --all --take-over')).toContain('choose one with --from-cluster');
  expect(await tiered.rejected('storage restore --all --from-cluster typo')).toContain('no topic of cluster typo');
  await tiered.ok(`storage restore --all --take-over --from-cluster=${lostId}`);
  expect(await tiered.values()).toEqual(['a', 'b']);
  expect(await tiered.ok('storage restore --all')).toContain('no topic that this cluster does not use');
});
