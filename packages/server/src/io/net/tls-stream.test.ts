import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import { FrameReader } from '@moldau/core';
import { WAIT } from '@moldau/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SHARED_KEY } from '../../testing/pre-shared-key.ts';
import { directReads } from '../native/direct-reads.ts';
import { TlsStream } from './tls-stream.ts';

const KiB = 1024;

test.each([
  [1500, true],
  [16_383, false],
  [70_001, true],
])(
  'frames arrive although nothing follows them, when the network cuts them every %i bytes (direct reads: %s)',
  async (pieceBytes, isDirect) => {
    const before = directReads.tls;
    directReads.tls = isDirect;
    onTestFinished(() => void Object.assign(directReads, { tls: before }));
    const frames: Buffer[] = [];
    const secure = createTlsServer(SHARED_KEY, (socket) => {
      const reader = new FrameReader(2 ** 22);
      new TlsStream(socket.on('error', () => {})).receive({
        get room() {
          return reader.room;
        },
        arrived: (bytes) => void reader.arrived(bytes, (frame) => frames.push(frame)),
        drained() {},
        closed() {},
      });
    });
    const server = createServer((socket) => secure.emit('connection', socket)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const wire = connect({ port: (server.address() as { port: number }).port, host: '127.0.0.1', noDelay: true });
    onTestFinished(() => {
      wire.destroy();
      server.close();
    });
    const client = connectTls({ ...SHARED_KEY, socket: inPieces(wire, pieceBytes) }).on('error', () => {});
    for (const size of [1024 * KiB, 3, 82 * KiB, 275 * KiB, 0, 900 * KiB + 1]) {
      const frame = randomBytes(4 + size);
      frame.writeInt32BE(size);
      client.write(frame);
      await vi.waitUntil(() => frames.length > 0, WAIT);
      expect(frames.pop()!.equals(frame.subarray(4))).toBe(true);
    }
  },
);

/** The other side gets to run after each piece. */
function inPieces(wire: Socket, pieceBytes: number): Duplex {
  const send = (bytes: Buffer, done: () => void): void => {
    if (bytes.length === 0) done();
    else wire.write(bytes.subarray(0, pieceBytes), () => setImmediate(send, bytes.subarray(pieceBytes), done));
  };
  const near = new Duplex({ read() {}, write: (bytes, _, done) => send(bytes, done) });
  wire.on('data', (bytes) => near.push(bytes));
  return near;
}
