import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Configuration, defaultConfiguration, type Logger, silentLogger } from '@moldau/core';
import { methods, openStream } from '@moldau/rpc';
import { NetworkTransport } from '@moldau/rpc/grpc';
import { WAIT } from '@moldau/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { systemClock } from './process/clock.ts';
import { SystemTimers } from './process/timers.ts';
import { Server } from './server.ts';

/** Starts a node on free ports. `end` says how it ends after the test. */
async function startServer(settings: Partial<Configuration> = {}, end: 'stop' | 'kill' = 'kill') {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-server-'));
  const ports = { clients: [0], peers: 0, http: 0 };
  const info: Logger['info'] = (message, fields) => message === 'listening' && Object.assign(ports, fields);
  const own = { 'log.dirs': [directory], listeners: ['PLAINTEXT://127.0.0.1:0'], 'http.listener': '127.0.0.1:0' };
  const configuration = defaultConfiguration({ ...own, ...settings });
  const server = await Server.start({ configuration, logger: { ...silentLogger, info } });
  onTestFinished(async () => {
    await server[end]();
    rmSync(directory, { recursive: true });
  });
  return { server, ports };
}

test('a single node becomes ready, whatever address it advertises', async () => {
  const { server } = await startServer({ 'advertised.listeners': ['PLAINTEXT://127.0.0.9:9092'] }, 'stop');
  await vi.waitUntil(() => server.isReady, WAIT);
});

test('a node without metadata disconnects clients, and reports that it is not ready', async () => {
  const { ports } = await startServer({
    'controller.quorum.voters': ['1@127.0.0.1:1', '2@127.0.0.1:2'], // the other one never comes
    'operations.version.enable': false, // Otherwise the start itself waits for that node.
  });
  await once(connect(ports.clients[0]!, '127.0.0.1'), 'close');
  expect((await fetch(`http://127.0.0.1:${ports.http}/readyz`)).status).toBe(503);
  const livez = await fetch(`http://127.0.0.1:${ports.http}/livez?from=a-prober`);
  expect([livez.status, await livez.text()]).toEqual([200, 'alive\n']);
  expect((await fetch(`http://127.0.0.1:${ports.http}/elsewhere`)).status).toBe(404);
});

test('the peer port closes a connection with neither preface, and survives invalid HTTP/2', async () => {
  const { server, ports } = await startServer();
  const bytesInResponseTo = async (request: string) => {
    const socket = connect(ports.peers, '127.0.0.1').resume();
    socket.on('error', () => {}).write(request);
    await new Promise((resolve) => socket.once('close', resolve));
    return socket.bytesRead;
  };
  expect(await bytesInResponseTo('GET / HTTP/1.1\r\nHost: moldau\r\n\r\n')).toBe(0);
  await bytesInResponseTo('PRI is not the preface of HTTP/2');
  await vi.waitUntil(() => server.isReady, WAIT);
});

test('a lane counts as a connection; beyond the limit streams stay with gRPC, and the metrics show it', async () => {
  const { server, ports } = await startServer({ 'max.connections': 2 });
  await vi.waitUntil(() => server.isReady, WAIT);
  const warn = vi.fn();
  const time = { clock: systemClock, timers: new SystemTimers(systemClock) };
  const transport = new NetworkTransport({ ...time, logger: { ...silentLogger, warn } });
  const { Fetch } = methods.Data;
  for (const correlation of [1, 2, 3]) {
    const response = await new Promise((message, closed) => {
      const stream = openStream(transport, `127.0.0.1:${ports.clients[0]}`, Fetch, 'data', { message, closed });
      stream.send(Fetch.request.create({ correlation }));
    });
    expect(response).toMatchObject({ correlation });
  }
  const page = await (await fetch(`http://127.0.0.1:${ports.http}/metrics`)).text();
  expect(page.match(/^moldau_record_streams.*/gm)).toEqual([
    `moldau_record_streams_total{method="${Fetch.path}",transport="lane"} 1`,
    `moldau_record_streams_total{method="${Fetch.path}",transport="grpc"} 2`,
    `moldau_record_streams{method="${Fetch.path}",way="lane"} 1`,
    `moldau_record_streams{method="${Fetch.path}",way="grpc"} 2`,
  ]);
  expect(warn.mock.calls).toEqual([
    [
      'cannot open a lane (a direct connection for records), so records travel over gRPC, which is slower',
      { address: `127.0.0.1:${ports.clients[0]}`, reason: 'the connection was closed during the handshake' },
    ],
  ]);
  transport.close();
});
