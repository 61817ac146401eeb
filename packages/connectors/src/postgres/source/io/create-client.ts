import type { Client, ClientConfig } from 'pg';
import { type ConnectionTarget, clientSettingsOf, invalidConnection, targetOf } from '../connection-options.ts';

/** Returns a client that is not connected yet. Its errors do not repeat `connection`, which may contain a password. */
export async function createClient(
  connection: string | object,
  isReplication: boolean,
  silenceMs: number,
): Promise<{ client: Client; target: ConnectionTarget }> {
  const { default: pg } = await import('pg').catch((cause) => {
    throw new Error('A PostgreSQL source needs the package pg. Run: npm install pg', { cause });
  });
  const config = clientSettingsOf(connection);
  const defaults = {
    fallback_application_name: 'moldau',
    connectionTimeoutMillis: silenceMs,
    keepAlive: true,
    keepAliveInitialDelayMillis: silenceMs,
  };
  // The password of a pool's options is not enumerable.
  const fixed = { password: config.password, pipeline: false, replication: isReplication ? 'database' : undefined };
  let client: Client;
  try {
    client = new pg.Client({ ...defaults, ...config, ...fixed } as ClientConfig);
  } catch (error) {
    throw error instanceof TypeError || error instanceof URIError ? invalidConnection() : error;
  }
  return { client, target: targetOf(config, client, process.env.PGSERVICE) };
}
