import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { isLocal } from '../../../packages/console/src/request-checks.ts';
import { HttpClient } from '../../kit/http-client.ts';

const TOKEN = 'the-token-of-this-test';
let cluster: TestCluster;
let here: HttpClient;
let proxied: HttpClient;
let own: string;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { 'console.token': TOKEN, 'console.hosts': 'river.test' } });
  here = new HttpClient(cluster.http[0]!);
  proxied = here.with({ 'x-forwarded-for': '192.0.2.7' });
  own = `http://${cluster.http[0]}`;
});
afterAll(() => cluster.stop());

const topics = async () => (await here.json('GET topics')).topics.map(({ name }: { name: string }) => name);

test('a name that is not in console.hosts gets nothing but health and metrics', async () => {
  const rebound = here.with({ host: 'rebound.test:80' });
  for (const line of ['GET cluster', 'GET /', 'POST session']) {
    const { status, json } = await rebound.send(line);
    expect([status, json.error.do]).toEqual([421, expect.stringContaining('console.hosts')]);
  }
  for (const page of ['/livez', '/readyz', '/metrics']) expect((await rebound.send(`GET ${page}`)).status).toBe(200);
  for (const host of ['localhost:1', '127.0.0.1', '[::1]:1'])
    expect((await here.with({ host }).send('GET cluster')).status).toBe(200);
  expect((await here.with({ host: 'River.test', authorization: `Bearer ${TOKEN}` }).send('GET cluster')).status).toBe(
    200,
  );
});

test.each([
  [{ origin: 'http://127.0.0.1:1' }, 'FOREIGN_ORIGIN'],
  [{ origin: 'null' }, 'FOREIGN_ORIGIN'],
  [{ 'sec-fetch-site': 'cross-site' }, 'FOREIGN_ORIGIN'],
  [{ 'sec-fetch-site': 'same-site' }, 'FOREIGN_ORIGIN'],
  [{ 'content-type': 'text/plain' }, 'NOT_JSON'],
  [{ 'content-type': 'application/x-www-form-urlencoded' }, 'NOT_JSON'],
])('a change with %j is rejected', async (headers, code) => {
  const { status, json } = await here.with(headers).send('POST topics', { name: 'forged' });
  expect([status, json.error.code]).toEqual([403, code]);
  expect(await topics()).not.toContain('forged');
});

test('another site cannot even read, and the own page can change', async () => {
  expect((await here.with({ 'sec-fetch-site': 'cross-site' }).send('GET topics')).status).toBe(403);
  await here.with({ origin: own, 'sec-fetch-site': 'same-origin' }).json('POST topics', { name: 'own' });
  await expect.poll(topics).toContain('own');
});

test('a body of more than 1 MiB is rejected, with or without Content-Length', async () => {
  const body = { name: 'large', configs: { x: 'x'.repeat(2 ** 20) } };
  for (const client of [here, here.with({ 'transfer-encoding': 'chunked' })])
    expect(await client.send('POST topics', body)).toMatchObject({
      status: 413,
      json: { error: { code: 'TOO_LARGE' } },
    });
});

test('all responses have the security headers and no CORS header', async () => {
  const preflight = here.with({ origin: 'http://127.0.0.1:1', 'access-control-request-method': 'POST' });
  for (const { headers } of [
    await here.send('GET topics'),
    await here.send('GET nothing'),
    await here.send('GET /nothing'),
    await preflight.send('OPTIONS topics'),
  ]) {
    expect(headers['content-security-policy']).toMatch(
      /^default-src 'none'; script-src 'self';.*frame-ancestors 'none'/,
    );
    expect(headers).toMatchObject({ 'x-content-type-options': 'nosniff', 'referrer-policy': 'same-origin' });
    expect(Object.keys(headers).join()).not.toContain('access-control');
  }
});

test('only a local client that uses a loopback name needs no token', async () => {
  for (const header of ['forwarded', 'x-forwarded-proto', 'x-real-ip', 'via'])
    expect(await here.with({ [header]: 'x' }).send('GET topics')).toMatchObject({
      status: 401,
      json: { access: 'local' },
    });
  for (const host of ['river.test', '192.0.2.1'])
    expect((await here.with({ host }).send('GET topics')).status).toBe(401);
  const request = { method: 'GET', url: '/', headers: { host: 'localhost' } };
  const addresses = ['127.0.0.1', '::1', '::ffff:127.0.0.1', '192.0.2.7', '::ffff:192.0.2.7', ''];
  expect(addresses.map((address) => isLocal(request, address))).toEqual([true, true, true, false, false, false]);
});

test('the token works as a header and can be exchanged for a cookie', async () => {
  expect((await proxied.with({ authorization: `Bearer ${TOKEN}` }).send('GET topics')).status).toBe(200);
  expect((await proxied.with({ authorization: `Bearer ${TOKEN}x` }).send('GET topics')).status).toBe(401);
  expect((await proxied.send('POST session', { token: '' })).status).toBe(401);
  const { headers, json } = await proxied.send('POST session', { token: TOKEN });
  expect(json).toMatchObject({ principal: 'User:ANONYMOUS', access: 'local', node: 1, readOnly: false });
  const [cookie, ...attributes] = headers['set-cookie']![0]!.split('; ');
  expect([cookie!.split('=')[0], attributes]).toEqual([`moldau-${new URL(own).port}`, ['HttpOnly', 'SameSite=Strict']]);
  expect(cookie).not.toContain(TOKEN);
  expect((await proxied.with({ cookie: `other=1; ${cookie}` }).send('GET topics')).status).toBe(200);
  expect((await proxied.with({ cookie: `${cookie}x` }).send('GET topics')).status).toBe(401);
  expect((await proxied.send('DELETE session')).headers['set-cookie']![0]).toContain('Max-Age=0');
  expect((await here.send('GET configs/broker/1?all=true')).text).not.toContain(TOKEN);
});

test.each([
  ['token', 401, 401],
  ['open', 200, 200],
  ['off', 404, 404],
])('console.access=%s responds with %i to local clients and %i to others', async (access, local, other) => {
  await using set = await startCluster({ brokers: 1, settings: { 'console.access': access } });
  const client = new HttpClient(set.http[0]!);
  expect((await client.send('GET topics')).status).toBe(local);
  expect((await client.with({ via: 'x' }).send('GET topics')).status).toBe(other);
  expect((await client.send('GET /readyz')).status).toBe(200);
});
