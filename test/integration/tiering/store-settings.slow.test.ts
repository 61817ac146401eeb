// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these texts are placeholders
import { X509Certificate } from 'node:crypto';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createPlainServer } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bucketInEndpoint } from '@moldau/core';
import { collectGarbage } from '@moldau/test-kit';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { explained } from '../../../packages/server/src/io/object-store/s3-failures.ts';
import { s3Route } from '../../../packages/server/src/io/object-store/s3-route.ts';
import { makeAuthority } from '../../kit/certificates.ts';
import { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { runProgram } from '../../kit/run-program.ts';
import { MemoryS3 } from '../../kit/tiering/memory-s3.ts';
import { openStore, resolveSettings, type StoreSettings, s3Settings } from '../../kit/tiering/s3-settings.ts';
import { expectContract } from '../../kit/tiering/store-contract.ts';
import { TieredCluster } from '../../kit/tiering/tiered-cluster.ts';
import { WebProxy } from '../../kit/tiering/web-proxy.ts';

const { signal } = new AbortController();
const S3 = 'remote.log.storage.s3';
const [TRUSTSTORE, PROXY] = [`${S3}.ssl.truststore.location`, `${S3}.proxy.url`];
const FIXTURES = join(import.meta.dirname, '../../kit/fixtures/keys');
/** For settings that are only read. No request goes there. */
const UNUSED = s3Settings('https://127.0.0.1:9000');

const directory = mkdtempSync(join(tmpdir(), 'moldau-store-'));
const authority = makeAuthority(directory);
const certificate = authority.issue({ name: 'store', hosts: ['127.0.0.1'] });
const pem = readFileSync(certificate.keystore);
const server = createServer({ key: pem, cert: pem }, (_, response) => response.end('object'));
let endpoint: string;

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  endpoint = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
});

afterEach(() => vi.unstubAllEnvs());
afterAll(() => {
  server.close().closeAllConnections();
  rmSync(directory, { recursive: true });
});

/** Reads an object from the server with TLS. Returns its text, or the message of the failure. */
async function read(settings: StoreSettings, environment?: StoreSettings): Promise<string> {
  await using store = openStore({ ...s3Settings(endpoint), [TRUSTSTORE]: authority.file, ...settings }, environment);
  return await store.get('a', undefined, signal).then(String, (error) => error.message);
}

function routeOf(settings: StoreSettings, environment: StoreSettings = {}): ReturnType<typeof s3Route> {
  return s3Route(resolveSettings({ ...UNUSED, ...settings }).configuration, environment);
}

function fileWith(contents: string | Buffer): string {
  const path = join(directory, 'truststore');
  writeFileSync(path, contents);
  return path;
}

