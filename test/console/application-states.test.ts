// Real applications that run, and then stop, fail and hang. Each test continues from the one before it.
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Cluster, json, nullable, topic } from '@moldau/client';
import { change, postgresSource, runSink, runSource } from '@moldau/connectors';
import { scheduler, type Topology, topology } from '@moldau/processing';
import { startCluster } from '@moldau/testing';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Visit, visitConsole } from '../kit/browser/visit.ts';
import { NumberSink, type Started, start } from '../kit/connectors/runners.ts';
import { HttpClient } from '../kit/http-client.ts';
import { Postgres } from '../kit/postgres/postgres.ts';
import { codecs, sum } from '../kit/stopped-applications.ts';
import { button, cells, field, link, rows, shows } from './parts.ts';

const MARKUP = '<img src=x><svg onload=alert(1)>\u001b[31m';
const SHOWN_MARKUP = MARKUP.replace('\u001b', '␛');
const [sales, refunds, totals] = [topic('sales', codecs), topic('refunds', codecs), topic('totals', codecs)];
const orders = topic('orders', { key: json(), value: nullable(change()) });

const resources = new AsyncDisposableStack();
const sink = new NumberSink();
let client: Cluster;
let postgres: Postgres;
let source: Started;
let address: string;
let visit: Visit;
let page: Page;
let stateDir: string;
/** The run of the topology that has a dead-letter topic. */
let lenient: Started;

function revenue(): Topology {
  const app = topology('revenue');
  const checked = (value: number) => {
    if (value < 0) throw new RangeError(`no such amount: ${MARKUP}`);
    return value;
  };
  const all = app.stream(sales).map(checked).merge(app.stream(refunds));
  all
    .window('per-second', { sizeMs: 1000, ...sum })
    .map(({ value }) => value)
    .to(totals);
  return app;
}

async function logIn(user: string, fragment: string): Promise<Visit> {
  const opened = await visitConsole(address + fragment);
  await field(opened.page, 'name').fill(user);
  await opened.page.getByLabel('password').fill(`${user}-secret`);
  await button(opened.page, 'Log in').click();
  return opened;
}

const apiAs = (user: string): HttpClient =>
  new HttpClient(new URL(address).host).with({ authorization: `Basic ${btoa(`${user}:${user}-secret`)}` });
const states = async (within: Page): Promise<Record<string, string>> =>
  Object.fromEntries((await cells(rows(within, 'Applications'))).map(([name, state]) => [name, state]));
const steps = (): Locator => page.getByRole('figure', { name: 'Steps' }).getByRole('listitem');
const marks = (tone: string): Promise<number> => page.getByRole('main').locator(`.${tone}`).count();

beforeAll(async () => {
  const cluster = await startCluster({
    brokers: 1,
    settings: {
      'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT',
      'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
      'add.scram': 'SCRAM-SHA-512=[name=admin,password=admin-secret]',
      'authorizer.class.name': 'moldau',
      'super.users': 'User:admin',
    },
  });
  resources.use(cluster);
  address = `http://${cluster.http[0]}/`;
  const login = { securityProtocol: 'SASL_PLAINTEXT', saslMechanism: 'SCRAM-SHA-512' } as const;
  client = await cluster.client({ ...login, username: 'admin', password: 'admin-secret' });
  await client.admin.createTopics(
    [sales, refunds, totals, orders, { name: 'rejected' }].map(({ name }) => ({ name, partitions: 2 })),
  );
  postgres = resources.use(await Postgres.start());
  await postgres.query('create table orders (id int primary key); insert into orders values (1)');
  const folder = resources.use(await mkdtempDisposable(join(tmpdir(), 'moldau-applications-')));
  const capture = postgresSource({ connection: postgres.url, tables: { 'public.orders': orders } });
  source = resources.use(start((options) => runSource(client, 'shop', capture, options)));
  resources.use(start((options) => runSink(client, 'archive', ['orders'], sink, options)));
  resources.use(
    start(({ signal }) => scheduler('reminders').run(client, { stateDir: join(folder.path, 'jobs'), signal })),
  );
  stateDir = join(folder.path, 'revenue');
  lenient = resources.use(
    start(({ signal }) => revenue().run(client, { stateDir, signal, deadLetterTopic: 'rejected' })),
  );
  visit = resources.use(await logIn('admin', '#/applications'));
  page = visit.page;
});
afterAll(() => resources.disposeAsync());

