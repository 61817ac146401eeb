import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { visitConsole } from '../kit/browser/visit.ts';
import { HttpClient } from '../kit/http-client.ts';
import { choice, link, shows } from './parts.ts';

test("a topic's page decodes its records, and shows each version of its schema as text", async () => {
  await using cluster = await startCluster({ brokers: 1, schemaRegistry: true });
  const registry = new HttpClient(new URL(cluster.schemaRegistryUrl).host);
  for (const doc of ['the first', '<img src=x>']) {
    const schema = JSON.stringify({ type: 'record', name: 'Order', doc, fields: [{ name: 'total', type: 'int' }] });
    await registry.json('POST /subjects/orders-value/versions', { schema });
  }
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  await client.producer().send({ topic: 'orders', value: Buffer.from([0, 0, 0, 0, 1, 84]) });
  await using visit = await visitConsole(`http://${cluster.http[0]}/#/topics/orders/records`);
  const { page } = visit;
  await shows(page, '{"total":42}');
  await visit.click(link(page, 'Schemas'));
  await shows(page.getByRole('region', { name: 'key schema' }), 'The registry has no such subject.');
  await shows(page, '"doc": "<img src=x>"');
  await choice(page, 'version').selectOption('1');
  await shows(page, '"doc": "the first"');
  expect(await visit.axe()).toEqual([]);
});
