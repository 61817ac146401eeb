import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { splitAddress } from '@moldau/core';
import type { Cluster } from '../cluster/cluster-file.ts';
import type { ConsoleServer } from './console-server.ts';

/** The console's port is the first node's client port plus 3, just after that node's peer and HTTP ports. */
const PORT_STEP = 3;

export interface ConsolePort {
  readonly url: string;
  /** Closes the port, and reconnects and resumes the nodes that were cut off or paused through this console. */
  close(): Promise<void>;
}

/**
 * Opens the console port of `moldau up`. It listens only on loopback, because nodes treat the proxied requests as local
 * ones. The HTTP server is loaded on the first connection.
 */
export async function openConsolePort(directory: string, { nodes }: Cluster): Promise<ConsolePort> {
  const first = splitAddress(nodes[0]!.client);
  const host = /^127(?:\.\d+){3}$/.test(first.host) ? first.host : '127.0.0.1';
  let loaded: Promise<ConsoleServer> | undefined;
  const accept = async (socket: Socket) => {
    socket.on('error', () => socket.destroy());
    loaded ??= import('./console-server.ts').then(({ ConsoleServer }) => new ConsoleServer(directory));
    (await loaded).accept(socket);
  };
  const server = await listen(host, first.port + PORT_STEP, accept).catch(() => listen(host, 0, accept));
  return {
    url: `http://${host}:${(server.address() as AddressInfo).port}/`,
    close: async () => {
      server.close();
      (await loaded)?.close();
    },
  };
}

function listen(host: string, port: number, accept: (socket: Socket) => void): Promise<Server> {
  return new Promise((resolve, reject) => {
    const server = createServer({ pauseOnConnect: true, noDelay: true }, accept);
    server.on('error', reject).listen({ host, port, exclusive: true }, () => resolve(server));
  });
}
