// Runs the code of docs/connectors/files-http-s3.md, and interrupts each example.
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, mkdtempSync, renameSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import type { Cluster } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { codeOf } from '../../kit/package/pages.ts';
import { ChildProgram } from '../../kit/programs/child-program.ts';
import { Skipped } from '../../kit/skipped.ts';
import { s3Programs, startS3Server } from '../../kit/tiering/s3-servers.ts';
import { BUCKET, KEYS } from '../../kit/tiering/s3-settings.ts';
import { loseResponse, startRelay } from './sink-relay.ts';

const root = join(import.meta.dirname, '../../..');
const [imports, files, httpIn, httpOut, s3] = codeOf(join(root, 'docs/connectors/files-http-s3.md'), 'ts');
const sdk = createRequire(join(root, 'packages/server/package.json'));
const folder = mkdtempSync(join(tmpdir(), 'moldau-examples-'));
let cluster: Awaited<ReturnType<typeof startCluster>>;
let client: Cluster;

beforeAll(async () => {
  const settings = {
    'group.consumer.session.timeout.ms': 2000,
    'group.consumer.heartbeat.interval.ms': 200,
    'group.consumer.min.session.timeout.ms': 2000,
    'group.consumer.min.heartbeat.interval.ms': 200,
  };
  cluster = await startCluster({ brokers: 1, settings });
  client = await cluster.client();
  const names = [
    'lines',
    'lines.failed',
    'webhooks.received',
    'webhooks',
    'notifications',
    'notifications.failed',
    'events',
  ];
  await client.admin.createTopics(names.map((name) => ({ name, partitions: 1 })));
});
afterAll(async () => {
  await cluster.stop();
  rmSync(folder, { recursive: true });
});

/** Adds a client and the environment to an example, and resolves its imports. */
function programOf(example: string | undefined, env: Record<string, string>): URL {
  const quoted = (path: string) => JSON.stringify(pathToFileURL(path));
  const code = `import { connect } from 'moldau';
    Object.assign(process.env, ${JSON.stringify(env)});
    const client = await connect({ bootstrap: '${cluster.bootstrap}' });
    ${imports}${example}`
    .replaceAll(/'moldau(?:\/(\w+))?'/g, (_, name = 'client') => quoted(join(root, 'packages', name, 'src/index.ts')))
    .replace(/'(@aws-sdk\/.+)'/, (_, name) => quoted(sdk.resolve(name)));
  const program = pathToFileURL(join(mkdtempSync(join(folder, 'program-')), 'main.mts'));
  writeFileSync(program, code);
  return program;
}

const valuesOf = async (topic: string) => (await cluster.records(topic)).map(({ value }) => String(value));

async function send(topic: string, values: readonly string[]): Promise<void> {
  await using producer = client.producer();
  await Promise.all(values.map((value) => producer.send({ topic, value })));
}

test.concurrent('each line of the files arrives once after a kill', async ({ expect }) => {
  const lines = Array.from({ length: 20_000 }, (_, index) => `${index} ${'ž'.repeat(index === 9 ? 80_000 : 50)}`);
  writeFileSync(join(folder, '1.log'), `${lines.join('\n')}\n`);
  writeFileSync(join(folder, '2.log'), '');
  writeFileSync(join(folder, '2b.log'), `${'x'.repeat(2_000_000)}\n`);
  // A sparse line that is longer than the longest string.
  writeFileSync(join(folder, '2c.log'), '');
  truncateSync(join(folder, '2c.log'), 540_000_000);
  appendFileSync(join(folder, '2c.log'), '\nafter\n');
  writeFileSync(join(folder, '3.part'), 'a\r\n\r\nlast');
  const program = programOf(files, { LOG_FOLDER: folder });
  await using first = new ChildProgram(program);
  await using reader = client.consumer({ topics: ['lines'], from: 'beginning' });
  await expect.poll(() => reader.poll({ timeoutMs: 1000 })).not.toHaveLength(0);
  expect(await first.end('SIGKILL')).toBe('SIGKILL');
  await using _second = new ChildProgram(program);
  renameSync(join(folder, '3.part'), join(folder, '3.log'));
  for await (const { value } of reader) if (String(value) === 'last') break;
  expect(await valuesOf('lines')).toEqual([...lines, 'after', 'a', '', 'last']);
  expect(await valuesOf('lines.failed')).toEqual([
    expect.stringMatching(/^2b.log, before byte 2000001: /),
    expect.stringMatching(/^2c.log, before byte 540000007: /),
  ]);
});

