import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { visitConsole } from '../kit/browser/visit.ts';
import { cells, link, rows, shows } from './parts.ts';
import { openEmptyShop } from './shop.ts';

const TOKEN = 'a-token-for-the-mirrors-page';

test('the mirrors page shows the lag, a pause and a lost source', async () => {
  await using source = await startCluster({ brokers: 1 });
  await using shop = await openEmptyShop(1, {
    'console.access': 'token',
    'console.token': TOKEN,
    'schema.registry.listener': '127.0.0.1:0',
  });
  await (await source.client()).admin.createTopic({ name: 'orders', partitions: 2 });
  const { admin } = shop.client;
  await admin.createMirror({ name: 'old', bootstrapServers: [source.bootstrap], topics: ['orders'] });
  await using visit = await visitConsole(`${shop.address}#token=${TOKEN}`, { width: 1300 });
  const { page } = visit;
  await visit.click(link(page.getByRole('navigation', { name: 'Pages' }), 'Mirrors'));
  const row = async () => (await cells(rows(page, 'Topics of old')))[0]?.slice(0, 4);
  await expect.poll(row).toEqual(['orders', 'mirroring', '2', '0']);
  // With Schemas, Mirrors and Log out, the header is at its fullest. One line is 49 px high.
  expect((await page.getByRole('banner').boundingBox())!.height).toBeLessThan(60);

  await source.kill(1);
  await shows(page.getByRole('list', { name: 'Notes on old' }), /orders-\d: .*127\.0\.0\.1/);
  expect(await visit.axe()).toEqual([]);

  await admin.pauseMirror('old');
  await expect.poll(async () => (await row())?.[1]).toBe('paused');
});
