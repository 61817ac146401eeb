import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { whenClosed } from './http-requests.ts';

test('each pipelined response learns once that its connection has closed', async () => {
  const closed: string[] = [];
  let requests = 0;
  const server = createServer((request, response) => {
    requests++;
    whenClosed(request, response, () => closed.push(request.url!));
    if (request.url === '/a') response.end();
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  socket.write(['/a', '/b', '/c'].map((path) => `GET ${path} HTTP/1.1\r\nHost: x\r\n\r\n`).join(''));
  await expect.poll(() => [requests, closed]).toEqual([3, ['/a']]);
  socket.destroy();
  await expect.poll(() => closed.toSorted()).toEqual(['/a', '/b', '/c']);
});
