import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { SHORT_SESSIONS } from '../kit/client-protocol.ts';
import { FormerVersion } from '../kit/clusters/former-version.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { ChildProgram, until } from '../kit/programs/child-program.ts';
import { NODE_SETTINGS } from './format-14-application.ts';

const TODAY = new URL('../../packages/client/src/index.ts', import.meta.url).href;
const PRODUCTS = Array.from({ length: 20 }, (_, index) => `p${index}`);
const WRITTEN = ['priced', 'shop.tasks', 'shop.price.changelog', 'shop.by-product.repartition'];
const REJECTED = /^failed: shop\.tasks has the unknown format 2.*upgrade Moldau/s;

test('a table join behind a keyBy continues after release e009f1e, whose processes cannot run beside it', async () => {
  using former = new FormerVersion(16);
  await using nodes = await NodeCluster.create({ ...NODE_SETTINGS, ...SHORT_SESSIONS }, [1]);
  await nodes.startReady([1]);
  const client = await nodes.client([1]);
  const { admin } = client;
  await admin.createTopics(['orders', 'prices', 'priced'].map((name) => ({ name, partitions: 2 })));
  await client.producer().sendMany(PRODUCTS.map((key) => ({ topic: 'prices', key, value: key, timestamp: 0 })));
  await using programs = new AsyncDisposableStack();
  const start = (sdkUrl: string, stateDir: string) =>
    programs.use(
      new ChildProgram(
        new URL('priced-orders.ts', import.meta.url),
        sdkUrl,
        nodes.address(1),
        join(nodes.directory, stateDir),
      ),
    );
  const expected: string[] = [];
  const order = async () => {
    const values = PRODUCTS.map((product) => `${product} ${expected.length}`);
    expected.push(...values.map((value, index) => `${value} at ${PRODUCTS[index]}`));
    await client.producer().sendMany(values.map((value) => ({ topic: 'orders', key: value, value })));
  };
  const priced = async () => (await readTopic(client, 'priced')).map(({ value }) => String(value)).sort();
  const isPricedOnce = () => expect.poll(priced).toEqual(expected.toSorted());
  const written = async () => {
    const partitions = WRITTEN.flatMap((topic) =>
      [0, 1].map((partition) => ({ topic, partition, at: 'end' as const })),
    );
    return [await admin.listOffsets(partitions, { readCommitted: false }), await admin.groupOffsets('shop')];
  };

  const old = start(former.sdkUrl, 'first');
  await order();
  await isPricedOnce();
  const waiting = start(TODAY, 'second');
  await until([old, waiting], () => waiting.lines.length > 0);
  await order();
  await isPricedOnce();
  expect(waiting.lines).toEqual([expect.stringMatching(/^stalled: .*stop all of them/)]);

  await Promise.all([order(), old.end('SIGTERM')]);
  await order();
  await isPricedOnce();

  const joining = start(former.sdkUrl, 'third');
  await joining.end();
  expect(joining.lines.at(-1)).toMatch(REJECTED);
  await order();
  await isPricedOnce();

  await waiting.end('SIGTERM');
  await order();
  const before = await written();
  const alone = start(former.sdkUrl, 'first');
  await alone.end();
  expect(alone.lines.at(-1)).toMatch(REJECTED);
  expect(await written()).toEqual(before);

  start(TODAY, 'first');
  await isPricedOnce();
});
