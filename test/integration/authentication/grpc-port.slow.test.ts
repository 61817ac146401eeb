import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { type ClientHttp2Session, connect as connectHttp2 } from 'node:http2';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { type ConnectOptions, connect } from '@moldau/client';
import { LANE_PREFACE, type Method, methods } from '@moldau/rpc';
import { SeededRandom } from '@moldau/simulator';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { authorityOf } from '../../kit/clusters/secured-nodes.ts';
import { endingIn } from '../../kit/issuer.ts';
import { sized } from '../../kit/protocol/frames.ts';
import { damage } from '../../kit/protocol/mutations.ts';
import { CANARY, passwordOf, SaslNode } from './sasl-node.ts';

let node: SaslNode;
const as = (username: string) => ({ username, password: passwordOf(username) });
const basic = (user: string, password = passwordOf(user)) => `Basic ${btoa(`${user}:${password}`)}`;
const AUTHENTICATION_FAILED = { error: 'SASL_AUTHENTICATION_FAILED' };
const ALL_TOPICS = methods.Admin.Metadata.request.encode({
  topics: [],
  topicIds: [],
  allTopics: true,
  createMissing: false,
  internal: false,
});
const message = (bytes: Uint8Array, isCompressed = false, declaredLength = bytes.length) =>
  Buffer.concat([Buffer.from([Number(isCompressed)]), sized(bytes, declaredLength)]);

/** A generic gRPC client with one HTTP/2 connection, independent of the SDK. */
class Channel implements Disposable {
  readonly session: ClientHttp2Session = connectHttp2(`http://127.0.0.1:${node.ports.CLIENTS}`).on('error', () => {});

  /** Calls a method and resolves with its status. The stream stays open if there is no body. */
  call(
    path: string,
    headers: Record<string, string>,
    body?: Buffer,
  ): Promise<{ status: number; details: string; bytes: Buffer }> {
    const stream = this.session.request({
      ':method': 'POST',
      ':path': path,
      'content-type': 'application/grpc',
      ...headers,
    });
    const chunks: Buffer[] = [];
    if (body !== undefined) stream.end(body);
    return new Promise((resolve) => {
      const onHeaders = (fields: Record<string, unknown>) => {
        if (fields['grpc-status'] === undefined) return;
        const [status, details] = [Number(fields['grpc-status']), decodeURI(String(fields['grpc-message']))];
        stream.on('end', () => resolve({ status, details, bytes: Buffer.concat(chunks).subarray(5) }));
      };
      stream
        .on('response', onHeaders)
        .on('trailers', onHeaders)
        .on('data', (chunk: Buffer) => chunks.push(chunk));
      stream
        .on('error', () => {})
        .on('close', () => resolve({ status: -1, details: 'broken', bytes: Buffer.alloc(0) }));
    });
  }

  async topics(authorization?: string): Promise<string[] | string> {
    const { status, details, bytes } = await this.call(
      methods.Admin.Metadata.path,
      authorization ? { authorization } : {},
      message(ALL_TOPICS),
    );
    return status === 0
      ? methods.Admin.Metadata.response.decode(bytes).topics.map(({ name }) => name)
      : `${status} ${details}`;
  }

  [Symbol.dispose](): void {
    this.session.destroy();
  }
}

beforeAll(async () => {
  node = await SaslNode.start();
  for (const user of ['alice', 'bob', 'carol', 'dave', 'erin', 'frank', 'gina']) await node.addOwner(user);
});
afterAll(() => node[Symbol.asyncDispose]());

