// Opens a sink on tables that can make a copy differ, and follows the remedy of each message.
import { delimiter, join } from 'node:path';
import { InvalidDataError, postgresSink, type TableSinkOptions } from '@moldau/connectors';
import type pg from 'pg';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { codeOf } from '../../kit/package/pages.ts';
import { hasPostgres, hasPostgresVersion, Postgres } from '../../kit/postgres/postgres.ts';
import { runProgram } from '../../kit/run-program.ts';

interface Received {
  readonly key: object;
  readonly value: { after: Record<string, unknown>; unchanged?: string[]; isSnapshotPending?: true } | null;
}

const MANUAL = join(import.meta.dirname, '../../../docs/connectors/postgres-sink.md');
const { signal } = new AbortController();
/** The names need quotes, and the schema is not on the search path. */
const TABLE = `"My $1"."it's ""a"";"`;
const PLAIN = `CREATE TABLE ${TABLE} (id int PRIMARY KEY, n int);`;
const PARTITIONED = `CREATE TABLE ${TABLE} (id int PRIMARY KEY, n int) PARTITION BY LIST (id);
  CREATE TABLE middle PARTITION OF ${TABLE} DEFAULT PARTITION BY LIST (id); CREATE TABLE leaf PARTITION OF middle DEFAULT;`;
const trigger = (table: string) =>
  `CREATE TRIGGER "Touch; it" BEFORE INSERT OR UPDATE ON ${table} FOR EACH ROW EXECUTE FUNCTION touch();`;
const rule = (event: string) => `CREATE RULE "No; way" AS ON ${event} TO ${TABLE} DO INSTEAD NOTHING;`;
const POLICIES = `ALTER TABLE ${TABLE} ENABLE ROW LEVEL SECURITY; CREATE POLICY r ON ${TABLE} FOR SELECT USING (true);
  CREATE POLICY c ON ${TABLE} FOR INSERT WITH CHECK (true); CREATE POLICY u ON ${TABLE} FOR UPDATE USING (true);`;

const upsert = (after: Record<string, unknown>, rest = {}): Received => ({
  key: { id: after.id },
  value: { after, ...rest },
});
const deletion = (id: number): Received => ({ key: { id }, value: null });
const CHANGES = [upsert({ id: 1, n: 7 }), upsert({ id: 2, n: 7 }), upsert({ id: 3, n: 7 }), deletion(3)];
const RESULT = ['1,7', '2,7'];

