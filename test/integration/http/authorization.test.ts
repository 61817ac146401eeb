import { randomBytes } from 'node:crypto';
import { type Cluster, connect } from '@moldau/client';
import { throttle } from '@moldau/operations';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { systemOffload } from '../../../packages/server/src/io/process/offload.ts';
import { HttpClient } from '../../kit/http-client.ts';
import { everyRoute } from './every-route.ts';

const secured = {
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
  'add.scram': 'SCRAM-SHA-512=[name=admin,password=admin-secret]',
  'authorizer.class.name': 'moldau',
  'super.users': 'User:admin',
  'offsets.topic.num.partitions': 2,
  'console.access': 'open',
};
let cluster: TestCluster;
let client: Cluster;
let anonymous: HttpClient;
let admin: HttpClient;
let reader: HttpClient;

const basic = (user: string, password = `${user}-secret`) => ({
  authorization: `Basic ${btoa(`${user}:${password}`)}`,
});
const allow = (user: string, operation: string, resourceType: string, resourceName?: string) => {
  return { principal: `User:${user}`, operation, resourceType, resourceName };
};

async function logIn(username: string): Promise<HttpClient> {
  const { headers } = await anonymous.send('POST session', { username, password: `${username}-secret` });
  return anonymous.with({ cookie: headers['set-cookie']![0]!.split(';')[0]! });
}

async function newUser(name: string, ...acls: ReturnType<typeof allow>[]): Promise<HttpClient> {
  await admin.json(`PUT users/${name}`, { password: `${name}-secret` });
  if (acls.length > 0) await admin.json('POST acls', { acls });
  return await logIn(name);
}

beforeAll(async () => {
  cluster = await startCluster({ brokers: 2, settings: secured });
  const login = { securityProtocol: 'SASL_PLAINTEXT', username: 'admin', password: 'admin-secret' } as const;
  client = await connect({ bootstrap: cluster.bootstrap, ...login });
  anonymous = new HttpClient(cluster.http[1]!); // not the controller, so that requests are forwarded
  admin = await logIn('admin');
  for (const name of ['web', 'payroll']) {
    await admin.json('POST topics', { name, partitions: 2 });
    await admin.json(
      `POST topics/${name}/records`,
      '{"key":"k","value":"a","partition":0}\n{"value":"b","partition":1}',
    );
  }
  await admin.json('POST groups/shop/offsets', { to: 'earliest', topics: ['web', 'payroll'] });
  reader = await newUser('reader', allow('reader', 'read', 'topic', 'web'));
});
afterAll(async () => {
  await client.close();
  await cluster.stop();
});

test('a valid password that cannot be checked now gets 503, and not the status of a wrong one', async () => {
  const overloaded = vi.spyOn(systemOffload, 'run').mockImplementation((_task, _input, done) => {
    done({ code: 'EAGAIN', message: 'too many password checks are queued' });
  });
  onTestFinished(() => overloaded.mockRestore());
  const responses = await Promise.all([
    anonymous.send('POST session', { username: 'admin', password: 'admin-secret' }),
    anonymous.with(basic('admin')).send('GET session'),
    anonymous.with(basic('admin')).send('GET /metrics'),
  ]);
  expect(responses.map(({ status }) => status)).toEqual([503, 503, 503]);
});

test('without authentication only the page is served, and no route', async () => {
  for (const { line, body } of [...everyRoute('web', 'shop'), { line: 'GET session', body: undefined }])
    expect([line, await anonymous.send(line, body)]).toMatchObject([line, { status: 401, json: { access: 'login' } }]);
  expect((await anonymous.send('GET /')).status).toBe(200);
  const [wrong, unknown] = await Promise.all(
    ['admin', 'eve'].map((username) => anonymous.send('POST session', { username, password: 'guess' })),
  );
  expect([wrong!.status, wrong!.text, wrong!.headers['set-cookie']]).toEqual([401, unknown!.text, undefined]);
  expect((await anonymous.with(basic('reader')).json('GET session')).principal).toBe('User:reader');
  expect((await anonymous.with(basic('reader', 'guess')).send('GET session')).headers['www-authenticate']).toMatch(
    /^Basic/,
  );
});

