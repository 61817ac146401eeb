// Follows each remedy of the source's messages and of change-capture.md, and then compares a sink's copy with its table.
import { json, nullable, topic } from '@moldau/client';
import { change, dropSource, postgresSink, resetSource, runSink } from '@moldau/connectors';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { hasPostgres, Postgres } from '../../kit/postgres/postgres.ts';
import { runProgram } from '../../kit/run-program.ts';
import { until } from '../../kit/until.ts';
import { Capture, ITEMS, sharedServers } from './capture-fixture.ts';

const FILL = `insert into items select n, n from generate_series(1, 20) n;`;
const WRITES = `update items set v = v || '!'; delete from items where v in ('1!', '2!', '3!', '4!!', '5!!', '6!!');`;
const rekey = (key: string) => `alter table items drop constraint items_pkey, add primary key (${key});`;
const publish = (operations: string) => `alter publication SLOT set (publish = '${operations}');`;
const RECREATE = `drop publication SLOT; ${WRITES} create publication SLOT for table items`;

describe.skipIf(!(await hasPostgres())).concurrent("the source's remedies", () => {
  const servers = sharedServers();

  /** Captures 20 rows, and then runs `statements` in separate transactions while the source is stopped. */
  async function afterStop(statements: string, schema = ITEMS, postgres = servers.postgres): Promise<Capture> {
    const shop = await Capture.create({ ...servers, postgres }, schema + FILL);
    await shop.start().then(() => shop.stop());
    for (const sql of statements.replaceAll('SLOT', shop.slot).split(';')) await shop.sql(sql);
    return shop;
  }

  async function newTopic({ name }: Capture): Promise<string> {
    await servers.client.admin.createTopics([{ name: `${name}.new`, partitions: 4 }]);
    return `${name}.new`;
  }

  /** Writes once more, and fills an empty copy from the topic. */
  async function expectEqualCopy(shop: Capture, name: string, key = ['id'], table = 'items'): Promise<void> {
    await shop.sql(`${WRITES.replaceAll('items', table)} create table copy (like ${table} including indexes)`);
    await shop.caughtUp();
    const from = topic(name, { key: json(), value: nullable(change()) });
    const ends = new Map((await servers.cluster.records(from)).map((each) => [each.partition, each.offset + 1]));
    const end = new AbortController();
    const pool = servers.postgres.pool(shop.url);
    const sink = postgresSink<{ key: unknown; value: { after: object | null } | null }>({
      pool,
      table: 'copy',
      key,
      row: ({ value }) => value?.after ?? null,
    });
    const run = runSink(servers.client, `${name}-copy`, [from], sink, { signal: end.signal });
    const reached = [...ends].map(([partition, next]) => `partition = ${partition} and next_offset >= ${next}`);
    const isDone = async () =>
      (await shop.sql(`select 1 from moldau_offsets where ${reached.join(' or ')}`)).length === ends.size;
    await Promise.race([run, shop.until(isDone)]).finally(() => end.abort());
    await run.then(() => pool.end());
    const rows = (of: string) => shop.sql(`select t::text from ${of} t order by 1`);
    expect(await rows('copy')).toEqual(await rows(table));
  }

  async function addAgain(shop: Capture, key?: string[]): Promise<void> {
    await shop.start({ tables: {} }).then(() => shop.stop());
    const items = await newTopic(shop);
    await shop.start({ tables: { items } });
    await expectEqualCopy(shop, items, key);
  }

  async function startAgain(shop: Capture): Promise<void> {
    await dropSource(servers.client, shop.name, { connection: shop.url });
    const items = await newTopic(shop);
    await shop.start({ tables: { items } });
    await expectEqualCopy(shop, items);
  }

  test.each([
    ['was replaced', `drop table items; ${ITEMS} ${FILL} ${WRITES}`],
    ['had another primary key', rekey('v, id') + WRITES + rekey('id')],
    ['was altered', publish('update') + WRITES + publish('insert, update, delete, truncate')],
    ['was truncated', `truncate items; insert into items values (30, '30')`],
  ])('a new topic repairs a table that %s', async (problem, statements) => {
    await using shop = await afterStop(statements);
    await expect(shop.run()).rejects.toThrow(new RegExp(`${problem}.* a new topic`));
    await addAgain(shop);
  });

  test.each([
    ['type', 'alter table items alter id type bigint;', ['id']],
    ['name', 'alter table items rename id to n;', ['n']],
    ['columns', rekey('id, v'), ['id', 'v']],
  ])('a key with another %s needs a new topic, and the old one is rejected', async (_, statements, key) => {
    await using shop = await afterStop(statements + WRITES);
    await expect(shop.run()).rejects.toThrow(/primary key of items has changed.* a new topic/);
    await shop.start({ tables: {} }).then(() => shop.stop());
    await expect(shop.start()).rejects.toThrow(`The topic ${shop.name} has records of items with another key`);
    await addAgain(shop, key);
    await shop.stop();
    await expect(shop.start()).rejects.toThrow('with another key');
  });

  test('no record with the new key reaches the old topic while the source runs', async () => {
    await using shop = await afterStop('');
    await shop.start();
    await shop.sql(`alter table items alter id type bigint; ${WRITES}`);
    await expect(shop.result).rejects.toThrow('has changed');
    expect(await servers.cluster.records(shop.name)).toHaveLength(20);
  });

  test.each([
    ['char(3)', `'1'`, 'char(5)'],
    ['char(3)[]', `'{1}'`, 'char(5)[]'],
    ['numeric(8,1)', '1', 'numeric(10,2)'],
    ['numeric', '1', 'numeric(10,2)'],
    ['bit(3)', `'101'`, 'bit(5) using id::bit(5)'],
    ['timestamptz', `'2026-01-01 00:00:00.123456'`, 'timestamptz(3)'],
    ['time(3)', `'00:00:00.123'`, 'time(0)'],
    ['interval', `'1 day 1 hour'`, 'interval day'],
    ['three', `'1'`, 'five'],
  ])('the modifier of a key of %s with the value %s cannot become %s', async (from, id, to) => {
    await using shop = await Capture.create(
      servers,
      `create domain three as char(3); create domain five as char(5);
      ${ITEMS.replace('int', from)} insert into items values (${id}, '9')`,
    );
    await shop.start();
    await shop.sql(`alter table items alter id type ${to}; ${WRITES}`);
    await expect(shop.caughtUp()).rejects.toThrow(/primary key of items has changed.* a new topic/);
    expect(await servers.cluster.records(shop.name)).toHaveLength(1);
    if (from !== 'char(3)') return;
    await shop.start({ tables: {} }).then(() => shop.stop());
    await expect(shop.start()).rejects.toThrow('with another key');
    await addAgain(shop);
  });

  test.each([
    ['timestamp(0)', `'2026-01-01 00:00:01'`, 'timestamp(3)'],
    ['interval(0)', `'1 second'`, 'interval(3)'],
    ['varbit(3)', `'101'`, 'varbit(5)'],
  ])('the modifier of a key of %s with the value %s can become %s', async (from, id, to) => {
    await using shop = await Capture.create(servers, `${ITEMS.replace('int', from)} insert into items values (${id})`);
    await shop.start();
    await shop.sql(`alter table items alter id type ${to}; ${WRITES}`);
    const [read, updated] = await shop.records();
    expect(updated!.key).toEqual(read!.key);
  });

  test('a new topic repairs the table of a source that had snapshot: false', async () => {
    await using shop = await Capture.create(servers, ITEMS + FILL);
    await shop.start({ snapshot: false });
    await shop.sql(`truncate items; ${FILL}`);
    await expect(shop.result).rejects.toThrow(/a new topic.* Remove `snapshot: false`/);
    await addAgain(shop);
  });

  test('dropSource and new topics repair a publication that is dropped while the source runs', async () => {
    await using shop = await afterStop('');
    await shop.start();
    await shop.sql(`drop publication ${shop.slot}`);
    await expect(shop.result).rejects.toThrow(/was dropped.*dropSource.* new topics/);
    await until('the slot is released', async () => (await shop.slotColumn('active')) === 'f');
    await startAgain(shop);
  });

  test.each([
    ['varchar(9)', 'text collate "C"'],
    ['smallint', 'integer'],
    ['varchar(9)', 'varchar(20)'],
    ['numeric(8,1)', 'numeric(10,1)'],
    ['numeric(8,1)', 'numeric'],
  ])('a key that changes from %s to %s keeps its topic', async (from, to) => {
    await using shop = await afterStop(`${WRITES} alter table items alter id type ${to}`, ITEMS.replace('int', from));
    await shop.start();
    await expectEqualCopy(shop, shop.name);
  });

  test.each([
    ['rewritten', ITEMS, `alter table items alter v type text using v || '!'`],
    [
      'partitioned',
      `${ITEMS.replace(';', ' partition by list (id);')} create table one partition of items for values in (9);
      create table rest partition of items default;`,
      'drop table one',
    ],
  ])('a new topic repairs a %s table whose rows have changed without records', async (_, schema, statements) => {
    await using shop = await afterStop(statements, schema);
    await shop.start().then(() => shop.stop());
    expect(shop.warnings.join()).toMatch(/was rewritten.* a new topic/);
    await addAgain(shop);
  });

  test.each([
    ['is missing', `${WRITES} select pg_drop_replication_slot('SLOT')`],
    ['is at', `${WRITES} select pg_replication_slot_advance('SLOT', pg_current_wal_lsn())`],
    ['was dropped', `drop publication SLOT; ${WRITES}`],
    ['was dropped and created again', RECREATE],
  ])('dropSource and new topics repair a slot or publication that %s', async (problem, statements) => {
    await using shop = await afterStop(statements);
    await expect(shop.run()).rejects.toThrow(new RegExp(`${problem}.*dropSource.* new topics`));
    await startAgain(shop);
  });

  test('dropSource and new topics repair a slot that was invalidated', async () => {
    await using postgres = await Postgres.start({ settings: { fsync: 'off', max_slot_wal_keep_size: 0 } });
    await using shop = await afterStop(WRITES, ITEMS, postgres);
    await until('the slot is lost', async () => {
      await shop.sql('select pg_switch_wal(); checkpoint');
      return (await shop.slotColumn('wal_status')) === 'lost';
    });
    await expect(shop.run()).rejects.toThrow(/was invalidated.*dropSource.* new topics/);
    await startAgain(shop);
  });

  test('dropSource and new topics repair a source whose server has lost WAL in a restore', async () => {
    await using postgres = await Postgres.start({ settings: { fsync: 'off' } });
    await using shop = await afterStop('', ITEMS, postgres);
    const whileDown = async (script: string) => {
      await postgres.kill();
      await runProgram('sh', ['-ec', script], { cwd: postgres.directory });
      await postgres.restart();
    };
    await whileDown('tar -cf backup.tar *');
    await shop.start();
    await shop.sql(`select pg_switch_wal(); insert into items values (30, 'lost'); delete from items where id = 20`);
    await shop.caughtUp().then(() => shop.stop());
    await whileDown('rm -r base global pg_*/; tar -xf backup.tar');
    await expect(shop.run()).rejects.toThrow(/has lost in a failover or restore.*dropSource.* new topics/);
    await startAgain(shop);
    expect(await shop.sql('select id from copy where id >= 20')).toEqual(['20']);
  });

  test('resetSource and new topics repair a source whose server was replaced', async () => {
    await using shop = await Capture.create(servers, ITEMS + FILL);
    {
      await using former = await Postgres.start({ settings: { fsync: 'off' } });
      const connection = new URL(shop.name, former.url).href;
      await former.query(`create database ${shop.name}`);
      await former.query(`${ITEMS} insert into items values (30, 'lost')`, connection);
      await shop.start({ connection }).then(() => shop.stop());
    }
    await expect(shop.run()).rejects.toThrow(/resetSource if that server is gone.* new topics/);
    await expect(dropSource(servers.client, shop.name, { connection: shop.url })).rejects.toThrow('call resetSource');
    await resetSource(servers.client, shop.name);
    await startAgain(shop);
  });

  test('a new topic repairs a table whose changes lack a former column', async () => {
    await using shop = await Capture.create(servers, `${ITEMS} ${FILL} alter table items add secret text`);
    const excludeColumns = { items: ['secret'] };
    await shop.start({ excludeColumns }).then(() => shop.stop());
    await shop.sql(`alter table items add new text; update items set new = v || '?';
      alter table items drop v; alter table items rename new to v`);
    await shop.start({ excludeColumns });
    await shop.caughtUp().then(() => shop.stop());
    expect(shop.warnings.join()).toMatch(/lack its former column "new".* a new topic/);
    await shop.start({ tables: {} }).then(() => shop.stop());
    const items = await newTopic(shop);
    await shop.start({ tables: { items }, excludeColumns });
    await expectEqualCopy(shop, items);
  });

  test('dropSource and new topics repair a source without a position', async () => {
    await using shop = await afterStop(WRITES);
    await resetSource(servers.client, shop.name);
    await expect(shop.run()).rejects.toThrow(/has no position.*dropSource.* new topics/);
    await startAgain(shop);
  });

  test('dropSource with the former options and new topics repair a source that has another slot', async () => {
    await using shop = await afterStop(WRITES);
    const slot = `other_${shop.name}`;
    await expect(shop.run({ slot })).rejects.toThrow(/dropSource with the former options.* new topics/);
    await dropSource(servers.client, shop.name, { connection: shop.url });
    const items = await newTopic(shop);
    await shop.start({ slot, tables: { items } });
    await expectEqualCopy(shop, items);
  });

  test('a stream that began before its publication existed leads to dropSource', async () => {
    await using shop = await afterStop(RECREATE);
    // PostgreSQL 18 skips the changes for which the publication is missing.
    if (Number(await shop.sql('show server_version_num')) >= 180_000) return await addAgain(shop);
    await expect(shop.run({ tables: {} })).rejects.toThrow(/publication \w+ was dropped.*dropSource/);
    await startAgain(shop);
  });

  test('the new name continues a renamed table', async () => {
    await using shop = await afterStop(`${WRITES} alter table items rename to goods`);
    await expect(shop.run()).rejects.toThrow('correct its name');
    await shop.start({ tables: { goods: shop.name } });
    await expectEqualCopy(shop, shop.name, ['id'], 'goods');
  });

  test('listing an inheriting table completes the copy', async () => {
    await using shop = await afterStop(
      `create table child (primary key (id)) inherits (items); insert into child values (30, '30'); ${WRITES}`,
    );
    await expect(shop.run()).rejects.toThrow('List that table too');
    await shop.start({ tables: { items: shop.name, child: shop.name } });
    await expectEqualCopy(shop, shop.name);
  });

  test('a corrected schema or limit lets an invalid row through', async () => {
    await using shop = await afterStop(`insert into items values (30, null), (31, repeat('x', 1100000))`);
    const value = nullable(change(z.object({ v: z.string() })));
    await expect(shop.run({ tables: { items: topic(shop.name, { key: json(), value }) } })).rejects.toThrow(
      '{"id":30}',
    );
    await expect(shop.run()).rejects.toThrow('{"id":31}');
    await servers.client.admin.alterConfigs(
      { type: 'topic', name: shop.name },
      { set: { 'max.message.bytes': '2000000' } },
    );
    await shop.start();
    await expectEqualCopy(shop, shop.name);
  });
});
