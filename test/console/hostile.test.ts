import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { isWhole, type Visit, visitConsole } from '../kit/browser/visit.ts';
import { button, dialog, field, link, rows, shows } from './parts.ts';
import { openEmptyShop, type Shop } from './shop.ts';

/** Each text, and how it must be shown. */
const texts = [
  ['"><img src=x onerror=alert(1)>', '"><img src=x onerror=alert(1)>'],
  ['<script>alert(1)</script>', '<script>alert(1)</script>'],
  ['javascript:alert(1)', 'javascript:alert(1)'],
  ['{{7*7}}', '{{7*7}}'],
  ['a\u202eb', 'a\\u202eb'],
  ['a\0b', 'a␀b'],
  ['../?#%', '../?#%'],
] as const;
const together = [texts.map(([text]) => text).join(''), texts.map(([, shown]) => shown).join('')] as const;
const tried = [together, ['__proto__', '__proto__'] as const, ...(isWhole ? texts : [])];

let shop: Shop;
let visit: Visit;
let page: Page;
let harmless: Record<string, number>;
let topics = 0;

beforeAll(async () => {
  const authorization = { 'authorizer.class.name': 'moldau', 'super.users': 'User:ANONYMOUS' };
  shop = await openEmptyShop(1, {
    ...authorization,
    'message.max.bytes': 11_000_000,
    'offsets.topic.num.partitions': 1,
  });
  visit = await visitConsole(shop.address);
  page = visit.page;
  harmless = await elementsWith('xyz', 'xyz');
});

afterAll(async () => {
  await visit?.[Symbol.asyncDispose]();
  await shop?.[Symbol.asyncDispose]();
});

test.each(tried)('%j is rendered as text everywhere', async (text, shown) => {
  expect(await elementsWith(text, shown)).toEqual(harmless);
  expect(visit.complaints).toEqual([]);
});

test('10 MB in a line, bytes that are no text, and half of a pair of surrogates', async () => {
  await shop.client.admin.createTopic({ name: 'odd' });
  const producer = shop.client.producer({ maxRequestSize: 11_000_000 });
  await producer.send({ topic: 'odd', key: Buffer.from([0xed, 0xa0, 0x80]), value: '<b>'.repeat(3_333_334) });
  await producer.send({ topic: 'odd', value: '{"a":"\\ud800"}' });
  await visit.open('#/topics/odd/records?open=0:0');
  await shows(dialog(page), /This is the first 65\.5 kB of 10\.0 MB/);
  await shows(dialog(page), 'ed a0 80');
  await shows(rows(page, 'Records'), '{"a":"\\ud800"}');
  await page.evaluate(`location.hash = '#/topics/odd/records?key=\\ud800%ed%a0%80%'`);
  await shows(page, 'No record has this key');
  expect(await page.locator('b').count()).toBe(0);
  expect(visit.complaints).toEqual([]);
});

/** Puts the text into the cluster in every possible way, and counts the elements in each place that shows it. */
async function elementsWith(text: string, shown: string): Promise<Record<string, number>> {
  const topic = `t${topics++}`;
  await using client = await shop.cluster.client({ clientId: text });
  await client.admin.createTopic({ name: topic });
  await client.producer().send({ topic, key: text, value: text, headers: [[text, text]] });
  await client.consumer({ group: text, topics: [topic], from: 'beginning' }).poll();
  const rule = {
    permission: 'allow',
    principal: `User:${text}`,
    host: '*',
    operation: 'read',
    pattern: 'literal',
  } as const;
  await client.admin.addAcls([{ ...rule, resourceType: 'topic', resourceName: topic }]);
  const counted: Record<string, number> = {};
  const count = async (name: string, place: Locator) => {
    const holder = place.filter({ hasText: shown }).first();
    await holder.waitFor();
    counted[name] = await holder.locator('*').count();
  };
  const typed = encodeURIComponent(text);
  await visit.open(`#/topics/${topic}/records?key=${typed}&open=0:0`);
  await count('records', rows(page, 'Records'));
  await rows(page, 'Headers').waitFor();
  await count('record', dialog(page));
  await visit.open(`#/groups?find=${encodeURIComponent(text.slice(0, 3))}`);
  await count('groups', page.getByRole('cell').filter({ has: link(page, shown) })); // an earlier group also has this text in its name
  await link(page, shown).click();
  await count('group', page.getByRole('heading'));
  await count('members', rows(page, 'Members'));
  await visit.open('#/clients');
  await count('connections', rows(page, 'Connections'));
  await visit.open(`#/security?open=${topic}`);
  await count('who may', rows(page, 'Permissions').getByRole('cell'));
  await count('rules', rows(page, 'ACLs'));
  await visit.open(`#/topics/${topic}/settings?open=cleanup.policy`);
  await field(dialog(page), 'value').fill(text.replace('\0', ''));
  counted.setting = await errorOf();
  await visit.open(`#/topics/${typed}!`);
  await count('address', page.getByRole('heading'));
  counted.missing = await errorOf();
  await visit.open('#/topics');
  await button(page, 'New topic').click();
  await field(dialog(page), 'name').fill(`${text.replace('\0', '')}!`);
  counted['topic name'] = await errorOf();
  await page.keyboard.press('Escape');
  return counted;
}

async function errorOf(): Promise<number> {
  await page.getByRole('alert').waitFor();
  return await page.getByRole('alert').locator('*').count();
}
