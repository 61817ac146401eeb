import type { Cluster } from '@moldau/client';
import * as connectors from '@moldau/connectors';
import * as processing from '@moldau/processing';
import { WAIT } from '@moldau/test-kit';
import { expect, test, vi } from 'vitest';
import { FormerVersion } from '../kit/clusters/former-version.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { NumberSource, start } from '../kit/connectors/runners.ts';
import { moldau } from '../kit/programs/moldau.ts';
import { NODE_SETTINGS } from './format-14-application.ts';

test('applications of release e009f1e are unknown, also after this version has reported for them', async () => {
  using former = new FormerVersion(16);
  const load = (name: string) => import(former.sdkUrl.replace('/client/src/', `/${name}/src/`));
  const old = { ...(await load('processing')), ...(await load('connectors')) };
  await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
  await nodes.startReady([1]);
  const client = await nodes.client([1]);
  await using oldClient = await (await former.sdk()).connect({ bootstrap: nodes.address(1) });
  await client.admin.createTopic({ name: 'numbers', partitions: 1 });
  const current = { ...processing, ...connectors };
  const turns: [typeof current, Cluster, string][] = [
    [old, oldClient, 'unknown'],
    [current, client, 'running'],
    [old, oldClient, 'unknown'],
  ];
  for (const [turn, [{ runSource, scheduler }, own, state]] of turns.entries()) {
    const source = new NumberSource('numbers', turn + 1);
    await using feed = start((options) => runSource(own, 'feed', source, options));
    await using jobs = start(({ signal }) =>
      scheduler('jobs').run(own, { stateDir: `${nodes.directory}/state`, signal }),
    );
    await feed.until(() => source.confirmed === turn + 1);
    const listed = async () => JSON.parse((await moldau(['apps', 'list', '--json'], '', nodes.address(1))).stdout);
    const applications = [
      { name: 'feed', kind: 'source', state, members: 1 },
      { name: 'jobs', kind: 'scheduler', state, members: 1 },
    ];
    await vi.waitFor(async () => expect(await listed()).toMatchObject({ applications }), WAIT);
    await Promise.all([feed.stop(), jobs.stop()]);
  }
});
