import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import { WAIT } from '@moldau/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SHARED_KEY } from '../../testing/pre-shared-key.ts';
import { libc } from '../native/libc.ts';
import { Port } from './port.ts';

const CLIENTS = 200;

async function bind(inBatches = true): Promise<Port> {
  const port = await Port.bind({ host: '127.0.0.1', port: 0 }, 'listeners', CLIENTS);
  onTestFinished(() => port.destroy());
  if (inBatches) port.acceptInBatches(libc());
  return port;
}

test.runIf(process.platform === 'linux')(
  'a connection storm takes fewer event-loop iterations than it has clients',
  async () => {
    const port = await bind();
    let turn = 0;
    const turns = new Set<number>();
    const served: Socket[] = [];
    port.serve((socket) => {
      turns.add(turn);
      served.push(socket.end(`${socket.remoteAddress} ${socket.writableHighWaterMark}`));
    });
    const traced = vi.fn();
    subscribe('net.server.socket', traced);
    onTestFinished(() => void unsubscribe('net.server.socket', traced));
    const clients = Array.from({ length: CLIENTS }, () => connect(port.port, '127.0.0.1'));
    const received = Promise.all(clients.map(async (client) => (await client.toArray()).join('')));
    for (; served.length < CLIENTS; turn++) await new Promise(setImmediate);
    expect(new Set(await received)).toEqual(new Set(['127.0.0.1 1048576']));
    expect(traced).toHaveBeenCalledTimes(CLIENTS);
    expect(turns.size).toBeLessThan(CLIENTS - 50);
    await vi.waitUntil(() => port.connections === 0, WAIT);
  },
);

test.each([process.platform === 'linux', false])(
  'connections of a storm can use TLS, and close with their port (accept4: %s)',
  async (inBatches) => {
    const port = await bind(inBatches);
    const secure = createTlsServer(SHARED_KEY, (socket) => socket.on('error', () => {}).pipe(socket));
    port.serve((socket) => secure.emit('connection', socket));
    const echoed = Array.from({ length: CLIENTS }, async (_, number) => {
      const client = connectTls({ port: port.port, host: '127.0.0.1', ...SHARED_KEY }).on('error', () => {});
      client.write(String(number));
      expect(String(await once(client, 'data'))).toBe(String(number));
      return client;
    });
    const clients = await Promise.all(echoed);
    expect(port.connections).toBe(CLIENTS);
    port.destroy();
    await vi.waitUntil(() => clients.every(({ destroyed }) => destroyed), WAIT);
  },
);
