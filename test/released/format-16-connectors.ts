// The connectors whose data format-16.tar.gz holds. Never change their names or options.
import type { Cluster } from '@moldau/client';
import { postgresSink, postgresSource, runSink, type Source } from '@moldau/connectors';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import type { Postgres } from '../kit/postgres/postgres.ts';
import { until } from '../kit/until.ts';

export const ROWS = 30;

/** The rows need several batches. A position counts the message too, although the source ignores it. */
export const fill = (table: string): string => `SELECT pg_logical_emit_message(true, 'other', '');
  INSERT INTO ${table} SELECT 'é', id, repeat('x', 20000) FROM generate_series(1, ${ROWS}) id`;

/** The source has the name of its table and of its topic. */
export function captureOf(name: string, { url }: Postgres): Source<unknown> {
  return postgresSource({ connection: url, tables: { [`public.${name}`]: name } });
}

/** Each run writes the next number of each partition. */
export const counter: Source<{ last: number }> = {
  partitions: 2,
  async *read({ partition, position = { last: partition * 10 } }) {
    const last = position.last + 1;
    yield { records: [{ topic: 'numbers', value: String(last) }], position: { last } };
  },
};

export function storeNumbers(client: Cluster, postgres: Postgres, signal: AbortSignal): Promise<void> {
  const pool = postgres.pool();
  return runSink(
    client,
    'store',
    ['numbers'],
    postgresSink({ pool, table: 'numbers', row: ({ value }) => ({ number: String(value) }) }),
    { signal },
  );
}

/** Ends the run once the condition holds. */
export async function runUntil(
  run: (signal: AbortSignal) => Promise<void>,
  holds: () => Promise<boolean>,
): Promise<void> {
  const ending = new AbortController();
  const done = run(ending.signal).finally(() => ending.abort());
  const reached = until('the connector has written', () => ending.signal.aborted || holds());
  await Promise.all([done, reached.finally(() => ending.abort())]);
}

export function hasRecords(client: Cluster, topic: string, count: number): () => Promise<boolean> {
  return async () => (await readTopic(client, topic)).length >= count;
}

export async function storedPosition(client: Cluster, name: string) {
  return JSON.parse(String((await readTopic(client, `${name}.tasks`)).at(-1)!.value));
}
