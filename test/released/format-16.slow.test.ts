// Connectors continue from the topics and tables that write-format-16.ts has left.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { postgresSource, runSource } from '@moldau/connectors';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { hasPostgres, Postgres } from '../kit/postgres/postgres.ts';
import { NODE_SETTINGS } from './format-14-application.ts';
import {
  captureOf,
  counter,
  fill,
  hasRecords,
  ROWS,
  runUntil,
  storedPosition,
  storeNumbers,
} from './format-16-connectors.ts';

let postgres: Postgres;
let client: Cluster;

const select = async (sql: string): Promise<string> => (await postgres.query(`SELECT ${sql}`))[0]![0]!;
const createSlot = (name: string) =>
  select(`lsn FROM pg_create_logical_replication_slot('moldau_${name}', 'pgoutput')`);

/** A dump fits every later PostgreSQL, but has no slot or WAL. So the position gets the ids and the LSN of this server. */
async function movePosition(name: string, lsn: string): Promise<void> {
  const stored = await storedPosition(client, name);
  const { position } = stored;
  position.lsn = lsn;
  position.origin = position.origin.replace(/\d+/, await select('system_identifier FROM pg_control_system()'));
  position.tables[0].oid = Number(await select(`'${name}'::regclass::oid`));
  position.tables[0].membership = await select(`concat_ws(' ', p.oid, p.xmin, r.oid)
    FROM pg_publication p JOIN pg_publication_rel r ON prpubid = p.oid WHERE pubname = 'moldau_${name}'`);
  await client.producer().send({ topic: `${name}.tasks`, key: 'position', value: JSON.stringify(stored) });
}

async function expectEachRowOnce(name: string, op: string): Promise<void> {
  const rows = async () => (await readTopic(client, name)).map(({ value }) => JSON.parse(String(value)));
  expect((await rows()).length).toSatisfy((count: number) => count > 0 && count < ROWS);
  await runUntil(
    (signal) => runSource(client, name, captureOf(name, postgres), { signal }),
    async () => (await rows()).at(-1).after.id === ROWS,
  );
  expect((await rows()).map((row) => [row.op, row.after.id])).toEqual(
    Array.from({ length: ROWS }, (_, i) => [op, i + 1]),
  );
}

describe.runIf(await hasPostgres())('with the data of format 16', () => {
  beforeAll(async () => {
    await using started = new AsyncDisposableStack();
    postgres = started.use(await Postgres.start());
    const nodes = started.use(await NodeCluster.create(NODE_SETTINGS, [1]));
    execFileSync('tar', ['-xzmf', join(import.meta.dirname, 'format-16.tar.gz'), '-C', nodes.directory]);
    const dump = join(nodes.directory, 'database.sql');
    execFileSync(postgres.programPath('psql'), ['-X', '-v', 'ON_ERROR_STOP=1', '-f', dump, postgres.url]);
    await nodes.startReady([1]);
    client = await nodes.client([1]);
    const running = started.move();
    return () => running.disposeAsync();
  });

  test('a source continues from NAME.tasks, and a sink from moldau_offsets', async () => {
    const numbers = async () => (await postgres.query('TABLE numbers ORDER BY 1')).flat();
    await runUntil((signal) => runSource(client, 'counter', counter, { signal }), hasRecords(client, 'numbers', 4));
    await runUntil(
      (signal) => storeNumbers(client, postgres, signal),
      async () => (await numbers()).length >= 4,
    );
    expect(await numbers()).toEqual(['1', '2', '11', '12']);
  });

  test('a source continues inside a snapshot', async () => {
    await movePosition('in_snapshot', await createSlot('in_snapshot'));
    await expectEachRowOnce('in_snapshot', 'r');
  });

  test('a source continues inside a transaction', async () => {
    await createSlot('in_transaction');
    await postgres.query(fill('in_transaction'));
    // The message that begins a transaction has the LSN of its commit after one byte.
    const commitLsn = await select(`'0/0'::pg_lsn + ('x' || encode(substr(data, 2, 8), 'hex'))::bit(64)::bigint
      FROM pg_logical_slot_peek_binary_changes('moldau_in_transaction', NULL, NULL,
        'proto_version', '1', 'publication_names', 'moldau_in_transaction') LIMIT 1`);
    await movePosition('in_transaction', commitLsn);
    await expectEachRowOnce('in_transaction', 'c');
  });

  test('a source reads the outbox messages', async () => {
    const onSlot = vi.fn();
    const source = postgresSource({ connection: postgres.url, outbox: ['events'], onSlot });
    const run = (signal: AbortSignal) => runSource(client, 'outbox', source, { signal });
    await runUntil(run, async () => onSlot.mock.calls.length > 0);
    await select('pg_logical_emit_message(true, prefix, content) FROM messages ORDER BY lsn');
    await runUntil(run, hasRecords(client, 'events', 2));
    const headers = [
      ['trace', Buffer.from('é')],
      ['trace', null],
    ];
    expect(await readTopic(client, 'events')).toMatchObject([
      { key: Buffer.from('Zoë'), value: Buffer.of(0, 255), headers, timestamp: 7 },
      { key: null, value: null, headers: [] },
    ]);
  });
});
