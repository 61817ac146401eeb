import { expect, test, vi } from 'vitest';
import { startCluster } from './index.ts';

const subjectsAt = async (url: string) => (await fetch(`${url}/subjects`)).json();

test('a restarted node and an added node serve the schemas of the cluster', async () => {
  const settings = { 'transaction.state.log.num.partitions': 1 };
  await using cluster = await startCluster({ brokers: 1, schemaRegistry: true, settings });
  const url = cluster.schemaRegistryUrl;
  const registered = await fetch(`${url}/subjects/orders-value/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema: '"string"' }),
  });
  expect(await registered.json()).toMatchObject({ id: 1 });
  await cluster.restart(1);
  await cluster.addNode();
  expect(cluster.schemaRegistryUrls).toEqual([url, expect.not.stringContaining(url)]);
  for (const each of cluster.schemaRegistryUrls) expect(await subjectsAt(each)).toEqual(['orders-value']);
});

test('a given listener turns the registry on, at a free port of each node', async () => {
  const emitWarning = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  await using cluster = await startCluster({ brokers: 2, settings: { 'schema.registry.listener': '127.0.0.1:0' } });
  expect(await Promise.all(cluster.schemaRegistryUrls.map(subjectsAt))).toEqual([[], []]);
  expect(emitWarning.mock.calls.join()).toContain('schema.registry.listener is replaced');
});

test('a cluster without the registry names the option that turns it on', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  expect(cluster.schemaRegistryUrls).toEqual([]);
  expect(() => cluster.schemaRegistryUrl).toThrow('schemaRegistry: true');
});