describe('placeholders', () => {
  const notations = [
    '${NAME}',
    '${NAME:-a}',
    '${env:NAME}',
    '$NAME',
    '$(NAME)',
    '{{ .Values.name }}',
    '{{name}}',
    '%NAME%',
    '<name>',
    '{name}',
    '%(name)s',
    '<%=name%>',
  ];

  test.each(notations)('%s gets one message in each setting', (placeholder) => {
    const named = [expect.stringContaining(`contains the placeholder ${placeholder}, which is not expanded`)];
    const mistakes = {
      'remote.log.storage.url': `s3://${placeholder}/a`,
      [`${S3}.endpoint`]: `https://${placeholder}:9000`,
      [`${S3}.region`]: placeholder,
      [`${S3}.access.key.id`]: placeholder,
      [`${S3}.kms.key.id`]: `alias/${placeholder}`,
      [`${S3}.proxy.username`]: placeholder,
      [`${S3}.server.side.encryption`]: placeholder,
      [PROXY]: placeholder,
      [TRUSTSTORE]: placeholder,
    };
    for (const [name, text] of Object.entries(mistakes))
      expect(resolveSettings({ ...UNUSED, [name]: text }).errors, name).toEqual(named);
    const { errors, notes } = resolveSettings({ ...UNUSED, 'remote.log.storage.url': `s3://records/${placeholder}` });
    expect(placeholder.includes(' ') ? errors : notes).toEqual(named);
  });

  test('a prefix with one is never taken into use, but stays usable', async () => {
    await using s3 = await MemoryS3.start();
    await using nodes = await NodeCluster.create();
    const settings = s3Settings(s3.endpoint, 'records/${CLUSTER}');
    const rejection = 'contains the placeholder ${CLUSTER}, which is not expanded';
    await expect(nodes.start(1, settings)).rejects.toThrow(rejection);
    await expect(nodes.start(1, { 'remote.log.storage.url': 'file:///mnt/${CLUSTER}' })).rejects.toThrow(rejection);
    await nodes.startReady([1]);
    await nodes.startReady([1], settings);
    const { admin } = await nodes.client([1]);
    const failing = [{ state: 'failing', problem: expect.stringContaining(rejection) }];
    expect((await admin.storage.status()).brokers).toMatchObject(failing);
    await admin.createTopic({ name: 'web', configs: { 'remote.storage.enable': 'true' } });
    expect((await admin.storage.status()).brokers).toMatchObject(failing);
    expect(s3.objects.size).toBe(0);

    s3.fill(['${CLUSTER}/stores/of-an-earlier-version']);
    await expect.poll(async () => (await admin.storage.status()).brokers).toMatchObject([{ state: 'ok' }]);
    await nodes.startReady([2], settings);
  });

  test('a new node starts if it cannot find out whether a prefix with one is in use', async () => {
    await using s3 = await MemoryS3.start();
    await using nodes = await NodeCluster.create();
    s3.denies = () => true;
    await nodes.startReady([1], s3Settings(s3.endpoint, 'records/@CLUSTER@'));
    const { admin } = await nodes.client([1]);
    const problem = async () => (await admin.storage.status()).brokers[0]!.problem;
    expect(await problem()).toContain('AccessDenied');
    s3.denies = undefined;
    expect(await problem()).toContain('contains the placeholder @CLUSTER@');
  });

  test.each([`${S3}.proxy.password`, `${S3}.ssl.truststore.password`])('%s is checked like other secrets', (name) => {
    const { errors } = resolveSettings({ ...UNUSED, [`${S3}.proxy.username`]: 'a', [name]: '${SECRET}' });
    expect(errors).toEqual([expect.stringContaining('contains the placeholder ${SECRET}')]);
  });

  test.each<StoreSettings>([
    { 'remote.log.storage.url': 's3://records/caf%C3%A9/100%/a$' },
    { [`${S3}.access.key.id`]: 'tenant$user' },
    { [`${S3}.endpoint`]: 'https://records.example.com' },
    { [`${S3}.endpoint`]: 'https://example.com/storage/v1/s3' },
    { [`${S3}.endpoint`]: 'http://records.storage.svc:9000/s3' },
    { 'remote.log.storage.url': 's3://records/__moldau__/ana@example.com' },
    { [`${S3}.server.side.encryption`]: '', [`${S3}.kms.key.id`]: '' },
    { [`${S3}.kms.key.id`]: 'arn:aws:kms:eu-central-1:111122223333:alias/a_b-c' },
    { [TRUSTSTORE]: '/ca.pem', [`${S3}.ssl.truststore.password`]: 'a' },
  ])('%j gets no remark', (settings) => {
    expect(resolveSettings({ ...UNUSED, ...settings })).toMatchObject({ errors: [], notes: [] });
  });
});

test.each<[StoreSettings, 'errors' | 'notes', string]>([
  [{ [`${S3}.server.side.encryption`]: 'AES256', [`${S3}.kms.key.id`]: 'a' }, 'errors', 'AES256 uses no KMS key'],
  [{ [`${S3}.server.side.encryption`]: 'kms' }, 'errors', 'must be one of AES256, aws:kms'],
  [{ [`${S3}.kms.key.id`]: '“alias/a”' }, 'errors', 'only ASCII characters'],
  [{ [`${S3}.kms.key.id`]: 'alias/a\u200b' }, 'errors', 'only ASCII characters'],
  [{ [PROXY]: 'environment', [`${S3}.proxy.password`]: 'a' }, 'errors', `set ${S3}.proxy.username`],
  [{ [PROXY]: 'socks5://proxy:1080' }, 'errors', 'such as http://proxy.example.com:3128'],
  [{ 'remote.log.storage.url': 's3://records/__NAME__' }, 'notes', 'contains the placeholder __NAME__'],
  [{ [`${S3}.proxy.username`]: 'a' }, 'notes', `has no effect, because ${PROXY} names no proxy`],
  [{ [`${S3}.endpoint`]: 'http://minio:9000/records' }, 'notes', 'should probably be http://minio:9000'],
  [{ [`${S3}.endpoint`]: 'http://minio:9000/records/' }, 'notes', 'should probably be http://minio:9000'],
  [{ [`${S3}.endpoint`]: 'http://minio/records/cluster' }, 'notes', 'should probably be http://minio'],
  [{ [`${S3}.endpoint`]: 'https://gateway/s3/records' }, 'notes', 'should probably be https://gateway/s3'],
])('%j gets one of the %s', (settings, kind, message) => {
  const expected = { errors: [], notes: [], [kind]: [expect.stringContaining(message)] };
  expect(resolveSettings({ ...UNUSED, ...settings })).toMatchObject(expected);
});

