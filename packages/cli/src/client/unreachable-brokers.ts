import { connect } from 'node:net';
import type { Cluster, ClusterDescription } from '@moldau/client';
import { hostResolver } from '@moldau/core/host-resolver';
import { CommandFailure } from '../command-failure.ts';

/** An active broker that does not accept connections at its advertised address. */
export interface UnreachableBroker {
  readonly id: number;
  readonly address: string;
  readonly reason: string;
}

const CONNECT_TIMEOUT_MS = 3000;

/** Connects to the advertised address of every active broker, and returns the brokers for which that fails. */
export async function unreachableBrokers(brokers: ClusterDescription['brokers']): Promise<UnreachableBroker[]> {
  const dialled = brokers
    .filter(({ state }) => state === 'active')
    .map(async ({ id, host, port }) => ({ id, address: `${host}:${port}`, reason: await dial(host, port) }));
  return (await Promise.all(dialled)).flatMap(({ reason, ...broker }) =>
    reason === undefined ? [] : { ...broker, reason },
  );
}

/**
 * Throws a CommandFailure if the bootstrap `servers` respond but no advertised address is reachable. No record could
 * then be produced or consumed.
 */
export async function checkAdvertisedListeners(cluster: Cluster, servers: readonly string[]): Promise<void> {
  const { brokers } = await cluster.admin.metadata({ topics: [] });
  if (brokers.some(({ host, port }) => servers.includes(`${host}:${port}`))) return;
  const lost = await unreachableBrokers(brokers);
  if (lost.length === 0 || lost.length < brokers.filter(({ state }) => state === 'active').length) return;
  const [{ reason }] = lost as [UnreachableBroker];
  throw new CommandFailure(
    'failed',
    `${servers} responds, but the advertised address ${lost.map(({ address }) => address)} is unreachable (${reason}); set each broker's advertised.listeners to an address that clients can reach`,
  );
}

/** Resolves to the reason why a TCP connection fails, or to undefined if it succeeds. */
async function dial(host: string, port: number): Promise<string | undefined> {
  try {
    await hostResolver.resolve(host);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code ?? String(error);
  }
  return new Promise((resolve) => {
    const socket = connect({ host, port, lookup: hostResolver.lastResult, timeout: CONNECT_TIMEOUT_MS });
    const end = (reason?: string) => {
      socket.destroy();
      resolve(reason);
    };
    socket.once('connect', () => end());
    socket.once('timeout', () => end(`no response within ${CONNECT_TIMEOUT_MS / 1000} s`));
    socket.once('error', ({ code, message }: NodeJS.ErrnoException) => end(code ?? message));
  });
}
