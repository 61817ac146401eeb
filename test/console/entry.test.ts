// Tests authentication, what a user with few permissions sees, and what the page does when its node dies.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { startCluster } from '@moldau/testing';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { visitConsole } from '../kit/browser/visit.ts';
import { button, dialog, field, link, ready, rows, shows, typeInDialog } from './parts.ts';
import { openEmptyShop, type Shop } from './shop.ts';

const TOKEN = 'a-token-that-only-this-test-knows';

const offered = async (page: Page) =>
  (await page.locator('main :is(button, a.button):not(th *)').allInnerTexts()).sort();
const topicsOf = async ({ client }: Shop) => (await client.admin.metadata()).topics.map(({ name }) => name);

describe('a node that requires a token', () => {
  let shop: Shop;
  beforeAll(async () => {
    shop = await openEmptyShop(1, { 'console.access': 'token', 'console.token': TOKEN });
    await shop.client.admin.createTopic({ name: 'web' });
  });
  afterAll(() => shop?.[Symbol.asyncDispose]());

  test('names the command for the link; the token leaves the address, and no script sees its cookie', async () => {
    await using visit = await visitConsole(`${shop.address}#token=wrong`);
    const { page } = visit;
    await shows(page.getByRole('alert'), 'moldau console');
    await visit.open(`#token=${TOKEN}`);
    await shows(page, 'Recent events');
    expect([page.url(), await page.evaluate('document.cookie')]).toEqual([`${shop.address}#/`, '']);
    await button(page, 'Log out').click();
    await shows(page.getByRole('alert'), 'moldau console');
  });

  test('a page on another port can neither post, nor frame, nor read, though the browser has the cookie', async () => {
    const api = `${shop.address}api/v1/topics`;
    const form = `<form target="posted" method="post" enctype="text/plain" action="${api}"><input name='{"name":"formed","a":"' value='"}'></form>`;
    await using other = createServer((_, response) =>
      response
        .setHeader('content-type', 'text/html')
        .end(`${form}<iframe name="posted"></iframe><iframe name="framed" src="${shop.address}"></iframe>`),
    );
    await once(other.listen(0, '127.0.0.1'), 'listening');
    await using visit = await visitConsole(`${shop.address}#token=${TOKEN}`);
    const { page } = visit;
    await shows(page, 'Recent events');
    await page.goto(`http://127.0.0.1:${(other.address() as AddressInfo).port}/`);
    expect(visit.complaints).toContainEqual(expect.stringContaining("frame-ancestors 'none'"));
    const fetched = (options: object) =>
      page.evaluate(
        `fetch('${api}', ${JSON.stringify({ credentials: 'include', ...options })}).then((response) => response.text(), () => 'blocked')`,
      );
    const post = { method: 'POST', body: '{"name":"fetched"}' };
    expect(await fetched({})).toBe('blocked');
    expect(await fetched({ ...post, headers: { 'content-type': 'application/json' } })).toBe('blocked');
    expect(await fetched({ ...post, mode: 'no-cors' })).toBe('');
    const [posted] = await Promise.all([
      page.waitForResponse((response) => response.request().isNavigationRequest()),
      page.evaluate('document.forms[0].submit()'),
    ]);
    expect(posted.status()).toBe(403);
    expect(await topicsOf(shop)).toEqual(['web']);
  });

  test.each([
    ['before', 'lost', 'The response was lost, and the change was not applied. Try again.'],
    ['after', 'made', 'The response was lost, but the change was applied.'],
  ])(
    'when it dies %s a change, the banner appears, and the page checks before it allows a retry',
    async (when, name, outcome) => {
      await using visit = await visitConsole(`${shop.address}#token=${TOKEN}`);
      const { page } = visit;
      await link(page, 'Topics').click();
      await button(page, 'New topic').click();
      await field(dialog(page), 'name').fill(name);
      await page.route('**/api/v1/topics', async (route) => {
        if (route.request().postDataJSON()?.validateOnly !== undefined) return await route.continue();
        if (when === 'after') await route.fetch();
        await shop.cluster.kill(1);
        await route.continue();
      });
      await ready(page, 'Create').click();
      await shows(dialog(page), /does not respond\. The change may or may not have been applied\./);
      await shows(page, /Node 1 does not respond; last update \d\d:\d\d:\d\d/);
      expect(await ready(page, 'Create').count()).toBe(0);
      expect(await page.locator('main.stale tbody').textContent()).toContain('web');
      await shop.cluster.restart(1);
      await shows(page, outcome);
      await page.getByText('last update').waitFor({ state: 'detached' });
      expect((await topicsOf(shop)).includes(name)).toBe(when === 'after');
      expect(visit.complaints).toEqual([]);
    },
  );
});

