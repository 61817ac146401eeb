import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { expect, test } from 'vitest';
import { isLocal, systemCongestionControl } from './local-pacing.ts';
import { SocketOutlet } from './socket-outlet.ts';

const hasSs = spawnSync('ss', ['--version']).status === 0;

test.each([
  ['127.0.0.1', '127.0.0.1', true],
  ['127.0.0.2', '127.0.0.1', true],
  ['::ffff:127.0.1.1', '::ffff:127.0.0.1', true],
  ['::1', '::1', true],
  ['192.0.2.1', '192.0.2.1', true],
  ['192.0.2.1', '192.0.2.127', false],
  ['2001:db8::1', '2001:db8::2', false],
  [undefined, undefined, false],
])('a connection to %s from %s is local: %s', (localAddress, remoteAddress, expected) => {
  expect(isLocal(localAddress, remoteAddress)).toBe(expected);
});

test.skipIf(!hasSs)('a local connection leaves BBR with its first large answer, and keeps any other', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const client = connect(port, '127.0.0.1').resume();
  const [socket] = (await once(server, 'connection')) as [Socket];
  const shown = () => String(execFileSync('ss', ['-tinH', 'state', 'established', `sport = :${port}`])).split(/\s+/);
  const [outlet, system] = [new SocketOutlet(socket), systemCongestionControl()];
  try {
    outlet.write([Buffer.alloc(1000)]);
    expect(shown()).toContain(system);
    outlet.write([Buffer.alloc(40_000), Buffer.alloc(40_000)]);
    expect(shown()).toContain(system.startsWith('bbr') ? 'reno' : system);
  } finally {
    client.destroy();
    socket.on('error', () => {}).destroy();
    server.close();
  }
});
