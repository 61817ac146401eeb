// A PostgreSQL source or sink as an application would run it: `connector-program.ts BOOTSTRAP CLIENT_ID SPEC_AS_JSON`.
import { json, nullable, topic } from '@moldau/client';
import { postgresSink, postgresSource, runSink, runSource } from '@moldau/connectors';
import pg from 'pg';
import { applicationSpec, connectApplication, log } from '../kit/application.ts';
import type { ConnectorSpec } from './connector-processes.ts';

const { kind, connection, tables, skipTriggers, outbox, transactionTimeoutMs } = applicationSpec<ConnectorSpec>();
await using client = await connectApplication();

if (kind === 'source') {
  const topics = Object.fromEntries(tables.map(({ name }) => [`public.${name}`, name]));
  const source = postgresSource({ connection, tables: topics, ...(outbox && { outbox }) });
  await runSource(client, kind, source, transactionTimeoutMs ? { producer: { transactionTimeoutMs } } : {});
} else {
  const pool = new pg.Pool({ connectionString: connection }).on('error', (err) => log({ err }, 'a connection broke'));
  const codecs = { key: json(), value: nullable(json<{ after: Record<string, unknown> | null }>()) };
  const runs = tables.map(({ name, key, isInsertOnly }) =>
    runSink(
      client,
      `sink-${name}`,
      [topic(name, codecs)],
      postgresSink({
        pool,
        table: name,
        ...(!isInsertOnly && { key: [key].flat() }),
        skipTriggers,
        row: ({ value }) => value?.after ?? null,
      }),
    ),
  );
  await Promise.all(runs);
}
