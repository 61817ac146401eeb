import { connect } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { until } from '../../kit/until.ts';

const VALUE = Buffer.alloc(10_000, 'x');
const RECORDS = 2000;

test('a follower gets its backlog with sendfile, and joins the ISR while a producer writes', async () => {
  const cluster = await ProcessCluster.up();
  onTestFinished(() => cluster.close());
  await using client = await connect({ bootstrap: cluster.bootstrap });
  await client.admin.createTopic({ name: 'web', assignment: [[1, 2, 3]] });
  const isrSize = async () => (await client.admin.metadata({ topics: ['web'] })).topics[0]!.partitions[0]!.isr.length;
  await cluster.stop(3);
  await until('the follower has left the ISR', async () => (await isrSize()) === 2);
  const producer = client.producer();
  const send = (count: number) =>
    Promise.all(Array.from({ length: count }, () => producer.send({ topic: 'web', value: VALUE })));
  await send(RECORDS);

  let isWriting = true;
  const writers = Array.from({ length: 4 }, async () => {
    while (isWriting) await send(5);
  });
  try {
    await cluster.start(3);
    await until('the follower is in the ISR again', async () => (await isrSize()) === 3);
  } finally {
    isWriting = false;
    await Promise.all(writers);
  }
  const metrics = await (await fetch(`http://${cluster.node(1).http}/metrics`)).text();
  const sent = Number(/^moldau_region_sendfile_bytes_total (\d+)/m.exec(metrics)![1]);
  expect(sent).toBeGreaterThan(0.8 * RECORDS * VALUE.length);
});
