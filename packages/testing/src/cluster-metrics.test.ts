import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { silentLogger } from '@moldau/core';
import { Server } from '@moldau/server/io';
import { WAIT } from '@moldau/test-kit';
import { afterAll, expect, test, vi } from 'vitest';
import { freePorts } from './free-ports.ts';
import { nodeConfigurations, portsFor } from './node-configurations.ts';

const directory = await mkdtemp(join(tmpdir(), 'moldau-'));
const ports = await freePorts(portsFor(3));
const configurations = nodeConfigurations(3, ports, directory, { 'offsets.topic.num.partitions': 3 });
const servers = await Promise.all(
  configurations.map((configuration) => Server.start({ configuration, logger: silentLogger })),
);
await vi.waitUntil(() => servers.every(({ isReady }) => isReady), WAIT);
const client = await connect({ bootstrap: `127.0.0.1:${ports[0]}` });
await client.admin.createTopic({ name: 'web', partitions: 3 });
await client.producer().sendMany([0, 0, 1, 2].map((partition) => ({ topic: 'web', partition, value: 'x' })));
for (const group of ['shop', 'a"\\\nb']) {
  await using consumer = client.consumer({ group, topics: ['web'], from: 'beginning', enableAutoCommit: false });
  while ((await consumer.poll({ timeoutMs: 1000 })).length === 0);
  await consumer.commit([{ topic: 'web', partition: 0, offset: 1 }]);
}

afterAll(async () => {
  await client.close({ timeoutMs: 0 });
  await Promise.all(servers.map((server) => server.kill()));
  await rm(directory, { recursive: true });
});

const get = (id: number, path: string) => fetch(`http://127.0.0.1:${ports[3 * id - 1]}${path}`);
const linesOf = async (id: number, path: string) => (await (await get(id, path)).text()).split('\n');

test('every node reports the metrics of the whole cluster', async () => {
  const nodes = [...(await servers[1]!.node.stats.nodes(['web', 'absent'])).values()];
  expect(nodes.map((node) => node?.nodeId)).toEqual([1, 2, 3]);
  expect(nodes.map((node) => node!.topics.map(({ records }) => records)).sort()).toEqual([[1], [1], [2]]);
  for (const node of nodes) {
    expect(node!.version).toMatch(/^\d+\.\d+\.\d+/);
    for (const name of [
      'uptimeMs',
      'bytesIn',
      'diskUsableBytes',
      'cpuMs',
      'flushP99Micros',
      'produceP99Micros',
    ] as const)
      expect(node![name], name).toBeGreaterThan(0);
  }
});

// A busy machine can cause an election, during which there is no active controller.
test('the metrics of all nodes add up to those of the cluster', () =>
  vi.waitFor(async () => {
    const lines = (await Promise.all([1, 2, 3].map((id) => linesOf(id, '/metrics')))).flat();
    const sum = (series: string) =>
      lines.filter((line) => line.startsWith(`${series} `)).reduce((sum, line) => sum + Number(line.split(' ')[1]), 0);
    expect(sum('kafka_controller_kafkacontroller_activecontrollercount')).toBe(1);
    expect(sum('kafka_controller_kafkacontroller_globalpartitioncount')).toBe(6);
    expect(sum('kafka_server_replicamanager_leadercount')).toBe(6);
    expect(sum('kafka_server_brokertopicmetrics_messagesin_total')).toBe(4);
    expect(sum('kafka_server_brokertopicmetrics_messagesin_total{topic="web"}')).toBe(4);
    expect(sum('kafka_cluster_partition_insyncreplicascount{topic="web",partition="0"}')).toBe(3);
    expect(sum('kafka_server_raftmetrics_current_state{current_state="leader"}')).toBe(1);
    expect(sum('kafka_server_raftchannelmetrics_incoming_byte_total')).toBeGreaterThan(0);
  }, WAIT));

test('only one broker exports the cluster-wide metrics', async () => {
  expect(await linesOf(2, '/metrics/cluster')).toEqual(['# broker 1 reports the cluster metrics', '']);
  expect(await linesOf(1, '/metrics/cluster')).toEqual(
    expect.arrayContaining([
      'kafka_brokers 3',
      'kafka_topic_partition_current_offset{partition="0",topic="web"} 2',
      'kafka_consumergroup_lag{consumergroup="shop",partition="0",topic="web"} 1',
      'kafka_consumergroup_lag{consumergroup="shop",partition="1",topic="web"} -1',
      String.raw`kafka_consumergroup_lag_sum{consumergroup="a\"\\\nb",topic="web"} 1`,
    ]),
  );
});

test('patterns select topics and groups, and an invalid pattern is explained', async () => {
  const lines = await linesOf(1, '/metrics/cluster?topic=^w&group=ho');
  expect(lines.filter((line) => /^kafka_(topic_partitions|consumergroup_members)/.test(line))).toEqual([
    'kafka_topic_partitions{topic="web"} 3',
    'kafka_consumergroup_members{consumergroup="shop"} 0',
  ]);
  const rejected = await get(2, '/metrics/cluster?group=(');
  expect([rejected.status, await rejected.text()]).toEqual([400, expect.stringMatching(/^\?group= cannot be used: /)]);
});

test('an unreachable node has no metrics', async () => {
  await servers[2]!.kill();
  servers.pop();
  const nodes = await servers[0]!.node.stats.nodes();
  expect([...nodes].map(([id, node]) => [id, node !== undefined])).toEqual([
    [1, true],
    [2, true],
    [3, false],
  ]);
});
