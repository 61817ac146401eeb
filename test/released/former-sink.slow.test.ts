import type * as connectors from '@moldau/connectors';
import { expect, test } from 'vitest';
import { FormerVersion } from '../kit/clusters/former-version.ts';
import { rowsIn } from '../kit/clusters/losing-cluster.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { hasPostgres, Postgres } from '../kit/postgres/postgres.ts';
import { NODE_SETTINGS } from './format-14-application.ts';
import { CREATE_PRICES, prices, storePrices } from './format-19-readers.ts';

test.runIf(await hasPostgres())('a sink of release e009f1e and one of this version take turns', async () => {
  using former = new FormerVersion(16);
  const old: typeof connectors = await import(former.sdkUrl.replace('/client/src/', '/connectors/src/'));
  await using postgres = await Postgres.start();
  await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
  await nodes.startReady([1]);
  const client = await nodes.client([1]);
  await using oldClient = await (await former.sdk()).connect({ bootstrap: nodes.address(1) });
  await client.admin.createTopic({ name: 'prices', partitions: 1, configs: { 'cleanup.policy': 'compact' } });
  await postgres.query(CREATE_PRICES);
  for (const [turn, isOld] of [true, false, true, false].entries()) {
    // The old sink then advances in another leader epoch than that of the stored position.
    if (turn === 2) await nodes.stop(1).then(() => nodes.startReady([1]));
    await client.producer().send({ topic: prices, key: `key-${turn}`, value: '1' });
    await (isOld ? storePrices(oldClient, postgres, old) : storePrices(client, postgres));
    expect(Object.fromEntries(await postgres.query('TABLE prices'))).toEqual(await rowsIn(client, 'prices'));
  }
  expect(await postgres.query("SELECT log_position ->> 'offset' FROM moldau_offsets")).toEqual([['4']]);
});