test('a user with Read on one topic gets 403 from every other route', async () => {
  const served = async (topic: string) => {
    const routes: string[] = [];
    for (const { route, line, body } of everyRoute(topic, 'shop')) {
      const { status, json } = await reader.send(line, body);
      if (status === 403) expect(json.error.what).toMatch(/^User:reader needs [A-Z_]+ on /);
      else routes.push(`${status} ${route}`);
    }
    return routes;
  };
  expect(await served('web')).toEqual([
    '200 GET topics',
    '200 GET topics/figures',
    '200 GET topics/:topic',
    '200 GET topics/:topic/replicas',
    '200 GET topics/:topic/offsets',
    '200 GET topics/:topic/schemas',
    '200 GET subjects',
    '404 GET subjects/:subject',
    '200 GET topics/:topic/records',
    '200 POST topics/:topic/search',
    '200 GET topics/:topic/records/:partition/:offset',
    '200 POST topics/:topic/records/:partition/:offset',
    '200 GET topics/:topic/records/:partition/:offset/key',
    '200 GET topics/:topic/records/:partition/:offset/value',
    '200 POST consequences',
  ]);
  // The user cannot learn whether a topic exists.
  for (const topic of ['payroll', 'none']) expect(await served(topic)).toEqual(['200 GET topics', '200 GET subjects']);
  expect((await reader.search('web')).records.map(({ value }) => value).sort()).toEqual(['a', 'b']);
  expect(await reader.json('GET session')).toMatchObject({
    allowed: [],
    allowedOnSome: { topic: ['describe', 'read'], group: [] },
  });
  expect(await reader.json('GET topics/figures?names=web')).toMatchObject([{ allowed: ['describe', 'read'] }]);
});

test('responses from the metadata image name only what the user may describe', async () => {
  const acls = [
    allow('watcher', 'describe', 'cluster'),
    allow('watcher', 'describe', 'group', 'shop'),
    allow('watcher', 'describe', 'topic', 'web'),
  ];
  const watcher = await newUser('watcher', ...acls);
  await admin.json('POST groups/bonus/offsets', { to: 'earliest', topics: ['web'] });
  await expect.poll(async () => (await admin.json('GET groups')).groups).toHaveLength(2);
  expect((await watcher.json('GET groups')).groups).toMatchObject([{ group: 'shop', topics: ['web'], lag: 2 }]);
  expect(await watcher.json('GET cluster')).toMatchObject({ topics: 1, partitions: 2 });
  for (const { route, line } of everyRoute('web', 'shop')) {
    // ACLs and audit lines name the resources that they are about.
    if (!route.startsWith('GET') || ['GET live', 'GET audit', 'GET acls'].includes(route)) continue;
    expect(`${line} ${(await watcher.send(line)).text}`).not.toMatch(/payroll|bonus/);
  }
});

test("a stream follows its user's permissions, and ends with the credential", async () => {
  const passing = await newUser(
    'passing',
    allow('passing', 'describe', 'topic', 'web'),
    allow('passing', 'describe', 'cluster'),
  );
  using topics = await passing.follow('live?views=topics');
  using brokers = await passing.follow('live?views=figures');
  await expect.poll(() => topics.lines).toMatchObject([{ first: true, set: [{ name: 'web' }] }]);
  await admin.json('DELETE acls', {
    acls: [allow('passing', 'describe', 'topic', 'web'), allow('passing', 'describe', 'cluster')],
  });
  await expect.poll(() => [topics.lines.at(-1)!.gone, brokers.isOver]).toEqual([['web'], true]);
  await admin.json('PUT users/passing', { password: 'another' });
  await expect.poll(() => topics.isOver).toBe(true);
  expect((await passing.send('GET session')).status).toBe(401);
});

test('logging out ends the session', async () => {
  const leaving = await logIn('reader');
  await leaving.json('DELETE session');
  expect([(await leaving.send('GET topics')).status, (await reader.send('GET topics')).status]).toEqual([401, 200]);
});

