import { expect, test } from 'vitest';
import { visitConsole } from '../kit/browser/visit.ts';
import { link, shows } from './parts.ts';
import { openEmptyShop } from './shop.ts';

test('the pages for groups and quotas name a node that does not respond', async () => {
  await using shop = await openEmptyShop(2, {
    'offsets.topic.num.partitions': 2,
    'offsets.topic.replication.factor': 1,
  });
  const { admin } = shop.client;
  await admin.createTopic({ name: 'web', assignment: [[1]] });
  await admin.alterGroupOffsets('billing', [{ topic: 'web', partition: 0, offset: 0 }]);
  await using visit = await visitConsole(shop.address);
  const { page } = visit;
  const polled: string[] = [];
  page.on('request', (request) => void (request.url().includes('/groups?') && polled.push(request.url())));
  const warnings = () => page.getByText(/No response from/).count();
  await visit.click(link(page.getByRole('navigation', { name: 'Pages' }), 'Groups'));
  await shows(page, 'billing');
  await expect.poll(warnings).toBe(0);

  await shop.cluster.kill(2);
  await shows(page, /No response from a coordinator that is down\. The groups of these nodes are missing/);
  // The route names a broker only until it is fenced, which is too short for a browser. complete-lists.slow tests that.
  await page.route('**/api/v1/quotas', (route) => route.fulfill({ json: { quotas: [], silent: [2] } }));
  await page.goto(`${shop.address}#/security/quotas`);
  await shows(page, /No response from node 2\. The rates of these nodes are missing/);
  await page.goto(`${shop.address}#/groups`);
  await shows(page, /The groups of these nodes are missing/);

  await shop.cluster.restart(2);
  await expect.poll(warnings).toBe(0);
  expect(polled).toEqual([]);
});
