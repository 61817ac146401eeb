// `moldau copy` and mirrors on a compacted source that loses records or tombstones.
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
  await copyAgain('flapped');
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
