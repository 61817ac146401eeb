import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { StatusReport } from '@moldau/core';
import { expect, test } from 'vitest';
import { visitConsole } from '../kit/browser/visit.ts';
import { start } from '../kit/connectors/runners.ts';
import { leaveApplications, summing } from '../kit/stopped-applications.ts';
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
  await shows(rows(page, 'Groups').filter({ hasText: 'feed' }), /^stopped$/);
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

test('the names in a report stay text, in the drawing too', async () => {
  await using shop = await openEmptyShop(1);
  await using folder = await mkdtempDisposable(join(tmpdir(), 'moldau-applications-'));
  const app = await summing(shop.client, 'sums');
  const topic = 'sums.moldau-status';
  await using run = start(({ signal }) => app.run(shop.client, { stateDir: folder.path, signal }));
  await run.until(async () => (await shop.cluster.records(topic)).length > 0);
  await run.stop();
  const report: StatusReport = JSON.parse(String((await shop.cluster.records(topic)).at(-1)!.value));
  const name = '</svg><img src=x>\u202e';
  const steps = report.steps.map((step) => ({ ...step, label: `map ${name}`, topic: name }));
  const changed = {
    ...report,
    state: 'failed',
    cause: { code: name },
    steps,
    topics: [{ topic: name, role: 'input' }],
  };
  await shop.client.producer().send({ topic, partition: 1, key: 'process/other', value: JSON.stringify(changed) });
  await using visit = await visitConsole(`${shop.address}#/applications/sums`, { width: 400, theme: 'dark' });
  const { page } = visit;
  for (const part of [page.getByRole('figure'), page.getByRole('region', { name: 'Errors' }), rows(page, 'Topics')])
    await shows(part, '</svg><img src=x>\\u202e');
  expect(await page.locator('img').count()).toBe(0);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(400);
  expect([await visit.axe(), visit.complaints]).toEqual([[], []]);
});
