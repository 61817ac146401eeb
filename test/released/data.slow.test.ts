import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Cluster, type ConsumerRecord, connect } from '@moldau/client';
import { expect, test } from 'vitest';
import { startReady } from '../kit/clusters/node-process.ts';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { moldau } from '../kit/programs/moldau.ts';

/**
 * Data directories of released versions, each written by three nodes: topics in all codecs, one with several segments, a
 * deleted one, and one under load when node 2 was killed. Node 2 never came back. From format 3 on also a compacted one. Format 4
 * was format 3 before; then came transactions, one of which was open when all nodes were killed.
 */
const formats = [1, 2, 3, 4];

const codecs = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
const expected: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(codecs.map((codec) => [`codec-${codec}`, numbers(200).map((n) => `${codec} ${n}`)])),
  orders: numbers(600).map((n) => (n % 60 === 0 ? 'null' : `order ${n - 1} ${'x'.repeat(6000 + ((n - 1) % 90))}`)),
  after: numbers(400).map(String),
};

/** Offset and value of the newest record of each of 20 keys, after 2,005 records; the eighth was deleted. */
const prices = numbers(20)
  .filter((item) => item !== 8)
  .map((item) => (item <= 5 ? `${1999 + item} price ${4999 + item}` : `${1979 + item} price ${1979 + item}`));

/** Of 30 transactions with three records each every fifth was aborted. */
const bills = numbers(30)
  .filter((bill) => bill % 5 !== 0)
  .flatMap((bill) => [0, 1, 2].map((line) => `bill ${bill}.${line}`));

test.each(formats)('a data directory of format %i opens whole', async (format) => {
  await opened(format, [], async (client) => {
    const { topics } = await client.admin.metadata();
    const names = [...Object.keys(expected), ...(format < 3 ? [] : ['prices']), ...(format < 4 ? [] : ['bills'])];
    expect(topics.map(({ name }) => name)).toEqual(names.sort());
    for (const [topic, values] of Object.entries(expected))
      expect((await everything(client, topic)).map(({ value }) => String(value)).sort()).toEqual(values.toSorted());
    const orders = await everything(client, 'orders');
    expect(orders.find(({ value }) => value?.toString().startsWith('order 100 '))).toMatchObject({
      key: Buffer.from('customer 0'),
      timestamp: 1_790_000_100_000,
      headers: [
        ['number', Buffer.from('100')],
        ['empty', null],
      ],
    });
    if (format >= 3) {
      const left = new Map<string, string>();
      for (const { key, offset, value } of await upTo(client, 'prices', 2005))
        if (value !== null) left.set(String(key), `${offset} ${value}`);
      expect([...left.values()].sort()).toEqual(prices.toSorted());
    }
    if (format >= 4) {
      const counted = await take(client, 'bills', bills.length);
      expect(counted.map(({ value }) => String(value)).sort()).toEqual(bills.toSorted());
      expect(await client.admin.groupOffsets('billing')).toMatchObject([
        { topic: 'after', partition: 0, offset: 100 },
        { topic: 'after', partition: 1, offset: 0 },
      ]);
    }
    const [settings] = await client.admin.describeConfigs([{ type: 'topic', name: 'codec-none' }]);
    expect(settings?.entries.find(({ name }) => name === 'max.message.bytes')?.value).toBe('500000');
    await client.producer().send({ topic: 'after', value: 'written by the version of today' });
    while ((await client.admin.metadata()).topics.some(isBehind)) await new Promise(setImmediate);
  });
});

/** One node, whose first user came by `--add-scram`. A snapshot holds some of its metadata, and the log the rest. */
test('a data directory of format 5 keeps its users, ACLs and quotas', async () => {
  const settings = ['authorizer.class.name=moldau', 'super.users=User:ANONYMOUS'].flatMap((set) => ['--set', set]);
  await opened(5, settings, async ({ admin }, data) => {
    expect(await admin.listUsers()).toEqual([
      { name: 'admin', credentials: [{ mechanism: 'SCRAM-SHA-512', iterations: 4096 }] },
      {
        name: 'alice',
        credentials: ['256', '512'].map((bits) => ({ mechanism: `SCRAM-SHA-${bits}`, iterations: 8192 })),
      },
    ]);
    expect((await admin.listAcls()).map((acl) => Object.values(acl).join(' '))).toEqual([
      'allow Role:ops * read topic web prefixed',
      'deny User:alice 10.0.0.7 read topic web.secret literal',
    ]);
    expect(await admin.listQuotas()).toEqual([
      { entity: { ip: null }, limits: { connection_creation_rate: 1000 } },
      { entity: { user: 'alice', clientId: null }, limits: { request_percentage: 12.5 } },
    ]);
    const { stdout } = await moldau(['log', 'dump', join(data, 'node-1/__cluster_metadata-0')]);
    expect(stdout).toMatch(
      /\.checkpoint\n.*"name":"admin","mechanism":2,"salt":"\(hidden\)","storedKey":"\(hidden\)"/s,
    );
  });
});

