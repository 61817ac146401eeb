import { inspect } from 'node:util';
import { json, nullable, topic } from '@moldau/client';
import { change, dropSource, type InvalidRow, postgresSource } from '@moldau/connectors';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { hasPostgres } from '../../kit/postgres/postgres.ts';
import { Capture, crashAtSecondBatch, ITEMS, insert, range, sharedServers, TOASTED } from './capture-fixture.ts';

describe.skipIf(!(await hasPostgres())).concurrent('change capture', () => {
  const servers = sharedServers();

  test('stops while it runs if a table leaves the publication for a moment', async () => {
    await using shop = await Capture.create(servers);
    await shop.start();
    await shop.sql(
      `alter publication ${shop.slot} drop table items; ${insert(1)} alter publication ${shop.slot} add table items`,
    );
    await expect(shop.result).rejects.toThrow('publication of items was altered');
  });

  test('writes envelopes and tombstones, and a changed key as a delete and a create', async () => {
    await using shop = await Capture.create(servers, ITEMS + insert(1));
    await shop.start();
    const [txId] =
      await shop.sql(`${insert(2)} update items set v = '' where id = 2; update items set id = 3 where id = 1;
      delete from items where id = 2; select txid_current()`);
    expect(await shop.operations()).toEqual(['r1', 'c2', 'u2', 'd1', '-1', 'c3', 'd2', '-2']);
    const [, , updated, deleted] = await shop.records();
    const source = { db: shop.name, schema: 'public', table: 'items', snapshot: 'false', txId: Number(txId) };
    expect(updated!.value).toMatchObject({ before: null, after: { id: 2, v: '' }, source });
    expect([deleted!.value!.before, deleted!.header('__debezium.newkey')]).toEqual([{ id: 1 }, '{"id":3}']);
  });

  test('resumes inside a transaction whose rows share LSNs, although the list of tables changes', async () => {
    await using shop = await Capture.create(
      servers,
      `${ITEMS} create table a (id int primary key); create table b (like a including all)`,
    );
    await shop.start({ tables: { items: shop.name, a: shop.name } }, crashAtSecondBatch());
    await shop.sql(`insert into a values (0); insert into b values (0); copy items (id) from program 'seq 12000'`);
    await expect(shop.result).rejects.toThrow('crashed');
    expect(shop.position!.count).toBeGreaterThan(0);
    await shop.start({ tables: { items: shop.name, b: shop.name } });
    expect(await shop.operations()).toEqual(['c0', ...range(12_000, 'c'), 'r0']);
    expect(await shop.sql('select tablename from pg_publication_tables order by 1')).toEqual(['b', 'items']);
    expect(shop.warnings).toContain('The source no longer captures a.');
  });

  test('omits or fills an unchanged TOAST value, and stops if a new key would lose it', async () => {
    await using shop = await Capture.create(servers, `${ITEMS} insert into items values (1, ${TOASTED})`);
    const value = nullable(change(z.object({ id: z.number(), v: z.string() })));
    await shop.start({ tables: { items: topic(shop.name, { key: json(), value }) } });
    await shop.sql('update items set id = 1; alter table items replica identity full; update items set id = 1');
    const [read, omitted, filled] = (await shop.records()).map(({ value }) => value!);
    expect([omitted!.after, omitted!.unchanged]).toEqual([{ id: 1 }, ['v']]);
    expect([filled!.before, filled!.after, filled!.unchanged]).toEqual([read!.after, read!.after, undefined]);
    await shop.sql('alter table items replica identity default; update items set id = 2');
    await expect(shop.result).rejects.toThrow(/{"id":2} of items .* has not sent v/);
  });

  test.each([
    ['is too large', `insert into items values (2, repeat('x', 2000000))`],
    ['its codec rejects', `alter table items drop v; ${insert(2)}`],
  ])('stops at a row that %s, until onInvalid replaces it', async (_, sql) => {
    await using shop = await Capture.create(servers);
    const row = z.object({ id: z.number(), v: z.string().nullable() }).refine(async () => true);
    const tables = { items: topic(shop.name, { key: json(), value: nullable(change(row)) }) };
    await shop.start({ tables });
    await shop.sql(insert(1) + sql);
    await expect(shop.result).rejects.toThrow(/{"id":2} of items at LSN \w+\/\w+/);
    await shop.start({ tables, onInvalid: ({ key }: InvalidRow) => ({ topic: shop.topic, key, value: null }) });
    expect(await shop.operations()).toEqual(['c1', '-2']);
  });

  test('stops at TRUNCATE unless it is ignored', async () => {
    await using shop = await Capture.create(servers);
    await shop.start();
    await shop.sql(`${insert(1)} truncate items; ${insert(2)}`);
    await expect(shop.result).rejects.toThrow('items was truncated');
    expect(shop.position!.count).toBe(1);
    await shop.start({ truncate: 'ignore' });
    expect(await shop.operations()).toEqual(['c1', 'c2']);
  });

  test('writes the same values from snapshot and stream, whatever the settings of database and client', async () => {
    const columns: [name: string, type: string, input: string, output?: unknown][] = [
      ['id', 'positive', '7', 7],
      ['__proto__', 'text', 'žluť'],
      ['Big One', 'int8', '9007199254740993'],
      ['price', 'numeric', '12.340'],
      ['nan', 'float8', 'NaN'],
      ['sum', 'float8', '0.30000000000000004', 0.1 + 0.2],
      ['zero', 'float8', '-0', -0],
      ['flag', 'bool', 'no', false],
      ['day', 'date', '2026-01-02'],
      ['never', 'timestamp', 'infinity'],
      ['at', 'timestamptz', '2026-01-02 04:04:05.123456+01', '2026-01-02T03:04:05.123456Z'],
      ['span', 'interval', '1 day', 'P1D'],
      ['bytes', 'bytea', '\\x00ff'],
      ['list', 'positive[]', '{1,NULL}'],
      ['document', 'jsonb', '{"n": 9007199254740993}'],
    ];
    const table = `"It's ""odd"""`;
    const fill = `insert into ${table} values (${columns.map(([, , input]) => `'${input}'`)})`;
    await using shop = await Capture.create(
      servers,
      `create domain positive int check (value > 0);
      create table ${table} (${columns.map(([name, type]) => `"${name}" ${type}`)},
        twice int generated always as (id * 2) stored, primary key (id)); ${fill}`,
      `encoding 'LATIN2' template template0`,
    );
    const options = '-c DateStyle=German -c TimeZone=Asia/Tokyo -c extra_float_digits=0 -c bytea_output=escape';
    const connection = {
      connectionString: shop.url,
      options,
      query_timeout: 1,
      types: { getTypeParser: () => () => 0 },
    };
    await shop.start({ connection, tables: { [table]: shop.name } });
    await shop.sql(`delete from ${table}; ${fill}`);
    const rows = (await shop.records()).flatMap(({ value }) => value?.after ?? []);
    const expected = columns.map(([name, , input, output = input]) => [name, output]);
    expect(rows.map((row) => Object.entries(row as object))).toEqual([expected, expected]);
    expect(shop.warnings.join()).toContain('generated columns: twice');
  });

  test('keeps a negative zero for a typed topic, but not in the key, where it equals zero', async () => {
    await using shop = await Capture.create(
      servers,
      `create table items (id float8 primary key, v real); insert into items values ('-0', '-0')`,
    );
    const value = nullable(change(z.object({ id: z.number(), v: z.number() })));
    await shop.start({ tables: { items: topic(shop.name, { key: json(), value }) } });
    const [record] = await shop.records();
    expect([record!.key, record!.value!.after]).toEqual([{ id: 0 }, { id: -0, v: -0 }]);
  });

  test('captures partitions as their table, and warns of a truncated one', async () => {
    await using shop = await Capture.create(
      servers,
      `create table items (id int primary key, v text) partition by list (id);
      create table one partition of items for values in (1); create table rest (v text, id int not null);
      alter table items attach partition rest default; ${insert(1, 2)}`,
    );
    await shop.start();
    await shop.sql('update items set id = 3 where id = 1; truncate rest');
    await shop.stop();
    await shop.start();
    expect(await shop.operations()).toEqual(['r1', 'r2', 'd1', '-1', 'c3']);
    expect(shop.warnings.join()).toContain('its partitions have changed');
  });

  test('captures an inheriting table once, and follows a renamed table', async () => {
    await using shop = await Capture.create(
      servers,
      `${ITEMS} create table child (primary key (id)) inherits (items); insert into child values (1)`,
    );
    const tables = { items: shop.name, child: shop.name };
    await shop.start({ tables });
    await shop.stop();
    await shop.sql('insert into child values (2); alter table child rename to heir; insert into heir values (3)');
    await expect(shop.run({ tables })).rejects.toThrow('child does not exist');
    await shop.start({ tables: { items: shop.name, heir: shop.name } });
    expect(await shop.operations()).toEqual(['r1', 'c2', 'c3']);
  });

  test('rejects unsuitable tables and an unknown topic before it creates anything', async () => {
    await using shop = await Capture.create(
      servers,
      `${ITEMS} create table child () inherits (items);
      create table late (id int primary key deferrable); create unlogged table fast (id int primary key);
      create table blind (id int primary key); alter table blind replica identity nothing; create view seen as select 1;
      create table parted (id int primary key) partition by list (id); create table part partition of parted default;
      alter table part replica identity nothing; create table derived (id int primary key generated always as (1) stored)`,
    );
    const problems = {
      child: 'no primary key',
      late: 'deferrable',
      fast: 'unlogged',
      blind: 'REPLICA IDENTITY',
      parted: 'REPLICA IDENTITY',
      seen: 'is a view',
      derived: 'generated column',
      items: 'is inherited',
      'no.such': 'does not exist',
    };
    for (const [table, problem] of Object.entries(problems))
      await expect(shop.run({ tables: { [table]: shop.name } })).rejects.toThrow(problem);
    await expect(shop.run({ tables: { items: shop.name, 'public.items': shop.name } })).rejects.toThrow('listed twice');
    await expect(shop.run({ tables: { parted: shop.name, part: shop.name } })).rejects.toThrow('part is listed twice');
    await expect(shop.run({ tables: { items: 'absent' } })).rejects.toThrow('absent');
    expect(await shop.sql('update child set id = 1; table pg_publication')).toEqual([]);
    expect([shop.position, await shop.slotColumn('1')]).toEqual([undefined, undefined]);
  });

  test("names each missing permission, and checks another role's publication without changing it", async () => {
    await using shop = await Capture.create(
      servers,
      `${ITEMS} ${insert(1)} create role reader login; alter table items enable row level security`,
    );
    const connection = shop.url.replace('postgres@', 'reader@');
    const publication = `publication ${shop.slot}`;
    const hasFilters = Number((await shop.sql('show server_version_num'))[0]) >= 150_000;
    for (const [message, next] of [
      ['GRANT CREATE', `grant create on database ${shop.name} to reader`],
      ['may not replicate', 'alter role reader replication'],
      ['GRANT SELECT', 'grant select on items to reader'],
      ['BYPASSRLS', 'alter role reader bypassrls'],
      ['Only the owner', `create ${publication} with (publish = 'insert')`],
      ['must publish insert, update', `drop ${publication}; create ${publication}`],
      ['must list items', `alter ${publication} set table items where (id > 1)`],
      ['row filter', `alter ${publication} set table items (id)`],
      ['column list', `drop ${publication}; create ${publication} for all tables`],
    ] as const) {
      await expect(shop.run({ connection })).rejects.toThrow(message);
      if (hasFilters || !next.includes('set table')) await shop.sql(next);
    }
    await shop.start({ connection });
    await shop.sql(`create table other as select 1; ${insert(2)}`);
    expect(await shop.operations()).toEqual(['r1', 'c2']);
    await shop.stop();
    expect(await dropSource(servers.client, shop.name, { connection })).toEqual({ slot: true, publication: false });
  });

  test('rejects invalid options, and shows no password', async () => {
    await using shop = await Capture.create(servers);
    for (const connection of [shop.url.replace('@', ':hush/#@'), shop.url.replace('postgres@', 'unknown:hush@')]) {
      const shown = inspect(await shop.run({ connection }).catch((error) => error), { depth: 9 });
      expect(shown).toMatch(/percent-encode|"unknown" does not exist/);
      expect(shown).not.toContain('hush');
    }
    const create = (options: object) => () => postgresSource({ connection: shop.url, ...options });
    expect(create({})).toThrow('nothing to read');
    expect(create({ tables: ['items'] })).toThrow('does not map');
    expect(create({ tables: {}, snapshot: 'never' })).toThrow('true or false');
    expect(create({ tables: { items: topic('items', { value: change() }) } })).toThrow('tombstones');
  });
});
