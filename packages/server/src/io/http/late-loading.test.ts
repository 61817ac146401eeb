import { defaultConfiguration, MemoryBudget, noMetrics, StoppedParts, silentLogger } from '@moldau/core';
import { VirtualTime } from '@moldau/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { loadLate } from '../load-late.ts';
import { Port } from '../net/port.ts';
import { ProcessMetrics } from '../process/process-metrics.ts';
import { HttpPages } from './http-pages.ts';

vi.mock('../load-late.ts');

const serve = (_request: unknown, response: { end(): void }) => response.end();
const LOADED = { program: { openConsole: () => serve, openRegistry: () => ({ serve }) } } as never;

/** Serves the pages of a running node, and returns a function that resolves to the status of a request. */
async function pagesOf(listener: 'console' | 'registry') {
  vi.mocked(loadLate).mockReset().mockRejectedValueOnce(new Error('EMFILE')).mockResolvedValue(LOADED);
  const clock = new VirtualTime();
  const ports = { clock, timers: clock, logger: silentLogger, metrics: noMetrics };
  const stoppedParts = new StoppedParts(ports);
  const bind = () => Port.bind({ host: '127.0.0.1', port: 0 }, 'http.listener', 10);
  const [port, registryPort, metrics] = [await bind(), await bind(), new ProcessMetrics()];
  const node = { identity: {}, peers: {}, loader: {}, broker: { lifecycle: { wasActive: true } } };
  const pages = new HttpPages(port, {
    configuration: defaultConfiguration(),
    listeners: { clients: [] },
    metrics,
    logger: silentLogger,
    running: () => ({ node, ports: { ...ports, stoppedParts, memory: new MemoryBudget(ports) } }) as never,
    registryPort: listener === 'registry' ? registryPort : undefined,
  });
  onTestFinished(() => {
    pages.close();
    port.destroy();
    registryPort.destroy();
    metrics.close();
  });
  const url = `http://127.0.0.1:${(listener === 'registry' ? registryPort : port).port}/`;
  return { clock, stoppedParts, status: async () => (await fetch(url)).status };
}

test('a console that fails to load is loaded by the next request', async () => {
  const { status } = await pagesOf('console');
  expect([await status(), await status()]).toEqual([500, 200]);
});

test('a schema registry that fails to load is named, and loaded again after a backoff', async () => {
  const { clock, stoppedParts, status } = await pagesOf('registry');
  expect([await status(), await status()]).toEqual([500, 500]);
  expect(stoppedParts.list()).toMatchObject([{ part: 'schema registry', reason: 'EMFILE' }]);
  clock.advance(100);
  expect([await status(), stoppedParts.list()]).toEqual([200, []]);
});
