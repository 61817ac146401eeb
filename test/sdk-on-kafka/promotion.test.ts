import { type Cluster, connect } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { startKafka } from '../kit/clusters/apache-kafka.ts';
import { committedValues } from '../kit/mirroring/kafka-source.ts';
import { MirrorCommand } from '../kit/mirroring/mirror-command.ts';
import { ChildProgram } from '../kit/programs/child-program.ts';

const BILLING = new URL('billing.ts', import.meta.url);
const ORDERS = 1000;

const round = (index: number) => Array.from({ length: ORDERS }, (_, order) => String(index * ORDERS + order));
const sorted = (values: readonly string[]) => values.toSorted((one, other) => Number(one) - Number(other));

async function order(client: Cluster, values: readonly string[]): Promise<void> {
  await using producer = client.producer();
  await Promise.all(values.map((value) => producer.send({ topic: 'orders', key: value, value })));
}

/** Runs the program until its group has committed `total` orders. Returns its protocol and the orders that it has handled. */
async function bill(client: Cluster, bootstrap: string, total: number) {
  await using program = new ChildProgram(BILLING, bootstrap);
  const committed = async () =>
    (await client.admin.groupOffsets('billing')).reduce((sum, { offset }) => sum + offset, 0);
  await expect.poll(committed).toBe(total);
  expect(await program.end('SIGTERM')).toBe(0);
  const [protocol, ...handled] = program.lines;
  return { protocol, handled: sorted([...new Set(handled)]) };
}

test('a program that has run on Kafka continues on Moldau after a promotion', async () => {
  await using kafka = await startKafka();
  await using cluster = await startCluster({ brokers: 1 });
  const mirror = new MirrorCommand(cluster);
  await using source = await connect({ bootstrap: kafka.bootstrap });
  await source.admin.createTopics(['orders', 'invoices'].map((name) => ({ name, partitions: 4 })));
  await mirror.ok(`create old --source ${kafka.bootstrap} --topics .* --wait`);
  await order(source, round(0));
  expect(await bill(source, kafka.bootstrap, ORDERS)).toEqual({ protocol: 'kafka', handled: round(0) });

  await order(source, round(1));
  await mirror.ok('promote old --all --timeout 3m');
  await using target = await connect({ bootstrap: cluster.bootstrap });
  await order(target, round(2));
  const rest = [...round(1), ...round(2)];
  expect(await bill(target, cluster.bootstrap, 3 * ORDERS)).toEqual({ protocol: 'moldau', handled: rest });
  expect(sorted(await committedValues(cluster.bootstrap, 'invoices'))).toEqual([...round(0), ...rest]);
});