test('a console that is read-only offers no change', async () => {
  await using shop = await openEmptyShop(1, { 'console.read.only': true });
  await shop.client.admin.createTopic({ name: 'web' });
  await shop.client.producer().send({ topic: 'web', value: 'tea' });
  await using visit = await visitConsole(`${shop.address}#/topics/web/records`);
  await link(visit.page, 'Records').waitFor();
  await shows(rows(visit.page, 'Records'), 'tea');
  expect(await offered(visit.page)).toEqual(['Live', 'Save 1', 'Search']);
  for (const [fragment, table] of [
    ['#/topics', 'Topics'],
    ['#/brokers', 'Nodes'],
    ['#/brokers/1', 'Partitions'],
  ] as const) {
    await visit.open(fragment);
    await rows(visit.page, table).first().waitFor();
    expect(await offered(visit.page)).toEqual([]);
  }
});

test('a reader of one topic sees only that topic and its allowed buttons, and no request of the page is denied', async () => {
  await using cluster = await startCluster({
    brokers: 1,
    settings: {
      'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT',
      'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
      'add.scram': 'SCRAM-SHA-512=[name=admin,password=admin-secret]',
      'authorizer.class.name': 'moldau',
      'super.users': 'User:admin',
    },
  });
  const login = { securityProtocol: 'SASL_PLAINTEXT', saslMechanism: 'SCRAM-SHA-512' } as const;
  const client = await cluster.client({ ...login, username: 'admin', password: 'admin-secret' });
  await client.admin.createTopics([{ name: 'web' }, { name: 'payroll' }]);
  await client.producer().send({ topic: 'web', value: 'tea' });
  await using visit = await visitConsole(`http://${cluster.http[0]}/`);
  const { page } = visit;
  const logIn = async (name: string, password: string) => {
    await field(page, 'name').fill(name);
    await page.getByLabel('password').fill(password);
    await button(page, 'Log in').click();
  };
  await logIn('admin', 'wrong');
  await page.getByRole('alert').waitFor();
  expect(await visit.axe()).toEqual([]);
  await logIn('admin', 'admin-secret');
  await link(page, 'Security').click();
  await link(page, 'Users').click();
  await button(page, 'New user').click();
  await typeInDialog(page, 'alice\talice-secret\n');
  await shows(rows(page, 'Users'), 'alice');
  await link(page, 'ACLs').click();
  await button(page, 'New ACL').click();
  await field(page, 'principal').fill('alice');
  await field(page, /^name/).fill('web');
  await ready(page, 'Add').click();
  await shows(rows(page, 'ACLs'), 'User:alice');
  await visit.open('#/');
  await button(page, 'Log out').click();
  await logIn('alice', 'alice-secret');
  const rejected: string[] = [];
  page.on(
    'response',
    (response) => response.status() >= 400 && rejected.push(`${response.status()} ${response.url()}`),
  );

  await shows(rows(page, 'Topics'), /^\d+ B$/);
  expect(await page.getByRole('link').allInnerTexts()).toEqual(['moldau', 'Topics', 'web']);
  expect(await offered(page)).toEqual([]);
  await link(page, 'web').click();
  await link(page, 'Records').click();
  await shows(rows(page, 'Records'), 'tea');
  expect(await offered(page)).toEqual(['Live', 'Save 1', 'Search']);
  expect(await link(page, /^(?:Settings|Groups)/).count()).toBe(0);
  await rows(page, 'Records').getByRole('link').click();
  await shows(dialog(page), 'tea');
  expect(await button(page, 'Resend').count()).toBe(0);
  await visit.open('#/');
  await button(page, /^Find/).click();
  await shows(dialog(page), 'web');
  await page.keyboard.press('Escape');
  expect(rejected).toEqual([]);

  await visit.open('#/topics/payroll');
  await shows(page.getByRole('alert'), /Describe on topic payroll/i);
  await visit.open('#/brokers');
  await shows(page.getByRole('alert'), /Describe on .*cluster/i);
  expect(await button(page, 'Retry').count()).toBe(0);
  expect(visit.complaints).toEqual([]);
});
