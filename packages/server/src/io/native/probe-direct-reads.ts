import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { connect as connectTls, createServer as createTlsServer } from 'node:tls';
import type { ByteReceiver } from '@moldau/core';
import { directReads, readPlaintextInto, readTlsInto } from './direct-reads.ts';

type Transport = keyof typeof directReads;
type ReadInto = (socket: Socket, receiver: ByteReceiver) => Socket;

const READ_INTO: Record<Transport, ReadInto> = { plaintext: readPlaintextInto, tls: readTlsInto };
/** More than the first read takes, so that later reads use the receiver's memory. */
const MESSAGE_BYTES = 100_000;
const TIMEOUT_MS = 10_000;

const probed: Partial<Record<Transport, Promise<string | undefined>>> = {};

/** Turns direct reads on for this process if their self-test passes. Otherwise resolves to the reason. */
export function probeDirectReads(transport: Transport): Promise<string | undefined> {
  probed[transport] ??= selfTest(transport, READ_INTO[transport]).then(
    () => {
      directReads[transport] = true;
      return undefined;
    },
    (error: Error) => `the self-test failed on Node ${process.versions.node}: ${error.message}`,
  );
  return probed[transport];
}

/** Sends random bytes over a loopback connection. Rejects unless `readInto` receives them unchanged and its socket can respond. */
export async function selfTest(transport: Transport, readInto: ReadInto): Promise<void> {
  const sockets: Socket[] = [];
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const watched = (socket: Socket) => {
    sockets.push(socket);
    return socket.on('error', reject);
  };
  const message = randomBytes(MESSAGE_BYTES);
  const serve = (accepted: Socket) => {
    try {
      const respond = (bytes: Buffer) => socket.end(bytes.equals(message) ? 'ok' : 'no');
      const socket: Socket = readInto(accepted.pause(), receiverOf(MESSAGE_BYTES, respond));
      socket.resume().write('?');
    } catch (error) {
      reject(error);
    }
  };
  const tls = transport === 'tls' ? preSharedKey() : undefined;
  const accept = (socket: Socket) => setImmediate(serve, watched(socket)); // a node also takes over a socket later
  const server = tls ? createTlsServer(tls.server, accept) : createServer(accept);
  const timer = setTimeout(() => reject(new Error('the direct read from a loopback socket timed out')), TIMEOUT_MS);
  try {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const address = { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
    const client = watched(tls ? connectTls({ ...address, ...tls.client }) : connect(address));
    let response = '';
    client.once('data', () => client.write(message));
    client.on('data', (bytes) => (response += bytes));
    client.once('close', () =>
      response === '?ok'
        ? resolve()
        : reject(new Error('the bytes did not arrive intact in a direct read from a loopback socket')),
    );
    await promise;
  } finally {
    clearTimeout(timer);
    server.close();
    for (const socket of sockets) socket.destroy();
  }
}

function receiverOf(length: number, received: (bytes: Buffer) => void): ByteReceiver {
  const memory = Buffer.alloc(length + 1); // a receiver must always have free space
  let filled = 0;
  return {
    get room() {
      return memory.subarray(filled);
    },
    arrived(bytes) {
      filled = Math.min(length, filled + bytes);
      if (filled === length) received(memory.subarray(0, length));
    },
    drained() {},
    closed() {},
  };
}

/** TLS options that need no certificate. */
function preSharedKey() {
  const psk = randomBytes(32);
  const common = { ciphers: 'PSK-AES128-GCM-SHA256', maxVersion: 'TLSv1.2' } as const;
  return {
    server: { ...common, pskCallback: () => psk },
    client: { ...common, pskCallback: () => ({ psk, identity: 'self-test' }), checkServerIdentity: () => undefined },
  };
}
