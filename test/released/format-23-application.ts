// The table join that write-format-23.ts runs, and that format-23.slow.test.ts continues.
import { type Cluster, text, topic } from '@moldau/client';
import { topology } from '@moldau/processing';
import type { TaskRecords } from '@moldau/processing/internal';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { until } from '../kit/until.ts';

const codecs = { key: text, value: text };
export const orders = topic('orders', codecs);
export const prices = topic('prices', codecs);
export const results = topic('results', codecs);

/** Runs the join until an order of tea has its result. */
export async function orderTea(client: Cluster, stateDir: string, order: string): Promise<void> {
  const [shop, ending] = [topology('shop'), new AbortController()];
  shop
    .stream(orders)
    .joinTable('price', prices, (value, price) => `${value} at ${price}`)
    .to(results);
  await client.producer().send({ topic: orders, key: 'tea', value: order });
  const hasResult = async () => (await readTopic(client, results)).some(({ value }) => String(value).startsWith(order));
  const done = shop.run(client, { stateDir, signal: ending.signal });
  await Promise.all([done, until('the order has a result', hasResult).finally(() => ending.abort())]);
}

/** Returns the deletion mark that the task has last committed for its table. */
export async function storedMark(client: Cluster): Promise<number | undefined> {
  const last = (await readTopic(client, 'shop.tasks')).findLast(({ key }) => String(key) === 'progress')!;
  return new Map(JSON.parse(String(last.value)) as TaskRecords['progress']).get(prices.name)?.compactedTo;
}
