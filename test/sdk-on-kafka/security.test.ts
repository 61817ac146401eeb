import { join } from 'node:path';
import { type ConnectOptions, connect } from '@moldau/client';
import type { RequestOf } from '@moldau/kafka-protocol';
import { WAIT } from '@moldau/test-kit';
import { build } from 'esbuild';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { buildLibrary } from '../../scripts/pack/build-library.ts';
import { packages } from '../../scripts/pack/contents.ts';
import { type ApacheKafka, kafkaVersions } from '../kit/clusters/apache-kafka.ts';
import { RequestProxy } from '../kit/protocol/request-proxy.ts';
import { runProgram } from '../kit/run-program.ts';
import { listenerOptions, passwordOptions, startSecuredKafka, unsignedToken } from './secured-kafka.ts';

const SESSION_MS = 3000;
const PROGRAM = join(import.meta.dirname, 'round-trip.ts');
const NATIVE_PACKAGES = ['lz4-napi', 'snappy', '@node-rs/crc32'];

describe.each(kafkaVersions)('Apache Kafka %s', (version) => {
  let kafka: ApacheKafka;
  beforeAll(async () => {
    const settings = { 'connections.max.reauth.ms': SESSION_MS };
    kafka = await startSecuredKafka({ version, settings });
  });
  afterAll(() => kafka.stop());

  /** Runs the program with every way to authenticate, each with both protocols. */
  async function expectRoundTrips(program: string): Promise<void> {
    const logins = [
      ...(['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const).map(passwordOptions),
      { token: unsignedToken(3_600_000) },
    ];
    const ways = [
      listenerOptions(kafka, 'PLAINTEXT'),
      { ...listenerOptions(kafka, 'SSL'), sslKeystoreLocation: kafka.authority.issue({ name: 'app' }).keystore },
      ...logins.map((login) => ({ ...listenerOptions(kafka, 'SASL_SSL'), ...login })),
      ...logins.map((login) => ({ ...listenerOptions(kafka, 'SASL_PLAINTEXT'), ...login })),
    ].flatMap((way) => ['auto', 'kafka'].map((protocol) => ({ ...way, protocol })));
    const output = await runProgram(process.execPath, [program, JSON.stringify(ways)], { timeoutMs: WAIT.timeout });
    expect(String(output).trimEnd().split('\n')).toEqual([...ways.map(() => 'kafka tea'), 'exits']);
  }

  test('a program authenticates in every way, and exits after close', () => expectRoundTrips(PROGRAM));

  if (version === kafkaVersions[0])
    test.each(['esm', 'cjs'] as const)('so does its %s bundle of the published library', async (format) => {
      const library = join(kafka.directory, 'node_modules/@moldau/client');
      await buildLibrary(library, packages.find(({ name }) => name === '@moldau/client')!, NATIVE_PACKAGES);
      const outfile = join(kafka.directory, 'app', format === 'esm' ? 'main.mjs' : 'main.cjs');
      const alias = { '@moldau/client': join(library, 'lib/index.js') };
      const { warnings } = await build({
        entryPoints: [PROGRAM],
        bundle: true,
        platform: 'node',
        format,
        outfile,
        alias,
      });
      expect(warnings).toEqual([]);
      await expectRoundTrips(outfile);
    });

  /** Sends and consumes for three sessions. Without idempotence and retries, a lost connection would fail a send. */
  async function expectUndisturbedLoad(topic: string, options: ConnectOptions): Promise<void> {
    const warnings: unknown[] = [];
    const warn = (...parts: unknown[]) => void warnings.push(parts);
    const logger = { debug() {}, info() {}, warn, error: warn };
    await using client = await connect({ ...listenerOptions(kafka, 'SASL_SSL'), ...options, logger });
    await client.admin.createTopic({ name: topic, partitions: 1 });
    const producer = client.producer();
    await producer.send({ topic, value: '0' });
    const seen: number[] = [];
    const consumer = client.consumer({ group: topic, topics: [topic], from: 'beginning' });
    const run = consumer.run({ handle: ({ value }) => void seen.push(Number(value)) });
    await expect.poll(() => seen).toEqual([0]);
    warnings.length = 0;
    const strict = client.producer({ idempotent: false, retries: 0 });
    let sent = 1;
    for (const end = performance.now() + 3 * SESSION_MS; performance.now() < end;)
      await Promise.all(Array.from({ length: 50 }, () => strict.send({ topic, value: String(sent++) })));
    await expect.poll(() => seen.length).toBeGreaterThanOrEqual(sent);
    await Promise.all([consumer.close(), run]);
    expect(seen.findIndex((value, index) => value !== index)).toBe(-1);
    expect(warnings).toEqual([]);
  }

  test('sessions with a password are renewed under load', () =>
    expectUndisturbedLoad('password', { ...passwordOptions('SCRAM-SHA-512'), protocol: 'kafka' }));

  test('sessions are renewed under load before their tokens expire', async () => {
    const token = vi.fn(async () => unsignedToken(SESSION_MS));
    await expectUndisturbedLoad('tokens', { token });
    // A producer, a fetch and a member each have a connection, and each connection has had three sessions.
    expect(token.mock.calls.length).toBeGreaterThanOrEqual(9);
  });

  test('a run and a producer continue if a new token names another principal', async () => {
    let token = unsignedToken(3_600_000, 'carol');
    const warnings: string[] = [];
    const warn = (_: object, message: string) => void warnings.push(message);
    await using client = await connect({
      ...listenerOptions(kafka, 'SASL_PLAINTEXT'),
      token: () => token,
      logger: { debug() {}, info() {}, warn, error: warn },
    });
    const topic = 'principals';
    await client.admin.createTopic({ name: topic, partitions: 1 });
    const producer = client.producer();
    const seen = new Set<number>();
    const consumer = client.consumer({ group: topic, topics: [topic], from: 'beginning' });
    const run = consumer.run({ handle: ({ value }) => void seen.add(Number(value)) });
    let sent = 0;
    const send = () => Promise.race([producer.send({ topic, value: String(sent++) }), run]);
    while (seen.size === 0) await send();
    token = unsignedToken(3_600_000, 'dave');
    for (const end = performance.now() + SESSION_MS; performance.now() < end;) await send();
    await expect.poll(() => seen.size).toBe(sent);
    await Promise.all([consumer.close(), run]);
    expect(warnings).toContainEqual(expect.stringMatching(/reauthentication: Cannot change principals.*User.dave/));
  });

  test('the broker receives and accepts SASL extensions', async () => {
    await using proxy = await RequestProxy.start();
    proxy.target = kafka.addressOf('SASL_PLAINTEXT');
    const messages: string[] = [];
    proxy.onRequest = ({ api, body }) => {
      if (api === 'saslAuthenticate') messages.push(String((body() as RequestOf<typeof api>).authBytes));
    };
    await using _client = await connect({
      bootstrap: proxy.address,
      protocol: 'kafka',
      securityProtocol: 'SASL_PLAINTEXT',
      saslJaasConfig: 'OAuthBearerLoginModule required extension_logicalCluster="lkc-1";',
      token: () => ({ token: unsignedToken(3_600_000), extensions: { identityPoolId: 'pool-2' } }),
    });
    expect(messages[0]!.split('\x01').slice(2)).toEqual(['logicalCluster=lkc-1', 'identityPoolId=pool-2', '', '']);
  });

  test('a connection that has been idle beyond its session is renewed', async () => {
    let expiresAt = 0;
    const token = () => {
      expiresAt = Date.now() + SESSION_MS;
      return unsignedToken(SESSION_MS);
    };
    await using client = await connect({ ...listenerOptions(kafka, 'SASL_PLAINTEXT'), token });
    await client.admin.createTopic({ name: 'idle', partitions: 1 });
    await client.producer().send({ topic: 'idle', value: 'first' });
    const producer = client.producer({ idempotent: false, retries: 0 });
    await producer.send({ topic: 'idle', value: 'second' });
    await expect.poll(() => Date.now() > expiresAt).toBe(true);
    expect((await producer.send({ topic: 'idle', value: 'third' })).offset).toBe(2);
  });
});