test.each([PROXY, `${S3}.endpoint`])('the error about credentials in %s does not repeat them', (name) => {
  const { errors } = resolveSettings({ ...UNUSED, [name]: 'http://ana:hunter2{x}@host:3128' });
  expect(errors).toEqual([expect.stringContaining('without credentials')]);
  expect(errors[0]).not.toContain('hunter2');
});

describe('the truststore', () => {
  const ca = readFileSync(authority.file, 'utf8');
  const other = readFileSync(makeAuthority(directory, 'other').file, 'utf8');

  test.each<[string, string | Buffer]>([
    ['PEM', ca],
    ['a bundle with comments', `# Other\n${other}\n# Ours\n${ca}`],
    ['a file from Windows', `\ufeff${ca.replaceAll('\n', '\r\n')}`],
    ['DER', new X509Certificate(ca).raw],
    ['base64', Buffer.from(ca).toString('base64')],
    ["the server's own certificate", readFileSync(certificate.certificate)],
  ])('may be %s', async (_, contents) => {
    expect(await read({ [TRUSTSTORE]: fileWith(contents) })).toBe('object');
  });

  test('may be PKCS12, whose password is required', () => {
    const settings = { [TRUSTSTORE]: join(FIXTURES, 'trust.p12') };
    const password = readFileSync(join(FIXTURES, 'password.txt'), 'utf8');
    expect(routeOf({ ...settings, [`${S3}.ssl.truststore.password`]: password }).secureContext).toBeDefined();
    expect(() => routeOf(settings)).toThrow(`set ${S3}.ssl.truststore.password`);
  });

  test('is AWS_CA_BUNDLE unless the setting names one', async () => {
    const environment = { AWS_CA_BUNDLE: authority.file };
    expect(await read({ [TRUSTSTORE]: '' }, environment)).toBe('object');
    for (const message of [
      await read({ [TRUSTSTORE]: fileWith(other) }, environment),
      await read({ [TRUSTSTORE]: '' }),
    ])
      expect(message).toMatch(/is not trusted \([^;]+\); name a file with its CA in remote.log.storage.s3.ssl.trust/);
  });

  test('has a password in vain if there is none', () => {
    const settings = { [`${S3}.ssl.truststore.password`]: 'a' };
    expect(routeOf(settings).warnings).toEqual([expect.stringContaining('password: has no effect')]);
    expect(routeOf(settings, { AWS_CA_BUNDLE: authority.file }).warnings).toEqual([]);
  });

  test.each([
    { NODE_OPTIONS: '--use-openssl-ca', SSL_CERT_FILE: authority.file },
    { NODE_OPTIONS: '--use-system-ca', SSL_CERT_FILE: authority.file },
    { NODE_EXTRA_CA_CERTS: authority.file },
  ])('adds to the CAs that the process trusts with %j', async (env) => {
    const settings = { ...s3Settings(endpoint), [TRUSTSTORE]: fileWith(other) };
    const script = `
      const { openStore } = await import('${new URL('../../kit/tiering/s3-settings.ts', import.meta.url)}');
      console.log(await openStore(${JSON.stringify(settings)}).get('a', undefined, new AbortController().signal).then(String, String));`;
    expect(String(await runProgram(process.execPath, ['-e', script], { env, timeoutMs: 0 }))).toBe('object\n');
  });

  test.each([
    [join(directory, 'missing'), 'cannot be read (ENOENT)'],
    [directory, 'cannot be read (not a regular file'],
    [certificate.key, 'holds no certificate'],
    [join(FIXTURES, 'java.jks'), 'is a JKS file'],
  ])('%s stops the start, but as AWS_CA_BUNDLE it only gets a warning', (path, cause) => {
    expect(() => routeOf({ [TRUSTSTORE]: path })).toThrow(`${TRUSTSTORE}=${path} ${cause}`);
    const { warnings } = routeOf({}, { AWS_CA_BUNDLE: path });
    expect(warnings).toEqual([expect.stringContaining(`AWS_CA_BUNDLE=${path} ${cause}`)]);
  });
});

