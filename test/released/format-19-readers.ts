// The sink, the table and the copy whose positions format-19.tar.gz holds. Never change their names or options.
import type { Cluster } from '@moldau/client';
import * as today from '@moldau/connectors';
import { rowsTopic } from '../kit/clusters/losing-cluster.ts';
import type { NodeCluster } from '../kit/clusters/node-cluster.ts';
import type { Postgres } from '../kit/postgres/postgres.ts';
import { moldau, type Result } from '../kit/programs/moldau.ts';
import { NODE_SETTINGS } from './format-14-application.ts';
import { runUntil } from './format-16-connectors.ts';

export const prices = rowsTopic('prices');
export const TARGET_SETTINGS = { ...NODE_SETTINGS, 'cluster.id': 'AAAAAAAAAAAAAAAAAAAAQg' };
export const CREATE_PRICES = 'CREATE TABLE prices (key text PRIMARY KEY, value text)';

/** Runs the sink until it has stored the end of the log. */
export async function storePrices(
  client: Cluster,
  postgres: Postgres,
  { runSink, postgresSink }: Pick<typeof today, 'runSink' | 'postgresSink'> = today,
): Promise<void> {
  const [end] = await client.admin.listOffsets([{ topic: 'prices', partition: 0, at: 'end' }]);
  const sink = postgresSink<{ key: Buffer | null; value: Buffer | null }>({
    pool: postgres.pool(),
    table: 'prices',
    key: ['key'],
    row: ({ key, value }) => value && { key, value },
  });
  await runUntil(
    (signal) => runSink(client, 'store', ['prices'], sink, { signal }),
    async () => Number(await postgres.query('SELECT next_offset FROM moldau_offsets')) === end!.offset,
  );
}

export function copyPrices(source: NodeCluster, target: NodeCluster): Promise<Result> {
  return moldau(['copy', '--from', source.address(1), '--to', target.address(1), '--topics', 'prices', '--until-end']);
}
