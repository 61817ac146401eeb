// Moves topics and groups between two Moldau clusters with `moldau mirror`.
import type { Cluster } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { MirrorCommand, metricSum } from '../../kit/mirroring/mirror-command.ts';
import { moldau } from '../../kit/programs/moldau.ts';

async function send(client: Cluster, topic: string, partition: number, values: readonly string[]): Promise<void> {
  await using producer = client.producer();
  await Promise.all(values.map((value) => producer.send({ topic, partition, value })));
}

const numbered = (prefix: string, count: number) => Array.from({ length: count }, (_, index) => `${prefix}${index}`);
const offsetsOf = async ({ admin }: Cluster, group: string) =>
  (await admin.groupOffsets(group)).map(({ topic, partition, offset }) => `${topic}-${partition}@${offset}`);

test.concurrent('a planned migration keeps records, configs and group offsets', async ({ expect }) => {
  await using source = await startCluster({ brokers: 1, settings: { 'log.retention.ms': -1 } });
  await using target = await startCluster({ brokers: 3 });
  const [from, to, mirror] = [await source.client(), await target.client(), new MirrorCommand(target)];
  await from.admin.createTopic({ name: 'orders', partitions: 2, configs: { 'segment.ms': '600000' } });
  await from.admin.createTopic({ name: 'private', partitions: 1 });
  await send(from, 'orders', 0, numbered('a', 50));
  await send(from, 'orders', 1, numbered('b', 20));
  const commit = (client: Cluster, group: string, offset: number, partition = 0) =>
    client.admin.alterGroupOffsets(group, [{ topic: 'orders', partition, offset }]);
  await Promise.all([commit(from, 'billing', 30), commit(from, 'moved', 10), commit(from, 'skipped', 5)]);

  const create = `create old --source ${source.bootstrap} --topics .* --exclude private --exclude-groups skip.*`;
  expect(await mirror.ok(`${create} --dry-run`)).toMatch(/groups: 2\n.*\norders +2 +create +segment\.ms\nnothing has/);
  expect(await mirror.ok('list')).toBe('no mirrors\n');
  await mirror.ok(`${create} --wait`);
  expect(await mirror.ok('describe old')).toMatch(/^orders +mirroring +2 +0 /m);
  await expect(send(to, 'orders', 0, ['early'])).rejects.toMatchObject({ error: 'POLICY_VIOLATION' });
  const configs = async () =>
    new Map(
      (await to.admin.describeConfigs([{ type: 'topic', name: 'orders' }]))[0]!.entries.map(({ name, value }) => [
        name,
        value,
      ]),
    );
  expect((await configs()).get('retention.ms')).toBe('-1');
  expect(await offsetsOf(to, 'billing')).toEqual(['orders-0@30']);
  await commit(to, 'moved', 40);

  await mirror.ok('pause old orders');
  await send(from, 'orders', 1, numbered('c', 5));
  expect((await mirror.run('promote old --all')).stderr).toContain('orders is paused');
  expect(await mirror.rejected('delete old')).toContain('still copies orders');
  await mirror.ok('resume old --all');

  // The promotion must notice all of this, although the periodic rounds may not have.
  await from.admin.createPartitions('orders', 3);
  await from.admin.alterConfigs({ type: 'topic', name: 'orders' }, { set: { 'max.message.bytes': '5000' } });
  await from.admin.createTopic({ name: 'refunds', partitions: 1 });
  await send(from, 'refunds', 0, ['r']);
  await Promise.all([commit(from, 'billing', 45), commit(from, 'billing', 25, 1)]);
  const promotion = await mirror.run('promote old --all');
  expect(promotion).toMatchObject({ code: 0, stdout: 'promoted orders, refunds\n' });
  expect(promotion.stderr).toContain("group 'moved' is in use here");
  expect((await configs()).get('max.message.bytes')).toBe('5000');
  expect(await Promise.all(['billing', 'moved', 'skipped'].map((group) => offsetsOf(to, group)))).toEqual([
    ['orders-0@45', 'orders-1@25'],
    ['orders-0@40'],
    [],
  ]);
  const contents = async (cluster: typeof source) =>
    (await cluster.records('orders')).map(({ partition, offset, value, timestamp }) => [
      partition,
      offset,
      String(value),
      timestamp,
    ]);
  expect(await contents(target)).toEqual(await contents(source));
  await send(to, 'orders', 2, ['new']);
  expect(await mirror.ok('verify old --full')).toMatch(/in 4 partitions: no differences/);
  expect(await metricSum(target.http, 'moldau_mirror_bytes_total')).toBeGreaterThan(0);

  await send(from, 'orders', 0, ['late', 'later']);
  await expect.poll(() => metricSum(target.http, 'moldau_mirror_late_records', 'orders')).toBe(2);
  expect((await moldau(['doctor'], '', target.bootstrap)).stdout).toMatch(
    /orders that were not copied before .* gone back to the source, they are expected and must not be sent here again/,
  );
  await mirror.ok('delete old');
  expect(await metricSum(target.http, 'moldau_mirror_late_records')).toBe(0);
});