test('a broker reads the truststore and the variables at its start, and a controller does not', async () => {
  await using nodes = await NodeCluster.create(s3Settings(endpoint), [1]);
  const missing = { [TRUSTSTORE]: join(directory, 'missing') };
  await expect(nodes.start(1, missing)).rejects.toThrow('cannot be read');
  await nodes.startReady([1], { ...missing, 'process.roles': 'controller' });
  vi.stubEnv('AWS_CA_BUNDLE', join(directory, 'missing'));
  await nodes.startReady([2]);
  expect(nodes.warnings).toContainEqual(expect.stringMatching(/^AWS_CA_BUNDLE=.*so the broker ignores it/));
});

test('a wrong scheme is named, for the store and for the proxy', async () => {
  await using s3 = await MemoryS3.start();
  const advice = `does not use TLS; the scheme is probably wrong, so write ${s3.endpoint}`;
  const secure = s3.endpoint.replace('http', 'https');
  expect(await read(s3Settings(secure))).toBe(`${secure} ${advice}`);
  expect(await read({ [PROXY]: secure })).toBe(`cannot use the proxy ${secure}: ${secure} ${advice}`);
  expect(await read(s3Settings(endpoint.replace('https', 'http')))).toContain(`uses TLS, write ${endpoint}`);
});

test('a missing bucket whose name begins the host gets both remedies', () => {
  const settings = s3Settings('http://minio.storage.svc:9000', 'minio/a');
  const context = { endpoint: undefined, hasProxy: false, isEncrypted: false, usesAwsChain: false };
  const missing = Object.assign(new Error('No'), { name: 'NoSuchBucket', $metadata: { httpStatusCode: 404 } });
  const guess = bucketInEndpoint(resolveSettings(settings).configuration);
  expect(explained(missing, { ...context, bucketInEndpoint: guess }).message).toMatch(
    /create the bucket.*; if minio.storage.svc:9000 is .* http:\/\/storage.svc:9000/,
  );
  expect(bucketInEndpoint(resolveSettings(s3Settings('http://127.0.0.1:9000', '127/a')).configuration)).toBeUndefined();
});

describe('the remedy for credentials=aws', () => {
  const remedy = /^[^;]+; with remote.log.storage.s3.credentials=aws, check [^;]+; restart the broker [^;]+$/;

  test.each(['InvalidAccessKeyId', 'SignatureDoesNotMatch', 'InvalidToken', 'InvalidTokenId', 'ExpiredToken'])(
    'names no key setting after %s',
    async (code) => {
      const body = `<Error><Code>${code}</Code><Message>No</Message></Error>`;
      await using denying = createPlainServer((_, response) => response.writeHead(403).end(body));
      await once(denying.listen(0, '127.0.0.1'), 'listening');
      const settings = s3Settings(`http://127.0.0.1:${(denying.address() as AddressInfo).port}`);
      for (const name of ['AWS_ACCESS_KEY_ID', 'AWS_SECRET_ACCESS_KEY']) vi.stubEnv(name, 'wrong');
      for (const name of ['AWS_CONFIG_FILE', 'AWS_SHARED_CREDENTIALS_FILE']) vi.stubEnv(name, join(directory, 'none'));
      const chain = { [`${S3}.credentials`]: 'aws', [`${S3}.access.key.id`]: '', [`${S3}.secret.access.key`]: '' };
      expect(await read({ ...settings, ...chain })).toMatch(remedy);
      expect(await read(settings)).not.toContain('credentials=aws');
    },
  );

  test('does not blame the connection if the SDK finds none', () => {
    const context = { endpoint, bucketInEndpoint: undefined, hasProxy: true, isEncrypted: false, usesAwsChain: true };
    const error = Object.assign(new Error('Could not load credentials'), { name: 'CredentialsProviderError' });
    expect(explained(error, context).message).toMatch(remedy);
  });
});

test.each(['AWS_USE_DUALSTACK_ENDPOINT', 'AWS_USE_FIPS_ENDPOINT'])('%s with an endpoint is named', async (name) => {
  vi.stubEnv(name, 'true');
  const message = await read({});
  expect(message).toContain(name);
  expect(message).not.toContain('is an S3 server');
});

