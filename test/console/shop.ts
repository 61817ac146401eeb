import type { Cluster, ProducerRecord } from '@moldau/client';
import { type GivenSettings, startCluster, type TestCluster } from '@moldau/testing';

/** A cluster with sample data: the topics, groups and ACLs of a small shop. */
export interface Shop extends AsyncDisposable {
  readonly cluster: TestCluster;
  readonly client: Cluster;
  /** The console URL of node 1. */
  readonly address: string;
}

/** In each partition of `web`, the record at offset N has a timestamp N minutes after this. */
const OPENING = Date.UTC(2026, 2, 1, 8);
export const MINUTES = 400;

/** Two replicas, so that one of three brokers can be drained. Anonymous users may do everything. */
const SETTINGS = {
  'default.replication.factor': 2,
  'min.insync.replicas': 1,
  'offsets.topic.replication.factor': 2,
  'offsets.topic.num.partitions': 3,
  'authorizer.class.name': 'moldau',
  'super.users': 'User:ANONYMOUS',
};

export async function openEmptyShop(brokers: number, settings: GivenSettings = {}): Promise<Shop> {
  const cluster = await startCluster({ brokers, settings });
  const client = await cluster.client({ clientId: 'shop' });
  return { cluster, client, address: `http://${cluster.http[0]}/`, [Symbol.asyncDispose]: () => cluster.stop() };
}

export async function openShop(): Promise<Shop> {
  const shop = await openEmptyShop(3, SETTINGS);
  await stock(shop.client);
  const reading = { permission: 'allow', host: '*', operation: 'read', resourceType: 'topic' } as const;
  await shop.client.admin.addAcls([
    { ...reading, principal: 'User:alice', resourceName: 'web', pattern: 'literal' },
    { ...reading, principal: 'User:bob', resourceName: 'we', pattern: 'prefixed' },
    { ...reading, principal: 'User:bob', resourceName: 'web', pattern: 'literal', permission: 'deny' },
  ]);
  return shop;
}

async function stock(client: Cluster): Promise<void> {
  const { admin } = client;
  await admin.createTopics([
    { name: 'web', partitions: 3, configs: { 'retention.ms': '-1' } },
    { name: 'orders', partitions: 3 },
    { name: 'orders.dead', partitions: 1 },
    {
      name: 'payments',
      assignment: [
        [1, 2],
        [1, 2],
        [1, 3],
        [1, 2],
        [2, 1],
      ],
    },
  ]);
  const producer = client.producer();
  await producer.sendMany([...visits(), ...deadLetters()]);
  await producer.send({ topic: 'orders', key: 'user-17', value: '{"item":"tea","id":9223372036854775807}' });
  const offsets = (...each: number[]) => each.map((offset, partition) => ({ topic: 'web', partition, offset }));
  await admin.alterGroupOffsets('analytics', offsets(MINUTES, MINUTES, MINUTES));
  await admin.alterGroupOffsets('billing', offsets(MINUTES, MINUTES - 2, 100));
}

function visits(): ProducerRecord[] {
  const paths = ['/', '/cart', '/tea/assam', '/pay', '/tea/sencha'];
  return Array.from({ length: 3 * MINUTES }, (_, index) => ({
    topic: 'web',
    partition: index % 3,
    timestamp: OPENING + Math.floor(index / 3) * 60_000 + (index % 3) * 120,
    key: `user-${index % 37}`,
    value: JSON.stringify({
      status: index % 100 === 7 ? 502 : 200,
      path: paths[index % 5],
      bytes: (index * 977) % 20_000,
    }),
    headers: [['trace', (index * 2654435761).toString(16)]],
  }));
}

function deadLetters(): ProducerRecord[] {
  return Array.from({ length: 16 }, (_, index) => ({
    topic: 'orders.dead',
    value: `{"order":${index}}`,
    headers: index < 14 ? [['x-original-topic', 'orders']] : [],
  }));
}
