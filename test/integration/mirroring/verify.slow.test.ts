// `moldau mirror verify` succeeds only for a copy that is complete or catches up, and names what it has not compared.
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { MirrorCommand } from '../../kit/mirroring/mirror-command.ts';
import { TieredCluster } from '../../kit/tiering/tiered-cluster.ts';

async function startSource(records: number) {
  const cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'web', partitions: 1 });
  const send = async (length: number) => {
    await using producer = client.producer();
    await producer.sendMany(Array.from({ length }, (_, index) => ({ topic: 'web', partition: 0, value: `v${index}` })));
  };
  await send(records);
  return { bootstrap: cluster.bootstrap, admin: client.admin, send, [Symbol.asyncDispose]: () => cluster.stop() };
}

test('a pause fails once the source has more records, and so does a missing partition or topic', async () => {
  await using source = await startSource(10);
  await using target = await startCluster({ brokers: 1 });
  const mirror = new MirrorCommand(target);
  await mirror.ok(`create old --source ${source.bootstrap} --topics .* --wait`);
  await mirror.ok('pause old --all');
  expect(await mirror.ok('verify old --full')).toMatch(/^compared .* in 1 partitions: no differences\n$/);

  await source.send(1490);
  await source.admin.createPartitions('web', 2);
  await (await target.client()).admin.createTopic({ name: 'taken' });
  await source.admin.createTopic({ name: 'taken', partitions: 1 });
  const { code, stdout } = await mirror.run('verify old --full');
  expect({ code, lines: stdout.trimEnd().split('\n') }).toEqual({
    code: 1,
    lines: [
      'web-0: copying is paused',
      'web-0: offsets 10 to 1499 were not compared, because they are not copied yet',
      'web-1: the partition does not exist here yet',
      expect.stringContaining('taken-0: the topic is not copied: a topic with this name exists here'),
      expect.stringMatching(/: the copy is incomplete in 3$/),
    ],
  });
  const named = JSON.parse((await mirror.run('verify old web --json')).stdout);
  expect([named.isEqual, named.partitions.length]).toEqual([false, 2]);
});

test('the copied records of a promoted topic are compared in tiered storage too', async () => {
  await using source = await startSource(100);
  await using directory = await mkdtempDisposable(join(tmpdir(), 'moldau-store-'));
  await using target = await TieredCluster.start({ 'remote.log.storage.url': `file://${directory.path}` });
  await target.ok(`mirror create old --source ${source.bootstrap} --topics web --wait`);
  await target.ok('mirror failover old web');
  const set = { 'remote.storage.enable': 'true', 'local.retention.bytes': '0', 'file.delete.delay.ms': '100' };
  await target.client.admin.alterConfigs({ type: 'topic', name: 'web' }, { set });
  await target.offloaded(100);
  for (const full of [true, false]) {
    const [result] = await target.client.admin.verifyMirror('old', { full });
    expect(result).toMatchObject({ fromOffset: 0, toOffset: 100, difference: '', note: '', incomplete: '' });
    expect(result!.bytes).toBeGreaterThan(500);
  }
});
