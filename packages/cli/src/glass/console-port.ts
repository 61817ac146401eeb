import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import type { Cluster } from '../cluster/cluster-file.ts';
import { hostAndPort } from '../cluster/host-and-port.ts';
import type { ConsoleServer } from './console-server.ts';

/** Behind the three ports of the first node. */
const PORT_STEP = 3;

export interface ConsolePort {
  readonly url: string;
  /** Ends all cuts and pauses that were made here. */
  close(): Promise<void>;
}

/**
 * The console of `moldau up`. It listens on loopback only, wherever the nodes listen: so who comes here is of this machine, which
 * is what the nodes take him for. All but the port itself is loaded with the first visitor.
 */
export async function openConsolePort(directory: string, { nodes }: Cluster): Promise<ConsolePort> {
  const first = hostAndPort(nodes[0]!.client);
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
