import type { Logger } from '@moldau/core';
import { defaultConfiguration } from '@moldau/core';
import { expect, test } from 'vitest';
import { HttpPages } from './http-pages.ts';
import { Port } from './port.ts';
import { ProcessMetrics } from './process-metrics.ts';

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
