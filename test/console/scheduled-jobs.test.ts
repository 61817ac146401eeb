import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { visitConsole } from '../kit/browser/visit.ts';
import { HttpClient } from '../kit/http-client.ts';
import { HOSTILE, HOUR_MS, startScheduler } from '../kit/waiting-jobs.ts';
import { button, cells, dialog, link, ready, rows, shows } from './parts.ts';

const SHOWN = HOSTILE.replace('\x1b', '␛');

test("a scheduler's tab pages through its jobs, decodes them, and runs and cancels them", async () => {
  await using cluster = await startCluster({ brokers: 1, schemaRegistry: true });
  const schema = JSON.stringify({ type: 'record', name: 'Order', fields: [{ name: 'total', type: 'int' }] });
  const registry = new HttpClient(new URL(cluster.schemaRegistryUrl).host);
  await registry.json('POST /subjects/mail-out-value/versions', { schema });
  await using scheduler = await startScheduler(await cluster.client(), 'mail');
  await scheduler.schedule([
    { id: HOSTILE, delayMs: HOUR_MS, record: { key: HOSTILE, headers: [[HOSTILE, HOSTILE]] } },
    { id: 'order', delayMs: 2 * HOUR_MS, record: { value: Buffer.from([0, 0, 0, 0, 1, 84]) } },
    { id: 'leap-day', cron: '0 9 29 2 *', timeZone: 'Europe/Prague' },
    ...Array.from({ length: 60 }, (_, index) => ({ id: `job-${index}`, delayMs: (3 + index / 60) * HOUR_MS })),
  ]);
  await using visit = await visitConsole(`http://${cluster.http[0]}/#/applications/mail`);
  const { page } = visit;
  const firstIds = async () => (await cells(rows(page, 'Jobs'))).slice(0, 2).map(([id]) => id);
  const request = async (id: string, opener: string, action: string) => {
    await link(page, id).click();
    await button(page, opener).click();
    await ready(dialog(page), action).click();
  };

  await link(page, 'Jobs').click();
  await shows(page, '1 to 50 of 63');
  await shows(rows(page, 'Jobs').nth(1), '{"total":42}');
  expect(await firstIds()).toEqual([SHOWN, 'order']);
  expect(await visit.axe()).toEqual([]);
  await button(page, 'Next').click();
  await expect.poll(firstIds).toEqual(['job-48', 'job-49']);
  await shows(rows(page, 'Jobs'), '0 9 29 2 * (Europe/Prague)');
  await button(page, 'Previous').click();

  await page.getByLabel('job id').fill('absent');
  await button(page, 'Find').click();
  await shows(dialog(page), "No job 'absent' is waiting");
  await button(page, 'Close').click();
  await link(page, SHOWN).click();
  await shows(page.getByRole('region', { name: 'value' }), SHOWN);
  expect([await page.locator('main img').count(), await visit.axe()]).toEqual([0, []]);
  await button(page, 'Close').click();

  await request(SHOWN, 'Run now', 'Run');
  await expect.poll(firstIds).toEqual(['order', 'job-0']);
  expect((await cluster.records('mail-out')).map(({ value }) => String(value))).toEqual([HOSTILE]);

  await scheduler[Symbol.asyncDispose]();
  await request('order', 'Cancel job', 'Cancel the job');
  await shows(rows(page, 'Jobs').first(), 'cancellation requested');
  await link(page, 'job-0').click();
  await shows(dialog(page), 'To run a job, every process must report');
  expect(await button(page, 'Run now').count()).toBe(0);
  expect(visit.complaints).toEqual([]);
});