/** One node that was stopped while an SDK consumer was in its group. The record of that member has a tagged field. */
test('a data directory of format 6 keeps its group members and offsets', async () => {
  await opened(6, ['--set', 'offsets.topic.num.partitions=1'], async ({ admin }) => {
    expect(await admin.describeGroups(['billing'])).toMatchObject([
      { state: 'Stable', members: [{ clientId: 'worker', assignment: [{ topic: 'orders', partition: 0 }] }] },
    ]);
    expect(await admin.groupOffsets('billing')).toMatchObject([{ topic: 'orders', partition: 0, offset: 3 }]);
  });
});

/**
 * One node after a simulated power loss. Its segments hold 4 of the 264 acknowledged records, and the journal holds the
 * others. The journal also has records of a deleted topic named `recreated`, which must not reappear in its successor.
 */
test('a data directory of format 7 keeps the records that only its journal has', async () => {
  await opened(7, [], async (client, data) => {
    for (const [topic, prefix, count] of [
      ['orders', 'order', 240],
      ['recreated', 'kept', 24],
    ] as const) {
      const records = await everything(client, topic);
      expect(records.map(({ partition, offset, value }) => `${partition}:${offset} ${value}`).sort()).toEqual(
        numbers(count)
          .map((n) => `${(n - 1) % 12}:${Math.floor((n - 1) / 12)} ${prefix} ${n}`)
          .sort(),
      );
    }
    expect(readFileSync(join(data, 'node-1.log'), 'utf8')).toContain('replayed the journal');
  });
});

/**
 * A lone node that grew to three voters and two more brokers. An operator then assigned the replicas of `pinned`, and
 * decommissioned node 5. All nodes start here at other addresses than the metadata log has.
 */
test('a data directory of format 8 keeps its voters, pinned partitions and decommissioned nodes', async () => {
  await opened(8, [], async (client, data) => {
    const values = (await everything(client, 'orders')).map(({ value }) => String(value));
    const written = numbers(120).map((n) => `order ${n}`);
    expect(values.sort()).toEqual(written.sort());
    const json = async (...command: string[]) =>
      JSON.parse((await moldau([...command, '--dir', data, '--json'])).stdout);
    const { voters } = await client.admin.describeQuorum();
    expect(voters.map(({ id, address }) => [id, address !== undefined])).toEqual([1, 2, 3].map((id) => [id, true]));
    expect((await json('node', 'list')).nodes).toMatchObject([
      ...[1, 2, 3, 4].map((id) => ({ id })),
      { id: 5, state: 'decommissioned', replicas: 0 },
    ]);
    expect(await json('balance')).toMatchObject({ mode: 'full', pinnedPartitions: 1 });
    await client.producer().send({ topic: 'pinned', value: 'written by the version of today' });
  });
});

/**
 * One node with the directories `a`, `b` and `c`, which were at other paths. `orders-0` had moved from `a` to `b`, and
 * `c` was offline with its two replicas when the node was killed.
 */
test('log directories of format 9 keep their replicas, also those that were offline', async () => {
  await using nodes = new ProcessCluster();
  const archive = new URL('format-9.tar.gz', import.meta.url).pathname;
  expect(spawnSync('tar', ['-xzf', archive, '-C', nodes.directory]).status).toBe(0);
  const node = await nodes.add(1, { 'log.dirs': ['c', 'b', 'a'].map((name) => join(nodes.directory, name)).join() });
  await startReady(node);
  const client = await nodes.connect([node]);
  const values = (await everything(client, 'orders')).map(({ value }) => String(value));
  const written = numbers(120).map((n) => `order ${n}`);
  expect(values.sort()).toEqual(written.sort());
  const dirs = await client.admin.describeLogDirs({ replicas: true });
  const counts = dirs.map(({ path, replicas }) => `${path.at(-1)} ${replicas.length}`);
  expect(counts.sort()).toEqual(['a 1', 'b 3', 'c 2']);
  await client.producer().send({ topic: 'orders', value: 'written by the version of today' });
});

/**
 * Two clusters of one node, both killed. `orders` was failed over inside a transaction of the source, and then written
 * to. `clicks` is still mirrored from offset 10 on, so the source must listen at the address that the mirror has stored.
 */
