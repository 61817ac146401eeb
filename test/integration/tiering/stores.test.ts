import { createHash, Hash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { mkdtempDisposable, readdir } from 'node:fs/promises';
import { ClientRequest, createServer, type RequestListener } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { Worker } from 'node:worker_threads';
import type { ObjectStore } from '@moldau/core';
import { expect, test, vi } from 'vitest';
import { Scheduler } from '../../../packages/simulator/src/kernel/scheduler.ts';
import { SeededRandom } from '../../../packages/simulator/src/kernel/seeded-random.ts';
import { SimulatedStore } from '../../../packages/simulator/src/store/simulated-store.ts';
import { MemoryS3 } from '../../kit/tiering/memory-s3.ts';
import { openStore, resolveSettings, s3Settings } from '../../kit/tiering/s3-settings.ts';
import { expectContract } from '../../kit/tiering/store-contract.ts';

const { signal } = new AbortController();
const RANGE = { position: 2, length: 3 };

/** Runs `use` against a server that responds wrongly, and returns how many requests it got. */
async function withServer(respond: RequestListener, use: (store: ObjectStore) => Promise<unknown>): Promise<number> {
  let requests = 0;
  const server = createServer(respond).on('request', () => requests++);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    await using store = openStore(s3Settings(`http://127.0.0.1:${(server.address() as AddressInfo).port}`));
    await use(store);
    return requests;
  } finally {
    server.close().closeAllConnections();
  }
}

function requestsOf(store: ObjectStore): (() => Promise<unknown>)[] {
  return [
    () => store.get('a/b', undefined, signal),
    () => store.list('a/', { isShallow: false, after: undefined }, signal),
    () => store.put('a/b', Buffer.alloc(1), signal),
    () => store.delete('a/b', signal),
  ];
}

test('the simulated store keeps the contract', async () => {
  const scheduler = new Scheduler();
  let isDone = false;
  const store = new SimulatedStore(scheduler, new SeededRandom(1)).mount('node', scheduler.world);
  const checked = expectContract(store, 20).finally(() => {
    isDone = true;
  });
  await Promise.all([checked, scheduler.runUntil(60_000, () => isDone)]);
});

test('the S3 server of the tests keeps the contract', async () => {
  await using s3 = await MemoryS3.start();
  await using store = openStore(s3Settings(s3.endpoint));
  await expectContract(store, 20);
});

test('a directory keeps the contract, and keeps no empty folders', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'moldau-store-'));
  await expectContract(openStore({ 'remote.log.storage.url': `file://${directory.path}` }), 5);
  expect(await readdir(join(directory.path, 'topics/_a-b'))).toEqual(['10']);
});

test('closing a directory store waits for the running writes, and rejects the others', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'moldau-store-'));
  const store = openStore({ 'remote.log.storage.url': `file://${directory.path}` });
  const aborter = new AbortController();
  const put = (key: string) => store.put(key, Buffer.from('a'), key === 'a/1' ? aborter.signal : signal);
  const puts = Promise.allSettled(['a/1', 'a/2', 'a/queued'].map(put));
  // The first two writes start in this microtask.
  await Promise.resolve();
  aborter.abort();
  await store[Symbol.asyncDispose]();
  expect(readdirSync(directory.path, { recursive: true }).sort()).toEqual(['a', join('a', '1'), join('a', '2')]);
  expect((await puts).map(({ status }) => status)).toEqual(['fulfilled', 'fulfilled', 'rejected']);
  await expect(put('late')).rejects.toThrow('the node has stopped');
});

test('a directory is listed in pages', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'moldau-store-'));
  const keys = ['a/1-a', 'a/1', 'a/10'].flatMap((folder) =>
    Array.from({ length: 500 }, (_, name) => `${folder}/${name}`),
  );
  for (const key of keys) {
    mkdirSync(dirname(join(directory.path, key)), { recursive: true });
    writeFileSync(join(directory.path, key), '');
  }
  const store = openStore({ 'remote.log.storage.url': `file://${directory.path}` });
  const first = await store.list('a/', {}, signal);
  const second = await store.list('a/', { after: first.next }, signal);
  expect([first.objects.length, second.next]).toEqual([1000, undefined]);
  expect([...first.objects, ...second.objects].map(({ key }) => key)).toEqual(keys.sort());
});