test('metrics need Describe on the cluster, unless they are opened', async () => {
  for (const page of ['GET /metrics', 'GET /metrics/cluster']) {
    const responses = await Promise.all(
      [anonymous, anonymous.with(basic('reader')), anonymous.with(basic('admin'))].map((client) => client.send(page)),
    );
    expect(responses.map(({ status }) => status)).toEqual([401, 403, 200]);
  }
  expect((await anonymous.send('GET /readyz')).status).toBe(200);
  await using opened = await startCluster({ brokers: 1, settings: { ...secured, 'http.open.pages': '/metrics' } });
  const scraper = new HttpClient(opened.http[0]!);
  expect([(await scraper.send('GET /metrics')).status, (await scraper.send('GET topics')).status]).toEqual([200, 401]);
});

test('roles, ACLs and quotas can be managed, and the audit log names the user', async () => {
  const clerk = await newUser('clerk');
  const acls = [{ ...allow('', 'create', 'topic', 'shop-'), principal: 'Role:ops', pattern: 'prefixed' }];
  await admin.json('POST acls', { acls });
  const query = 'GET acls/explain?principal=User:clerk&operation=create&topic=shop-1';
  expect(await admin.json(query)).toMatchObject({
    allowed: false,
    change: expect.stringMatching(/^moldau acls add --allow User:clerk/),
  });
  await admin.json('PUT roles/ops', { members: ['clerk'] });
  expect(await admin.json(query)).toMatchObject({ allowed: true, entry: { principal: 'Role:ops' } });
  expect(await admin.json('GET roles')).toEqual({ roles: [{ role: 'ops', members: ['clerk'] }] });
  expect((await admin.json('GET users')).users).toContainEqual(
    expect.objectContaining({ name: 'clerk', roles: ['ops'] }),
  );
  expect((await admin.json('GET acls?topic=shop-1')).acls).toMatchObject(acls);
  await clerk.json('POST topics', { name: 'shop-1' });
  expect((await clerk.send('POST topics', { name: 'other' })).status).toBe(403);
  await admin.json('PATCH quotas', { entity: { user: null }, set: { producer_byte_rate: 1e6 } });
  await admin.json('POST topics/web/records', '{"value":"c","partition":0}\n{"value":"d","partition":1}');
  expect((await admin.json('GET quotas')).quotas).toMatchObject([
    { entity: { user: null }, limits: { producer_byte_rate: 1e6 }, use: { producer_byte_rate: expect.any(Number) } },
  ]);
  const { text } = await admin.send('GET audit');
  expect(text).toMatch(/Principal = User:clerk from host = 127.0.0.1 [^"]*shop-1/);
  expect(text).toMatch(
    /Principal = User:clerk is Denied operation = CREATE from host = 127.0.0.1 on resource = Topic:LITERAL:other/,
  );
  expect(text).not.toContain('-secret');
  await admin.json('DELETE users/clerk');
  expect((await clerk.send('GET session')).status).toBe(401);
});

test('concurrent changes of different roles all take effect, and a removed user loses its roles', async () => {
  const put = (role: string, ...members: string[]) => admin.json(`PUT roles/${role}`, { members });
  const roles = async () => (await admin.json('GET roles')).roles;
  await newUser('ann');
  await Promise.all([put('fin', 'sam', 'ann'), put('dev', 'sam', 'bo')]);
  await Promise.all([put('fin', 'ann'), put('dev', 'bo')]);
  const dev = { role: 'dev', members: ['bo'] };
  expect(await roles()).toEqual([dev, { role: 'fin', members: ['ann'] }]);
  await admin.json('DELETE users/ann');
  expect(await roles()).toEqual([dev]);
  await admin.json('DELETE users/bo'); // It has a role, but no password.
  expect([await roles(), (await admin.send('DELETE users/bo')).status]).toEqual([[], 404]);
});

test('a drain and the overview say what they leave out, because the user may not describe it', async () => {
  const operator = await newUser('operator', allow('operator', 'alter', 'cluster'));
  const plan = await operator.json('POST reassignments/plan', { drain: [1] });
  const leaves = expect.stringMatching(/^the plan leaves \d+ of the replicas on broker 1/);
  expect(plan).toMatchObject({ reassignments: [], notes: [leaves], hiddenReplicas: [{}, {}] });
  expect((await operator.json('POST reassignments/plan', { balance: [2] })).notes).toContainEqual(leaves);
  expect(await operator.json('POST reassignments', { ...plan, drain: [1] })).toMatchObject({ error: { what: leaves } });
  await client.admin.alterBalancer({ undrain: [1] });
  expect((await operator.send('GET cluster')).text).toContain('topics that you may not describe');
  expect((await admin.send('GET cluster')).text).not.toContain('topics that you may not describe');
});

test('two throttles that start at once both list their replicas', async () => {
  const move = (partition: number) => ({ topic: 'web', partition, target: [1, 2], adding: [2], removing: [] });
  await Promise.all([0, 1].map((partition) => throttle(client, [move(partition)], 1e6)));
  const { entries } = await admin.json('GET configs/topic/web');
  const value = expect.stringMatching(/^(?:0:2,1:2|1:2,0:2)$/);
  expect(entries).toContainEqual(expect.objectContaining({ name: 'follower.replication.throttled.replicas', value }));
});

test('a connection limit that a node could not read is rejected', async () => {
  const set = { 'max.connections.per.ip.overrides': '10.0.0.1:5,10.0.0.2=5' };
  expect((await admin.send('PATCH configs/broker', { set })).text).toContain("write '10.0.0.2=5' as address:count");
});

test('a user over producer_byte_rate gets 429 with Retry-After, without being charged', async () => {
  await admin.json('POST topics', { name: 'uploads', partitions: 1 });
  const uploader = await newUser('uploader', allow('uploader', 'write', 'topic', 'uploads'));
  await admin.json('PATCH quotas', { entity: { user: 'uploader' }, set: { producer_byte_rate: 1000 } });
  const post = (bytes: number) =>
    uploader.send('POST topics/uploads/records', { value: randomBytes(bytes).toString('base64') });
  await expect.poll(async () => (await post(300_000)).status).toBe(429);
  const debtMs = await throttleMs();
  const { status, headers } = await post(300_000);
  expect([status, Number(headers['retry-after']) > 10]).toEqual([429, true]);
  expect(await throttleMs()).toBeLessThanOrEqual(debtMs);

  async function throttleMs(): Promise<number> {
    return (await client.admin.quotaUse()).find(({ entity }) => entity.user === 'uploader')?.throttleMs ?? 0;
  }
});

test('a redrive under producer_byte_rate sends pages that the quota admits, and can be continued', async () => {
  for (const name of ['letters', 'retries']) await admin.json('POST topics', { name, partitions: 1 });
  const lines = Array.from({ length: 200 }, () => JSON.stringify({ value: randomBytes(500).toString('hex') }));
  await admin.json('POST topics/letters/records', lines.join('\n'));
  await admin.json('PATCH quotas', { entity: { user: 'porter' }, set: { producer_byte_rate: 2000 } });
  const permissions = [allow('porter', 'read', 'topic', 'letters'), allow('porter', 'write', 'topic', 'retries')];
  const porter = await newUser('porter', ...permissions);
  const page = await porter.json('POST redrive', { topic: 'letters', to: 'retries' });
  expect(page).toEqual({ topics: [{ topic: 'retries', records: 9 }], failed: 0, next: 'at:0=9' });
});

test('the brokers have the same counts for a user who may describe no topic', async () => {
  const watcher = await newUser('watcher', allow('watcher', 'describe', 'cluster'));
  expect(await watcher.json('GET brokers')).toEqual(await admin.json('GET brokers'));
});

test('a name in base64url addresses the same group as in percent encoding', async () => {
  await admin.json('POST groups/%2Fshop/offsets', { to: 'earliest', topics: ['web'] });
  await admin.json('DELETE groups/~/~L3Nob3A');
  const groups = (await client.admin.listGroups()).map(({ group }) => group);
  expect(groups.filter((group) => group.endsWith('shop'))).toEqual(['shop']);
});

test('the only super user cannot be removed', async () => {
  expect(await admin.send('DELETE users/admin')).toMatchObject({
    status: 409,
    text: expect.stringContaining('only super user'),
  });
});
