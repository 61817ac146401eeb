import { createServer } from 'node:net';
import { splitAddress } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';

/** Ports are chosen below the ephemeral range, so that an outgoing connection cannot occupy one later. */
export const FIRST = 20_000;
const LAST = 32_000;
export const DEFAULT_PORT = 9092;
export const NODE_STEP = 100;
export const PORT_MAX = 65_535;

export interface NodeAddresses {
  readonly client: string;
  readonly peer: string;
  readonly http: string;
  readonly schemaRegistry?: string;
}

/** Returns the client, peer and HTTP address of each node, starting at a base port. */
export function addressesFrom(host: string, base: number, nodes: number): NodeAddresses[] {
  const highest = PORT_MAX - (nodes - 1) * NODE_STEP - 2;
  if (!Number.isInteger(base) || base < 1 || base > highest)
    throw new CommandFailure('usage', `--port ${base}: expected a port from 1 to ${highest}, or 0 for free ports`);
  return Array.from({ length: nodes }, (_, index) => {
    const port = base + index * NODE_STEP;
    return { client: `${host}:${port}`, peer: `${host}:${port + 1}`, http: `${host}:${port + 2}` };
  });
}

/** Returns addresses whose ports are free at the moment. */
export async function freeAddresses(host: string, nodes: number): Promise<NodeAddresses[]> {
  for (;;) {
    const base = FIRST + Math.floor(Math.random() * (LAST - FIRST - nodes * NODE_STEP));
    const addresses = addressesFrom(host, base, nodes);
    if ((await takenAddresses(addresses)).length === 0) return addresses;
  }
}

export async function takenAddresses(addresses: readonly NodeAddresses[]): Promise<string[]> {
  const all = addresses.flatMap(({ client, peer, http, schemaRegistry = [] }) =>
    [client, peer, http, schemaRegistry].flat(),
  );
  const taken = await Promise.all(all.map(isTaken));
  return all.filter((_, index) => taken[index]);
}

function isTaken(address: string): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', ({ code, message }: NodeJS.ErrnoException) => {
      if (code === 'EADDRINUSE') return resolve(true);
      reject(
        new CommandFailure('rejected', `cannot listen on ${address} (${message}); choose another --host or --port`),
      );
    });
    server.listen({ ...splitAddress(address), exclusive: true }, () => server.close(() => resolve(false)));
  });
}
