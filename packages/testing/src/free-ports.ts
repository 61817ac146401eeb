import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/**
 * The range is below the ephemeral ports and those of `moldau up --port 0`, so neither an outgoing connection nor such a
 * cluster can take the port of a node that starts or restarts.
 */
export const FIRST = 10_400;
export const LAST = 20_000;

const WORKER_PORTS = 800;

/**
 * The ports of a killed node look free until it restarts. So each worker of vitest or jest has a range of its own, and takes the
 * ports of that range in turn.
 */
const worker = Number.parseInt(process.env.VITEST_POOL_ID ?? process.env.JEST_WORKER_ID ?? '', 10);
const size = worker >= 0 ? WORKER_PORTS : LAST - FIRST;
const first = worker >= 0 ? FIRST + ((worker * WORKER_PORTS) % (LAST - FIRST)) : FIRST;
let next = randomInt(size);

/** Returns distinct ports of 127.0.0.1 that are free at the moment. */
export async function freePorts(count: number): Promise<number[]> {
  const ports = new Set<number>();
  for (let attempts = 0; ports.size < count; attempts++) {
    // After trying the worker's whole range, fall back to random ports.
    const draw = () => (attempts < size ? first + (next++ % size) : randomInt(FIRST, LAST));
    const candidates = Array.from({ length: count - ports.size }, draw);
    const free = await Promise.all(candidates.map(isFree)); // If a port was drawn twice, only one of its checks succeeds.
    for (const [index, port] of candidates.entries()) if (free[index]) ports.add(port);
  }
  return [...ports];
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => server.close(() => resolve(true)));
  });
}
