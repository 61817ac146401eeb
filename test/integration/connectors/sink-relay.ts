import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { onTestFinished } from 'vitest';

type Fault = (request: Buffer, client: Socket, server: Socket) => void;

/** Relays TCP to a test's own server. `at` replaces the forwarding of the next request that contains a text. */
export async function startRelay(
  target: string,
): Promise<{ url: string; at(text: string, fault: Fault): Promise<void> }> {
  const sockets: Socket[] = [];
  let next: { text: string; fault: Fault; resolve(): void } | undefined;
  const relay = createServer({ noDelay: true }, (client) => {
    const server = connect({ port: Number(new URL(target).port), host: '127.0.0.1', noDelay: true });
    sockets.push(client, server);
    server.on('error', () => client.destroy()).pipe(client);
    client.on('error', () => {}).on('close', () => server.end());
    client.on('data', (request: Buffer) => {
      if (next === undefined || !request.includes(next.text)) return void server.write(request);
      client.removeAllListeners('data').removeAllListeners('close');
      server.unpipe(client).resume();
      next.fault(request, client, server);
      next.resolve();
      next = undefined;
    });
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    relay.close();
    for (const socket of sockets) socket.destroy();
  });
  const url = Object.assign(new URL(target), { port: (relay.address() as AddressInfo).port }).href;
  return { url, at: (text, fault) => new Promise((resolve) => (next = { text, fault, resolve })) };
}

/** The server executes the request, and the client loses its connection instead of getting the response. */
export const loseResponse: Fault = (request, client, server) => {
  server.once('data', () => client.destroy()).write(request);
  client.pipe(server);
};
