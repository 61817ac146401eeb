import { expect, test } from 'vitest';
import { MemoryS3 } from '../../kit/tiering/memory-s3.ts';
import { s3Settings } from '../../kit/tiering/s3-settings.ts';
import { TieredCluster } from '../../kit/tiering/tiered-cluster.ts';
import { until } from '../../kit/until.ts';

test('a completed purge only warns if the store rejects its mark and the next listing', async () => {
  await using s3 = await MemoryS3.start();
  const start = () => TieredCluster.start(s3Settings(s3.endpoint));
  const keysWith = (text: string) => [...s3.objects.keys()].filter((key) => key.includes(text));
  let lostId: string;
  {
    await using lost = await start();
    await lost.create();
    await lost.write(['a']);
    await lost.offloaded(1);
    // The heir would delete an older manifest only in its first sweep, after more than two minutes.
    await until('the replaced manifests are deleted', () => keysWith('/manifests/').length === 1);
    lostId = (await lost.client.admin.storage.list())[0]!.remoteId;
  }
  {
    await using heir = await start();
    await heir.ok('storage restore web --take-over');
    await until('the heir has taken the prefix over', async () =>
      (await heir.client.admin.storage.list()).some(({ remoteId, name }) => remoteId === lostId && name === ''),
    );
  }
  await using tiered = await start();
  const { remoteId } = (await tiered.client.admin.storage.list()).find(({ name }) => name === 'web')!;
  s3.denies = (method, path) =>
    method === 'PUT' ? path.includes('/deleted/') : path.endsWith('/topics/') && keysWith(remoteId).length === 0;
  const { code, stdout, stderr } = await tiered.run(`storage purge ${remoteId} --yes`);
  expect([code, keysWith(remoteId)]).toEqual([0, []]);
  expect(stdout).toContain(`of prefix ${remoteId}`);
  expect(stderr).toContain(`warning: cannot mark prefix ${lostId} as deleted`);
  expect(stderr).toContain(`prefix ${lostId}, which may still have objects; moldau storage list failed`);
});
