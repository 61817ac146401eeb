import { once } from 'node:events';
import { connect } from 'node:net';
import { connect as connectSdk } from '@moldau/client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { replication } from '../../../packages/testing/src/node-configurations.ts';
import { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { HttpClient } from '../../kit/http-client.ts';

const TYPE = 'application/vnd.schemaregistry.v1+json';
const SCHEMA = { schema: '"string"' };
const CONNECTIONS = 8;
let nodes: NodeCluster;
let registry: HttpClient;

const openSocket = () =>
  connect(nodes.portsOf(1).registry, '127.0.0.1')
    .on('error', () => {})
    .resume();

beforeAll(async () => {
  const settings = { 'console.access': 'off', 'console.hosts': 'schemas.test', 'http.max.connections': CONNECTIONS };
  nodes = await NodeCluster.create({ ...replication(1), ...settings, 'transaction.state.log.num.partitions': 1 }, [1]);
  await nodes.startReady([1], nodes.schemaRegistry(1));
  registry = new HttpClient(`127.0.0.1:${nodes.portsOf(1).registry}`, { connection: 'close' });
  await registry.json('POST /subjects/a/versions', SCHEMA);
});
afterAll(() => nodes[Symbol.asyncDispose]());

test.each<Record<string, string>>([
  { 'content-type': TYPE },
  { 'content-type': 'application/vnd.schemaregistry+json' },
  { 'content-type': 'Application/JSON; charset=utf-8' },
  { 'content-type': 'application/octet-stream' },
  { host: 'localhost:8081', origin: 'http://localhost:8081' },
  { host: 'schemas.test' },
  { authorization: `Basic ${btoa('not:needed')}` },
])('the listener accepts %o', async (headers) => {
  const response = await registry.with(headers).send('POST /subjects/a/versions', SCHEMA);
  expect(response).toMatchObject({ status: 200, headers: { 'content-type': TYPE }, json: { id: 1 } });
});

test.each<[Record<string, string>, number]>([
  [{ 'content-type': 'text/plain' }, 41501],
  [{ 'content-type': 'application/x-www-form-urlencoded', 'transfer-encoding': 'chunked' }, 41501],
  [{ origin: 'https://other.test' }, 40301],
  [{ 'sec-fetch-site': 'same-site' }, 40301],
  [{ host: 'other.test' }, 42101],
])('the listener rejects %o, and nothing changes', async (headers, code) => {
  const { status, json } = await registry.with(headers).send('POST /subjects/b/versions', SCHEMA);
  expect([status, json]).toEqual([Math.floor(code / 100), { error_code: code, message: expect.any(String) }]);
  expect(await registry.json('GET /subjects')).toEqual(['a']);
});

test.each<Record<string, string>>([{}, { 'transfer-encoding': 'chunked' }])(
  'a large body is rejected: %o',
  async (headers) => {
    const client = registry.with({ ...headers, connection: 'keep-alive' });
    const { json } = await client.send('POST /subjects/b/versions', Buffer.alloc(3 * 2 ** 20 + 1, ' '));
    expect(json).toEqual({ error_code: 41301, message: 'the request is larger than 3 MiB' });
  },
);

test('a list arrives in pieces, and requests are counted', async () => {
  expect(await registry.send('GET /schemas')).toMatchObject({
    headers: { 'transfer-encoding': 'chunked' },
    json: [SCHEMA],
  });
  const { text } = await new HttpClient(`127.0.0.1:${nodes.portsOf(1).http}`).send('GET /metrics');
  expect(text).toMatch(/^moldau_schema_registry_requests_total\{method="POST",status="200"\} [1-9]/m);
  expect(text).toMatch(/^moldau_schema_registry_request_seconds_count\{method="GET"\} [1-9]/m);
});

test('a connection with too many pending requests is closed without a response', async () => {
  const socket = openSocket();
  socket.write('GET /subjects HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(129));
  await expect.poll(() => socket.destroyed).toBe(true);
  expect(socket.bytesRead).toBe(0);
});

test('idle connections give way to a new one', async () => {
  const idle = Array.from({ length: CONNECTIONS + 1 }, openSocket);
  await Promise.all(idle.map((socket) => once(socket, 'connect')));
  await nodes.logged(`the port has reached http.max.connections=${CONNECTIONS}`);
  expect((await fetch(`${nodes.schemaRegistryUrl(1)}/schemas/ids/1`)).status).toBe(200);
  for (const socket of idle) socket.destroy();
});

test('a user over producer_byte_rate changes nothing, but can still look up and repeat a registration', async () => {
  await using client = await connectSdk({ bootstrap: nodes.address(1) });
  await client.admin.alterQuotas({ user: 'ANONYMOUS' }, { set: { producer_byte_rate: 1 } });
  const change = async () => (await registry.send('PUT /config/a', { compatibility: levels.reverse()[0] })).json;
  const levels = ['FULL', 'NONE'];
  await expect.poll(change).toMatchObject({ error_code: 42901 });
  expect((await registry.send('POST /subjects/limited/versions', SCHEMA)).status).toBe(429);
  expect(await registry.json('POST /subjects/a/versions', SCHEMA)).toMatchObject({ id: 1 });
  expect(await registry.json('GET /subjects')).not.toContain('limited');
});
