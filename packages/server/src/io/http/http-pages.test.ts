import { Server } from 'node:http';
import { connect } from 'node:net';
import type { Logger } from '@moldau/core';
import { defaultConfiguration } from '@moldau/core';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Port } from '../net/port.ts';
import { ProcessMetrics } from '../process/process-metrics.ts';
import { HttpPages } from './http-pages.ts';

test('a gauge that fails costs one page, not the node', async () => {
  const complaints: string[] = [];
  const logger = { error: (message: string) => complaints.push(message) } as unknown as Logger;
  const metrics = new ProcessMetrics();
  const port = await Port.bind({ host: '127.0.0.1', port: 0 }, 'http.listener', 10);
  new HttpPages(port, {
    configuration: defaultConfiguration(),
    listeners: { clients: [] },
    metrics,
    logger,
    running: () => undefined,
  });
  const remove = metrics.gauge('moldau_broken', () => {
    throw new Error('no value');
  });
  const status = async (page: string) => (await fetch(`http://127.0.0.1:${port.port}${page}`)).status;
  expect([await status('/metrics'), await status('/livez')]).toEqual([500, 200]);
  expect(complaints).toHaveLength(1);
  remove();
  expect(await status('/metrics')).toBe(200);
  port.destroy();
  metrics.close();
});

const HEAD = 'POST /livez HTTP/1.1\r\nHost: localhost\r\n';
const NEVER_MS = 600_000;

test.each([
  ['head', { headMs: 100, requestMs: NEVER_MS, idleMs: NEVER_MS }, `${HEAD}X-Slow: `, 'x'],
  ['body', { headMs: 100, requestMs: 200, idleMs: NEVER_MS }, `${HEAD}Content-Length: 1000000\r\n\r\n`, 'x'],
  ['silence', { headMs: NEVER_MS, requestMs: NEVER_MS, idleMs: 100 }, HEAD, ''],
])('a connection is closed when its %s lasts too long', async (_part, deadlines, start, trickle) => {
  const metrics = new ProcessMetrics();
  const port = await Port.bind({ host: '127.0.0.1', port: 0 }, 'http.listener', 10);
  const node = { configuration: defaultConfiguration(), listeners: { clients: [] }, running: () => undefined };
  const emit = vi.spyOn(Server.prototype, 'emit');
  const pages = new HttpPages(port, { ...node, metrics, logger: {} as Logger, deadlines });
  // Node's own limit of 60 s would also end the wait below.
  expect(emit.mock.contexts[0]).toHaveProperty('headersTimeout', deadlines.headMs);
  const socket = connect(port.port, '127.0.0.1').on('error', () => {});
  socket.resume().write(start);
  const timer = setInterval(() => socket.write(trickle), 20);
  onTestFinished(() => {
    clearInterval(timer);
    pages.close();
    port.destroy();
    metrics.close();
  });
  await expect.poll(() => socket.destroyed).toBe(true);
});