describe('gRPC', () => {
  test('every method, including Lanes.Open, requires authentication (W10)', async () => {
    using channel = new Channel();
    const paths = [...node.nodes.node(1).clientServices('CLIENTS').keys(), methods.Lanes.Open.path];
    expect(paths.length).toBeGreaterThan(20);
    for (const path of paths)
      expect(await channel.call(path, {}, message(Buffer.alloc(0))), path).toMatchObject({
        status: 16,
        bytes: Buffer.alloc(0),
      });
  });

  test('each call runs as the principal of its own authorization header (W9)', async () => {
    using channel = new Channel();
    const values = [
      basic('alice'),
      basic('bob'),
      `Bearer ${node.issuer.token()}`,
      basic('alice'),
      basic('alice', CANARY),
      'Digest a',
    ];
    expect(await Promise.all(values.map((value) => channel.topics(value)))).toEqual([
      ['alice'],
      ['bob'],
      ['carol'],
      ['alice'],
      '16 the user is unknown or the password is wrong',
      expect.stringMatching(/^16 authorization is neither/),
    ]);
    expect(await channel.topics()).toMatch(/^16 listener CLIENTS requires authentication with PLAIN or /);
  });

  test('a stream ends when its token expires or its user is deleted', async () => {
    using channel = new Channel();
    const authorization = `Bearer ${node.issuer.token(endingIn(2))}`;
    expect(await channel.call(methods.Data.Fetch.path, { authorization })).toMatchObject({
      status: 16,
      details: 'the session has ended',
    });
    const stream = channel.call(methods.Data.Fetch.path, { authorization: basic('dave') });
    expect(await channel.topics(basic('dave'))).toEqual(['dave']);
    const closed = once(channel.session, 'close').catch(() => {});
    await node.admin.admin.removeUser('dave');
    expect(await stream).toMatchObject({ status: 16, details: 'the credential of the user has changed' });
    await closed;
  });

  test('a SASL exchange in progress stops when its connection is revoked', async () => {
    using channel = new Channel();
    const { path, request } = methods.Session.Authenticate;
    const token = (text: string) => message(request.encode({ mechanism: 'SCRAM-SHA-512', token: Buffer.from(text) }));
    const stream = channel.call(methods.Data.Fetch.path, { authorization: basic('gina') });
    expect(await channel.topics(basic('gina'))).toEqual(['gina']);
    const exchange = channel.session.request({ ':method': 'POST', ':path': path, 'content-type': 'application/grpc' });
    const responses: Buffer[] = [];
    exchange.on('error', () => {}).on('data', (chunk: Buffer) => responses.push(chunk));
    const closed = new Promise((resolve) => exchange.once('close', resolve));
    exchange.write(token('n,,n=gina,r=abc'));
    await once(exchange, 'data');
    const removed = node.admin.admin.removeUser('gina');
    await stream;
    exchange.write(token('c=biws,r=abc,p=AAAA'));
    await Promise.all([removed, closed]);
    expect(responses).toHaveLength(1);
  });

  test('a lane closes when its token expires, even if the client has half-closed the call', async () => {
    using channel = new Channel();
    const { path, request, response } = methods.Lanes.Open;
    const authorization = `Bearer ${node.issuer.token(endingIn(2))}`;
    const call = channel.session.request({
      ':method': 'POST',
      ':path': path,
      'content-type': 'application/grpc',
      authorization,
    });
    call.end(message(request.encode({ method: methods.Data.Produce.path })));
    const [opened] = await once(call, 'data');
    const lane = createConnection(node.ports.CLIENTS, '127.0.0.1').on('error', () => {});
    lane.write(Buffer.concat([Buffer.from(LANE_PREFACE), response.decode(opened.subarray(5)).ticket]));
    expect(String(await once(lane, 'data'))).toBe(LANE_PREFACE);
    const [[trailers]] = await Promise.all([once(call, 'trailers'), once(lane, 'close')]);
    expect(trailers['grpc-status']).toBe('16');
  });

  test('Authenticate rejects oversized, compressed and corrupt messages', async () => {
    const { path, request } = methods.Session.Authenticate as Method<{ mechanism: string; token: Buffer }, unknown>;
    const valid = Buffer.from(request.encode({ mechanism: 'PLAIN', token: Buffer.from(`\0alice\0${CANARY}`) }));
    const attempt = async (headers: Record<string, string>, body: Buffer) => {
      using channel = new Channel();
      const { status } = await channel.call(path, headers, body);
      expect(await channel.topics()).toMatch(/^16 /);
      return status;
    };
    expect(await attempt({}, message(valid, false, 512 * 1024 + 1))).toBe(8);
    expect(await attempt({ 'grpc-encoding': 'gzip' }, message(gzipSync(Buffer.alloc(50 << 20)), true))).toBe(12);
    const framed = message(valid);
    for (const byte of [0x00, 0x7f, 0xff])
      await Promise.all([...framed.keys()].map((at) => attempt({}, Buffer.from(framed).fill(byte, at, at + 1))));
    await attempt({}, Buffer.concat([framed, framed, framed]));
  });

  test('the node survives corrupt and compressed messages to every method from an authenticated client', async () => {
    const authorization = basic('alice');
    const random = new SeededRandom('after a login');
    const valid = message(ALL_TOPICS);
    const compressed = message(gzipSync(ALL_TOPICS), true);
    for (const path of [...node.nodes.node(1).clientServices('CLIENTS').keys(), methods.Lanes.Open.path]) {
      using channel = new Channel();
      expect(await channel.topics(authorization), `before ${path}`).toEqual(['alice']);
      for (const encoding of ['identity', 'gzip', 'deflate', 'unknown'])
        for (const body of [valid, compressed])
          void channel.call(
            path,
            { authorization, 'grpc-encoding': encoding },
            damage(random, Buffer.from(body), valid),
          );
      expect(await channel.topics(authorization), `after ${path}`).toEqual(['alice']);
    }
    expect(node.nodes.log.filter((line) => line.includes('internal error'))).toEqual([]);
  });
});

