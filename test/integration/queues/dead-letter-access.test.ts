// A broker writes dead letters without an ACL, so the principal that directs them must have the permissions.
import type { Cluster, NewAcl } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { SECURED, userOf } from '../../kit/plain-users.ts';
import { newQueue } from '../../kit/queues/scenarios.ts';

const TOPIC = 'errors.deadletterqueue.topic.name';
const COPIES = 'errors.deadletterqueue.copy.record.enable';
let cluster: TestCluster;
let root: Cluster;
let worker: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { ...SECURED, 'offsets.topic.num.partitions': 1 } });
  [root, worker] = [await userOf(cluster, 'root'), await userOf(cluster, 'worker')];
  await root.admin.addAcls(
    (['topic', 'group'] as const).map((type) => ({ ...acl('all', type, 'shop'), pattern: 'prefixed' })),
  );
  await root.admin.addAcls([acl('all', 'topic', 'dlq.shop')]);
});
afterAll(() => cluster.stop());

const acl = (operation: string, resourceType: 'topic' | 'group', resourceName: string) =>
  ({ permission: 'allow', principal: 'User:worker', operation, resourceType, resourceName }) as NewAcl;

const configure = (client: Cluster, name: string, set: Record<string, string>) =>
  client.admin.alterConfigs({ type: 'group', name }, { set });

test("a group's owner cannot direct its dead letters to a topic that it may not write", async () => {
  await expect(configure(worker, 'shop.own', { [TOPIC]: ' dlq.billing ' })).rejects.toThrow(/WRITE.*dlq.billing/);
  await configure(worker, 'shop.own', { [TOPIC]: 'dlq.shop' });
});

test('the dead letters of a group go only to someone who may read the group and its topics', async () => {
  await newQueue({ client: root }, 'payments', 1);
  const redirect = () => configure(worker, 'payments', { [TOPIC]: 'dlq.shop' });
  await root.admin.addAcls([acl('alter-configs', 'group', 'payments')]);
  await expect(redirect()).rejects.toMatchObject({ error: 'GROUP_AUTHORIZATION_FAILED' });
  await root.admin.addAcls([acl('read', 'group', 'payments')]);
  await expect(redirect()).rejects.toThrow(/READ on topic with the id/);
  expect(await root.admin.describeQueue('payments')).toMatchObject({ deadLetterTopic: 'dlq.payments' });
  await root.admin.addAcls([acl('read', 'topic', 'payments')]);
  await redirect();
});

test('turning on record copies needs the same, but an unchanged or removed setting needs nothing', async () => {
  const existing = { [TOPIC]: 'dlq.billing', [COPIES]: 'true' };
  await configure(root, 'shop.old', existing);
  await configure(worker, 'shop.old', existing);
  await configure(worker, 'shop.old', { [COPIES]: 'false' });
  await expect(configure(worker, 'shop.old', { [COPIES]: 'TRUE' })).rejects.toThrow(/WRITE.*dlq.billing/);
  await configure(worker, 'shop.old', { [TOPIC]: '', [COPIES]: 'true' });
});
