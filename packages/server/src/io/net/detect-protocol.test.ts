import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { detectProtocol } from './detect-protocol.ts';
import { Port } from './port.ts';

const ports: Port[] = [];
afterEach(() => {
  for (const port of ports.splice(0)) port.destroy();
});

async function bind(port = 0): Promise<Port> {
  const bound = await Port.bind({ host: '127.0.0.1', port }, 'listeners', 50);
  ports.push(bound);
  return bound;
}

test.each([
  ['grpc', 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'],
  ['lane', 'MLD1 and a ticket'],
  ['kafka', '\0\0\0\x20\0\x12\0\x04'],
])('%s is known by its first bytes, which stay buffered as one chunk', async (expected, bytes) => {
  const port = await bind();
  const detected = new Promise<[string, Socket]>((resolve) => {
    const as = (protocol: string) => (socket: Socket) => resolve([protocol, socket]);
    port.serve((socket) => detectProtocol(socket, { grpc: as('grpc'), lane: as('lane'), kafka: as('kafka') }, -1));
  });
  const client = connect(port.port, '127.0.0.1');
  client.write(bytes.slice(0, 2)); // the rest comes in a packet of its own
  await once(client, 'connect');
  setImmediate(() => client.write(bytes.slice(2)));
  const [protocol, socket] = await detected;
  expect(protocol).toBe(expected);
  // HTTP/2 in Node 26 throws if a second buffered chunk follows an invalid one.
  const [chunk] = await once(socket, 'data');
  expect(chunk.toString('latin1')).toBe(bytes);
  client.destroy();
});

test.each(['\0', 'PRI'])(
  'a client that sends only %j blocks no other, and is closed when it disconnects',
  async (bytes) => {
    const port = await bind();
    const sockets: Socket[] = [];
    const kafka = (socket: Socket) => socket.resume();
    port.serve((socket) => {
      sockets.push(socket);
      detectProtocol(socket, { grpc: kafka, lane: kafka, kafka }, -1);
    });
    const client = connect(port.port, '127.0.0.1');
    client.write(bytes);
    while (sockets[0]?.bytesRead !== bytes.length) await new Promise(setImmediate);
    client.end();
    await once(sockets[0], 'close');
  },
);

test.each(['', 'PRI'])('a client that sends only %j is disconnected after the idle timeout', async (bytes) => {
  const port = await bind();
  const unexpected = () => expect.fail('this is no protocol yet');
  port.serve((socket) => detectProtocol(socket, { grpc: unexpected, lane: unexpected, kafka: unexpected }, 50));
  const client = connect(port.port, '127.0.0.1').resume();
  client.write(bytes);
  await once(client, 'close');
});

test('a port that is taken is named, with the setting to change', async () => {
  const { port } = await bind();
  await expect(bind(port)).rejects.toThrow(
    `port 127.0.0.1:${port} is in use by another process; stop what uses it, or set listeners to another port`,
  );
});

test('before it is served, a port closes its connections at once', async () => {
  const { port } = await bind();
  const client = connect(port, '127.0.0.1').resume();
  await once(client, 'close');
});