describe('the SDK', () => {
  const JAAS = `org.apache.kafka.common.security.plain.PlainLoginModule required username=alice password="${passwordOf('alice')}";`;
  test.each<[string, () => ConnectOptions, 'CLIENTS' | 'SECURE']>([
    ['alice', () => as('alice'), 'SECURE'],
    ['alice', () => ({ ...as('alice'), saslMechanism: 'SCRAM-SHA-256' }), 'CLIENTS'],
    ['alice', () => ({ saslJaasConfig: JAAS }), 'CLIENTS'],
    ['carol', () => ({ token: async () => node.issuer.token() }), 'CLIENTS'],
  ])('authenticates as %s, and its lanes run as that user (%#)', async (user, options, listener) => {
    await using client = await node.connect(options(), listener);
    const producer = client.producer();
    const { offset } = await producer.send({ topic: user, value: 'own' });
    await expect(client.admin.createTopic({ name: 'other' })).rejects.toThrow(`User:${user} needs`);
    const consumer = client.consumer({ topics: [user], from: 'beginning' });
    for await (const record of consumer) if (record.offset === offset) break;
  });

  test.each<[ConnectOptions, string, 'CLIENTS' | 'SECURE']>([
    [{ securityProtocol: 'PLAINTEXT' }, 'listener CLIENTS requires authentication with PLAIN', 'CLIENTS'],
    [{ username: 'bob', password: CANARY }, 'the user is unknown or the password is wrong', 'CLIENTS'],
    [{ token: CANARY }, 'the token is not accepted', 'CLIENTS'],
    [{ token: () => ({ token: CANARY, extensions: { pool: '' } }) }, 'pool has no valid value', 'CLIENTS'],
    [{ token: () => ({ token: CANARY, extensions: { pool: '' } }), protocol: 'kafka' }, 'no valid value', 'CLIENTS'],
    [{ ...as('bob'), saslMechanism: 'PLAIN' }, 'requires authentication with SCRAM-SHA-512, not PLAIN', 'SECURE'],
    [{ username: 'bob' }, 'sasl.mechanism is SCRAM-SHA-512, but no credentials are set', 'CLIENTS'],
    [{ ...as('bob'), securityProtocol: 'PLAINTEXT' }, 'PLAINTEXT does not use SASL', 'CLIENTS'],
    [
      { saslJaasConfig: `a.B required password=a ${CANARY};` },
      "sasl.jaas.config: '=' is missing at character",
      'CLIENTS',
    ],
  ])('reports the cause of an authentication failure in one error (%#)', async (options, expected, listener) => {
    const error = await node.connect({ ...options, timeoutMs: 600_000 }, listener).catch((thrown) => thrown);
    expect(error).toMatchObject({ name: 'MoldauError', message: expect.stringContaining(expected) });
    expect(error.message).not.toContain(CANARY);
  });

  test('fails instead of continuing anonymously on a listener without SASL (W12)', async () => {
    await using cluster = await startCluster({ brokers: 1 });
    const options = { ...as('alice'), securityProtocol: 'SASL_PLAINTEXT', bootstrap: cluster.bootstrap } as const;
    await expect(connect(options)).rejects.toThrow('this listener does not use SASL');
  });

  test('reauthenticates with a new token without retrying any record', async () => {
    let tokens = 0;
    await using client = await node.connect({
      token: () => node.issuer.token({ ...endingIn(3), sub: 'erin', jti: ++tokens }),
    });
    const producer = client.producer({ lingerMs: 20 });
    while (tokens < 6) await producer.send({ topic: 'erin', value: 'a' });
    expect(producer.metrics).toMatchObject({ failed: 0, retries: 0 });
  });

  test('continues on a new connection if a new token names another user', async () => {
    let sub = 'erin';
    await using client = await node.connect({ token: () => node.issuer.token({ ...endingIn(3), sub }) });
    const visibleTopics = async () => (await client.admin.metadata()).topics.map(({ name }) => name).join();
    expect(await visibleTopics()).toBe('erin');
    sub = 'carol';
    while ((await visibleTopics()) === 'erin') await sleep(50);
    expect(await visibleTopics()).toBe('carol');
  });

  test('reauthenticates after a restart; a password change ends its streams, and it does not retry during the backoff', async () => {
    await using client = await node.connect(as('frank'));
    const producer = client.producer();
    const records = client.consumer({ topics: ['frank'], group: 'frank', from: 'beginning' })[Symbol.asyncIterator]();
    await producer.send({ topic: 'frank', value: 'before' });
    await records.next();
    await node.restart();
    await producer.send({ topic: 'frank', value: 'after' });
    expect((await records.next()).value).toMatchObject({ value: Buffer.from('after') });
    const changedAt = performance.now();
    await node.admin.admin.setUser('frank', `new-${CANARY}`);
    await expect(records.next()).rejects.toMatchObject(AUTHENTICATION_FAILED);
    await expect(producer.send({ topic: 'frank', value: 'too late' })).rejects.toMatchObject(AUTHENTICATION_FAILED);
    const attempts = () => node.failedAuthenticationsOf('frank').reduce((sum, { count }) => sum + count, 0);
    const before = attempts();
    const retries = () => 2 * Math.floor((performance.now() - changedAt) / 5000); // 0 unless the machine stalls
    expect(before).toBeLessThanOrEqual(2 + retries()); // Its two connections may authenticate concurrently.
    await expect(client.admin.metadata({ topics: [] })).rejects.toMatchObject(AUTHENTICATION_FAILED);
    await expect(producer.send({ topic: 'frank', value: 'later' })).rejects.toMatchObject(AUTHENTICATION_FAILED);
    expect(attempts()).toBeLessThanOrEqual(before + retries());
  });

  test('receives the response when it changes its own password', async () => {
    await using client = await node.connect(as('admin'));
    await client.admin.setUser('admin', passwordOf('admin'));
    expect(await client.admin.listUsers()).toContainEqual(expect.objectContaining({ name: 'admin' }));
  });
});

