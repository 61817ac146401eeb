import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { MetricsPages } from './metrics-pages.ts';
import './metrics-writer.ts'; // or the first scrape waits for its modules
import { ProcessMetrics } from '../process/process-metrics.ts';

const REQUEST = 'GET /metrics HTTP/1.1\r\nHost: here\r\n';

test('eight scrapes are served at a time, and those of a broken connection give their places back', async () => {
  const metrics = new ProcessMetrics();
  const pages = new MetricsPages(metrics, () => undefined);
  const served: Promise<void>[] = [];
  await using server = createServer((request, response) => served.push(pages.serve(request.url!, response)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const askNineTimes = async () => {
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
    socket.write(`${`${REQUEST}\r\n`.repeat(8)}${REQUEST}Connection: close\r\n\r\n`);
    const answers = await text(socket).catch(() => '');
    await Promise.all(served);
    return answers.match(/(?<=^HTTP\/1.1 )\d+/gm)?.join(' ');
  };
  const remove = metrics.gauge('breaking', () => {
    server.closeAllConnections();
    return 0;
  });
  expect(await askNineTimes()).toBeUndefined();
  remove();
  expect(await askNineTimes()).toBe(`${'200 '.repeat(8)}429`);
  metrics.close();
});