test('mirrors of format 10 go on copying, and keep what was promoted', {
  skip: process.platform !== 'linux',
}, async () => {
  await using nodes = new ProcessCluster();
  const archive = new URL('format-10.tar.gz', import.meta.url).pathname;
  expect(spawnSync('tar', ['-xzf', archive, '-C', nodes.directory]).status).toBe(0);
  const address = '127.34.0.10:19534';
  const source = await nodes.add(1, {
    'log.dirs': join(nodes.directory, 'source'),
    listeners: `PLAINTEXT://${address}`,
  });
  const node = await nodes.add(1, { 'log.dirs': join(nodes.directory, 'copy') });
  await startReady(source, node);
  await using origin = await connect({ bootstrap: [address] });
  const client = await nodes.connect([node]);
  const read = async (topic: string, count: number) =>
    (await take(client, topic, count)).map(({ offset, value }) => `${offset}: ${value}`);
  await origin.producer().send({ topic: 'clicks', value: 'today' });
  await client.producer().send({ topic: 'orders', value: 'today' });
  await expect(client.producer().send({ topic: 'clicks', value: 'rejected' })).rejects.toThrow("mirror 'late'");
  const [clicks, orders] = await Promise.all([read('clicks', 2), read('orders', 12)]);
  expect(clicks).toEqual(['10: clicks 11', '11: today']);
  expect(orders).toEqual([...numbers(10).map((n) => `${n - 1}: orders ${n}`), '12: local', '13: today']);
});

/**
 * One node, which was killed, and its directory store. Only the store has the first records of `web`, among them an
 * aborted transaction, and only the node has the last one.
 */
test('a tiered topic of format 12 is read from both tiers, and restored from its store', async () => {
  await using nodes = new ProcessCluster();
  const archive = new URL('format-12.tar.gz', import.meta.url).pathname;
  expect(spawnSync('tar', ['-xzf', archive, '-C', nodes.directory]).status).toBe(0);
  const store = { 'remote.log.storage.url': `file://${nodes.directory}/store` };
  const [node, empty] = [
    await nodes.add(1, { ...store, 'log.dirs': join(nodes.directory, 'node') }),
    await nodes.add(1, store),
  ];
  await startReady(node, empty);
  const [client, restored] = [await nodes.connect([node]), await nodes.connect([empty])];
  const [stored] = await restored.admin.storage.list();
  await restored.admin.storage.restore(stored!.remoteId);
  await restored.producer().send({ topic: 'web', value: 'today' });
  const read = async (from: Cluster) => (await take(from, 'web', 5)).map(({ offset, value }) => `${offset}: ${value}`);
  const uploaded = ['0: old 1', '1: old 2', '2: old 3', '5: committed'];
  expect(await Promise.all([read(client), read(restored)])).toEqual([
    [...uploaded, '7: local'],
    [...uploaded, '7: today'],
  ]);
  expect(await client.admin.storage.check({ full: true })).toMatchObject([{ topic: 'web', problems: [] }]);
});

/** Runs the nodes of a directory of this format for as long as `look` takes. */
async function opened(
  format: number,
  options: readonly string[],
  look: (client: Cluster, data: string) => Promise<void>,
): Promise<void> {
  await using cluster = new ProcessCluster({ options, quiet: true });
  const archive = new URL(`format-${format}.tar.gz`, import.meta.url).pathname;
  expect(spawnSync('tar', ['-xzf', archive, '-C', cluster.directory]).status).toBe(0);
  await cluster.up();
  await look(await cluster.connect(), cluster.directory);
  await cluster.closeClients();
  await cluster.down();
}

function numbers(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

/** Node 2 has not caught up yet with what was written after its death. */
function isBehind({ partitions }: { readonly partitions: readonly { readonly isr: readonly number[] }[] }): boolean {
  return partitions.some(({ isr }) => isr.length < 3);
}

/** So many committed records, and no more than that. */
async function take(client: Cluster, topic: string, count: number): Promise<ConsumerRecord[]> {
  await using consumer = client.consumer({ topics: [topic], from: 'beginning' });
  const records: ConsumerRecord[] = [];
  while (records.length < count) records.push(...(await consumer.poll({ timeoutMs: 30_000 })));
  return [...records, ...(await consumer.poll({ timeoutMs: 2_000 }))];
}

async function everything(client: Cluster, topic: string): Promise<ConsumerRecord[]> {
  const [described] = (await client.admin.metadata({ topics: [topic] })).topics;
  const partitions = described!.partitions.map(({ partition }) => ({ topic, partition, at: 'end' as const }));
  const ends = await client.admin.listOffsets(partitions);
  const wanted = ends.reduce((sum, { offset }) => sum + offset, 0);
  const records: ConsumerRecord[] = [];
  for await (const record of client.consumer({ topics: [topic], from: 'beginning' }))
    if (records.push(record) === wanted) break;
  return records;
}

/** What is left of a compacted topic with one partition. */
async function upTo(client: Cluster, topic: string, end: number): Promise<ConsumerRecord[]> {
  await using consumer = client.consumer({ topics: [topic], from: 'beginning' });
  const records: ConsumerRecord[] = [];
  while ((consumer.position({ topic, partition: 0 }) ?? 0) < end)
    records.push(...(await consumer.poll({ timeoutMs: 500 })));
  return records;
}
