import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { HttpClient } from '../../kit/http-client.ts';
import { PASSWORD, SECURED } from '../../kit/plain-users.ts';
import { intercept, record, startRegistry } from './command-registries.ts';

const registry = await startRegistry(SECURED, { username: 'root', password: PASSWORD });
afterAll(() => registry[Symbol.asyncDispose]());
await registry.register('orders-value', record('Order'));
await registry.register('wages-value', record('Wage'));

const clientOf = (address: string, user: string) =>
  new HttpClient(address, { authorization: `Basic ${btoa(`${user}:${PASSWORD}`)}` });
const acl = (operation: string, resourceName: string, permission = 'allow') => ({
  principal: 'User:app',
  resourceType: 'topic',
  operation,
  resourceName,
  permission,
});

test("the built-in registry is read and changed with the user's ACLs", async () => {
  const [root, app] = [clientOf(registry.cluster.http[0]!, 'root'), clientOf(registry.cluster.http[0]!, 'app')];
  await root.json('POST acls', { acls: [acl('describe', 'orders'), acl('alterConfigs', 'orders')] });
  await expect
    .poll(() => app.json('GET subjects'))
    .toEqual({ subjects: [{ subject: 'orders-value', topic: 'orders', hasTopic: false }], external: false });
  for (const line of ['GET subjects/wages-value', 'DELETE subjects/orders-value'])
    expect((await app.send(line, line.startsWith('GET') ? undefined : {})).status).toBe(403);
  const setLevel = (compatibility: string | null) => app.send('PUT subjects/orders-value/config', { compatibility });
  expect([(await setLevel('SIDEWAYS')).status, (await setLevel('FULL')).status]).toEqual([422, 200]);
  expect(await app.json('GET subjects/orders-value')).toMatchObject({
    versions: [1],
    compatibility: { level: 'FULL', inherited: false },
    allowed: ['alterConfigs'],
  });
  await setLevel(null);
  expect((await app.json('GET subjects/orders-value')).compatibility).toEqual({ level: 'BACKWARD', inherited: true });
  await registry.register('old-value', record('Old'));
  expect((await root.send('DELETE subjects/old-value?permanent=true', {})).status).toBe(400);
  expect(await root.json('DELETE subjects/old-value/versions/1', {})).toEqual({ versions: [1] });
  expect((await root.send('GET subjects/old-value')).status).toBe(404);
});

test('an external registry is filtered by topic ACLs, and only read', async () => {
  const methods = new Set<string>();
  const url = await intercept(registry, ({ method, path, forward }) => {
    methods.add(method);
    return forward(path.replace('%3A.%3A', '')); // like Confluent's default context
  });
  await using cluster = await startCluster({ brokers: 1, settings: { ...SECURED, 'schema.registry.url': url } });
  const [root, app] = [clientOf(cluster.http[0]!, 'root'), clientOf(cluster.http[0]!, 'app')];
  await root.json('POST acls', { acls: [acl('all', '*'), acl('all', 'wages', 'deny')] });
  await expect.poll(() => app.json('GET subjects')).toMatchObject({ subjects: [{ topic: 'orders' }], external: true });
  expect(await app.json('GET subjects/orders-value')).toMatchObject({ ...record('Order'), allowed: [] });
  expect((await app.send('GET subjects/wages-value')).status).toBe(403);
  expect((await app.send('GET subjects/:.:wages-value')).status).toBe(404);
  for (const line of ['DELETE subjects/orders-value', 'PUT subjects/orders-value/config'])
    expect((await root.send(line, { compatibility: 'NONE' })).json.error.code).toBe('READ_ONLY');
  await app.json('POST topics', { name: 'orders', partitions: 1 });
  expect(await app.json('POST topics/orders/records?schema=true', { value: '{}' })).toMatchObject({ records: 1 });
  expect([...methods]).toEqual(['GET']);
});
