// TLS on the client port and the http port, against one node.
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
import { Kafka, logLevel } from 'kafkajs';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { type Issued, makeAuthority } from '../kit/certificates.ts';
import { SecuredNodes } from './secured-nodes.ts';

/** ApiVersions 0, with its length. */
const REQUEST = Buffer.from('0000000a0012000000000001ffff', 'hex');

let nodes: SecuredNodes;
let alice: Issued;
let truststore: string;

beforeAll(async () => {
  nodes = await SecuredNodes.plan(1);
  alice = nodes.authority.issue({ name: 'alice' });
  truststore = join(nodes.directory, 'clients.pem');
  copyFileSync(nodes.authority.file, truststore);
  await nodes.start(1, {
    ...nodes.certified(1),
    'listener.security.protocol.map': 'CLIENTS:SSL,HTTP:SSL',
    'listener.name.clients.ssl.client.auth': 'requested',
    'listener.name.clients.ssl.truststore.location': truststore,
    'listener.name.clients.ssl.principal.mapping.rules': 'RULE:^CN=([a-z]+)$/$1/U',
  });
  await nodes.ready(1);
});

afterAll(() => nodes[Symbol.asyncDispose]());

const sdk = (options: ClusterOptions = {}) =>
  connect({
    bootstrap: nodes.bootstrap(),
    securityProtocol: 'SSL',
    sslTruststoreLocation: nodes.authority.file,
    ...options,
  });

const showing = ({ key, certificate }: Issued) => ({ key: readFileSync(key), cert: readFileSync(certificate) });

