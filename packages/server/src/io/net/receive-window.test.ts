import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { WAIT } from '@moldau/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { libc } from '../native/libc.ts';
import { Port } from './port.ts';
import { limitReceiveWindow } from './receive-window.ts';

const KiB = 1024;
const MiB = 1024 * KiB;
const WINDOW_BYTES = 128 * KiB;
const PERSIST_TIMER = '04';

/** The kernel's view of one end of a connection on loopback. */
function tcpState({ localPort, remotePort }: Socket): { unreadBytes: number; timer: string } {
  const endpoint = (port = 0) => `\\w+:${port.toString(16).toUpperCase().padStart(4, '0')}`;
  const row = new RegExp(`${endpoint(localPort)} ${endpoint(remotePort)} 01 \\w+:(\\w+) (\\w+):`);
  const [, unread, timer] = row.exec(readFileSync('/proc/net/tcp', 'latin1'))!;
  return { unreadBytes: Number.parseInt(unread!, 16), timer: timer! };
}

test.runIf(process.platform === 'linux')('a limited window does not grow with the rate of reading', async () => {
  const port = await Port.bind({ host: '127.0.0.1', port: 0 }, 'listeners', 1, 16 * KiB);
  onTestFinished(() => port.destroy());
  const accepted = new Promise<Socket>((resolve) => port.serve(resolve));
  const client = connect(port.port, '127.0.0.1').on('error', () => {});
  onTestFinished(() => void client.destroy());
  const socket = await accepted;

  /** Reads quickly, stops, and returns what the kernel has buffered when the client finds the window closed. */
  async function bufferedAfterReading(): Promise<number> {
    const end = socket.bytesRead + 16 * MiB;
    client.write(Buffer.alloc(64 * MiB));
    while (socket.bytesRead < end) if (socket.read() === null) await once(socket, 'readable');
    await vi.waitUntil(() => tcpState(client).timer === PERSIST_TIMER, WAIT);
    return tcpState(socket).unreadBytes;
  }

  limitReceiveWindow(libc(), socket, WINDOW_BYTES);
  expect(await bufferedAfterReading()).toBeLessThanOrEqual(2 * WINDOW_BYTES);
  limitReceiveWindow(libc(), socket, undefined);
  await vi.waitUntil(async () => (await bufferedAfterReading()) > 4 * WINDOW_BYTES, WAIT);
});
