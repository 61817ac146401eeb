import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import type { NodeProcess } from '../kit/clusters/node-process.ts';
import { logLines, type Measurement, measureNode } from '../kit/clusters/watched-node.ts';
import { until, within } from '../kit/until.ts';

const MiB = 1024 * 1024;
const REST_MS = 1000;
const LANE_AND_NOISE = Buffer.concat([Buffer.from('MLD1'), Buffer.alloc(100_000, 0xa5)]);

/** Clients of the wrong protocol, and how the node's log must describe each. */
const clients: readonly (readonly [name: string, looksLike: string, call: (port: number) => Socket])[] = [
  ['an HTTP request', 'an HTTP request', (port) => connectAndSend(port, 'GET / HTTP/1.1\r\nHost: localhost\r\n\r\n')],
  ['a TLS hello', 'a TLS hello', (port) => connectTls({ port, host: '127.0.0.1', rejectUnauthorized: false })],
  ['an SSH client', 'a frame of impossible size', (port) => connectAndSend(port, 'SSH-2.0-OpenSSH_9.2\r\n')],
  ['noise', 'a frame of impossible size', (port) => connectAndSend(port, Buffer.alloc(100_000, 0xa5))],
  ['a lane with a made-up ticket', 'a lane with a ticket', (port) => connectAndSend(port, LANE_AND_NOISE)],
  ['the same at the peer port', 'a lane with a ticket', (port) => connectAndSend(port + 1, LANE_AND_NOISE)],
];

/**
 * Checks that the node disconnects each client, and logs one line that identifies the protocol. Returns the failures.
 */
export async function connectWithWrongProtocols(node: NodeProcess): Promise<string[]> {
  const faults: string[] = [];
  for (const [name, looksLike, call] of clients) {
    const before = logLines(node).length;
    const from = await closed(call(node.port));
    const lines = () =>
      logLines(node)
        .slice(before)
        .filter(({ msg }) => msg.includes(`:${from} `))
        .map(({ msg }) => msg);
    await until(`the log has a line for ${name}`, () => lines().length > 0);
    if (lines().length > 1 || !lines()[0]!.includes(looksLike)) faults.push(`${name}: ${lines().join('; ')}`);
  }
  return faults;
}

/**
 * Opens connections that each announce a large frame and send only its start. Returns the heap growth per sent byte.
 */
export async function announceLargeFrames(node: NodeProcess, connections = 100, claimed = 90 * MiB): Promise<number> {
  const start = Buffer.alloc(64 * 1024);
  start.writeInt32BE(claimed);
  const before = await atRest(node);
  const sockets = Array.from({ length: connections }, () => connectAndSend(node.port, start));
  await until('the frames have begun to arrive', async () => {
    const { received } = await measureNode(node, 'collect');
    return received.filter((bytes) => bytes === start.length).length === connections;
  });
  const holding = await atRest(node);
  for (const socket of sockets) socket.destroy();
  return (holding.heapBytes - before.heapBytes) / (connections * start.length);
}

/** Waits until the heap is stable. Memory that earlier requests release later would hide new growth. */
async function atRest(node: NodeProcess): Promise<Measurement> {
  let latest = await measureNode(node, 'collect');
  return await until('the heap is stable', async () => {
    await sleep(REST_MS);
    const before = latest;
    latest = await measureNode(node, 'collect');
    return Math.abs(latest.heapBytes - before.heapBytes) < MiB && latest;
  });
}

/** Sends many small requests in one write. Other clients must not have to wait until the node has handled them all. */
export async function sendAtOnce(node: NodeProcess, request: Buffer, times: number): Promise<void> {
  const socket = connectAndSend(node.port, Buffer.concat(Array.from({ length: times }, () => request)));
  let received = 0;
  let responseBytes = 0;
  const allResponses = new Promise<void>((resolve, reject) => {
    socket.once('close', () => reject(new Error('the node closed the connection after a valid request')));
    socket.on('data', (chunk: Buffer) => {
      if (responseBytes === 0) responseBytes = 4 + chunk.readInt32BE(0);
      received += chunk.length;
      if (received >= responseBytes * times) resolve();
    });
  });
  await within(`${times} responses`, allResponses);
  socket.destroy();
}

/** Sends a request, and waits until the node responds or closes the connection. */
export async function exchange(port: number, request: Buffer): Promise<void> {
  const socket = connectAndSend(port, request);
  await within(
    'a response or the end of the connection',
    new Promise((resolve) => socket.once('data', resolve).once('close', resolve)),
  );
  socket.destroy();
}

function connectAndSend(port: number, what: string | Buffer): Socket {
  const socket = connect({ port, host: '127.0.0.1' });
  socket.on('error', () => {}); // only the close event matters
  socket.write(what);
  return socket;
}

/** Waits until the connection is closed, and returns its local port. */
async function closed(socket: Socket): Promise<number> {
  let from = 0;
  socket.on('error', () => {});
  socket.once('connect', () => {
    from = socket.localPort!;
  });
  socket.resume();
  await within('the end of the connection', new Promise((resolve) => socket.once('close', resolve)));
  return from;
}
