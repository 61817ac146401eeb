// Calls the sink as its runner does, on a real PostgreSQL.
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { InvalidDataError, RetriableError } from '../../../packages/connectors/src/errors.ts';
import { type PoolOptions, postgresSink } from '../../../packages/connectors/src/postgres/sink/index.ts';
import type { Queryable } from '../../../packages/connectors/src/postgres/sql.ts';
import { codeOf } from '../../kit/package/pages.ts';
import { hasPostgres, Postgres } from '../../kit/postgres/postgres.ts';
import { loseResponse, startRelay } from './sink-relay.ts';

const { signal } = new AbortController();
const start = { name: 'reports', topic: 'events', partition: 0, topicId: 'first', from: 0, logStartOffset: 0 };
const batchOf = (...rows: object[]) => ({ ...start, records: rows.map((key) => ({ key })), next: rows.length });
const one = batchOf({ id: 1 });

describe.skipIf(!(await hasPostgres()))('postgresSink', () => {
  let postgres: Postgres;
  beforeAll(async () => {
    postgres = await Postgres.start({ settings: { synchronous_commit: 'off' } });
  });
  afterAll(() => postgres[Symbol.asyncDispose]());
  beforeEach(async () => {
    await postgres.query('DROP SCHEMA public CASCADE; CREATE SCHEMA public; CREATE TABLE items (id int)');
  });

  /** It has no error listener of its own. */
  function poolOf(connectionString = postgres.url): pg.Pool {
    const pool = new pg.Pool({ connectionString });
    onTestFinished(() => pool.end());
    return pool;
  }
  const sinkOf = (options: Partial<PoolOptions> & { table?: string; key?: string[] } = {}) =>
    postgresSink<{ key: object }>({ pool: poolOf(), table: 'items', row: ({ key }) => key, ...options });
  const handlerOf = (work: (db: Queryable) => Promise<unknown>, options: Partial<PoolOptions> = {}) =>
    postgresSink({
      pool: poolOf(),
      handle: (_, db) => db.query('INSERT INTO items VALUES (1)').then(() => work(db)),
      ...options,
    });
  const store = (sink: ReturnType<typeof sinkOf>, batch = one) =>
    sink.open(start, signal).then(() => sink.write(batch, signal));
  const rowsAndOffset = async () =>
    (await postgres.query('SELECT (SELECT count(*) FROM items), next_offset FROM moldau_offsets'))[0]!.map(Number);

  test('converts values by the type of their column', async () => {
    const cases: [type: string, value: unknown, stored: string][] = [
      ['jsonb', '{"n": 12345678901234567890}', '{"n": 12345678901234567890}'],
      ['jsonb', [1, { a: 'b' }], '[1, {"a": "b"}]'],
      ['jsonb', 'null', 'null'],
      ['jsonb', null, ''],
      ['document', Buffer.from('[1]'), '[1]'],
      ['jsonb[]', ['1', { a: 1 }], '{1,"{\\"a\\": 1}"}'],
      ['jsonb[]', [{}, [1, 2]], '{"{}","[1, 2]"}'],
      ['text[]', [['a,', null]], '{{"a,",NULL}}'],
      ['int[]', '[0:1]={1,2}', '[0:1]={1,2}'],
      ['bytea[]', [Uint8Array.of(0, 255)], '{"\\\\x00ff"}'],
      ['text', Buffer.from('Žluť'), 'Žluť'],
      ['bigint', 2n ** 62n, '4611686018427387904'],
      ['float8[]', [Number.NaN, -Infinity, -0], '{NaN,-Infinity,-0}'],
      ['timestamp', new Date(1), '1970-01-01 00:00:00.001'],
      ['items', { id: 1 }, '(1)'],
    ];
    await postgres.query(
      `CREATE DOMAIN document AS jsonb; CREATE TABLE "A.b" (${cases.map(([type], index) => `"C""${index}" ${type}`)})`,
    );
    const row = Object.fromEntries(cases.map(([, value], index) => [`C"${index}`, value]));
    await store(sinkOf({ table: 'PUBLIC."A.b"' }), batchOf(row));
    expect(await postgres.query('TABLE "A.b"')).toEqual([cases.map(([, , stored]) => stored)]);
  });

  test('stores a value unchanged in every nesting of arrays, composites and domains', async () => {
    type Case = [type: string, value: unknown, sql: string];
    const text = ' a,"b\\ (NULL) {ž}; ';
    let level: Case[] = [
      ['bytea', Buffer.of(0, 255), String.raw`'\x00ff'::bytea`],
      ['float8', Number.NaN, "'NaN'::float8"],
      ['float8', -0, "'-0'::float8"],
      ['text', text, `'${text}'::text`],
      ['text', '', "''::text"],
      ['text', 'NULL', "'NULL'::text"],
      ['box', '(1,1),(0,0)', "'(1,1),(0,0)'::box"],
      ['timestamptz', new Date(1), "'1970-01-01 00:00:00.001Z'::timestamptz"],
      ['jsonb', [1, [text], { a: null }], `'${JSON.stringify([1, [text], { a: null }])}'::jsonb`],
      ['json', '{"a": 1}', `'{"a": 1}'::json`],
    ];
    const [cases, definitions] = [[...level], [] as string[]];
    for (let depth = 0; depth < 3; depth++) {
      level = level.flatMap(([type, value, sql]): Case[] => {
        const name = `t${definitions.length}`;
        definitions.push(`CREATE DOMAIN ${name}d AS ${type}; CREATE TYPE ${name}c AS (a int, gone int, "B" ${type});
          ALTER TYPE ${name}c DROP ATTRIBUTE gone`);
        const array: Case = type.endsWith('[]')
          ? [type, [value, value], `ARRAY[${sql}, ${sql}]`]
          : [`${type}[]`, [value, null], `ARRAY[${sql}, NULL::${type}]`];
        // A list inside an array of JSON is an element, and no further dimension.
        const isAmbiguous = type.endsWith('[]') && /^[A-Z[(]*'[^']*'::json/.test(sql) && !sql.includes('ROW');
        return [
          [`${name}d`, value, `(${sql})::${name}d`],
          [`${name}c`, { B: value }, `ROW(NULL, ${sql})::${name}c`],
          ...(isAmbiguous ? [] : [array]),
        ];
      });
      cases.push(...level);
    }
    await postgres.query(
      `${definitions.join(';')}; CREATE TABLE nested (${cases.map(([type], n) => `c${n} ${type}`)})`,
    );
    // A row of the table would not fit into a page with all values.
    const rows = cases.map(([, value], n) => ({ [`c${n}`]: value }));
    await store(sinkOf({ table: 'nested' }), batchOf(...rows));
    const stored = await postgres.query(`SELECT coalesce(${cases.map((_, n) => `c${n}::text`)}) FROM nested`);
    const [expected] = await postgres.query(`SELECT ${cases.map(([, , sql]) => `(${sql})::text`)}`);
    expect(stored.flat().sort()).toEqual(expected!.toSorted());
  });

  test('rejects a nested value that its type cannot hold', async () => {
    await postgres.query(`CREATE TYPE part AS (name varchar(2), doc jsonb);
      ALTER TABLE items ADD part part, ADD parts part[], ADD numbers int[], ADD doc jsonb`);
    const sink = sinkOf();
    const parts = [{ name: 'abc' }, { name: Buffer.of(255) }, { doc: [Infinity] }, new Map([['name', 'a']]), ['a']];
    for (const row of [
      ...parts.flatMap((part) => [{ part }, { parts: [part] }]),
      ...[[[1], [[2]]], [[1], 2], [[1], [2, 3]], {}].map((numbers) => ({ numbers })),
      ...[Number.NaN, new Date('')].map((a) => ({ doc: { a } })),
    ])
      await expect(store(sink, batchOf(row))).rejects.toThrow(InvalidDataError);
    await expect(store(sink, batchOf({ parts: [{ nmae: 'a' }] }))).rejects.toThrow("has no field 'nmae'");
    expect(await rowsAndOffset()).toEqual([0, 0]);
  });

  test('blames the record for a raised check violation, but not for a missing partition', async () => {
    await postgres.query('CREATE TABLE parts (id int) PARTITION BY RANGE (id)');
    await expect(store(sinkOf({ table: 'parts' }))).rejects.toMatchObject({ code: '23514' });
    const raising = handlerOf((db) => db.query('DO $$ BEGIN RAISE check_violation; END $$'));
    await expect(store(raising)).rejects.toThrow(InvalidDataError);
  });

  test('rejects to delete by a key that is undecoded JSON', async () => {
    await postgres.query('CREATE TABLE names (id text PRIMARY KEY)');
    const sink = postgresSink({ pool: poolOf(), table: 'names', key: ['id'], row: () => null });
    await sink.open(start, signal);
    for (const key of [Buffer.from('{"id":"a"}'), '{"id":"a"}'])
      await expect(sink.write({ ...one, records: [{ key }] }, signal)).rejects.toThrow('undecoded JSON key');
  });

  test("retries PgBouncer's protocol violation, but not PostgreSQL's", async () => {
    const busy = Object.assign(new Error('query_wait_timeout'), { code: '08P01' });
    await expect(store(handlerOf(() => Promise.reject(busy)))).rejects.toThrow(RetriableError);
    await expect(store(handlerOf((db) => db.query('SELECT 1', [1])))).rejects.toMatchObject({ code: '08P01' });
  });

  test('rejects invalid values, and truncates none', async () => {
    await postgres.query(`CREATE DOMAIN short AS varchar(2);
      ALTER TABLE items ADD a varchar(2), ADD b short, ADD c jsonb, ADD d date, ADD e bit(2)`);
    const sink = sinkOf();
    const texts = ['abc', '\0', '\ud800', Buffer.of(255)].map((a) => ({ a }));
    for (const row of [...texts, { b: 'abc' }, { c: '"\\u0000"' }, { d: new Date('') }, { e: '101' }, { id: 1.5 }, {}])
      await expect(store(sink, batchOf(row))).rejects.toThrow(InvalidDataError);
    expect(await rowsAndOffset()).toEqual([0, 0]);
  });

  test('writes more values than a statement has parameters', async () => {
    await postgres.query('ALTER TABLE items ADD note text');
    const rows = Array.from({ length: 33_000 }, (_, id) => ({ id, note: 'x'.repeat(250) }));
    await store(sinkOf(), batchOf(...rows));
    expect(await rowsAndOffset()).toEqual([33_000, 33_000]);
  });

  test('names mistakes in its options', async () => {
    const pool = poolOf();
    expect(() => sinkOf({ pool: new pg.Client(postgres.url) as never })).toThrow('must be a Pool');
    expect(() => sinkOf({ key: 'id' as never })).toThrow('`key` must list');
    expect(() => sinkOf({ table: 'price list' })).toThrow('is not a table name');
    expect(() => postgresSink({ pool, table: 'items', handle: async () => {} })).toThrow('table');
    await expect(store(sinkOf({ table: 'missing' }))).rejects.toThrow('"missing" does not exist');
    expect(await postgres.query("SELECT to_regclass('moldau_offsets')")).toEqual([['']]);
    await expect(store(sinkOf({ key: ['id'] }))).rejects.toThrow('no unique');
    await expect(store(sinkOf(), batchOf({ ID: 1 }))).rejects.toThrow("no column 'ID'. It has id.");
    await expect(store(postgresSink({ pool, table: 'items', row: async () => ({}) }))).rejects.toThrow('at once');
    const deleting = { pool, table: 'items', row: () => null };
    await expect(store(postgresSink(deleting))).rejects.toThrow('needs `key`');
    await expect(store(postgresSink({ ...deleting, key: ['id'] }), batchOf({ ID: 1 }))).rejects.toThrow('deleteKey');
  });

  test('lets concurrent owners create the offsets, and only one write a batch', async () => {
    const sinks = Array.from({ length: 6 }, () => sinkOf());
    expect(await Promise.all(sinks.map((sink) => sink.open(start, signal)))).toEqual([0, 0, 0, 0, 0, 0]);
    const results = await Promise.all(sinks.map((sink) => sink.write(one, signal).catch((error) => error)));
    expect(results.filter((result) => result instanceof RetriableError)).toHaveLength(5);
    expect(await rowsAndOffset()).toEqual([1, 1]);
    await postgres.query('UPDATE moldau_offsets SET version = 2');
    await expect(store(sinks[0]!)).rejects.toThrow('unknown version 2');
  });

  test("works without CREATE after the manual's SQL", async () => {
    await postgres.query(
      'CREATE USER reports; GRANT USAGE ON SCHEMA public TO reports; GRANT INSERT ON items TO reports',
    );
    const sink = sinkOf({ pool: poolOf(postgres.url.replace('postgres@', 'reports@')) });
    await expect(store(sink)).rejects.toThrow(/permission denied.*CREATE TABLE/s);
    await postgres.query(codeOf(join(import.meta.dirname, '../../../docs/connectors/postgres-sink.md'), 'sql')[0]!);
    await store(sink);
    expect(await rowsAndOffset()).toEqual([1, 1]);
  });

  test.for<[string, string, (db: Queryable) => Promise<unknown>]>([
    ['ignores an error', 'ignored an SQL error', (db) => db.query('SELECT 1 / 0').catch(() => {})],
    ['commits', 'must not commit', (db) => db.query('COMMIT')],
    ['ignores its failed commit', 'must not commit', (db) => db.query('END').catch(() => {})],
    ['begins again', 'must not commit', (db) => db.query('ROLLBACK; BEGIN')],
  ])('stores nothing if handle %s', async ([, message, work]) => {
    await expect(store(handlerOf(work))).rejects.toThrow(message);
    expect(await rowsAndOffset()).toEqual([0, 0]);
  });

  test('allows savepoints, commits durably, and leaves the connection as it was', async () => {
    const pool = poolOf();
    let kept!: Queryable;
    const work = async (db: Queryable) => {
      kept = db;
      await db.query('SAVEPOINT own; SELECT 1 / 0').catch(() => db.query('ROLLBACK TO own'));
      expect((await db.query('SHOW synchronous_commit')).rows).toEqual([{ synchronous_commit: 'on' }]);
    };
    await store(handlerOf(work, { pool }));
    expect(await rowsAndOffset()).toEqual([1, 1]);
    await expect(kept.query('SELECT 1')).rejects.toThrow('has ended');
    expect((await pool.query("SELECT name FROM pg_settings WHERE source = 'session'")).rows).toEqual([]);
  });

  test('finds a commit whose response was lost', async () => {
    const relay = await startRelay(postgres.url);
    const sink = sinkOf({ pool: poolOf(relay.url) });
    await sink.open(start, signal);
    void relay.at('COMMIT', loseResponse);
    await expect(sink.write(one, signal)).rejects.toThrow(RetriableError);
    expect(await sink.open(start, signal)).toBe(1);
    expect(await rowsAndOffset()).toEqual([1, 1]);
  });

  test.for([
    ['between two requests', 0],
    ['in the middle of a request', -30],
  ] as const)('replaces an owner that falls silent %s', async ([, end]) => {
    const relay = await startRelay(postgres.url);
    const sink = sinkOf({ pool: poolOf(relay.url), timeoutMs: 400 });
    await sinkOf().open(start, signal);
    let isSilent = false;
    void relay.at('moldau_batch', (request, _, server) => {
      server.write(request.subarray(0, end));
      isSilent = true;
    });
    await expect.poll(() => sink.write(one, signal).catch((error) => isSilent && error)).toBeInstanceOf(RetriableError);
    await expect.poll(() => sink.open(start, signal)).toBe(0);
    await store(sinkOf());
    expect(await rowsAndOffset()).toEqual([1, 1]);
  });

  test('releases its locks when the signal aborts', async () => {
    const stop = new AbortController();
    const sink = handlerOf(() => new Promise(() => stop.abort(new Error('stopped'))), { timeoutMs: 1e9 });
    await sink.open(start, signal);
    await expect(sink.write(one, stop.signal)).rejects.toThrow('stopped');
    await store(sinkOf());
    expect(await rowsAndOffset()).toEqual([1, 1]);
  });

  test('survives a killed database with idle and busy connections', async () => {
    const idle = sinkOf();
    await store(idle);
    const second = { ...one, from: 1, next: 2 };
    let killed: Promise<void> | undefined;
    await expect(
      store(
        handlerOf(() => (killed = postgres.kill())),
        second,
      ),
    ).rejects.toThrow(RetriableError);
    await killed;
    await expect(idle.open(start, signal)).rejects.toThrow(RetriableError);
    await postgres.restart();
    await store(idle, second);
    expect(await rowsAndOffset()).toEqual([2, 2]);
  });
});