test('a server that cannot delete in batches gets one such request', async () => {
  const requests = await withServer(
    (_, response) => response.writeHead(501).end('<Error><Code>NotImplemented</Code></Error>'),
    async (store) => {
      for (const keys of [['a', 'b'], ['c']]) expect(await store.deleteMany!(keys, signal)).toEqual(keys);
    },
  );
  expect(requests).toBe(1);
});

const batchOf = (...entries: string[]) =>
  `<DeleteResult>${entries.map((entry, at) => `<Deleted><Key>cluster/${at}</Key>${entry}</Deleted>`).join('')}</DeleteResult>`;
const marker = (isSet: boolean) => `<DeleteMarker>${isSet}</DeleteMarker>`;

test.each<[string, Record<string, string> | string, boolean]>([
  ['a delete marker', { 'x-amz-delete-marker': 'true', 'x-amz-version-id': 'a1' }, true],
  ['a delete marker of suspended versioning', { 'X-Amz-Delete-Marker': 'true', 'X-Amz-Version-Id': 'null' }, true],
  ['a header that denies a marker', { 'x-amz-delete-marker': 'false' }, false],
  ['only the null version', { 'x-amz-version-id': 'null' }, false],
  ['a marker for one key of a batch', batchOf('', marker(true)), true],
  ['a batch without markers', batchOf('', marker(false)), false],
])('a deletion with %s shows whether the bucket is versioned', async (_, reply, isVersioned) => {
  await withServer(
    (_, response) => (typeof reply === 'string' ? response.end(reply) : response.writeHead(204, reply).end()),
    async (store) => {
      if (typeof reply === 'string') expect(await store.deleteMany!(['0', '1'], signal)).toEqual([]);
      else await store.delete('a', signal);
      expect(store.isVersioned!()).toBe(isVersioned);
    },
  );
});

test.each(['records/eu/shop/', 'records//eu/shop', 'records/eu//shop//', 'records/eu/shop\n'])(
  'the location %j has the objects of records/eu/shop',
  async (path) => {
    await using s3 = await MemoryS3.start();
    await using store = openStore(s3Settings(s3.endpoint, path));
    await store.put('a', Buffer.alloc(1), signal);
    expect([...s3.objects.keys()]).toEqual(['eu/shop/a']);
  },
);

test.each(['a/b+c', '/+a+/=', 'a/b+c\n', 'a/b+c\r\n'])('the S3 key %j loses only its line break', (key) => {
  const [id, secret] = ['remote.log.storage.s3.access.key.id', 'remote.log.storage.s3.secret.access.key'] as const;
  const { configuration, errors } = resolveSettings({ ...s3Settings('http://127.0.0.1:1'), [id]: key, [secret]: key });
  expect([errors, configuration[id], configuration[secret]?.reveal()]).toEqual([[], key.trim(), key.trim()]);
});

const MiB = 1024 * 1024;
/** A part of 8 MiB, whose chunks do not fit the steps of hashing and sending. */
const partOf = () => [3 * MiB + 1, 5, 5 * MiB - 6].map((length) => randomBytes(length));
const md5Of = (bytes: Buffer) => createHash('md5').update(bytes).digest('base64');
const lengthOf = (calls: readonly unknown[][]) =>
  calls.reduce((sum, [data]) => sum + (Buffer.isBuffer(data) ? data.length : 0), 0);

test('the event loop neither hashes nor joins a part, and sends at most 1 MiB of it in one iteration', () =>
  withServer(
    (request, response) => request.resume().on('end', () => response.end()),
    async (store) => {
      const part = partOf();
      const [hashed, joined] = [vi.spyOn(Hash.prototype, 'update'), vi.spyOn(Buffer, 'concat')];
      const writes = (['write', 'end'] as const).map((name) => vi.spyOn(ClientRequest.prototype, name));
      const sent: number[] = [];
      const count = () => {
        sent.push(lengthOf(writes.flatMap(({ mock }) => mock.calls)));
        for (const spy of writes) spy.mockClear();
        iteration = setImmediate(count);
      };
      let iteration = setImmediate(count);
      await store.put('a', part, signal).finally(() => clearImmediate(iteration));
      expect(sent.reduce((sum, bytes) => sum + bytes)).toBe(8 * MiB);
      expect(sent.filter((bytes) => bytes > MiB)).toEqual([]);
      // The signature hashes some hundred bytes.
      expect(lengthOf(hashed.mock.calls)).toBeLessThan(4096);
      expect(lengthOf(joined.mock.results.map(({ value }) => [value]))).toBeLessThan(4096);
    },
  ));