async function dial(options: ConnectionOptions = {}): Promise<TLSSocket> {
  const ca = readFileSync(nodes.authority.file);
  const socket = connectTls({ host: '127.0.0.1', port: nodes.placeOf(1).client, ca, ...options });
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

async function shownSerial(): Promise<string | undefined> {
  const socket = await dial();
  const serial = socket.getPeerX509Certificate()?.serialNumber;
  socket.destroy();
  return serial;
}

async function metrics(): Promise<string> {
  const where = { host: '127.0.0.1', port: nodes.placeOf(1).http, path: '/metrics', agent: false };
  const [answer] = await once(get({ ...where, ca: readFileSync(nodes.authority.file) }), 'response');
  return text(answer);
}

const reload = () => nodes.servers.get(1)!.reloadCertificates();
const serialIn = (file: string) => new X509Certificate(readFileSync(file)).serialNumber;

test("records of any size pass whole, in lanes and by Kafka's protocol", async () => {
  await using client = await sdk({ sslKeystoreLocation: alice.keystore });
  await client.admin.createTopic({ name: 'mixed', partitions: 1 });
  const values = [1, 900_000, 16_384, 70_000, 900_000, 900_000, 3].map((bytes) => randomBytes(bytes));
  await client.producer().sendMany(values.map((value) => ({ topic: 'mixed', value })));
  const ssl = { ca: readFileSync(nodes.authority.file), ...showing(alice) };
  const producer = new Kafka({ brokers: [nodes.bootstrap()], ssl, logLevel: logLevel.NOTHING }).producer();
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

test('plain text is told that the port has TLS', async () => {
  const refusal = {
    error: 'SASL_AUTHENTICATION_FAILED',
    message: expect.stringContaining('requires TLS: set security.protocol'),
  };
  for (const login of [{}, { securityProtocol: 'SASL_PLAINTEXT', username: 'alice', password: 'her-own' } as const])
    await expect(connect({ bootstrap: nodes.bootstrap(), ...login })).rejects.toMatchObject(refusal);
  const [answer] = (await once(getPlain({ host: '127.0.0.1', port: nodes.placeOf(1).http }), 'response')) as [
    IncomingMessage,
  ];
  expect([answer.statusCode, await text(answer)]).toEqual([400, expect.stringContaining('use https')]);
  for (const first of [REQUEST, Buffer.from(`MLD1${'t'.repeat(32)}`)]) {
    const socket = connectPlain(nodes.placeOf(1).client, '127.0.0.1');
    socket.write(first);
    expect(await text(socket).catch(() => '')).toBe('');
  }
  expect(nodes.log.filter((line) => line.includes('listener CLIENTS requires TLS'))).toHaveLength(1);
});

test('a client trusts no node that it was not told to', async () => {
  await expect(sdk({ sslTruststoreLocation: null })).rejects.toThrow(/is not trusted.*ssl.truststore.location/);
  const elsewhere = makeAuthority(join(nodes.directory, 'elsewhere'));
  await expect(sdk({ sslTruststoreLocation: elsewhere.file })).rejects.toThrow('is not trusted');
  const expired = nodes.authority.issue({ name: 'late', days: -1 });
  await expect(sdk({ sslKeystoreLocation: expired.keystore })).rejects.toThrow(/late.pem expired on/);
  await expect(sdk({ sslKeystoreLocation: '/no/such.pem' })).rejects.toThrow('ENOENT');
  await using client = await sdk();
  expect(() => client.producer({ sslKeystoreLocation: alice.keystore })).toThrow('pass it to connect()');
});

test('a certificate that is only requested has to be good all the same', async () => {
  const foreign = makeAuthority(join(nodes.directory, 'foreign')).issue({ name: 'alice' });
  expect(await serves({})).toBe(true);
  expect(await serves(showing(alice))).toBe(true);
  expect(await serves(showing(foreign))).toBe(false);
  expect(await serves(showing(nodes.authority.issue({ name: 'late', days: -1 })))).toBe(false);
  await nodes.logged('not trusted (CERT_HAS_EXPIRED)');
  await expect(sdk({ sslKeystoreLocation: foreign.keystore })).rejects.toThrow('a certificate that is not trusted');
  const unmapped = nodes.authority.issue({ name: 'no-rule-7' });
  await expect(sdk({ sslKeystoreLocation: unmapped.keystore })).rejects.toThrow(
    'no rule of ssl.principal.mapping.rules matches',
  );
});

test('a session is not resumed beyond the end of its certificate', async () => {
  const brief = showing(nodes.authority.issue({ name: 'brief', days: 1 }));
  const first = await dial(brief);
  const [session] = (await once(first.resume(), 'session')) as [Buffer];
  first.destroy();
  expect(await serves({ ...brief, session })).toBe(true);
  vi.setSystemTime(Date.now() + 2 * 86_400_000); // OpenSSL keeps the real time
  onTestFinished(() => void vi.useRealTimers());
  const resumed = await dial({ ...brief, session });
  expect([resumed.isSessionReused(), await isServed(resumed)]).toEqual([true, false]);
});

test('an authority that is taken out counts at once, for sessions from before too', async () => {
  const first = await dial(showing(alice));
  const [session] = (await once(first.resume(), 'session')) as [Buffer];
  const resumed = await dial({ ...showing(alice), session });
  expect([resumed.isSessionReused(), await isServed(resumed)]).toEqual([true, true]);
  const other = makeAuthority(join(nodes.directory, 'other'), 'other');
  const [bob, carol] = [other.issue({ name: 'bob' }), other.issue({ name: 'carol' })];
  copyFileSync(bob.certificate, truststore); // no root: it counts alone
  await reload();
  expect(await serves({ ...showing(alice), session })).toBe(false);
  expect([await serves(showing(bob)), await serves(showing(carol))]).toEqual([true, false]);
  expect(await isServed(first)).toBe(true);
  for (const socket of [first, resumed]) socket.destroy();
  copyFileSync(nodes.authority.file, truststore);
  await reload();
});

test('a certificate is replaced on disk: new connections use it, open ones stay', async () => {
  const open = await dial();
  const { keystore, certificate } = nodes.authority.issue({ name: 'node-1' });
  const serial = serialIn(certificate);
  await reload();
  expect([await shownSerial(), await isServed(open)]).toEqual([serial, true]);
  open.destroy();
  const good = readFileSync(keystore);
  const others = [
    [() => writeFileSync(keystore, good.subarray(0, 400)), 'holds 1 private keys and 0 certificates'],
    [() => copyFileSync(alice.keystore, keystore), 'is for CN=alice, not CN=node-1'],
    [() => nodes.authority.issue({ name: 'node-1', hosts: ['localhost'] }), 'lacks IP Address:127.0.0.1'],
    [() => nodes.authority.issue({ name: 'node-1', days: -1 }), 'the new certificate expired'],
  ] as const;
  for (const [write, why] of others) {
    write();
    await reload();
    await nodes.logged('keeps its certificates', why);
    expect(await shownSerial()).toBe(serial);
  }
  writeFileSync(keystore, good);
});

test('no setting from afar makes the node read a file outside of its directory of keys', async () => {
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
  expect(await alter(location, join(nodes.directory, 'other', '..', '..', 'node-1.pem'))).toBeUndefined();
  await nodes.logged('is outside the directory');
  const moved = join(nodes.directory, 'moved.pem');
  copyFileSync(nodes.authority.issue({ name: 'node-1' }).keystore, moved);
  await alter(location, moved);
  await expect.poll(shownSerial, { timeout: 30_000 }).toBe(serialIn(moved));
  await client.admin.alterConfigs({ type: 'broker', name: '1' }, { remove: [location] });
});

test('a certificate names the user of every request, in lanes too, and is required where the listener says so', async () => {
  await using own = await SecuredNodes.plan(1);
  await own.start(1, {
    ...own.certified(1),
    'listener.security.protocol.map': 'CLIENTS:SSL',
    'ssl.client.auth': 'required',
    'ssl.principal.mapping.rules': 'RULE:^CN=([a-z]+)$/$1/,DEFAULT',
    'authorizer.class.name': 'moldau',
    'super.users': 'User:boss',
  });
  await own.ready(1);
  const [boss, guest] = [own.authority.issue({ name: 'boss' }), own.authority.issue({ name: 'guest' })];
  const as = (sslKeystoreLocation: string | null) =>
    sdk({ bootstrap: own.bootstrap(), sslTruststoreLocation: own.authority.file, sslKeystoreLocation });
  await expect(as(null)).rejects.toThrow(/certificate required.*ssl.keystore.location/);
  await using ofBoss = await as(boss.keystore);
  await ofBoss.admin.createTopic({ name: 'kept', partitions: 1 });
  const onTopic = { resourceType: 'topic', resourceName: 'kept', pattern: 'literal', host: '*' } as const;
  await ofBoss.admin.addAcls([{ ...onTopic, permission: 'allow', principal: 'User:guest', operation: 'describe' }]);
  await ofBoss.producer().send({ topic: 'kept', value: 'a' });
  await using ofGuest = await as(guest.keystore);
  await expect(ofGuest.producer({ idempotent: false }).send({ topic: 'kept', value: 'b' })).rejects.toThrow(
    'User:guest needs WRITE',
  );
  const send = async (who: Issued) => {
    const ssl = { ca: readFileSync(own.authority.file), ...showing(who) };
    const producer = new Kafka({ brokers: [own.bootstrap()], ssl, logLevel: logLevel.NOTHING }).producer();
    await producer.connect();
    await producer.send({ topic: 'kept', messages: [{ value: 'c' }] }).finally(() => producer.disconnect());
  };
  await send(boss);
  await expect(send(guest)).rejects.toThrow('Not authorized to access topics');
});
