import { expect, test } from 'vitest';
import { visitConsole } from '../kit/browser/visit.ts';
import { cells, link, rows, shows } from './parts.ts';
import { openEmptyShop } from './shop.ts';

test('the brokers page has two addresses, and explains an unsafe restart, a blocked repair and the move that follows', async () => {
  await using shop = await openEmptyShop(3, {
    'balancer.node.lost.ms': 1000,
    'balancer.disk.max.percent': 100,
  });
  await shop.client.admin.createTopic({ name: 'web', partitions: 1, replicationFactor: 3 });
  await using visit = await visitConsole(`${shop.address}#/nodes/2/settings`);
  const { page } = visit;
  const list = (name: string) => page.getByRole('list', { name, exact: true });
  await page.getByRole('heading', { name: 'Broker 2' }).waitFor();
  await visit.open('#/nodes?sort=-node');
  await expect.poll(() => rows(page, 'Load').getByRole('link').allInnerTexts()).toEqual(['3', '2', '1']);
  await visit.click(link(page, 'Brokers').and(page.locator('[aria-current]')));
  const safety = async () => (await cells(rows(page, 'Nodes'))).map((row) => row[3]);
  await expect.poll(safety).toEqual(['yes', 'yes', 'yes']);

  await shop.cluster.kill(3);
  await shows(list('Node notes'), /node 2 must not stop now/);
  await shows(list('Waits'), /web-0 waits: broker 3 is lost/);
  expect(await visit.axe()).toEqual([]);

  await shop.cluster.addNode();
  await shows(list('Recent moves'), /web-0 moved from broker 3 to broker 4/);
});
