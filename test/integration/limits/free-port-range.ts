import { once } from 'node:events';
import { createServer } from 'node:net';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';

/** The first of `count` consecutive ports of 127.0.0.1 that are free at the moment. */
export async function freePortRange(count: number): Promise<number> {
  for (;;) {
    const [first] = await freePorts(1);
    const servers = Array.from({ length: count }, (_, i) => createServer().listen(first! + i, '127.0.0.1'));
    const bound = await Promise.allSettled(servers.map((server) => once(server, 'listening')));
    await Promise.all(servers.map((server) => new Promise((closed) => server.close(closed))));
    if (bound.every(({ status }) => status === 'fulfilled')) return first!;
  }
}