test.concurrent('after a failover, the first cluster adopts its topic and discards only what was never copied', async () => {
  await using first = await startCluster({ brokers: 1 });
  await using second = await startCluster({ brokers: 1 });
  const [one, two] = [await first.client(), await second.client()];
  const [onFirst, onSecond] = [new MirrorCommand(first), new MirrorCommand(second)];
  await one.admin.createTopic({ name: 'orders', partitions: 1 });
  for (const round of 'abcde') await send(one, 'orders', 0, numbered(round, 4));
  await onSecond.ok(`create old --source ${first.bootstrap} --topics orders --wait`);

  // An open transaction keeps a promotion from starting, and a failover aborts it.
  await using producer = one.producer({ transactionalId: 'writer' });
  const [isOpen, mayEnd] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const transaction = producer.transaction(async (open) => {
    await open.send({ topic: 'orders', value: 'uncommitted' });
    isOpen.resolve();
    await mayEnd.promise;
  });
  await isOpen.promise;
  await onSecond.untilEnds('old', 'orders', [21]);
  const blocked = await onSecond.run('promote old orders --timeout 0s');
  expect(blocked).toMatchObject({ code: 1, stderr: expect.stringContaining('orders-0 has an open transaction') });
  expect(await onSecond.ok('failover old orders')).toMatch(/^orders +0 +.* 1\npromoted orders$/m);
  mayEnd.resolve();
  await transaction;
  await send(one, 'orders', 0, numbered('lost', 3));
  await one.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 24 }]);
  await send(two, 'orders', 0, numbered('after', 10));
  await two.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 7 }]);
  expect(await onSecond.ok('verify old')).toContain('no differences');
  await onSecond.ok('delete old');

  const create = `create back --source ${second.bootstrap} --topics orders`;
  expect(await onFirst.rejected(create)).toContain('a topic with this name exists here; use --adopt');
  expect(await onFirst.rejected(`${create} --adopt`)).toMatch(/billing; add --yes/);
  await onFirst.ok(`${create} --adopt --yes`);
  await onFirst.untilFault('back', 'orders', 'diverged');
  expect(await onFirst.run('verify back')).toMatchObject({ code: 1, stdout: expect.stringContaining('offset 21') });
  expect(await onFirst.ok('resync back orders')).toMatch(/^orders +0 +21 to 24\nnothing has changed/m);
  expect((await onFirst.run('resync back orders')).stderr).toContain('such as a PostgreSQL sink');
  expect(await first.records('orders')).toHaveLength(24);
  await onFirst.ok('resync back orders --yes');
  await onFirst.ok('promote back orders');
  const values = (await first.records('orders')).map(({ value }) => String(value));
  expect(values.slice(19)).toEqual(['e3', ...numbered('after', 10)]);
  expect(await offsetsOf(one, 'billing')).toEqual(['orders-0@7']);
});
