// `moldau copy` and mirrors on a compacted source that loses records or tombstones, and a target that loses records.
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { LosingCluster, rowsIn } from '../../kit/clusters/losing-cluster.ts';
import { moldau } from '../../kit/programs/moldau.ts';

const settings = { 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 };
const [source, target] = await Promise.all([LosingCluster.start(), startCluster({ brokers: 1, settings })]);
const to = await target.client();
afterAll(() => Promise.all([source[Symbol.asyncDispose](), target.stop()]));

function copy(name: string, ...words: string[]): Promise<{ code: number | null; stderr: string }> {
  return moldau([
    'copy',
    '--from',
    source.bootstrap,
    '--to',
    target.bootstrap,
    '--topics',
    name,
    '--until-end',
    ...words,
  ]);
}

const stopped = (cause: string) => ({ code: 1, stderr: expect.stringContaining(cause) });
const expectEqual = async (name: string) => expect(await rowsIn(to, name)).toEqual(await rowsIn(source.client, name));

async function copyAgain(name: string): Promise<void> {
  await to.admin.deleteTopics([name]);
  expect(await copy(name)).toMatchObject({ code: 0 });
  await expectEqual(name);
}

test('the copy stops if the source has another batch, of an older epoch, in place of the last copied one', async () => {
  await source.create('flapped', { a: '1' });
  await source.stopFollower();
  await source.write('flapped', { b: '1', c: '1', d: '1' });
  await source.electUncleanly('flapped');
  await source.write('flapped', { e: '2' });
  expect(await copy('flapped')).toMatchObject({ code: 0 });
  await source.electUncleanly('flapped');
  expect(await copy('flapped', '--accept-missed-deletions')).toMatchObject(stopped('has truncated its log'));
  expect(await copy('flapped', '--prefix', 'new.')).toMatchObject({ code: 0 });
  expect(await rowsIn(to, 'new.flapped')).toEqual(await rowsIn(source.client, 'flapped'));
  await copyAgain('flapped');
});

test('the copy stops if the source has neither the last copied batch nor its epoch, and both remedies work', async () => {
  const name = 'unknown';
  // Compaction keeps the first batch of each epoch, and the last batches of an idempotent producer.
  await using producer = source.client.producer({ enableIdempotence: false });
  await source.create(name, { a: '1' });
  await source.stopFollower();
  for (const value of ['1', '2', '3']) await producer.send({ topic: name, key: 'b', value });
  await source.electUncleanly(name);
  // The lost records are overwritten, so a copy that accepts the risk misses nothing.
  for (const b of ['lost', 'lost too']) await source.write(name, { b });
  for (const words of [[], ['--prefix', 'accepted.']]) expect(await copy(name, ...words)).toMatchObject({ code: 0 });
  await source.electUncleanly(name);
  await source.compact(name, 'b', 1, 86_400_000);
  for (const words of [[], ['--prefix', 'accepted.']])
    expect(await copy(name, ...words)).toMatchObject(stopped('it may have truncated its log'));
  expect(await copy(name, '--prefix', 'accepted.', '--accept-missed-deletions')).toMatchObject({ code: 0 });
  expect(await rowsIn(to, 'accepted.unknown')).toEqual(await rowsIn(source.client, name));
  await copyAgain(name);
});

test('the copy stops if the source has removed a tombstone that it lacks, however recently it ran', async () => {
  await source.create('deleted', { a: '1', b: '1' });
  expect(await copy('deleted')).toMatchObject({ code: 0 });
  await source.write('deleted', { a: null });
  await source.compact('deleted', 'a', 0, 0);
  expect(await copy('deleted')).toMatchObject(stopped('deleted keys may keep their values'));
  await copyAgain('deleted');
});

test('a copy and a mirror pass a gap after delete.retention.ms if the source has removed no tombstone', async () => {
  const [names, configs] = [['copied', 'mirrored'], { 'delete.retention.ms': '1' }];
  for (const name of names) await source.create(name, { a: '1' }, configs);
  await to.admin.createMirror({ name: 'main', bootstrapServers: [source.bootstrap], topics: ['mirrored'] });
  expect(await copy('copied')).toMatchObject({ code: 0 });
  await expect.poll(() => rowsIn(to, 'mirrored').catch(String)).toEqual({ a: '1' });
  await to.admin.pauseMirror('main');
  for (const name of names) {
    for (const a of ['2', '3']) await source.write(name, { a });
    await source.compact(name, 'a', 1, 1);
    await source.client.admin.alterConfigs({ type: 'topic', name }, { set: configs });
  }
  await to.admin.resumeMirror('main');
  expect(await copy('copied')).toMatchObject({ code: 0 });
  await expectEqual('copied');
  await expect.poll(() => rowsIn(to, 'mirrored')).toEqual(await rowsIn(source.client, 'mirrored'));
});

// A transaction marker that was still pending, or another producer's records, can take the offsets of the lost ones.
test.each([
  ['a', ''],
  ['abc', ''],
  ['ab', 'xyz'],
])("the copy stops if its target has lost the records '%s', and has gained '%s'", async (keys, others) => {
  const topic = `lost-${keys}`;
  await using losing = await LosingCluster.start();
  const words = ['--from', target.bootstrap, '--to', losing.bootstrap, '--topics', topic, '--until-end'];
  await to.admin.createTopic({ name: topic, partitions: 1, configs: { 'cleanup.policy': 'compact' } });
  await to.producer().sendMany([...keys].map((key) => ({ topic, key, value: '1' })));
  await losing.create(topic, {});
  // The checkpoints and the transaction log belong on the node that stays.
  for (const name of ['2', '3'])
    await losing.client.admin.alterConfigs({ type: 'broker', name }, { set: { 'cordoned.log.dirs': '*' } });
  await losing.stopFollower();
  expect(await moldau(['copy', ...words])).toMatchObject({ code: 0 });
  await losing.electUncleanly(topic);
  for (const key of others) await losing.write(topic, { [key]: 'foreign' });
  expect(await moldau(['copy', ...words])).toMatchObject(stopped('on the target has lost records'));
  await losing.client.admin.deleteTopics([topic]);
  expect(await moldau(['copy', ...words])).toMatchObject({ code: 0 });
  expect(await rowsIn(losing.client, topic)).toEqual(await rowsIn(to, topic));
});
