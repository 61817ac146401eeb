// The readers that must not take a response without records for the end of a log, because a download may be running.
import { renameSync } from 'node:fs';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, it } from 'vitest';
import { TieredCluster } from '../../kit/tiering/tiered-cluster.ts';
import { until } from '../../kit/until.ts';

const newDirectory = () => mkdtempDisposable(join(tmpdir(), 'moldau-store-'));

async function offloadedIn(path: string, settings = {}): Promise<TieredCluster> {
  const tiered = await TieredCluster.start({ 'remote.log.storage.url': `file://${path}`, ...settings });
  await tiered.create();
  await tiered.write(['a', 'b']);
  await tiered.offloaded(2);
  return tiered;
}

describe.concurrent('records that are only in the store', () => {
  it('fail an export while the store is down', async ({ expect }) => {
    await using directory = await newDirectory();
    await using tiered = await offloadedIn(directory.path);
    renameSync(directory.path, `${directory.path}-away`);
    const result = await tiered.run('consume web --from-beginning --timeout 500ms');
    renameSync(`${directory.path}-away`, directory.path);
    expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining('moldau storage status') });
  });

  it('are compared with a mirror, and with a topic that it adopts', async ({ expect }) => {
    await using directory = await newDirectory();
    // At this rate, each download but the first has to wait.
    const slow = { 'remote.log.cache.bytes': '1', 'remote.log.manager.fetch.max.bytes.per.second': '100' };
    await using source = await offloadedIn(directory.path, slow);
    await source.write(['c']);
    await source.offloaded(3);
    await using target = await TieredCluster.start({});
    await target.ok(`mirror create old --source ${source.cluster.bootstrap} --topics web --wait`);
    await until('the records are copied', async () => (await target.values()).length === 3);
    expect(await target.run('mirror verify old')).toMatchObject({ code: 0 });

    await target.ok('mirror promote old --all');
    await source.write(['d']);
    await source.offloaded(4);
    expect(await source.values()).toHaveLength(4);
    await target.ok(`mirror create again --source ${source.cluster.bootstrap} --topics web --adopt --wait`);
    await until('the adopted topic goes on', async () => (await target.values()).length === 4);
  });
});
