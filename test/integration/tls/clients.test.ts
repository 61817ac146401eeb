// TLS on the client port and the HTTP port, against one node.
import { randomBytes, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { get as getPlain, type IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { connect as connectPlain } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { type ConnectionOptions, connect as connectTls, type TLSSocket } from 'node:tls';
import { type ClusterOptions, connect } from '@moldau/client';
import { collectGarbage } from '@moldau/test-kit';
import { Kafka, logLevel } from 'kafkajs';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { type Issued, makeAuthority } from '../../kit/certificates.ts';
import type { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes, tlsSettings } from '../../kit/clusters/secured-nodes.ts';

/** An ApiVersions v0 request with its size prefix. */
const REQUEST = Buffer.from('0000000a0012000000000001ffff', 'hex');

let nodes: NodeCluster;
let alice: Issued;
let truststore: string;

beforeAll(async () => {
  nodes = await securedNodes();
  alice = authorityOf(nodes).issue({ name: 'alice' });
  truststore = join(nodes.directory, 'clients.pem');
  copyFileSync(authorityOf(nodes).file, truststore);
  await nodes.startReady([1], {
    ...tlsSettings(nodes, 1),
    'listener.security.protocol.map': 'CLIENTS:SSL,HTTP:SSL',
    'listener.name.clients.ssl.client.auth': 'requested',
    'listener.name.clients.ssl.truststore.location': truststore,
    'listener.name.clients.ssl.principal.mapping.rules': 'RULE:^CN=([a-z]+)$/$1/U',
  });
});

afterAll(() => nodes[Symbol.asyncDispose]());

const sdk = (options: ClusterOptions = {}) =>
  connect({
    bootstrap: nodes.address(1),
    securityProtocol: 'SSL',
    sslTruststoreLocation: authorityOf(nodes).file,
    ...options,
  });

const presenting = ({ key, certificate }: Issued) => ({ key: readFileSync(key), cert: readFileSync(certificate) });

async function dial(options: ConnectionOptions = {}): Promise<TLSSocket> {
  const ca = readFileSync(authorityOf(nodes).file);
  const socket = connectTls({ host: '127.0.0.1', port: nodes.portsOf(1).client, ca, ...options });
  await once(socket, 'secureConnect');
  return socket.on('error', () => {});
}

function isServed(socket: TLSSocket): Promise<boolean> {
  socket.write(REQUEST);
  return new Promise((resolve) => socket.once('data', () => resolve(true)).once('close', () => resolve(false)));
}

async function serves(options: ConnectionOptions): Promise<boolean> {
  const socket = await dial(options);
  return isServed(socket).finally(() => socket.destroy());
}

/** The CA is a string, because the socket would keep a buffer from the pool. */
async function servedSocket(): Promise<TLSSocket> {
  const socket = await dial({ ca: readFileSync(authorityOf(nodes).file, 'utf8') });
  expect(await isServed(socket)).toBe(true);
  return socket;
}

async function presentedSerial(): Promise<string | undefined> {
  const socket = await dial();
  const serial = socket.getPeerX509Certificate()?.serialNumber;
  socket.destroy();
  return serial;
}

async function metrics(): Promise<string> {
  const where = { host: '127.0.0.1', port: nodes.portsOf(1).http, path: '/metrics', agent: false };
  const [response] = await once(get({ ...where, ca: readFileSync(authorityOf(nodes).file) }), 'response');
  return text(response);
}

const reload = () => nodes.servers.get(1)!.reloadCertificates();
const serialIn = (file: string) => new X509Certificate(readFileSync(file)).serialNumber;

test.each([
  ["Kafka's protocol", servedSocket],
  ['the SDK', () => sdk()],
])("an open connection of %s retains no slab of Node's buffer pool", async (_, open) => {
  const CONNECTIONS = 20;
  await using stack = new AsyncDisposableStack();
  const retainedAfter = async (connections: number) => {
    for (let opened = 0; opened < connections; opened++) {
      stack.use<AsyncDisposable>(await open());
      for (let eighth = 0; eighth < 8; eighth++) Buffer.allocUnsafe(Buffer.poolSize / 8); // starts the next slab
    }
    collectGarbage();
    collectGarbage(); // The first collection frees buffers in the background.
    return process.memoryUsage().arrayBuffers;
  };
  const [before, after] = [await retainedAfter(2), await retainedAfter(CONNECTIONS)];
  expect((after - before) / CONNECTIONS).toBeLessThan(Buffer.poolSize / 2);
});

test('records of any size arrive intact over lanes and over the Kafka protocol', async () => {
  await using client = await sdk({ sslKeystoreLocation: alice.keystore });
  await client.admin.createTopic({ name: 'mixed', partitions: 1 });
  const values = [1, 900_000, 16_384, 70_000, 900_000, 900_000, 3].map((bytes) => randomBytes(bytes));
  await client.producer().sendMany(values.map((value) => ({ topic: 'mixed', value })));
  const ssl = { ca: readFileSync(authorityOf(nodes).file), ...presenting(alice) };
  const producer = new Kafka({ brokers: [nodes.address(1)], ssl, logLevel: logLevel.NOTHING }).producer();
  await producer.connect();
  for (const value of values) await producer.send({ topic: 'mixed', messages: [{ value }] });
  await producer.disconnect();
  const consumer = client.consumer({ topics: ['mixed'], from: 'beginning' });
  const read: Buffer[] = [];
  while (read.length < 2 * values.length) read.push(...(await consumer.poll()).map(({ value }) => Buffer.from(value!)));
  expect(Buffer.concat(read).equals(Buffer.concat([...values, ...values]))).toBe(true);
  const page = await metrics();
  expect(page).toMatch(/record_streams\w*\{.*Produce.*"lane"\} 1/);
  expect(page).not.toMatch(/record_streams\w*\{.*"grpc"\}/);
  expect(page).toMatch(/tls_certificate_expires_seconds\{listener="CLIENTS"\} 51\d{5}\b/);
});

test('a plaintext client gets an error that says the port requires TLS', async () => {
  const rejection = {
    error: 'SASL_AUTHENTICATION_FAILED',
    message: expect.stringContaining('requires TLS: set security.protocol'),
  };
  for (const credentials of [
    {},
    { securityProtocol: 'SASL_PLAINTEXT', username: 'alice', password: 'her-own' } as const,
  ])
    await expect(connect({ bootstrap: nodes.address(1), ...credentials })).rejects.toMatchObject(rejection);
  const [response] = (await once(getPlain({ host: '127.0.0.1', port: nodes.portsOf(1).http }), 'response')) as [
    IncomingMessage,
  ];
  expect([response.statusCode, await text(response)]).toEqual([400, expect.stringContaining('use https')]);
  for (const first of [REQUEST, Buffer.from(`MLD1${'t'.repeat(32)}`)]) {
    const socket = connectPlain(nodes.portsOf(1).client, '127.0.0.1');
    socket.write(first);
    expect(await text(socket).catch(() => '')).toBe('');
  }
  expect(nodes.log.filter((line) => line.includes('listener CLIENTS requires TLS'))).toHaveLength(1);
});

test('the SDK rejects a node outside its truststore, and reports an unusable keystore', async () => {
  await expect(sdk({ sslTruststoreLocation: null })).rejects.toThrow(/is not trusted.*ssl.truststore.location/);
  const elsewhere = makeAuthority(join(nodes.directory, 'elsewhere'));
  await expect(sdk({ sslTruststoreLocation: elsewhere.file })).rejects.toThrow('is not trusted');
  const expired = authorityOf(nodes).issue({ name: 'late', days: -1 });
  await expect(sdk({ sslKeystoreLocation: expired.keystore })).rejects.toThrow(/late.pem expired on/);
  await expect(sdk({ sslKeystoreLocation: '/no/such.pem' })).rejects.toThrow('ENOENT');
  await using client = await sdk();
  expect(() => client.producer({ sslKeystoreLocation: alice.keystore })).toThrow('pass it to connect()');
});

test('with ssl.client.auth=requested, a certificate that the client presents must still be valid', async () => {
  const foreign = makeAuthority(join(nodes.directory, 'foreign')).issue({ name: 'alice' });
  expect(await serves({})).toBe(true);
  expect(await serves(presenting(alice))).toBe(true);
  expect(await serves(presenting(foreign))).toBe(false);
  expect(await serves(presenting(authorityOf(nodes).issue({ name: 'late', days: -1 })))).toBe(false);
  await nodes.logged('not trusted (CERT_HAS_EXPIRED)');
  await expect(sdk({ sslKeystoreLocation: foreign.keystore })).rejects.toThrow('a certificate that is not trusted');
  const unmapped = authorityOf(nodes).issue({ name: 'no-rule-7' });
  await expect(sdk({ sslKeystoreLocation: unmapped.keystore })).rejects.toThrow(
    'no rule of ssl.principal.mapping.rules matches',
  );
});

test('a resumed TLS session is not served after its certificate has expired', async () => {
  const brief = presenting(authorityOf(nodes).issue({ name: 'brief', days: 1 }));
  const first = await dial(brief);
  const [session] = (await once(first.resume(), 'session')) as [Buffer];
  first.destroy();
  expect(await serves({ ...brief, session })).toBe(true);
  vi.setSystemTime(Date.now() + 2 * 86_400_000); // OpenSSL still uses the real time.
  onTestFinished(() => void vi.useRealTimers());
  const resumed = await dial({ ...brief, session });
  expect([resumed.isSessionReused(), await isServed(resumed)]).toEqual([true, false]);
});

test('removing a CA from the truststore takes effect at once, also for resumed sessions', async () => {
  const first = await dial(presenting(alice));
  const [session] = (await once(first.resume(), 'session')) as [Buffer];
  const resumed = await dial({ ...presenting(alice), session });
  expect([resumed.isSessionReused(), await isServed(resumed)]).toEqual([true, true]);
  const other = makeAuthority(join(nodes.directory, 'other'), 'other');
  const [bob, carol] = [other.issue({ name: 'bob' }), other.issue({ name: 'carol' })];
  copyFileSync(bob.certificate, truststore); // A leaf certificate in the truststore trusts only itself.
  await reload();
  expect(await serves({ ...presenting(alice), session })).toBe(false);
  expect([await serves(presenting(bob)), await serves(presenting(carol))]).toEqual([true, false]);
  expect(await isServed(first)).toBe(true);
  for (const socket of [first, resumed]) socket.destroy();
  copyFileSync(authorityOf(nodes).file, truststore);
  await reload();
});

test('new connections use a certificate that was replaced on disk, and existing connections stay open', async () => {
  const open = await dial();
  const { keystore, certificate } = authorityOf(nodes).issue({ name: 'node-1' });
  const serial = serialIn(certificate);
  await reload();
  expect([await presentedSerial(), await isServed(open)]).toEqual([serial, true]);
  open.destroy();
  const good = readFileSync(keystore);
  const invalidReplacements = [
    [() => writeFileSync(keystore, good.subarray(0, 400)), 'holds 1 private keys and 0 certificates'],
    [() => copyFileSync(alice.keystore, keystore), 'is for CN=alice, not CN=node-1'],
    [() => authorityOf(nodes).issue({ name: 'node-1', hosts: ['localhost'] }), 'lacks IP Address:127.0.0.1'],
    [() => authorityOf(nodes).issue({ name: 'node-1', days: -1 }), 'the new certificate expired'],
  ] as const;
  for (const [write, cause] of invalidReplacements) {
    write();
    await reload();
    await nodes.logged('reloading the TLS certificates failed', cause);
    expect(await presentedSerial()).toBe(serial);
  }
  writeFileSync(keystore, good);
});

test('no dynamic setting makes the node read a file outside its keystore directory', async () => {
  await using client = await sdk();
  const alter = (name: string, value: string) =>
    client.admin
      .alterConfigs({ type: 'broker', name: '1' }, { set: { [name]: value } })
      .catch(({ message }) => message);
  for (const name of [
    'ssl.keystore.location',
    'ssl.engine.factory.class',
    'peer.principals',
    'listener.name.clients.ssl.key.password',
    'listener.name.clients.ssl.client.auth',
  ])
    expect(await alter(name, 'x')).toContain('cannot be changed at run time');
  const location = 'listener.name.clients.ssl.keystore.location';
  expect(await alter(location, join(nodes.directory, 'other', '..', '..', 'node-1.pem'))).toContain(
    'is outside the directory',
  );
  const moved = join(nodes.directory, 'moved.pem');
  copyFileSync(authorityOf(nodes).issue({ name: 'node-1' }).keystore, moved);
  await alter(location, moved);
  await expect.poll(presentedSerial).toBe(serialIn(moved));
  await client.admin.alterConfigs({ type: 'broker', name: '1' }, { remove: [location] });
});

test('with ssl.client.auth=required, the certificate determines the principal of every request, also on lanes', async () => {
  await using own = await securedNodes();
  await own.startReady([1], {
    ...tlsSettings(own, 1),
    'listener.security.protocol.map': 'CLIENTS:SSL',
    'ssl.client.auth': 'required',
    'ssl.principal.mapping.rules': 'RULE:^CN=([a-z]+)$/$1/,DEFAULT',
    'authorizer.class.name': 'moldau',
    'super.users': 'User:root',
  });
  const [root, viewer] = [authorityOf(own).issue({ name: 'root' }), authorityOf(own).issue({ name: 'viewer' })];
  const as = (sslKeystoreLocation: string | null) =>
    sdk({ bootstrap: own.address(1), sslTruststoreLocation: authorityOf(own).file, sslKeystoreLocation });
  await expect(as(null)).rejects.toThrow(/certificate required.*ssl.keystore.location/);
  await using rootClient = await as(root.keystore);
  await rootClient.admin.createTopic({ name: 'kept', partitions: 1 });
  const onTopic = { resourceType: 'topic', resourceName: 'kept', pattern: 'literal', host: '*' } as const;
  await rootClient.admin.addAcls([
    { ...onTopic, permission: 'allow', principal: 'User:viewer', operation: 'describe' },
  ]);
  await rootClient.producer().send({ topic: 'kept', value: 'a' });
  await using viewerClient = await as(viewer.keystore);
  await expect(viewerClient.producer({ idempotent: false }).send({ topic: 'kept', value: 'b' })).rejects.toThrow(
    'User:viewer needs WRITE',
  );
  const send = async (identity: Issued) => {
    const ssl = { ca: readFileSync(authorityOf(own).file), ...presenting(identity) };
    const producer = new Kafka({ brokers: [own.address(1)], ssl, logLevel: logLevel.NOTHING }).producer();
    await producer.connect();
    await producer.send({ topic: 'kept', messages: [{ value: 'c' }] }).finally(() => producer.disconnect());
  };
  await send(root);
  await expect(send(viewer)).rejects.toThrow('Not authorized to access topics');
});
