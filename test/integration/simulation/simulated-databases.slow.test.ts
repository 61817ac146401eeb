// The simulator's source and sink must respond to a runner as the PostgreSQL connectors do.
import type { AnyProducerRecord } from '@moldau/client';
import { postgresSink, postgresSource, type Sink, type Source } from '@moldau/connectors';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { DatabaseLink } from '../../../packages/simulator/src/client/connectors/database-link.ts';
import { type Row, SimulatedSink } from '../../../packages/simulator/src/client/connectors/simulated-sink.ts';
import { SimulatedSource } from '../../../packages/simulator/src/client/connectors/simulated-source.ts';
import { hasPostgres, Postgres } from '../../kit/postgres/postgres.ts';
import { until } from '../../kit/until.ts';

const direct: DatabaseLink = { call: async (request) => request() };

/** Returns the offset of each `open`, and the outcome of each `write`. */
async function openAndWrite(sink: Sink<Row>): Promise<unknown[]> {
  const { signal } = new AbortController();
  const at = (from: number, partition = 0) => ({ name: 'archive', topic: 'changes', topicId: 'id', partition, from });
  const open = (logStartOffset: number, partition?: number) =>
    sink.open!({ ...at(logStartOffset, partition), logStartOffset }, signal);
  const write = (from: number, next: number, ...values: string[]) =>
    sink.write({ ...at(from), next, records: values.map((value) => ({ key: 'key', value })) }, signal).then(
      () => 'stored',
      (error: Error) => error.name,
    );
  return [
    [await open(7, 1), await write(3, 4, 'unopened'), await open(3), await open(0)],
    [await write(3, 5, 'a', 'b'), await write(3, 5, 'repeated'), await write(6, 7, 'ahead'), await open(0)],
    [await write(5, 7, 'rolled back', 'invalid'), await write(3, 4, 'invalid'), await open(0)],
    [await write(5, 8), await write(8, 9, 'c'), await open(0), await open(0, 1)],
  ];
}

interface Database {
  /** Returns the source for one read, which gets the change `id` once it has begun. */
  connect(id: number): Promise<{ source: Source<unknown>; isSettingUp?: () => boolean }>;
  untilConfirmed?(position: unknown): Promise<unknown>;
}

/** Returns the changes or the error of each read. */
async function resumeAndConfirm(database: Database): Promise<unknown[]> {
  const positions = new Map<number, unknown>();
  const read = async ({ after = 0, to = 0, confirms = false }) => {
    const { source, isSettingUp } = await database.connect(to);
    const ids: number[] = [];
    for await (const { records, position, committed } of source.read({
      name: 'capture',
      partition: 0,
      position: positions.get(after),
      deadLetterTopic: 'failed',
      signal: new AbortController().signal,
      encode: (record) => record as AnyProducerRecord,
      warn() {},
    })) {
      for (const { value } of records) ids.push(JSON.parse(value as string).after.id);
      if (confirms || isSettingUp?.()) committed?.();
      if (!ids.includes(to)) continue;
      if (confirms) await database.untilConfirmed?.(position);
      positions.set(to, position);
      break;
    }
    return ids;
  };
  return [
    await read({ to: 1 }),
    await read({ after: 1, to: 2 }),
    await read({ after: 1, to: 3, confirms: true }),
    await read({ after: 3, to: 4 }),
    await read({ after: 2, to: 5 }).catch(({ name, message }: Error) => `${name}: ${/ahead/.exec(message) ?? message}`),
  ];
}

describe.skipIf(!(await hasPostgres()))('the simulated databases', () => {
  let postgres: Postgres;
  beforeAll(async () => {
    postgres = await Postgres.start();
  });
  afterAll(() => postgres[Symbol.asyncDispose]());

  test('the sink stores and rejects the same writes as postgresSink', async () => {
    await postgres.query("CREATE TABLE stored (value text CHECK (value <> 'invalid'))");
    const real = postgresSink({ pool: postgres.pool(), table: 'stored', row: ({ value }: Row) => ({ value }) });
    const [simulated, rows] = [new SimulatedSink(), [] as string[]];
    simulated.onStored = ({ records }) => rows.push(...records.map(({ value }) => value));
    expect(await openAndWrite(simulated.connect(direct))).toEqual(await openAndWrite(real));
    expect(rows).toEqual(['a', 'b', 'c']);
    expect((await postgres.query('SELECT value FROM stored ORDER BY 1')).flat()).toEqual(rows);
  });

  test('the source resumes at the same positions as postgresSource', async () => {
    await postgres.query('CREATE TABLE items (id int PRIMARY KEY)');
    const untilNoSlot = (condition: string) =>
      until(`no slot matches ${condition}`, async () => {
        return (await postgres.query(`SELECT 1 FROM pg_replication_slots WHERE ${condition}`)).length === 0;
      });
    const real = await resumeAndConfirm({
      async connect(id) {
        await untilNoSlot('active');
        let insert: Promise<unknown> | undefined;
        const onSlot = () => {
          insert ??= postgres.query(`INSERT INTO items VALUES (${id})`);
        };
        const options = { connection: postgres.url, tables: { 'public.items': 'changes' }, snapshot: false, onSlot };
        return { source: postgresSource(options), isSettingUp: () => insert === undefined };
      },
      untilConfirmed: ({ lsn }: { lsn: string }) => untilNoSlot(`confirmed_flush_lsn < '${lsn}'`),
    });
    const simulated = new SimulatedSource(1);
    const connect = async (id: number) => {
      simulated.append(0, [JSON.stringify({ after: { id } })]);
      return { source: simulated.connect(direct) };
    };
    expect(real).toEqual([[1], [2], [2, 3], [4], 'Error: ahead']);
    expect(await resumeAndConfirm({ connect })).toEqual(real);
  });
});
