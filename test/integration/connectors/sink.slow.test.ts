import { type Cluster, json, nullable, type RecordOf, topic } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import type pg from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import {
  change,
  postgresSink,
  postgresSource,
  resetSink,
  runSink,
  runSource,
  type TableSinkOptions,
} from '../../../packages/connectors/src/index.ts';
import { hasPostgres, Postgres } from '../../kit/postgres/postgres.ts';

const topicOf = (name: string) => topic(name, { key: json(), value: nullable(json<object>()) });
type Change = [key: unknown, value: object | null];
type Options = Partial<TableSinkOptions<RecordOf<ReturnType<typeof topicOf>>>>;

/** Starts a run that ends with the test. `until` waits for an assertion, unless the run fails first. */
function started(run: (signal: AbortSignal) => Promise<unknown>) {
  const end = new AbortController();
  const result = run(end.signal);
  const stop = async () => {
    end.abort();
    await result;
  };
  onTestFinished(() => stop().catch(() => {}));
  return { result, stop, until: (assertion: Promise<unknown>) => Promise.race([assertion, result]) };
}

describe.skipIf(!(await hasPostgres()))('runSink with postgresSink', () => {
  const servers = new AsyncDisposableStack();
  let postgres: Postgres;
  let pool: pg.Pool;
  let cluster: Awaited<ReturnType<typeof startCluster>>;
  let client: Cluster;
  beforeAll(async () => {
    postgres = servers.use(await Postgres.start({ settings: { max_slot_wal_keep_size: '1GB' } }));
    pool = postgres.pool();
    cluster = servers.use(await startCluster({ brokers: 1 }));
    client = await cluster.client();
  });
  afterAll(() => servers.disposeAsync());

  /** The topic, the table and the sink have the same name. */
  async function create(name: string, columns: string, changes: Change[]): Promise<void> {
    await postgres.query(`CREATE TABLE ${name} (${columns})`);
    await client.admin.createTopic({ name, partitions: 1 });
    await send(name, changes);
  }
  async function send(name: string, changes: Change[]): Promise<void> {
    await using producer = client.producer();
    await Promise.all(changes.map(([key, value]) => producer.send({ topic: topicOf(name), key, value })));
  }
  const run = (name: string, options: Options = {}, deadLetterTopic?: string) =>
    started((signal) =>
      runSink(
        client,
        name,
        [topicOf(name)],
        postgresSink({ pool, table: name, row: ({ value }) => value, ...options }),
        { signal, deadLetterTopic },
      ),
    );
  const reaches = (name: string, offset: number) =>
    expect
      .poll(() => postgres.query(`SELECT next_offset FROM moldau_offsets WHERE connector = '${name}'`))
      .toEqual([[`${offset}`]]);
  const rowsOf = async (name: string) => (await postgres.query(`TABLE ${name} ORDER BY 1`)).map(String);
  const rows = (...values: object[]) => values.map((value): Change => [0, value]);

  test.for<[name: string, columns: string, changes: Change[], expected: string[], options?: Options]>([
    [
      'omitted_columns',
      'id int PRIMARY KEY GENERATED ALWAYS AS IDENTITY, body text NOT NULL, n int DEFAULT 7',
      rows({ id: 1, body: 'a', n: 1 }, { id: 1, n: 2 }, { id: 1, n: 3 }, { id: 2, body: 'b' }, { id: 2 }),
      ['1,a,3', '2,b,7'],
    ],
    [
      'names_of_the_sink',
      'id int PRIMARY KEY, moldau_row int, moldau_row1 int DEFAULT 7',
      rows({ id: 1, moldau_row: 5 }, { id: 2, moldau_row: 1 }, { id: 1 }, { id: 2, moldau_row: 3 }),
      ['1,5,7', '2,3,7'],
    ],
    [
      'deletes',
      'id int PRIMARY KEY, n int DEFAULT 7',
      [...rows({ id: 1, n: 1 }, { id: 2, n: 2 }), [1, null], [1, null], ...rows({ id: 1 }), [{ id: 2 }, null]],
      ['1,7'],
    ],
    [
      'composite_key',
      'a int, b int, PRIMARY KEY (a, b)',
      [...rows({ a: 1, b: 1 }, { a: 1, b: 2 }), [2, null]],
      ['1,1'],
      { key: ['a', 'b'], deleteKey: ({ key }) => ({ a: 1, b: key }) },
    ],
    [
      'equal_keys',
      'id numeric PRIMARY KEY, a int, b int',
      [
        ...rows({ id: '1.0', a: 1, b: 1 }, { id: 1, a: 2, b: 2 }, { id: '1.0', a: 3 }, { id: '1.00', a: 4 }, { id: 2 }),
        ['2.0', null],
      ],
      ['1.00,4,2'],
    ],
    [
      'equal_keys_in_updates',
      'id numeric PRIMARY KEY, a int, b int',
      rows({ id: 1, a: 1, b: 1 }, { id: '1.0', a: 2 }, { id: '1.00', a: 3 }, { id: '1.0', a: 4 }),
      ['1.0,4,1'],
    ],
    [
      'swapped_values',
      'id int PRIMARY KEY, badge int UNIQUE',
      [
        ...rows({ id: 1, badge: 1 }, { id: 2, badge: 2 }),
        [9, null],
        ...rows({ id: 1, badge: 0 }, { id: 2, badge: 1 }, { id: 1, badge: 2 }),
      ],
      ['1,2', '2,1'],
    ],
  ])('a batch has the result of its single records: %s', async ([name, columns, changes, expected, options]) => {
    await create(name, columns, changes);
    await run(name, { key: ['id'], ...options }).until(reaches(name, changes.length));
    expect(await rowsOf(name)).toEqual(expected);
  });

  test('the search for an invalid record opens the sink only before the dead letter', async () => {
    const values = Array.from({ length: 64 }, (_, id) => ({ id, n: id === 40 ? null : id }));
    await create('sparse', 'id int PRIMARY KEY, n int NOT NULL', rows(...values));
    await client.admin.createTopic({ name: 'sparse-failed', partitions: 1 });
    const sink = postgresSink<RecordOf<ReturnType<typeof topicOf>>>({
      pool,
      table: 'sparse',
      row: ({ value }) => value,
    });
    const open = vi.spyOn(sink, 'open');
    const options = { deadLetterTopic: 'sparse-failed' };
    const running = started((signal) => runSink(client, 'sparse', [topicOf('sparse')], sink, { ...options, signal }));
    await running.until(reaches('sparse', 64));
    expect(await rowsOf('sparse')).toHaveLength(63);
    expect(open).toHaveBeenCalledTimes(2);
  });

  test('an invalid record ends the run or becomes a dead letter, and a missing column always ends it', async () => {
    const columns = 'id int PRIMARY KEY, badge int UNIQUE DEFERRABLE INITIALLY DEFERRED';
    const invalid = [{ id: 2, badge: 1 }, { id: 'x' }, { badge: 3 }];
    await create('badges', columns, rows({ id: 1, badge: 1 }, ...invalid, { id: 4, badge: 4 }));
    await expect(run('badges', { key: ['id'] }).result).rejects.toThrow('badges_badge_key');
    await client.admin.createTopic({ name: 'failed', partitions: 1 });
    const sink = run('badges', { key: ['id'] }, 'failed');
    await sink.until(reaches('badges', 5));
    await Promise.all([expect(sink.result).rejects.toThrow("no column 'x'"), send('badges', rows({ id: 5, x: 5 }))]);
    expect(await rowsOf('badges')).toEqual(['1,1', '4,4']);
    expect((await cluster.records(topicOf('failed'))).map(({ value }) => value)).toEqual(invalid);
  });

  test('resetSink moves a stopped sink', async () => {
    await create('visits', 'id int', rows({ id: 1 }, { id: 2 }));
    const runTo = async (offset: number) => {
      const sink = run('visits');
      await sink.until(reaches('visits', offset));
      await expect(resetSink(client, 'visits', { pool, to: 'earliest' })).rejects.toThrow('is running');
      await sink.stop();
      return (await postgres.query('DELETE FROM visits RETURNING id')).map(Number);
    };
    await expect(resetSink(client, 'visits', { pool, to: 'earliest' })).rejects.toThrow('has no offsets');
    expect(await runTo(2)).toEqual([1, 2]);
    await resetSink(client, 'visits', { pool, to: 'earliest' });
    expect(await runTo(2)).toEqual([1, 2]);
    await client.admin.alterGroupOffsets('visits', [{ topic: 'visits', partition: 0, offset: 1 }]);
    await resetSink(client, 'visits', { pool, to: 'group' });
    expect(await runTo(2)).toEqual([2]);

    await client.admin.deleteTopics(['visits']);
    await client.admin.createTopic({ name: 'visits', partitions: 1 });
    await send('visits', rows({ id: 1 }, { id: 2 }, { id: 3 }));
    await expect(run('visits').result).rejects.toThrow("only: ['visits']");
    await client.admin.alterGroupOffsets('visits', [{ topic: 'visits', partition: 0, offset: 1 }]);
    await expect(resetSink(client, 'visits', { pool, to: 'stored' })).rejects.toThrow('its group has 1');
    await client.admin.alterGroupOffsets('visits', [{ topic: 'visits', partition: 0, offset: 2 }]);
    await resetSink(client, 'visits', { pool, to: 'stored' });
    expect(await runTo(3)).toEqual([3]);

    await send('visits', rows({ id: 4 }, { id: 5 }));
    await client.admin.deleteRecords([{ topic: 'visits', partition: 0, offset: 4 }]);
    await expect(run('visits').result).rejects.toThrow('visits-0');
    await resetSink(client, 'visits', { pool, to: 'earliest' });
    expect(await runTo(5)).toEqual([5]);
  });

  test('resetSink changes only the listed partitions, and all of them or none', async () => {
    const [first, second] = [0, 1].map((partition) => ({ topic: 'fees', partition }));
    const sink = postgresSink({ pool, handle: async () => {} });
    const { signal } = new AbortController();
    for (const each of [first!, second!, { topic: 'payments', partition: 0 }])
      await sink.open({ ...each, name: 'fees', topicId: 'id', from: 5, logStartOffset: 5 }, signal);
    await client.admin.createTopic({ name: 'fees', partitions: 2 });
    await client.admin.alterGroupOffsets('fees', [{ ...first!, offset: 0 }]);
    await expect(resetSink(client, 'fees', { pool, to: 'group', only: ['fees'] })).rejects.toThrow('group has none');
    await expect(resetSink(client, 'fees', { pool, to: 'earliest', only: ['fees', 'x'] })).rejects.toThrow('"x"');
    const misspelled = [{ topic: 'fees', partitions: [1] }] as never;
    await expect(resetSink(client, 'fees', { pool, to: 'earliest', only: misspelled })).rejects.toThrow('partition');
    expect(await resetSink(client, 'fees', { pool, to: 'earliest', only: [second!] })).toEqual([second]);
    const select = "SELECT topic, partition, next_offset FROM moldau_offsets WHERE connector = 'fees' ORDER BY 1, 2";
    expect((await postgres.query(select)).map(String)).toEqual(['fees,0,5', 'fees,1,-2', 'payments,0,5']);
  });

  test('a sink whose stored offsets are missing ends until it is reset', async () => {
    await create('moved', 'id int', rows({ id: 1 }, { id: 2 }));
    await client.admin.alterGroupOffsets('moved', [{ topic: 'moved', partition: 0, offset: 1 }]);
    await expect(run('moved').result).rejects.toThrow(/moldau_offsets has no row.*partition: 0/);
    await resetSink(client, 'moved', { pool, to: 'earliest', only: [topicOf('moved')] });
    await run('moved').until(reaches('moved', 2));
    expect(await rowsOf('moved')).toEqual(['1', '2']);
  });

  test('a sink rejects a table that a crash would empty', async () => {
    await create('cached', 'id int PRIMARY KEY', [[1, { id: 1 }]]);
    await postgres.query('ALTER TABLE cached SET UNLOGGED');
    await expect(run('cached').result).rejects.toThrow('unlogged');
    await postgres.query(`DROP TABLE cached; CREATE TABLE cached (id int PRIMARY KEY) PARTITION BY LIST (id);
      CREATE UNLOGGED TABLE cached_part PARTITION OF cached DEFAULT`);
    await expect(run('cached').result).rejects.toThrow('unlogged');
  });

  test("a trigger's check violation is the fault of the record", async () => {
    await create('checked', 'id int', rows({ id: 1 }, { id: 2 }));
    await postgres.query(`CREATE FUNCTION reject() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE check_violation; END';
      CREATE TRIGGER reject BEFORE INSERT ON checked FOR EACH ROW WHEN (new.id = 2) EXECUTE FUNCTION reject()`);
    await expect(run('checked').result).rejects.toThrow('offset 1 of checked-0');
    expect(await rowsOf('checked')).toEqual(['1']);
  });

  test('a bigint inside JSON keeps its digits', async () => {
    await create('longs', 'content jsonb', rows({}));
    await run('longs', { row: () => ({ content: { n: 2n ** 60n } }) }).until(reaches('longs', 1));
    expect(await postgres.query("SELECT content->>'n' FROM longs")).toEqual([['1152921504606846976']]);
  });

  test('a typed array fills an array column, and is an array inside JSON', async () => {
    await create('vectors', 'vector real[], content jsonb', rows({}));
    const row = () => ({ vector: Float32Array.of(1, Number.NaN), content: { bytes: Uint8Array.of(7) } });
    await run('vectors', { row }).until(reaches('vectors', 1));
    expect(await postgres.query('SELECT vector::text, content::text FROM vectors')).toEqual([
      ['{1,NaN}', '{"bytes": [7]}'],
    ]);
  });

  const circular: unknown[] = [];
  circular.push(circular);
  test.for([
    ['sets', new Set([1])],
    ['cycles', circular],
  ] as const)('a row with %s inside JSON is a dead letter', async ([name, ids]) => {
    await create(name, 'content jsonb', rows({}));
    await client.admin.createTopic({ name: `${name}-failed`, partitions: 1 });
    await run(name, { row: () => ({ content: { ids } }) }, `${name}-failed`).until(reaches(name, 1));
    expect(await rowsOf(name)).toEqual([]);
    const end = { topic: `${name}-failed`, partition: 0, at: 'end' } as const;
    expect(await client.admin.listOffsets([end])).toMatchObject([{ offset: 1 }]);
  });

  test('the copy of a captured table equals it, also after a kill of the database', async () => {
    const insert = (
      id: number,
    ) => String.raw`INSERT INTO orders VALUES (${id}, repeat('x', 9000), '{"n": 12345678901234567890}',
      '{ "a":1 }', '[0:1]={"a,b",NULL}', ARRAY['"x"'::jsonb], '\x00ff', 1.500, 'NaN', '0044-03-15 12:00:00.000001+01 BC',
      'infinity', '-1 day 2 hours', 'a', true);`;
    await postgres.query(`CREATE TABLE orders (id bigint PRIMARY KEY, body text NOT NULL, a jsonb, b json, c text[], d jsonb[],
        e bytea, f numeric, g float8, h timestamptz, i date, j interval, k char(3), l bool);
      ALTER TABLE orders ALTER body SET STORAGE EXTERNAL; CREATE TABLE copy (LIKE orders INCLUDING ALL); ${insert(1)} ${insert(2)}`);
    const orders = topic('orders', { key: json(), value: nullable(change()) });
    await client.admin.createTopic({ name: 'orders', partitions: 2 });
    const source = postgresSource({ connection: postgres.url, tables: { 'public.orders': orders } });
    const runs = started((signal) =>
      Promise.all([
        runSource(client, 'shop', source, { signal }),
        runSink(
          client,
          'copy',
          [orders],
          postgresSink({ pool, table: 'copy', key: ['id'], row: ({ value }) => value?.after ?? null }),
          { signal },
        ),
      ]),
    );
    const isCopied = async () => runs.until(expect.poll(() => rowsOf('copy')).toEqual(await rowsOf('orders')));
    await isCopied();
    await postgres.query(
      `${insert(3)} UPDATE orders SET a = 'null', g = 0.1; DELETE FROM orders WHERE id = 2; ${insert(2)}`,
    );
    await postgres.kill();
    await postgres.restart();
    await postgres.query("UPDATE orders SET id = 4, body = 'short' WHERE id = 3");
    await isCopied();
    expect((await cluster.records(orders)).some(({ value }) => value?.after && !('body' in value.after))).toBe(true);
  });
});