test('objects that are hashed at once each get their own Content-MD5, also after an aborted one', async () => {
  const received = new Map<string, unknown[]>();
  await withServer(
    async (request, response) => {
      const { pathname } = new URL(request.url!, 'http://store');
      received.set(basename(pathname), [request.headers['content-md5'], md5Of(await buffer(request))]);
      response.end();
    },
    async (store) => {
      const objects = { first: partOf(), small: [randomBytes(9), randomBytes(9)], second: partOf() };
      const aborter = new AbortController();
      const { postMessage } = Worker.prototype;
      vi.spyOn(Worker.prototype, 'postMessage').mockImplementationOnce(function (this: Worker, message) {
        postMessage.call(this, message);
        aborter.abort();
      });
      await Promise.all([
        expect(store.put('aborted', partOf(), aborter.signal)).rejects.toThrow('aborted'),
        ...Object.entries(objects).map(([key, pieces]) => store.put(key, pieces, signal)),
      ]);
      const digests = Object.entries(objects).map(([key, pieces]) => [key, md5Of(Buffer.concat(pieces))] as const);
      expect(received).toEqual(new Map(digests.map(([key, digest]) => [key, [digest, digest]])));
    },
  );
});

test('an upload fails if the hashing thread ends, and the next one starts another', async () => {
  await using s3 = await MemoryS3.start();
  await using store = openStore(s3Settings(s3.endpoint));
  vi.spyOn(Worker.prototype, 'postMessage').mockImplementationOnce(function (this: Worker) {
    void this.terminate();
  });
  await expect(store.put('a', partOf(), signal)).rejects.toThrow('the thread that computes MD5 checksums has ended');
  await store.put('b', partOf(), signal);
  expect([...s3.objects.keys()]).toEqual(['cluster/b']);
});

test('a part that the server rejects before its end frees its connection, and prints nothing', async () => {
  const warn = vi.spyOn(console, 'warn');
  let socket: Socket | undefined;
  await withServer(
    (request) => {
      // This server goes on waiting for the body.
      socket = request.resume().socket;
      const body = '<Error><Code>AccessDenied</Code><Message>Access Denied.</Message></Error>';
      socket.write(`HTTP/1.1 403 Forbidden\r\nContent-Length: ${body.length}\r\n\r\n${body}`);
    },
    async (store) => {
      await expect(store.put('a', partOf(), signal)).rejects.toMatchObject({ isPermanent: true });
      await expect.poll(() => socket!.destroyed).toBe(true);
    },
  );
  expect(warn).not.toHaveBeenCalled();
});

test('a directory that does not exist is an outage, and is not created', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'moldau-store-'));
  const store = openStore({ 'remote.log.storage.url': `file://${directory.path}/mount` });
  for (const request of requestsOf(store)) await expect(request()).rejects.toThrow('create or mount it');
  expect(await readdir(directory.path)).toEqual([]);
});

test.each([
  [500, 'InternalError', false],
  [503, 'SlowDown', false],
  [400, 'RequestTimeout', false],
  [403, 'AccessDenied', true],
  [404, 'NoSuchBucket', true],
])('status %i with %s is an error after one attempt, never a missing object', async (status, code, isPermanent) => {
  const respond: RequestListener = (_, response) =>
    response.writeHead(status).end(`<Error><Code>${code}</Code><Message>No.</Message></Error>`);
  const requests = await withServer(respond, async (store) => {
    for (const request of requestsOf(store))
      await expect(request()).rejects.toMatchObject({
        message: expect.stringContaining(`${code} (HTTP ${status})`),
        isPermanent,
      });
  });
  expect(requests).toBe(4);
});

test.each([
  [403, 'AccessDenied', 'Access Denied', 'with SSE-KMS also kms:GenerateDataKey and kms:Decrypt'],
  [403, 'AccessDenied', 'An explicit deny', 'requires an encryption, set remote.log.storage.s3.server.side.encryption'],
  [403, 'AccessDenied', 'Not authorized to perform kms:Decrypt', 'has kms:GenerateDataKey and kms:Decrypt on it'],
  [400, 'KMS.DisabledException', 'The key is disabled', 'has the KMS key of remote.log.storage.s3.kms.key.id'],
  [400, 'InvalidArgument', 'This encryption is not supported', 'check remote.log.storage.s3.server.side.encryption'],
  [404, 'NoSuchKey', 'No such key', 'endpoint must not contain the bucket'],
])('status %i with %s and "%s" has a remedy', async (status, code, message, remedy) => {
  await withServer(
    (_, response) => response.writeHead(status).end(`<Error><Code>${code}</Code><Message>${message}</Message></Error>`),
    (store) => expect(store.put('a', Buffer.alloc(1), signal)).rejects.toThrow(remedy),
  );
});