test.concurrent('a signed webhook that is sent again after a kill arrives once', async ({ expect }) => {
  const [port] = await freePorts(1);
  const post = async (id: string, secret = 'secret', body: string | Buffer<ArrayBuffer> = `event ${id}`) => {
    const signature = createHmac('sha256', secret).update(`${id}\n`).update(body).digest('hex');
    const headers = { 'x-event-id': id, 'x-signature': signature };
    return (await fetch(`http://127.0.0.1:${port}`, { method: 'POST', headers, body })).status;
  };
  const program = programOf(httpIn, { PORT: `${port}`, WEBHOOK_SECRET: 'secret', STATE_DIR: join(folder, 'state') });
  await using first = new ChildProgram(program);
  await expect.poll(() => post('1'), { interval: 200 }).toBe(204);
  await expect.poll(() => valuesOf('webhooks'), { interval: 200 }).toEqual(['event 1']);
  expect(await post('8', 'wrong')).toBe(401);
  expect(await post('9', 'secret', 'x'.repeat(500_001))).toBe(413);
  expect(await post('2')).toBe(204);
  expect(await first.end('SIGKILL')).toBe('SIGKILL');
  await using _second = new ChildProgram(program);
  for (const id of ['1', '3']) await expect.poll(() => post(id), { interval: 200 }).toBe(204);
  await expect.poll(() => valuesOf('webhooks'), { interval: 200 }).toEqual(['event 1', 'event 2', 'event 3']);
  const latin1 = Buffer.from('café', 'latin1');
  expect(await post('4', 'secret', latin1)).toBe(204);
  await expect.poll(async () => (await cluster.records('webhooks'))[3]?.value, { interval: 200 }).toEqual(latin1);
});

test.concurrent('a request keeps its idempotency key after a failure and a kill', async ({ expect }) => {
  const requests: string[] = [];
  await using service = createServer(async (request, response) => {
    const body = await text(request);
    const count = requests.push(`${request.headers['idempotency-key']} ${body}`);
    if (count === 1) response.writeHead(503).end();
    else if (count > 2) response.writeHead(body === 'bad' ? 400 : 204).end();
  });
  await once(service.listen(0, '127.0.0.1'), 'listening');
  await send('notifications', ['a', 'bad', 'b']);
  const program = programOf(httpOut, { SERVICE_URL: `http://127.0.0.1:${(service.address() as AddressInfo).port}` });
  await using first = new ChildProgram(program);
  await expect.poll(() => requests.length).toBeGreaterThan(1);
  expect(await first.end('SIGKILL')).toBe('SIGKILL');
  await using _second = new ChildProgram(program);
  await expect
    .poll(() => [...new Set(requests)])
    .toEqual(['0 a', '1 bad', '2 b'].map((end) => `notifications:0:${end}`));
  expect(requests[2]).toBe(requests[0]);
  await expect.poll(() => valuesOf('notifications.failed')).toContain('bad');
});

test('each record is in one S3 object after a lost response and a kill', async (context) => {
  await using server = await startS3Server(s3Programs.MinIO).catch((error) => {
    if (!(error instanceof Skipped)) throw error;
    process.stderr.write(`SKIPPED: the S3 example: ${error.message}\n`);
    return context.skip(error.message);
  });
  const { S3 } = sdk('@aws-sdk/client-s3');
  const reader = new S3({
    endpoint: server.endpoint,
    region: 'us-east-1',
    forcePathStyle: true,
    credentials: { ...KEYS },
  });
  context.onTestFinished(() => reader.destroy());
  const stored = async () => {
    let lines = '';
    for (const { Key } of (await reader.listObjectsV2({ Bucket: BUCKET, Prefix: 'events/' })).Contents ?? [])
      lines += await text((await reader.getObject({ Bucket: BUCKET, Key })).Body);
    return lines.split('\n').flatMap((line) => (line === '' ? [] : JSON.parse(line).value));
  };
  const relay = await startRelay(server.endpoint);
  const program = programOf(s3, {
    S3_ENDPOINT: relay.url,
    S3_BUCKET: BUCKET,
    AWS_REGION: 'us-east-1',
    AWS_ACCESS_KEY_ID: KEYS.accessKeyId,
    AWS_SECRET_ACCESS_KEY: KEYS.secretAccessKey,
    AWS_EC2_METADATA_DISABLED: 'true',
  });
  const isLost = relay.at('"value":"a"', loseResponse);
  await send('events', ['a', 'b']);
  await using first = new ChildProgram(program);
  await expect.poll(stored, { interval: 200 }).toEqual(['a', 'b']);
  await isLost;
  // The object is written, but the process never learns of it, and its successor has a longer batch.
  void relay.at('"value":"c"', (request, _, store) => store.write(request));
  await send('events', ['c']);
  await expect.poll(stored, { interval: 200 }).toEqual(['a', 'b', 'c']);
  expect(await first.end('SIGKILL')).toBe('SIGKILL');
  expect(await client.admin.groupOffsets('archive')).not.toMatchObject([{ offset: 3 }]);
  await send('events', ['d']);
  await using _second = new ChildProgram(program);
  await expect.poll(stored, { interval: 200 }).toEqual(['a', 'b', 'c', 'd']);
});
