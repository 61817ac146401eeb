import { connect } from 'node:net';
import type { Cluster, ClusterDescription } from '@moldau/client';
import { hostResolver } from '@moldau/core/host-resolver';
import { CommandFailure } from '../command-failure.ts';

/** A broker that takes part, but not where clients are told to connect. */
export interface LostBroker {
  readonly id: number;
  readonly address: string;
  readonly reason: string;
}

const DIAL_MS = 3000;

/** Goes to every broker in the way that a client would. */
export async function lostBrokers(brokers: ClusterDescription['brokers']): Promise<LostBroker[]> {
  const dialled = brokers
    .filter(({ state }) => state === 'active')
    .map(async ({ id, host, port }) => ({ id, address: `${host}:${port}`, reason: await dial(host, port) }));
  return (await Promise.all(dialled)).flatMap(({ reason, ...broker }) =>
    reason === undefined ? [] : { ...broker, reason },
  );
}

/**
 * Throws a CommandFailure when the cluster answers at `servers` and sends its clients on to where none of its brokers is: no
 * record could go there or come from there.
 */
export async function refuseLost(cluster: Cluster, servers: readonly string[]): Promise<void> {
  const { brokers } = await cluster.admin.metadata({ topics: [] });
  if (brokers.some(({ host, port }) => servers.includes(`${host}:${port}`))) return;
  const lost = await lostBrokers(brokers);
  if (lost.length === 0 || lost.length < brokers.filter(({ state }) => state === 'active').length) return;
  const [{ reason }] = lost as [LostBroker];
  throw new CommandFailure(
    'failed',
    `${servers} answers, and sends clients on to ${lost.map(({ address }) => address)}, which fails (${reason}); set advertised.listeners of each broker to where clients reach it`,
  );
}

/** Undefined when somebody listens there. */
async function dial(host: string, port: number): Promise<string | undefined> {
  try {
    await hostResolver.resolve(host);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code ?? String(error);
  }
  return new Promise((resolve) => {
    const socket = connect({ host, port, lookup: hostResolver.lastResult, timeout: DIAL_MS });
    const end = (reason?: string) => {
      socket.destroy();
      resolve(reason);
    };
    socket.once('connect', () => end());
    socket.once('timeout', () => end(`no answer within ${DIAL_MS / 1000} s`));
    socket.once('error', ({ code, message }: NodeJS.ErrnoException) => end(code ?? message));
  });
}
