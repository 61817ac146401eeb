import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { MetricsPages } from './metrics-pages.ts';
import './metrics-writer.ts'; // otherwise the first scrape waits for its modules
import { ProcessMetrics } from '../process/process-metrics.ts';

const REQUEST = 'GET /metrics HTTP/1.1\r\nHost: here\r\n';

test('eight scrapes are served at a time, and those of a broken connection release their slots', async () => {
  const metrics = new ProcessMetrics();
  const pages = new MetricsPages(metrics, () => undefined);
  const served: Promise<void>[] = [];
  await using server = createServer((request, response) => served.push(pages.serve(request.url!, response)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const scrapeNineTimes = async () => {
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
    socket.write(`${`${REQUEST}\r\n`.repeat(8)}${REQUEST}Connection: close\r\n\r\n`);
    const responses = await text(socket).catch(() => '');
    await Promise.all(served);
    return responses.match(/(?<=^HTTP\/1.1 )\d+/gm)?.join(' ');
  };
  const remove = metrics.gauge('breaking', () => {
    server.closeAllConnections();
    return 0;
  });
  expect(await scrapeNineTimes()).toBeUndefined();
  remove();
  expect(await scrapeNineTimes()).toBe(`${'200 '.repeat(8)}429`);
  metrics.close();
});
