import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { MemoryBudget, type Metrics, memoryShares, noMetrics } from '@moldau/core';
import { VirtualTime } from '@moldau/test-kit';
import { expect, onTestFinished, test } from 'vitest';
import { HttpMemory } from './http-memory.ts';

const MiB = 1024 * 1024;

/** A listener with 2 MiB for request bodies and 4 MiB for responses. Its time passes only when a test advances it. */
async function listen(
  serve: (memory: HttpMemory, request: IncomingMessage, response: ServerResponse) => Promise<void>,
) {
  const clock = new VirtualTime();
  const waits: unknown[] = [];
  const metrics: Metrics = { ...noMetrics, count: (_name, _by, labels) => void waits.push(labels?.bound) };
  const ports = { clock, timers: clock, metrics };
  const shares = memoryShares({ 'memory.budget.bytes': 64 * MiB, 'queued.max.request.bytes': -1 });
  const limited = { ...shares, requests: 12 * MiB, responses: 12 * MiB };
  const closing = new AbortController();
  const memory = new HttpMemory('test', { ...ports, memory: new MemoryBudget(ports, limited) }, closing.signal);
  const server = createServer((request, response) => void serve(memory, request, response).catch(() => {}));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const sockets: Socket[] = [];
  onTestFinished(() => {
    closing.abort();
    for (const socket of sockets) socket.destroy();
    server.close().closeAllConnections();
  });
  const send = (text: string) => {
    const socket = connect(port, '127.0.0.1').on('error', () => {});
    sockets.push(socket);
    socket.write(text);
  };
  /** Lets `ms` pass again and again until the work is done. */
  const finish = async <Result>(work: Promise<Result>, ms: number) => {
    const timer = setInterval(() => clock.advance(ms), 20);
    return await work.finally(() => clearInterval(timer));
  };
  return { url: `http://127.0.0.1:${port}/`, waits, send, finish };
}

const post = async (url: string, bytes: number) =>
  await (await fetch(url, { method: 'POST', body: Buffer.alloc(bytes) })).text();

test('large bodies take turns while their handlers are slow, and a small one does not wait', async () => {
  const slow = Promise.withResolvers<void>();
  let handled = 0;
  const { url, waits, finish } = await listen((memory, request, response) =>
    memory.handle(request, async (readBody) => {
      const { length } = (await readBody(MiB))!;
      if (length === MiB && ++handled) await slow.promise;
      response.end(String(length));
    }),
  );
  const large = Array.from({ length: 10 }, () => post(url, MiB));
  await expect.poll(() => [handled, waits.length]).toEqual([2, 8]);
  expect(await post(url, 100)).toBe('100');
  expect(handled).toBe(2);
  slow.resolve();
  expect(await finish(Promise.all(large), 0)).toEqual(Array(10).fill(String(MiB)));
});

test('clients that send half a body lose their connections once another one waits', async () => {
  const { url, waits, send, finish } = await listen((memory, request, response) =>
    memory.handle(request, async (readBody) => void response.end(String((await readBody(MiB))!.length))),
  );
  for (let i = 0; i < 3; i++)
    send(`POST / HTTP/1.1\r\nHost: x\r\nContent-Length: ${MiB}\r\n\r\n${'x'.repeat(MiB / 2)}`);
  await expect.poll(() => waits).toEqual(['test-requests']);
  expect(await finish(post(url, 20_000), 100)).toBe('20000');
  expect(waits).toContain('stalled-http-transfers');
});

test('no response is built while unread ones fill the memory, and their clients cannot block the others', async () => {
  let built = 0;
  const { url, waits, send, finish } = await listen(async (memory, request, response) => {
    await memory.admitResponse(request);
    built++;
    await memory.end(
      request,
      response,
      'x'.repeat(request.url === '/large' ? 24 * MiB : 1),
      new AbortController().signal,
    );
  });
  for (let count = 1; count <= 4; count++) {
    send('GET /large HTTP/1.1\r\nHost: x\r\n\r\n');
    await expect.poll(() => built).toBe(count);
  }
  const response = fetch(url);
  await expect.poll(() => waits).toEqual(['test-responses']);
  expect(built).toBe(4);
  expect(await (await finish(response, 100)).text()).toBe('x');
});
