import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { HttpClient } from '../../kit/http-client.ts';
import { SECURED, userOf } from '../../kit/plain-users.ts';
import { until } from '../../kit/until.ts';

test('a client that may not describe the internal topics gets complete lists in an outage, or an error', async () => {
  const settings = {
    ...SECURED,
    'offsets.topic.num.partitions': 1,
    'offsets.topic.replication.factor': 1,
    'transaction.state.log.num.partitions': 1,
    'transaction.state.log.replication.factor': 1,
    'transaction.state.log.min.isr': 1,
  };
  await using cluster = await startCluster({ brokers: 3, settings });
  const [root, app] = await Promise.all([userOf(cluster, 'root', { protocol: 'moldau' }), userOf(cluster, 'app')]);
  const allow = { permission: 'allow', principal: 'User:app', operation: 'describe', resourceName: 'billing' } as const;
  await root.admin.addAcls([
    { ...allow, resourceType: 'group' },
    { ...allow, resourceType: 'transactional-id' },
  ]);
  expect([await app.admin.listGroups(), await app.admin.listTransactions()]).toEqual([[], []]);
  await root.admin.createTopic({ name: 'web', partitions: 1 });
  await root.admin.alterGroupOffsets('billing', [{ topic: 'web', partition: 0, offset: 0 }]);
  await root.producer({ transactionalId: 'billing' }).transaction(() => {});

  const internal = ['__consumer_offsets', '__transaction_state'];
  await root.admin.alterPartitionReassignments(internal.map((topic) => ({ topic, partition: 0, replicas: [3] })));
  await until('broker 3 coordinates', async () => (await root.admin.listPartitionReassignments()).length === 0);
  const stop = async (id: number) => {
    await cluster.kill(id);
    await until(`broker ${id} is fenced`, async () =>
      (await root.admin.metadata()).brokers.some((broker) => broker.id === id && broker.state === 'fenced'),
    );
  };
  await stop(2);
  expect(await app.admin.listGroups()).toMatchObject([{ group: 'billing' }]);
  expect(await app.admin.listTransactions()).toMatchObject([{ transactionalId: 'billing' }]);
  await cluster.restart(2);
  // Kafka's lists do not say which partitions they cover, so only the metadata can show that one has no leader.
  if (app.protocol === 'kafka')
    await root.admin.addAcls(internal.map((resourceName) => ({ ...allow, resourceType: 'topic', resourceName })));
  await stop(3);
  const unavailable = { status: 'rejected', reason: { error: expect.stringMatching(/_NOT_AVAILABLE$/) } };
  const impatient = { timeoutMs: 2000 };
  expect(
    await Promise.allSettled([app.admin.listGroups(impatient), app.admin.listTransactions(impatient)]),
  ).toMatchObject([unavailable, unavailable]);
});

test('the console names a broker whose use of the quotas it cannot get', async () => {
  await using cluster = await startCluster({ brokers: 2, settings: { 'broker.session.timeout.ms': 120_000 } });
  const http = new HttpClient(cluster.http[0]!);
  expect(await http.json('GET quotas')).toEqual({ quotas: [], silent: [] });
  await cluster.kill(2);
  expect(await http.json('GET quotas')).toEqual({ quotas: [], silent: [2] });
});