test('the HTTP listener accepts the same users and tokens', async () => {
  const metrics = (authorization?: string) =>
    fetch(`http://127.0.0.1:${node.nodes.portsOf(1).http}/metrics`, {
      headers: authorization ? { authorization } : {},
    });
  const values = [
    undefined,
    basic('admin', CANARY),
    basic('alice'),
    basic('admin'),
    `Bearer ${node.issuer.token({ sub: 'admin' })}`,
  ];
  const responses = await Promise.all(values.map(metrics));
  expect(responses.map(({ status }) => status)).toEqual([401, 401, 403, 200, 200]);
  expect(responses[0]!.headers.get('www-authenticate')).toBe(
    'Basic realm="moldau", charset="UTF-8", Bearer realm="moldau"',
  );
  expect(await responses[3]!.text()).not.toContain(CANARY);
});

test('the node limits the password checks of pipelined requests on one HTTP connection', async () => {
  const socket = createConnection(node.nodes.portsOf(1).http, '127.0.0.1').on('error', () => {});
  const guess = (last: string) =>
    `GET /metrics HTTP/1.1\r\nHost: localhost\r\nAuthorization: ${basic('guessed', CANARY)}\r\n${last}\r\n`;
  socket.resume().write(guess('').repeat(99) + guess('Connection: close\r\n'));
  await new Promise((resolve) => socket.once('close', resolve));
  // The node checks passwords in order, so all guesses have been checked once this client has authenticated.
  await (await node.connect({ ...as('bob'), saslMechanism: 'PLAIN' })).close();
  expect(node.failedAuthenticationsOf('guessed').reduce((sum, { count }) => sum + count, 0)).toBe(8);
});

