// Writes format-16.tar.gz, with the directory `1` of a node and a dump of the database. Once the format is released,
// never replace that archive.
//
//   node scripts/bootstrap.js node test/released/write-format-16.ts
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { runSource, type Source, sendOutbox } from '@moldau/connectors';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { Postgres } from '../kit/postgres/postgres.ts';
import { NODE_SETTINGS } from './format-14-application.ts';
import {
  captureOf,
  counter,
  fill,
  hasRecords,
  runUntil,
  storedPosition,
  storeNumbers,
} from './format-16-connectors.ts';

/** The source ends after its first batch with records. */
function interrupted(source: Source<unknown>): Source<unknown> {
  return {
    ...source,
    async *read(context) {
      for await (const batch of source.read(context)) {
        yield batch;
        if (batch.records.length > 0) return;
      }
    },
  };
}

await using postgres = await Postgres.start({ build: 'debian' });
await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
await nodes.startReady([1]);
const client = await nodes.client([1]);
for (const name of ['numbers', 'events', 'in_snapshot', 'in_transaction'])
  await client.admin.createTopic({ name, partitions: 1, configs: { 'retention.ms': '-1' } });

await postgres.query('CREATE TABLE numbers (number integer)');
await runUntil((signal) => runSource(client, 'counter', counter, { signal }), hasRecords(client, 'numbers', 2));
await runUntil(
  (signal) => storeNumbers(client, postgres, signal),
  async () => (await postgres.query('TABLE numbers')).length === 2,
);
await client.admin.deleteGroups(['store']); // Only moldau_offsets has the sink's offset now.

for (const name of ['in_snapshot', 'in_transaction']) {
  await postgres.query(`CREATE TABLE ${name} (shop text, id integer, note text, PRIMARY KEY (shop, id))`);
  const run = (signal: AbortSignal) => runSource(client, name, interrupted(captureOf(name, postgres)), { signal });
  if (name === 'in_transaction')
    await runUntil(run, async () => (await storedPosition(client, name)).position.tables[0].snapshot === null);
  await postgres.query(fill(name));
  await runUntil(run, hasRecords(client, name, 1));
}

// The table `messages` keeps what sendOutbox has written to the WAL.
await postgres.query("SELECT pg_create_logical_replication_slot('messages', 'test_decoding')");
const db = await postgres.pool().connect();
await db.query('BEGIN');
const headers = [
  ['trace', 'é'],
  ['trace', null],
] as const;
await db.query('BEGIN');
await sendOutbox(db, { topic: 'events', key: 'Zoë', value: Buffer.of(0, 255), headers, partition: 0, timestamp: 7 });
await sendOutbox(db, { topic: 'events', value: null });
await db.query('COMMIT');
await db.query('COMMIT');
db.release();
await postgres.query(`CREATE TABLE messages AS SELECT lsn, parts[1] AS prefix, parts[2] AS content
  FROM pg_logical_slot_peek_changes('messages', NULL, NULL), regexp_matches(data, 'prefix: ([^,]+), sz: \\d+ content:(.*)') parts`);

await client.close();
await nodes.stop(1);
const dump = ['--exclude-table-data=in_transaction', '--file', join(nodes.directory, 'database.sql'), postgres.url];
execFileSync(postgres.programPath('pg_dump'), dump);
const archive = join(import.meta.dirname, 'format-16.tar.gz');
execFileSync('tar', ['-czf', archive, '--exclude=*-lock', '-C', nodes.directory, '1', 'database.sql']);