test('running applications are green and have no lag, and a topology is drawn with its counts', async () => {
  const running = { archive: 'running', reminders: 'running', revenue: 'running', shop: 'running' };
  await expect.poll(() => states(page)).toEqual(running);
  const producer = client.producer();
  // A step has a watermark once each partition has had a record.
  for (const key of 'abcdefgh') {
    await producer.send({ topic: sales, key, value: 5 });
    await producer.send({ topic: refunds, key, value: 1 });
  }
  await producer.send({ topic: sales, key: 'tea', value: -1 });
  await producer.send({ topic: sales, key: 'tea', value: 7, timestamp: Date.now() - 600_000 });
  await link(page, 'revenue').click();
  await shows(steps().first(), /^(?:<1|0)\/s$/);
  await shows(steps().filter({ hasText: 'per-second' }), /^watermark /);
  await shows(steps().filter({ hasText: 'per-second' }), '1 late record');
  await shows(steps().filter({ hasText: 'map' }), '1 dead letter');
  await link(rows(page, 'Topics'), 'revenue.per-second.changelog').waitFor();
  expect(await visit.axe()).toEqual([]);
  await link(page, 'Applications').click();
  await expect
    .poll(async () => (await cells(rows(page, 'Applications'))).map((row) => row[4]))
    .toEqual(['0', '0', '0', '–']);
});

test.each(['fails', 'hangs'])('nothing is green while the request of the page %s', async (fault) => {
  for (const fragment of ['#/applications', '#/applications/revenue']) {
    await visit.open(fragment);
    await shows(page.getByRole('main'), /^running$/);
    await page.route('**/api/v1/applications{,/*}', (route) => fault === 'fails' && route.fulfill({ status: 503 }));
    await shows(page, /this page was last updated at/i);
    expect(await marks('good')).toBe(0);
    await page.unrouteAll();
  }
  await page.reload();
});

test('a stopped source, a failed topology and a hung sink turn red within two minutes, with the cause as text', async () => {
  await visit.open('#/applications');
  await lenient.stop();
  resources.use(start(({ signal }) => revenue().run(client, { stateDir, signal })));
  await expect.poll(() => states(page)).toMatchObject({ archive: 'running', revenue: 'running', shop: 'running' });
  const [hung, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  resources.defer(released.resolve);
  sink.beforeWrite = () => {
    hung.resolve();
    return released.promise;
  };
  const began = performance.now();
  await postgres.query('insert into orders values (2)');
  await hung.promise;
  await Promise.all([source.stop(), client.producer().send({ topic: sales, key: 'tea', value: -2 })]);
  await expect
    .poll(() => states(page))
    .toEqual({ archive: 'stalled', reminders: 'running', revenue: 'failed', shop: 'stopped' });
  expect(performance.now() - began).toBeLessThan(120_000);
  expect([await marks('bad'), await marks('good')]).toEqual([3, 1]);
  expect((await cells(rows(page, 'Applications'))).slice(0, 3).map((row) => row[2])).toEqual([
    expect.stringContaining(SHOWN_MARKUP),
    expect.stringMatching(/write/),
    expect.stringMatching(/no members/),
  ]);
  expect(await visit.axe()).toEqual([]);

  await link(page, 'revenue').click();
  const errors = page.getByRole('region', { name: 'Errors' });
  await errors.getByText(/^A process failed at/).click();
  await shows(errors, SHOWN_MARKUP);
  expect(await page.locator('img, [onload]').count()).toBe(0);
  expect(await visit.axe()).toEqual([]);
  await visit.open('#/applications/archive');
  await shows(errors, /^Task orders-\d is stalled$/);
  expect(visit.complaints).toEqual([]);
});

test('a user with only Describe sees what is red, but no text of an error', async () => {
  await apiAs('admin').json('PUT users/watcher', { password: 'watcher-secret' });
  const acl = {
    principal: 'User:watcher',
    permission: 'allow',
    host: '*',
    operation: 'describe',
    pattern: 'literal',
    resourceName: '*',
  } as const;
  await client.admin.addAcls([
    { ...acl, resourceType: 'topic' },
    { ...acl, resourceType: 'group' },
  ]);
  await using watcher = await logIn('watcher', '#/applications');
  await expect
    .poll(() => states(watcher.page))
    .toMatchObject({ archive: 'unhealthy', revenue: 'stopped', shop: 'stopped' });
  await link(watcher.page, 'revenue').click();
  await shows(watcher.page, 'you may not read it');
  for (const path of ['applications', 'applications/revenue'])
    expect(JSON.stringify(await apiAs('watcher').json(`GET ${path}`))).not.toContain('no such amount');
});
