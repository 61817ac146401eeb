import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { WAIT } from '@moldau/test-kit';
import { startCluster } from '@moldau/testing';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { threeNodes } from '../../kit/clusters/node-cluster.ts';
import { moldau } from '../../kit/programs/moldau.ts';

/** `timeoutMs` applies only to `connect`, which must succeed on a loaded machine too. */
const IMPATIENT = { defaultApiTimeoutMs: 1500, timeoutMs: WAIT.timeout };
const GROUP = { group: 'billing', topics: ['web'], from: 'beginning' } as const;

describe('one broker with the replication factors of three', { concurrent: true }, async () => {
  const settings = { 'offsets.topic.replication.factor': 3, 'transaction.state.log.replication.factor': 3 };
  const cluster = await startCluster({ brokers: 1, settings });
  afterAll(() => cluster.stop());
  await (await cluster.client()).admin.createTopic({ name: 'web' });
  const offsetsCause =
    /replication factor 3 exceeds the number of registered brokers \(1\); set offsets.topic.replication.factor/;

  test('poll rejects with the cause', async () => {
    const consumer = (await cluster.client(IMPATIENT)).consumer(GROUP);
    await expect(consumer.poll({ timeoutMs: 20_000 })).rejects.toThrow(offsetsCause);
  });

  test('run rejects with the cause', async () => {
    const consumer = (await cluster.client(IMPATIENT)).consumer(GROUP);
    await expect(consumer.run({ handle() {}, signal: AbortSignal.timeout(20_000) })).rejects.toThrow(offsetsCause);
  });

  test('a transaction rejects with the cause', async () => {
    const producer = (await cluster.client(IMPATIENT)).producer({ transactionalId: 'billing' });
    await expect(producer.transaction(() => {})).rejects.toThrow('set transaction.state.log.replication.factor');
  });

  test('moldau consume exits 1 with the cause', async () => {
    const words = ['consume', 'web', '--group', 'billing', '--from-beginning', '--timeout', '1000'];
    const { code, stderr } = await moldau(words, '', cluster.bootstrap);
    expect(stderr).toMatch(offsetsCause);
    expect(code).toBe(1);
  });

  test('moldau doctor names both settings', async () => {
    const { code, stdout } = await moldau(['doctor'], '', cluster.bootstrap);
    for (const setting of Object.keys(settings)) expect(stdout).toContain(`${setting} is 3 on broker 1`);
    expect(code).toBe(1);
  });
});

test('a consumer keeps waiting for a voter that is still starting', async () => {
  await using cluster = await threeNodes({ 'offsets.topic.num.partitions': 1 });
  await cluster.startReady([1, 2]);
  const client = await cluster.client([1, 2]);
  await client.admin.createTopic({ name: 'web', replicationFactor: 2 });
  await client.producer().send({ topic: 'web', value: 'a' });
  const consumer = (await cluster.client([1, 2], IMPATIENT)).consumer(GROUP);
  expect(await consumer.poll({ timeoutMs: 3 * IMPATIENT.defaultApiTimeoutMs })).toEqual([]);
  await cluster.startReady([3]);
  expect(await consumer.poll({ timeoutMs: 30_000 })).toHaveLength(1);
});

test('nodes that disagree on log.durability acknowledge with a full ISR, and report the disagreement', async () => {
  await using cluster = await threeNodes();
  await cluster.startReady([1, 3]);
  await cluster.startReady([2], { 'log.durability': 'page-cache' });
  const client = await cluster.client([1, 2, 3]);
  await client.admin.createTopic({ name: 'web', assignment: [[1, 2, 3]] });
  await client.producer().send({ topic: 'web', value: 'a' });
  const { topics } = await client.admin.metadata({ topics: ['web'] });
  expect(topics[0]!.partitions[0]!.isr).toHaveLength(3);
  await vi.waitUntil(() => cluster.warnings.some((warning) => warning.startsWith('log.durability differs')), WAIT);
  const { code, stdout } = await moldau(['doctor'], '', cluster.address(1));
  expect(stdout).toContain('log.durability: it is fsync on broker 1, 3 and page-cache on broker 2');
  expect(code).toBe(1);
});

async function listAsNode(peerAddress: string, clusterId: string) {
  const directory = await mkdtemp(join(tmpdir(), 'moldau-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const file = join(directory, 'server.properties');
  await writeFile(file, `peer.listener=${peerAddress}\ncluster.id=${clusterId}\n`);
  return await moldau(['node', 'list', '--as-node', file]);
}

describe('settings that differ from those of the first start', async () => {
  const cluster = await threeNodes({ 'transaction.state.log.num.partitions': 1 });
  afterAll(() => cluster[Symbol.asyncDispose]());
  await cluster.startReady([1, 2]);
  await cluster.startReady([3], { 'min.insync.replicas': 3 });

  test('the node logs a min.insync.replicas that has no effect, and doctor names it', async () => {
    const warning = 'the static min.insync.replicas=3 has no effect, because the cluster has recorded 2';
    const doctor = async () => (await moldau(['doctor'], '', cluster.address(1))).stdout;
    await expect.poll(doctor, { interval: 1000 }).toContain(`warning: on node 3, ${warning}`);
    await expect.poll(() => cluster.warnings).toContainEqual(expect.stringContaining(warning));
  });

  test('--as-node rejects the id of another cluster', async () => {
    const list = (clusterId: string) => listAsNode(cluster.peerAddress(1), clusterId);
    expect(await list('AAAAAAAAAAAAAAAAAAAAQQ')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/ \d+\.\d+\.\d+[+ ]/),
    });
    expect(await list('AAAAAAAAAAAAAAAAAAAAQg')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('belongs to cluster AAAAAAAAAAAAAAAAAAAAQQ, but cluster.id is'),
    });
  });

  test('--as-node checks the id of a node that responds only later', async () => {
    const [host, port] = cluster.peerAddress(1).split(':');
    let connections = 0;
    await using proxy = createServer((socket) => {
      if (connections++ === 0) return void socket.destroy();
      pipeline(socket, connect(Number(port), host), socket, () => {});
    }).listen(0, '127.0.0.1');
    await once(proxy, 'listening');
    const list = (clusterId: string) => {
      connections = 0;
      return listAsNode(`127.0.0.1:${(proxy.address() as AddressInfo).port}`, clusterId);
    };
    expect(await list('AAAAAAAAAAAAAAAAAAAAQQ')).toMatchObject({ code: 0 });
    const { code, stdout, stderr } = await list('AAAAAAAAAAAAAAAAAAAAQg');
    expect([code, stdout]).toEqual([1, '']);
    expect(stderr).toContain('belongs to cluster AAAAAAAAAAAAAAAAAAAAQQ, but cluster.id is');
    expect(stderr).toContain('correct cluster.id or the addresses');
    expect(stderr).not.toContain('client port');
  });

  test('doctor names min.insync.replicas=1 on three replicas of __transaction_state, with a remedy that works', async () => {
    const run = (words: string) => moldau(words.split(' '), '', cluster.address(1));
    const client = await cluster.client([1, 2, 3]);
    await client.producer({ transactionalId: 'billing' }).transaction(() => {});
    expect((await run('configs alter topic __transaction_state --set min.insync.replicas=1')).code).toBe(0);
    const finding = /^warning: __transaction_state has .* min.insync.replicas=1.*; run moldau (.*)$/m;
    const { stdout } = await run('doctor');
    expect(stdout).toMatch(finding);
    expect((await run(finding.exec(stdout)![1]!)).code).toBe(0);
    expect((await run('doctor')).stdout).not.toMatch(finding);
  });
});