test('the CLI takes credentials from --config, from environment variables and from --user', async () => {
  const program = join(import.meta.dirname, '../../../packages/cli/src/bin.ts');
  const moldau = (words: string[], env = {}) =>
    new Promise<string>((resolve) => {
      execFile(process.execPath, [program, ...words], { env: { ...process.env, ...env } }, (error, out, err) =>
        resolve(`${error?.code ?? 0} ${out}${err}`),
      ).stdin!.end();
    });
  const [file, tokenFile, byToken] = ['admin.properties', 'token', 'token.properties'].map((name) =>
    join(node.nodes.directory, name),
  ) as [string, string, string];
  const plain = `127.0.0.1:${node.ports.CLIENTS}`;
  writeFileSync(
    file,
    `bootstrap.servers=127.0.0.1:${node.ports.SECURE}\nsecurity.protocol=SASL_SSL\nssl.truststore.location=${authorityOf(node.nodes).file}
sasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=a.ScramLoginModule required username="admin" password="${passwordOf('admin')}";`,
  );
  writeFileSync(tokenFile, `${node.issuer.token()}\n`);
  writeFileSync(
    byToken,
    `bootstrap.servers=${plain}\nsecurity.protocol=SASL_PLAINTEXT\nsasl.oauthbearer.token.file=${tokenFile}`,
  );
  expect(await moldau(['topics', 'create', 'made', '--config', file, '--config', 'retention.ms=1000'])).toMatch(
    /^0 created made/,
  );
  expect(await moldau(['topics', 'list'], { MOLDAU_CONFIG: byToken })).toBe('0 carol\n');
  expect(await moldau(['topics', 'list', '--bootstrap', plain])).toMatch(
    /^1 moldau: .*requires authentication.*--config FILE or --user NAME\n$/,
  );
  const call = ['grpc', 'call', 'Admin.Metadata', '{"allTopics":true}', '--config', file, '--user', 'bob'];
  expect(await moldau(call, { MOLDAU_PASSWORD: passwordOf('bob') })).toMatch(/^0 .*"name":"bob"/);
});

test('the log contains no password and no token (W14)', () => {
  expect(
    node.nodes.log.filter((line) => line.includes(CANARY) || line.includes('eyJ') || line.includes('internal error')),
  ).toEqual([]);
});

test('the server bundle does not include protobufjs', () => {
  const program = readFileSync(join(import.meta.dirname, '../../../packages/server/dist/main.js'), 'utf8');
  expect(['@grpc/grpc-js', 'protobufjs'].filter((name) => program.includes(`node_modules/${name}/`))).toEqual([
    '@grpc/grpc-js',
  ]);
});