describe('the proxy', () => {
  const user = { [`${S3}.proxy.username`]: 'ana', [`${S3}.proxy.password`]: 'p@ß%' };

  test.each([false, true])('gets every request for a server without TLS (proxy with TLS: %s)', async (isSecure) => {
    await using s3 = await MemoryS3.start();
    await using proxy = await WebProxy.start({
      upstream: s3.endpoint,
      credentials: 'ana:p@ß%',
      ...(isSecure && { certificate }),
    });
    const settings = { ...s3Settings(s3.endpoint), [PROXY]: proxy.url, [TRUSTSTORE]: authority.file };
    await using store = openStore({ ...settings, ...user }, { NO_PROXY: '*' });
    proxy.servesOnce = true;
    await expectContract(store, 3);
    await Promise.all(Array.from({ length: 60 }, (_, at) => store.put(`many/${at}`, Buffer.alloc(9), signal)));
    expect(proxy.seen.filter((line) => line.includes(` ${s3.endpoint}/records`))).toHaveLength(s3.requests);
    expect(await read(settings)).toContain(`check ${S3}.proxy.username`);
    if (isSecure) expect(await read({ ...settings, [TRUSTSTORE]: '' })).toContain(`${proxy.url} is not trusted`);
    proxy.rejection = 401;
    expect(await read({ ...settings, ...user })).toContain(`check ${S3}.proxy.username`);
    proxy.rejection = 403;
    expect(await read({ ...settings, ...user })).toContain('check that the proxy may reach the store');
  });

  test.each([false, true])('opens a tunnel, in which the host is verified (proxy with TLS: %s)', async (isSecure) => {
    await using proxy = await WebProxy.start({
      upstream: endpoint,
      credentials: 'ana:p@ß%',
      ...(isSecure && { certificate }),
    });
    const settings = { [PROXY]: `${proxy.url}/`, ...user };
    expect(await read(settings)).toBe('object');
    expect(proxy.seen).toEqual([`CONNECT ${new URL(endpoint).host}`]);
    expect(await read({ ...settings, [TRUSTSTORE]: '' })).toContain(
      `${isSecure ? proxy.url : endpoint} is not trusted`,
    );
    const byName = s3Settings(endpoint.replace('127.0.0.1', 'localhost'));
    expect(await read({ ...settings, ...byName })).toContain('is for other hosts');
    expect(await read({ [PROXY]: proxy.url })).toContain(`HTTP 407; check ${S3}.proxy.username`);
    await using store = openStore({ ...s3Settings(endpoint), [TRUSTSTORE]: authority.file, ...settings });
    const readMany = () => Promise.allSettled(Array.from({ length: 60 }, () => store.get('a', undefined, signal)));
    proxy.rejection = 401;
    expect(await read(settings)).toContain(`HTTP 401; check ${S3}.proxy.username`);
    for (const result of await readMany())
      expect(result).toMatchObject({ reason: { message: expect.stringContaining('HTTP 401') } });
    proxy.rejection = undefined;
    for (const result of await readMany()) expect(result.status).toBe('fulfilled');
    await store[Symbol.asyncDispose]();
    proxy.rejection = 403;
    expect(await read(settings)).toContain('HTTP 403; check that the proxy may reach the store');
    proxy.rejection = 'silence';
    // The broker abandons the request after the whole timeout, and could then no longer name the proxy.
    const impatient = { ...settings, 'remote.log.storage.request.timeout.ms': '100' };
    expect(await read(impatient)).toContain(`cannot use the proxy ${proxy.url}: no response within 50 ms`);
    await expect.poll(() => proxy.sockets.size).toBe(0);
  });

  test('leaves no closed connection in memory', async () => {
    await using s3 = await MemoryS3.start();
    await using proxy = await WebProxy.start({ upstream: s3.endpoint });
    await using store = openStore({ ...s3Settings(s3.endpoint), [PROXY]: proxy.url });
    const sockets: WeakRef<object>[] = [];
    const note = (message: unknown) => sockets.push(new WeakRef((message as { socket: object }).socket));
    subscribe('net.client.socket', note);
    onTestFinished(() => void unsubscribe('net.client.socket', note));
    for (let at = 0; at < 40; at++) await store.put(`kept/${at}`, Buffer.alloc(9), signal);
    expect(sockets.length).toBeGreaterThanOrEqual(40);
    const remaining = () => {
      collectGarbage();
      return sockets.filter((socket) => socket.deref() !== undefined).length;
    };
    await expect.poll(remaining).toBeLessThan(10);
  });

  test('comes from the environment only if the setting says so', async () => {
    await using proxy = await WebProxy.start({ upstream: endpoint, credentials: 'ana:p@ß%' });
    const HTTPS_PROXY = proxy.url.replace('//', '//ana:p%40ß%25@');
    const cases: [string, StoreSettings, number][] = [
      ['', { HTTPS_PROXY, NODE_USE_ENV_PROXY: '1' }, 0],
      ['none', { HTTPS_PROXY }, 0],
      ['environment', { HTTPS_PROXY }, 1],
      ['environment', { https_proxy: HTTPS_PROXY, HTTPS_PROXY: 'socks5://other' }, 1],
      ['environment', { https_proxy: '', HTTPS_PROXY: ` ${HTTPS_PROXY.slice('http://'.length)}\n` }, 1],
      ['environment', { HTTPS_PROXY, no_proxy: '127.0.0.0/8' }, 0],
      ['environment', { HTTP_PROXY: HTTPS_PROXY }, 0],
    ];
    for (const [setting, environment, tunnels] of cases) {
      expect(await read({ [PROXY]: setting }, environment)).toBe('object');
      expect(proxy.seen.splice(0), JSON.stringify(environment)).toHaveLength(tunnels);
    }
    expect(routeOf({}, { HTTPS_PROXY }).warnings).toEqual([expect.stringContaining(`set ${PROXY} to environment`)]);
    expect(routeOf({ [PROXY]: 'none' }, { HTTPS_PROXY }).warnings).toEqual([]);
    expect(routeOf({ [PROXY]: 'environment' }).warnings).toEqual([expect.stringContaining('HTTPS_PROXY is not set')]);
  });

  test.each(['socks5://ana:hunter2@proxy', 'http://ana:hunter2/x@proxy', 'http://ana:1#hunter2@proxy', 'http://'])(
    '%s in the environment stops the start, and is not repeated',
    (HTTPS_PROXY) => {
      const start = () => routeOf({ [PROXY]: 'environment' }, { HTTPS_PROXY });
      expect(start).toThrow(/^HTTPS_PROXY is not the URL of an HTTP proxy(?!.*hunter2)/);
    },
  );

  test.each([
    ['*', 's3.example.com', true],
    ['example.com', 's3.example.com', true],
    ['a, .EXAMPLE.com', 's3.example.com', true],
    ['a *.example.com', 's3.example.com', true],
    ['ample.com', 's3.example.com', false],
    ['s3.example.com:443', 's3.example.com', true],
    ['s3.example.com:9000', 's3.example.com', false],
    ['10.0.0.0/8', '10.1.2.3', true],
    ['10.0.0.0/8,10.0.0.0/99', 's3.example.com', false],
    ['fd00::/8', 'fd00::1', true],
    ['::1', '::1', true],
    ['[::1]:443', '::1', true],
  ])('NO_PROXY=%s excepts %s: %s', (NO_PROXY, host, isDirect) => {
    const { proxyFor } = routeOf({ [PROXY]: 'environment' }, { HTTPS_PROXY: 'proxy:3128', NO_PROXY });
    expect(proxyFor!('https', host, 443)?.url.host).toBe(isDirect ? undefined : 'proxy:3128');
  });
});

