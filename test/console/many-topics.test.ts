import type { Cluster } from '@moldau/client';
import { expect, test } from 'vitest';
import { isWhole, visitConsole } from '../kit/browser/visit.ts';
import { link, rows, shows } from './parts.ts';
import { openEmptyShop } from './shop.ts';

const TOPICS = isWhole ? 10_000 : 1000;
const ROWS_MAX = 100;
const AT_A_TIME = 500;

test(`with ${TOPICS} topics, fewer than 100 are rendered, and stats are fetched only for those`, async () => {
  await using shop = await openEmptyShop(1);
  await createManyTopics(shop.client, TOPICS);
  await using visit = await visitConsole(`${shop.address}#/moves`);
  const { page } = visit;
  const requested = new Set<string>();
  page.on('request', (request) => {
    for (const name of new URL(request.url()).searchParams.get('names')?.split(',') ?? []) requested.add(name);
  });
  const stream = Promise.withResolvers<void>();
  await page.route(/live\?views=.*topics/, (route) => stream.promise.then(() => route.continue()));
  await link(page, 'Topics').click();
  await link(page, topicName(0)).waitFor();
  await shows(page, '100 so far');
  stream.resolve();
  await page.locator(`table[aria-rowcount="${TOPICS + 1}"]`).waitFor();
  await shows(rows(page, 'Topics'), '0 B');
  expect(await page.locator('tr').count()).toBeLessThan(ROWS_MAX);
  expect(requested.size).toBeLessThan(ROWS_MAX);

  await page.keyboard.press('End');
  await link(page, topicName(TOPICS - 1)).waitFor();
  expect(await rows(page, 'Topics').last().getAttribute('aria-rowindex')).toBe(`${TOPICS + 1}`);
  expect(await page.locator('tr').count()).toBeLessThan(ROWS_MAX);

  await page.getByRole('searchbox').fill('-00777');
  await expect.poll(() => rows(page, 'Topics').getByRole('link').allInnerTexts()).toEqual([topicName(777)]);

  const { admin } = shop.client;
  await page.evaluate(
    `globalThis.tinted = []; Element.prototype.animate = function () { tinted.push(this.cellIndex) }`,
  );
  await admin.createPartitions(topicName(777), 2);
  await expect.poll(() => page.evaluate('tinted')).toContain(2);
  expect(await page.evaluate('tinted.includes(3)'), 'the count of replicas is as it was').toBe(false);

  await admin.alterConfigs({ type: 'broker', name: '' }, { set: { 'leader.replication.throttled.rate': '1000' } });
  await admin.alterConfigs(
    { type: 'topic', name: topicName(0) },
    { set: { 'leader.replication.throttled.replicas': '0:1' } },
  );
  await link(page, 'Overview').click();
  await shows(page, /^moldau reassign wait --bootstrap \S+:\d+$/);
  expect(visit.complaints).toEqual([]);
});

function topicName(index: number): string {
  return `topic-${String(index).padStart(5, '0')}`;
}

async function createManyTopics({ admin }: Cluster, count: number): Promise<void> {
  for (let from = 0; from < count; from += AT_A_TIME) {
    const topics = Array.from({ length: Math.min(AT_A_TIME, count - from) }, (_, index) => ({
      name: topicName(from + index),
      partitions: 1,
      replicationFactor: 1,
    }));
    for (const { error } of await admin.createTopics(topics)) if (error !== undefined) throw error;
  }
}