test.each([
  [400, 'Client sent an HTTP request to an HTTPS server.\n'],
  [400, '<html><body>The plain HTTP request was sent to HTTPS port<hr></body></html>'],
  [400, ''],
  [301, ''],
  [308, '<html><body>Moved</body></html>'],
])('status %i with %j suggests the scheme https', async (status, body) => {
  await withServer(
    (_, response) => response.writeHead(status).end(body),
    (store) => expect(store.list('a/', {}, signal)).rejects.toThrow('write https://127.0.0.1:'),
  );
});

test.each<[number, Record<string, string>, string, number, number, boolean]>([
  [200, { 'content-length': '3' }, 'abc', 0, 3, true],
  [200, { 'content-length': '3' }, 'abc', 0, 9, true],
  [200, { 'transfer-encoding': 'chunked' }, 'abc', 0, 3, true],
  [200, { 'content-range': 'bytes 2-4/9' }, 'cde', 2, 3, true],
  [200, { 'content-length': '0' }, '', 1, 3, true],
  [200, { 'content-length': '3' }, 'abc', 1, 3, false],
  [200, { 'transfer-encoding': 'chunked' }, 'abcd', 0, 3, false],
  [206, { 'content-range': 'bytes 0-2/9' }, 'abc', 2, 3, false],
])(
  'status %i with %j and %j for the range at %i of %i bytes is right: %s',
  async (status, headers, body, position, length, isRight) => {
    await withServer(
      (_, response) => response.writeHead(status, headers).end(body),
      async (store) => {
        const result = await store.get('a', { position, length }, signal).then(String, (error) => error.message);
        expect(result).toEqual(isRight ? body : expect.stringContaining('does not support requests for a range'));
      },
    );
  },
);

test.each([500, 503])(
  'HTTP %i without an S3 error is a failure of the server, not a wrong endpoint',
  async (status) => {
    await withServer(
      (_, response) => response.writeHead(status).end('Internal Server Error'),
      (store) =>
        expect(store.get('a/b', RANGE, signal)).rejects.toThrow(
          `the store or a gateway before it has failed (HTTP ${status}); see its log`,
        ),
    );
  },
);

test('a web server is not taken for a store', async () => {
  await withServer(
    (_, response) => response.end('<html><body>It works</body></html>'),
    async (store) => {
      await expect(store.get('a/b', RANGE, signal)).rejects.toThrow('does not support requests for a range');
      await expect(requestsOf(store)[1]!()).rejects.toThrow('is an S3 server');
    },
  );
  await withServer(
    (_, response) => response.writeHead(404).end('<html><body>Not found</body></html>'),
    (store) => expect(store.get('a/b', RANGE, signal)).rejects.toThrow('HTTP 404'),
  );
});

test('a body that breaks off is an error, and one that stalls ends with its signal', async () => {
  await withServer(
    (_, response) => response.writeHead(206, { 'content-length': 3 }).write('a', () => response.destroy()),
    (store) => expect(store.get('a/b', RANGE, signal)).rejects.toThrow(),
  );
  const aborter = new AbortController();
  await withServer(
    (_, response) =>
      response.writeHead(206, { 'content-length': 3 }).write('a', () => setTimeout(() => aborter.abort(), 100)),
    (store) => expect(store.get('a/b', RANGE, aborter.signal)).rejects.toThrow(/abort/i),
  );
});

test.each<[Record<string, string>, string]>([
  [{ 'remote.log.storage.url': '/mnt/remote' }, 'must be s3://BUCKET/PREFIX or file:///ABSOLUTE/PATH'],
  [{ 'remote.log.storage.url': 'file://remote' }, 'must be s3://BUCKET/PREFIX or file:///ABSOLUTE/PATH'],
  [{ 'remote.log.storage.url': 'file:///data/remote', 'log.dirs': '/data' }, 'inside the log directory /data'],
  [{ 'remote.log.storage.url': 's3://records' }, 'set remote.log.storage.s3.access.key.id and'],
  [s3Settings('127.0.0.1:9000'), 'must be a URL without credentials'],
])('%j stops the start', (settings, message) => {
  expect(() => openStore(settings)).toThrow(message);
});
