import { expect, test } from 'vitest';
import { visitConsole } from '../kit/browser/visit.ts';
import { leaveApplications } from '../kit/stopped-applications.ts';
import { cells, link, rows, shows } from './parts.ts';
import { openEmptyShop } from './shop.ts';

test("an application's topics and group lead to it, and a stopped source is not ok", async () => {
  await using shop = await openEmptyShop(1);
  await leaveApplications(shop.client);
  await shop.client.admin.createTopics([{ name: 'own.tasks' }, { name: 'sums.requests' }]);
  await using visit = await visitConsole(`${shop.address}#/topics`);
  const { page } = visit;
  const main = page.getByRole('main');

  await expect
    .poll(() => rows(page, 'Topics').getByRole('link').allInnerTexts())
    .toEqual(['numbers', 'own.tasks', 'sums-in', 'sums-out', 'sums.requests']);
  await page.getByLabel('Internal topics').check();
  await link(rows(page, 'Topics'), 'sums.total.changelog').click();
  await shows(main, 'This topic belongs to the application sums.');

  await visit.open('#/groups');
  await shows(rows(page, 'Groups').filter({ hasText: 'feed' }), /^(?:stopped|unknown)$/);
  expect(await main.locator('.good').count()).toBe(0);
  await link(page, 'feed').click();
  await shows(main, 'This group belongs to the source feed.');
  await rows(page, 'Lag').first().waitFor();
  expect([await main.locator('.good').count(), await main.getByText('has no lag').count()]).toEqual([0, 0]);
  await link(main, 'feed').click();
  await page.waitForURL(/applications\/feed$/);
  await main.getByRole('heading', { name: 'Tasks' }).waitFor();
  expect(await visit.axe()).toEqual([]);

  await link(page, 'Applications').click();
  await expect
    .poll(async () => (await cells(rows(page, 'Applications'))).map(([name, , , kind]) => `${kind} ${name}`).sort())
    .toEqual(['scheduler jobs', 'source feed', 'topology sums']);
  expect(await visit.axe()).toEqual([]);
  expect(visit.complaints).toEqual([]);
});