describe.skipIf(!(await hasPostgres()))('the table of a postgresSink', async () => {
  let postgres: Postgres;
  let pool: pg.Pool;
  beforeAll(async () => {
    postgres = await Postgres.start({ settings: { fsync: 'off' } });
    await postgres.query(`CREATE USER "Copy's"; ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO "Copy's"`);
    pool = postgres.pool(postgres.url.replace('postgres@', "Copy's@"));
  });
  afterAll(() => postgres[Symbol.asyncDispose]());
  beforeEach(async () => {
    await postgres.query(`DROP SCHEMA IF EXISTS public, "My $1" CASCADE; CREATE SCHEMA public; CREATE SCHEMA "My $1";
      GRANT ALL ON SCHEMA public, "My $1" TO PUBLIC; ALTER ROLE "Copy's" NOBYPASSRLS;
      GRANT SET ON PARAMETER session_replication_role TO "Copy's";
      CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN new.n = -1; RETURN new; END'`);
  });

  /** `store` opens the sink before it writes, as the runner does after a failure. */
  function sinkOf(options: Partial<TableSinkOptions<Received>> & { pool?: pg.Pool } = {}) {
    const warnings: string[] = [];
    const row = ({ value }: Received) => value?.after ?? null;
    const sink = postgresSink<Received>({ pool, table: TABLE, key: ['id'], row, ...options });
    const partition = { name: 'copy', topic: 'items', partition: 0, topicId: 'first', from: 0 };
    const open = () => sink.open({ ...partition, logStartOffset: 0, warn: (text) => warnings.push(text) }, signal);
    const store = async (...records: Received[]) => {
      const from = (await open())!;
      await sink.write({ ...partition, records, from, next: from + records.length }, signal);
    };
    return { warnings, open, store };
  }
  const rowsOf = async (table = TABLE) => (await postgres.query(`TABLE ${table} ORDER BY 1`)).map(String);
  const failureOf = (work: Promise<unknown>) =>
    work.then(
      () => expect.unreachable(),
      (error: Error) => error,
    );
  /** A message ends with its SQL, on a line of its own. */
  const follow = (message: string) => postgres.query(message.slice(message.indexOf('\n')));

  /** Expects one warning, and none after its remedy. */
  async function followWarning(text: string, options: Parameters<typeof sinkOf>[0] = {}): Promise<void> {
    const first = sinkOf(options);
    await first.open();
    expect(first.warnings).toEqual([expect.stringContaining(text)]);
    await follow(first.warnings[0]!);
    const second = sinkOf(options);
    await second.open();
    expect(second.warnings).toEqual([]);
  }

  const skippable: [name: string, schema: string, warning: string][] = [
    ['a trigger', PLAIN + trigger(TABLE), 'trigger "Touch; it"'],
    ['a trigger that partitions inherit', PARTITIONED + trigger(TABLE), 'trigger "Touch; it"'],
    ['the trigger of one partition', PARTITIONED + trigger('leaf'), 'public.leaf'],
    ['a rule', PLAIN + rule('DELETE'), 'rule "No; way"'],
    [
      'a foreign key',
      `${PARTITIONED} CREATE TABLE other (n int PRIMARY KEY); ALTER TABLE ${TABLE} ADD FOREIGN KEY (n) REFERENCES other`,
      'foreign key',
    ],
    [
      'a cascading foreign key that points to it',
      `${PARTITIONED} CREATE TABLE other (id int REFERENCES ${TABLE} ON DELETE CASCADE);
        INSERT INTO ${TABLE} VALUES (3); INSERT INTO other VALUES (3)`,
      'public.other',
    ],
  ];

  test.for<[name: string, schema: string, warning: string, options?: { skipTriggers: boolean }]>([
    ...skippable,
    [
      'a trigger that cannot be skipped',
      `${PLAIN + trigger(TABLE)} ALTER TABLE ${TABLE} ENABLE ALWAYS TRIGGER "Touch; it"`,
      'trigger "Touch; it"',
      { skipTriggers: true },
    ],
    ['a rule that prevents upserts', PLAIN + rule('UPDATE'), 'rule "No; way"', { skipTriggers: true }],
    ['row-level security', PLAIN + POLICIES, 'row-level security'],
    ['a second unique constraint', `${PARTITIONED} ALTER TABLE leaf ADD UNIQUE (n)`, 'leaf_n_key'],
    ['a unique index', `${PLAIN} CREATE UNIQUE INDEX "N" ON ${TABLE} (abs(n)) INCLUDE (id)`, '"N"'],
    [
      'a unique constraint that a foreign key refers to',
      `${PLAIN} ALTER TABLE ${TABLE} ADD UNIQUE (n); CREATE TABLE other (n int REFERENCES ${TABLE} (n))`,
      '_n_key',
      { skipTriggers: true },
    ],
    [
      'a unique index that a foreign key refers to',
      `${PLAIN} CREATE UNIQUE INDEX "N" ON ${TABLE} (n); CREATE TABLE other (n int REFERENCES ${TABLE} (n)) PARTITION BY LIST (n);
        CREATE TABLE part PARTITION OF other DEFAULT`,
      '"N"',
      { skipTriggers: true },
    ],
    ['an exclusion constraint', `${PLAIN} ALTER TABLE ${TABLE} ADD EXCLUDE (n WITH =)`, '_n_excl'],
    ['a check that old rows may violate', `${PLAIN} ALTER TABLE ${TABLE} ADD CHECK (n < 7) NOT VALID`, 'NOT VALID'],
    ['a deferrable key', `CREATE TABLE ${TABLE} (id int PRIMARY KEY DEFERRABLE, n int)`, 'cannot upsert'],
    ['a table that inherits', `${PLAIN} CREATE TABLE child () INHERITS (${TABLE})`, 'public.child'],
  ])('the copy is right after the SQL in the warning about %s', async ([, schema, warning, options]) => {
    await postgres.query(schema);
    await followWarning(warning, options);
    await sinkOf(options).store(...CHANGES);
    expect(await rowsOf()).toEqual(RESULT);
  });

  test('the SQL of all warnings succeeds although several drop the same foreign key', async () => {
    await postgres.query(`${PLAIN} ALTER TABLE ${TABLE} ADD UNIQUE (n);
      CREATE TABLE other (id int PRIMARY KEY, n int REFERENCES ${TABLE} (n))`);
    const sinks = [sinkOf(), sinkOf({ table: 'other' })];
    for (const sink of sinks) await sink.open();
    const warnings = sinks.flatMap((sink) => sink.warnings);
    expect(warnings).toHaveLength(3);
    for (const warning of warnings) await follow(warning);
  });

  test("the manual's pg_dump command succeeds with an extension that a superuser has installed", async () => {
    const [source, copy] = ['original', 'twin'].map((name) => new URL(name, postgres.url).href) as [string, string];
    for (const sql of ['USER reports', 'DATABASE original', 'DATABASE twin OWNER reports'])
      await postgres.query(`CREATE ${sql}`);
    await postgres.query('CREATE EXTENSION citext; CREATE TABLE customers (email citext PRIMARY KEY)', source);
    await postgres.query('CREATE EXTENSION citext', copy);
    const PATH = postgres.programPath('.') + delimiter + process.env.PATH;
    const env = { PATH, SOURCE_URL: source, COPY_URL: copy.replace('postgres@', 'reports@') };
    const dump = codeOf(MANUAL, 'sh').find((code) => code.startsWith('pg_dump'))!;
    await runProgram('bash', ['-o', 'pipefail', '-c', dump], { env });
    expect(await postgres.query('TABLE customers', copy)).toEqual([]);
  });

  test.for(skippable)('skipTriggers makes the copy right despite %s', async ([name, schema]) => {
    await postgres.query(schema);
    const [wanted, skipping] = [sinkOf({ skipTriggers: false }), sinkOf({ skipTriggers: true })];
    await wanted.open();
    await skipping.store(...CHANGES);
    expect([...wanted.warnings, ...skipping.warnings]).toEqual([]);
    expect(await rowsOf()).toEqual(RESULT);
    if (name.includes('cascading')) expect(await rowsOf('other')).toEqual(['3']);
    expect((await pool.query('SHOW session_replication_role')).rows).toEqual([{ session_replication_role: 'origin' }]);
  });

  test('triggers fire by default, and harmless definitions cause no warning', async () => {
    await postgres.query(`${PLAIN + trigger(TABLE)} CREATE UNIQUE INDEX ON ${TABLE} (n, id); CREATE INDEX ON ${TABLE} (n);
      CREATE TABLE prices (serial int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, id int UNIQUE, n int CHECK (n > 0));
      CREATE TRIGGER emptied AFTER TRUNCATE ON prices EXECUTE FUNCTION touch();
      CREATE TABLE log (id int PRIMARY KEY, n int UNIQUE); CREATE TABLE notes (id int REFERENCES log)`);
    const sinks = [sinkOf(), sinkOf({ table: 'prices' }), sinkOf({ table: 'log', key: undefined })];
    for (const sink of sinks) await sink.store(CHANGES[0]!);
    expect(sinks.map(({ warnings }) => warnings.length)).toEqual([1, 0, 0]);
    expect(await rowsOf()).toEqual(['1,-1']);
  });

  test('skipTriggers names the privilege that it needs, and rejects a view', async () => {
    await postgres.query(`${PLAIN + trigger(TABLE)} CREATE VIEW shown AS TABLE ${TABLE};
      REVOKE SET ON PARAMETER session_replication_role FROM "Copy's"`);
    const sink = sinkOf({ skipTriggers: true });
    await follow((await failureOf(sink.open())).message);
    await sink.store(...CHANGES);
    expect(await rowsOf()).toEqual(RESULT);
    await expect(sinkOf({ table: 'shown', skipTriggers: true }).open()).rejects.toThrow('is not a table');
    const view = sinkOf({ table: 'shown' });
    await view.store(...CHANGES);
    expect(view.warnings).toEqual([expect.stringContaining('cannot check')]);
    expect(() => sinkOf({ skipTriggers: 'false' as never })).toThrow('skipTriggers');
  });

  test.for([
    ['BYPASSRLS', `ALTER ROLE "Copy's" BYPASSRLS`],
    ['a policy for DELETE', `CREATE POLICY d ON ${TABLE} FOR DELETE USING (true)`],
  ] as const)('a delete that row-level security prevents ends the run until it has %s', async ([remedy, sql]) => {
    await postgres.query(PLAIN + POLICIES);
    const sink = sinkOf();
    await sink.store(deletion(9), ...CHANGES.slice(0, 3));
    const error = await failureOf(sink.store(deletion(3)));
    expect(error).not.toBeInstanceOf(InvalidDataError);
    expect(error.message).toContain(remedy);
    await postgres.query(sql);
    await sink.store(deletion(3));
    expect(await rowsOf()).toEqual(RESULT);
  });

  test('a sink continues under policies that allow deletes, also if a trigger keeps the row', async () => {
    await postgres.query(`${PLAIN + POLICIES} CREATE POLICY d ON ${TABLE} FOR DELETE USING (true)`);
    await sinkOf().store(...CHANGES, deletion(3));
    await postgres.query(`CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
      CREATE TRIGGER keep BEFORE DELETE ON ${TABLE} FOR EACH ROW EXECUTE FUNCTION keep()`);
    await sinkOf().store(deletion(2));
    expect(await rowsOf()).toEqual(RESULT);
  });

  test('an identity column outside the key is copied, and another value is rejected until the remedy', async () => {
    await postgres.query(`CREATE TABLE ${TABLE} (id int PRIMARY KEY, n bigint GENERATED ALWAYS AS IDENTITY, v text)`);
    const sink = sinkOf();
    await sink.store(upsert({ id: 1, n: 7, v: 'a' }), upsert({ id: 2, n: '8' }));
    await sink.store(upsert({ id: 1, n: '7', v: 'b' }), upsert({ id: 2, n: 8 }));
    for (const after of [{ n: 9, v: 'c' }, { n: null }])
      await expect(sink.store(upsert({ id: 1, ...after }))).rejects.toThrow(InvalidDataError);
    expect(await rowsOf()).toEqual(['1,7,b', '2,8,']);
    await follow((await failureOf(sink.store(upsert({ id: 1, n: 9 })))).message);
    await sink.store(upsert({ id: 1, n: 9 }));
    expect(await rowsOf()).toEqual(['1,9,b', '2,8,']);
  });

  test('a generated column is computed, and a value for it ends the run until the remedy', async () => {
    await postgres.query(`CREATE TABLE ${TABLE} (id int PRIMARY KEY, n int NOT NULL GENERATED ALWAYS AS (id) STORED)`);
    const sink = sinkOf();
    await sink.store(upsert({ id: 1 }), upsert({ id: 2 }));
    expect(await rowsOf()).toEqual(['1,1', '2,2']);
    await follow((await failureOf(sink.store(...CHANGES))).message);
    await sink.store(...CHANGES);
    expect(await rowsOf()).toEqual(RESULT);
  });

  test.skipIf(!(await hasPostgresVersion(18, 'WITHOUT OVERLAPS')))('a temporal key is replaced', async () => {
    await postgres.query(`CREATE TABLE ${TABLE} (id int4range, t int4range, PRIMARY KEY (id, t WITHOUT OVERLAPS));
      CREATE TABLE other (id int4range, t int4range, FOREIGN KEY (id, PERIOD t) REFERENCES ${TABLE})`);
    await followWarning('cannot upsert', { key: ['id', 't'], skipTriggers: true });
    await sinkOf({ key: ['id', 't'] }).store(upsert({ id: '[1,2)', t: '[1,5)' }));
    expect(await rowsOf()).toEqual(['[1,2),[1,5)']);
  });

  describe('an update that omits a large value', () => {
    const update = (id: number, rest = {}) => upsert({ id, n: 8 }, { unchanged: ['body'], ...rest });
    const renamed = ({ value }: Received) => ({ id: value!.after.id, n: value!.after.n, content: value!.after.body });

    test.for<[column: string, options?: { row: typeof renamed }]>([
      ['body text'],
      ["body text NOT NULL DEFAULT ''"],
      ['content text', { row: renamed }],
    ])('never inserts a row with the column %s', async ([column, options]) => {
      await postgres.query(`CREATE TABLE ${TABLE} (id int PRIMARY KEY, n int, ${column})`);
      const sink = sinkOf(options);
      await sink.store(upsert({ id: 1, n: 7, body: 'large' }), update(1), update(2, { isSnapshotPending: true }));
      await expect(sink.store(update(1), update(3))).rejects.toThrow(InvalidDataError);
      expect(await rowsOf()).toEqual(['1,8,large']);
    });

    const bytes = (json: unknown) => Buffer.from(JSON.stringify(json));
    test.for<[form: string, encode: (record: Received) => object]>([
      ['a key in bytes', ({ key, value }) => ({ key: bytes(key), value })],
      ['a key in text', ({ key, value }) => ({ key: JSON.stringify(key), value })],
      ['a key in another format', ({ value }) => ({ key: Buffer.of(0, 2), value })],
      ['a key and a value in bytes', ({ key, value }) => ({ key: bytes(key), value: bytes(value) })],
      ['a value in text', ({ key, value }) => ({ key, value: JSON.stringify(value) })],
    ])('never inserts a row if the record has %s', async ([, encode]) => {
      await postgres.query(`CREATE TABLE ${TABLE} (id int PRIMARY KEY, n int, body text)`);
      const row = ({ value }: Received) => value!.after ?? JSON.parse(String(value)).after;
      const store = (...records: Received[]) => sinkOf({ row }).store(...(records.map(encode) as Received[]));
      await store(upsert({ id: 1, n: 7, body: 'large' }), update(1), update(2, { isSnapshotPending: true }));
      await expect(store(update(30))).rejects.toThrow('omits a large value');
      expect(await rowsOf()).toEqual(['1,8,large']);
    });

    test('never inserts a row whose key is a Date', async () => {
      await postgres.query(`CREATE TABLE ${TABLE} (id timestamptz PRIMARY KEY, body text)`);
      const record = upsert({ id: new Date(0) }, { unchanged: ['body'] });
      await expect(sinkOf().store(record)).rejects.toThrow('omits a large value');
    });

    test('inserts a row that does not need the value', async () => {
      await postgres.query(`${PLAIN} CREATE TABLE history (version int PRIMARY KEY, body text)`);
      await sinkOf().store(update(1), update(2, { isSnapshotPending: true }));
      await sinkOf({ table: 'history', key: ['version'], row: () => ({ version: 5 }) }).store(update(1));
      expect([...(await rowsOf()), ...(await rowsOf('history'))]).toEqual(['1,8', '2,8', '5,']);
    });
  });
});
