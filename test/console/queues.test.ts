import { expect, test } from 'vitest';
import { visitConsole } from '../kit/browser/visit.ts';
import { cells, link, rows, shows } from './parts.ts';
import { openEmptyShop } from './shop.ts';

test("a queue's page shows the records in flight, and names the cause of a stall", async () => {
  await using shop = await openEmptyShop(1);
  const { client } = shop;
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  await client.admin.createQueue({ group: 'mail', topics: ['orders'] });
  await client.producer().sendMany(['a', 'b', 'c'].map((value) => ({ topic: 'orders', value })));
  await using visit = await visitConsole(shop.address);
  const { page } = visit;
  await visit.click(link(page.getByRole('navigation', { name: 'Pages' }), 'Groups'));
  await visit.click(link(page.getByRole('main'), 'mail'));
  await shows(page.getByRole('main'), /The queue has no workers/);

  await using queue = client.queue({ group: 'mail', topics: ['orders'], clientId: 'mailer' });
  const job = (await queue[Symbol.asyncIterator]().next()).value!;
  const held = async () => (await cells(rows(page, 'In flight')))[0];
  await expect.poll(held).toEqual(['orders-0', '0', '1', expect.any(String), 'mailer (127.0.0.1)']);

  await client.admin.deleteTopics(['dlq.mail']);
  await job.reject('no such address');
  await shows(page.getByRole('main'), /dead letters of 1 record cannot be written to dlq\.mail/);
  expect(await visit.axe()).toEqual([]);
});