test('an upload fails if the server ignores the encryption, or applies another', async () => {
  await using s3 = await MemoryS3.start();
  await using store = openStore({ ...s3Settings(s3.endpoint), [`${S3}.kms.key.id`]: 'alias/records' });
  await expect(store.put('a', Buffer.alloc(1), signal)).rejects.toThrow('does not confirm the encryption aws:kms');
  s3.encryption = 'AES256';
  await expect(store.put('a', Buffer.alloc(1), signal)).rejects.toThrow(
    'applies the encryption AES256 instead of aws:kms',
  );
  s3.encryption = 'aws:kms';
  await store.put('a', Buffer.alloc(1), signal);
});

test('the metric reports a store that rejects only uploads, for as long as one waits', async () => {
  await using s3 = await MemoryS3.start();
  await using tiered = await TieredCluster.start(s3Settings(s3.endpoint));
  await tiered.create();
  await tiered.write(['a']);
  await tiered.offloaded(1);
  s3.denies = (method) => method === 'PUT';
  await tiered.write(['b']);
  await expect.poll(async () => (await tiered.run('storage status')).stdout).toContain('AccessDenied');
  const metrics = async () => (await fetch(`http://${tiered.cluster.http[0]}/metrics`)).text();
  // The command has just read the marker, so the last request has succeeded.
  expect(await metrics()).toContain('moldau_remote_store_failing 1');
  await tiered.ok('topics delete web');
  await expect.poll(metrics).toContain('moldau_remote_store_failing 0');
});
