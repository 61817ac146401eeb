import {
  type Change,
  dropSource,
  type PostgresSinkOptions,
  postgresSink,
  postgresSource,
  resetSink,
  runSink,
  sendOutbox,
} from '@moldau/connectors';
import { describe, expect, onTestFinished, test } from 'vitest';
import { hasPostgres } from '../../kit/postgres/postgres.ts';
import { until } from '../../kit/until.ts';
import { Capture, crashAtSecondBatch, ITEMS, insert, sharedServers, TOASTED } from './capture-fixture.ts';

type Options = Partial<PostgresSinkOptions<{ key: unknown; offset: number; value: Change<object> | null }>>;

const COPY = 'create table copy (like items including all);';
const INTO_COPY: Options = { table: 'copy', key: ['id'], row: ({ value }) => value?.after ?? null };

describe.skipIf(!(await hasPostgres()))('the guards of the PostgreSQL connectors', () => {
  const servers = sharedServers();

  test.concurrent('a waiting ALTER TABLE ends the round of a snapshot', async () => {
    await using shop = await Capture.create(
      servers,
      `${ITEMS} insert into items select generate_series(1, 30), ${TOASTED}`,
    );
    let altered: Promise<unknown> | undefined;
    // The reader cannot continue before the command has ended, as if the cluster were down.
    await shop.start({}, async ({ records }) => {
      if (records.length > 0) altered ??= shop.sql("set lock_timeout = '60s'; alter table items add n int default 7");
      await altered;
    });
    const records = await shop.records();
    expect([records.length, records.at(-1)!.value!.after!.n]).toEqual([30, 7]);
  });

  test.concurrent('batches stay small when narrow rows grow in their records, so that a commit can shrink', async () => {
    await using shop = await Capture.create(servers, ITEMS + insert(1, 3000));
    const sizes: number[] = [];
    await shop.start({}, ({ records }) =>
      sizes.push(records.reduce((sum, { value }) => sum + String(value).length, 0)),
    );
    await shop.sql(insert(3001, 6000));
    expect((await shop.records()).map(({ key }) => key.id)).toEqual(Array.from({ length: 6000 }, (_, at) => at + 1));
    expect(Math.max(...sizes)).toBeLessThan(70_000);
  });

  test.concurrent("a source rejects a partition that lacks its table's primary key", async () => {
    await using shop = await Capture.create(servers);
    const setups = {
      unique_part: 'alter table PART add unique (id, day); alter table ROOT add primary key (id, day)',
      other_key:
        'alter table PART add primary key (id), add unique (id, day); alter table ROOT add primary key (id, day)',
      late_key: 'alter table PART add primary key (id, day) deferrable; alter table ROOT add primary key (id, day)',
      root_only: 'alter table PART replica identity full; alter table only ROOT add primary key (id, day)',
    };
    for (const [name, keys] of Object.entries(setups)) {
      const statements = `create table ROOT (id int not null, day int not null) partition by range (day);
        create table PART partition of ROOT default; insert into ROOT values (1, 1); ${keys}`;
      await shop.sql(statements.replaceAll('ROOT', name).replaceAll('PART', `${name}_1`));
      await expect(shop.start({ tables: { [name]: shop.name } })).rejects.toThrow('Give each partition');
      await shop.sql(`update ${name} set id = 2`);
    }
  });

  test.concurrent('a source stops at a delete from a partition that had another key', async () => {
    await using shop = await Capture.create(
      servers,
      'create table items (id int, day int, primary key (id, day)) partition by range (day)',
    );
    await shop.start().then(() => shop.stop());
    // Newer versions of PostgreSQL attach such a partition only while its table has no primary key.
    await shop.sql(`create table part (id int primary key, day int not null, unique (id, day));
      alter table items drop constraint items_pkey; alter table items attach partition part default;
      alter table items add primary key (id, day); insert into items values (1, 1); delete from items`);
    await shop.sql('drop table part');
    await expect(shop.run()).rejects.toThrow('had another primary key');
  });

  test.concurrent("a source warns of an outbox table's random keys, and stops if unread rows are rewritten", async () => {
    await using shop = await Capture.create(
      servers,
      `create table outbox (id uuid primary key, aggregatetype text, aggregateid text, payload json);
      insert into outbox select gen_random_uuid(), 'order', 'key', to_json(${TOASTED}) from generate_series(1, 30)`,
    );
    await servers.client.admin.createTopics([{ name: 'outbox.event.order', partitions: 1 }]);
    const options = { tables: {}, outboxTable: 'outbox', outbox: ['outbox.event.order'] };
    await expect(shop.run(options, crashAtSecondBatch())).rejects.toThrow('crashed');
    await shop.sql('alter table outbox alter payload type jsonb');
    await expect(shop.start(options)).rejects.toThrow('before its existing rows were read');
    expect(shop.warnings.join()).toContain('in the order of their key');
  });

  test.concurrent('a source warns of a partition that was detached and attached again', async () => {
    await using shop = await Capture.create(
      servers,
      'create table items (id int primary key) partition by range (id); create table part partition of items default',
    );
    await shop.start().then(() => shop.stop());
    await shop.sql('alter table items detach partition part; alter table items attach partition part default');
    await shop.start();
    expect(shop.warnings.join()).toContain('partitions have changed');
  });

  test.concurrent('a source takes a snapshot for another topic', async () => {
    await using shop = await Capture.create(servers, ITEMS + insert(1));
    await servers.client.admin.createTopics([{ name: 'former', partitions: 1 }]);
    await shop.start({ tables: { items: 'former' } }).then(() => shop.stop());
    await shop.start();
    expect(await shop.operations()).toEqual(['r1']);
  });

  test.concurrent('a source accepts row security only after the snapshot', async () => {
    await using shop = await Capture.create(
      servers,
      `${ITEMS} create role reader login replication; grant select on items to reader; create publication own for table items`,
    );
    const options = { connection: shop.url.replace('postgres@', 'reader@'), publication: 'own' };
    await shop.start(options).then(() => shop.stop());
    await shop.sql(`alter table items enable row level security; ${insert(1)}`);
    await shop.start(options);
    expect(await shop.operations()).toEqual(['c1']);
    await shop.stop();
    await servers.client.admin.createTopics([{ name: 'hidden', partitions: 1 }]);
    await expect(shop.start({ ...options, tables: { items: 'hidden' } })).rejects.toThrow('BYPASSRLS');
  });

  test.concurrent("dropSource names the slot's process, and keeps what belongs to another slot or plugin", async () => {
    await using shop = await Capture.create(servers);
    const drop = (name: string, slot?: string) => dropSource(servers.client, name, { connection: shop.url, slot });
    await shop.start();
    await expect(drop(shop.name)).rejects.toThrow(`process ${await shop.slotColumn('active_pid')}`);
    await shop.stop();
    await expect(drop(shop.name, 'misspelled')).rejects.toThrow('belongs to');
    await shop.sql(`select pg_create_logical_replication_slot('other', 'test_decoding')`);
    await expect(drop('unknown', 'other')).rejects.toThrow('pgoutput');
    expect(await drop(shop.name)).toEqual({ slot: true, publication: true });
  });

  test.concurrent('a source accepts a URL object, and reports wrong options and a failed onSlot', async () => {
    await using shop = await Capture.create(servers);
    expect(() => postgresSource({ connection: shop.url, tables: {}, onInvalid: 'skip' as never })).toThrow('onInvalid');
    await expect(shop.start({ slot: null as never })).rejects.toThrow('slot=null');
    const connection = { url: shop.url, port: servers.postgres.port };
    await expect(shop.start({ connection })).rejects.toThrow('connectionString, host or database');
    const onSlot = () => Promise.reject(new Error('no metrics'));
    await expect(shop.run({ connection: new URL(shop.url), onSlot })).rejects.toThrow('no metrics');
    expect(await shop.slotColumn('database')).toBe(shop.name);
  });

  test.concurrent('a source rejects SQL_ASCII', async () => {
    await using shop = await Capture.create(servers, ITEMS, `encoding 'SQL_ASCII' template template0`);
    await expect(shop.start()).rejects.toThrow('SQL_ASCII');
  });

  test.concurrent('no event arrives from outside a transaction, or with an unknown field', async () => {
    await using shop = await Capture.create(servers);
    await shop.start({ tables: {}, outbox: [shop.name] });
    const [db, record] = [await shop.session(), { topic: shop.name, value: 'invented' }];
    await expect(sendOutbox(db, record)).rejects.toThrow('outside a transaction');
    await db.query('begin');
    await expect(sendOutbox(db, { ...record, header: {} } as never)).rejects.toThrow('header');
    const query = (text: string, values: unknown[]) => db.query(text, values).then(() => db.query('rollback'));
    await expect(sendOutbox({ query }, record)).rejects.toThrow('outside a transaction');
    await shop.sql(
      `select pg_logical_emit_message(true, 'moldau.outbox', '${JSON.stringify({ ...record, version: 1, Key: '' })}')`,
    );
    expect(await shop.records()).toEqual([]);
    expect(await servers.cluster.records(`${shop.name}.failed`)).toHaveLength(1);
  });

  /** Runs a sink until it has stored the offset behind the last captured record. */
  async function drain(shop: Capture, options = INTO_COPY): Promise<void> {
    const { offset } = (await shop.records()).at(-1)!;
    const end = new AbortController();
    const sink = postgresSink({ pool: servers.postgres.pool(shop.url), ...options } as never);
    const run = runSink(servers.client, `${shop.name}-copy`, [shop.topic], sink, { signal: end.signal });
    const stored = () => shop.sql('select next_offset from moldau_offsets').then(Number, () => 0);
    const isDone = async () => end.signal.aborted || (await stored()) > offset;
    await Promise.race([run, until('the sink has caught up', isDone)]).finally(() => end.abort());
    await run;
  }

  /** Captures an update that omits a large value, and then the row of the snapshot. */
  async function updateBeforeSnapshot(target: string): Promise<Capture> {
    const shop = await Capture.create(
      servers,
      `create table items (id int primary key, n int, v text not null); insert into items values (1, 0, ${TOASTED}); ${target}`,
    );
    await shop.start({}, ({ position }) => position.lsn && shop.sql('update items set n = 1 where n = 0'));
    expect(await shop.operations()).toEqual(['u1', 'r1']);
    return shop;
  }

  test.concurrent('a sink inserts no partial row before that of the snapshot', async () => {
    await using shop = await updateBeforeSnapshot(COPY);
    await drain(shop);
    expect(await shop.sql('table copy')).toEqual(await shop.sql('table items'));
  });

  test.concurrent('a sink inserts such a change into a table that needs no omitted value', async () => {
    await using shop = await updateBeforeSnapshot('create table history (id int primary key, op text, note text)');
    await drain(shop, { table: 'history', key: ['id'], row: ({ offset, value }) => ({ id: offset, op: value!.op }) });
    expect(await shop.sql('select op from history order by id')).toEqual(['u', 'r']);
  });

  test.concurrent('a sink halves a batch after a timeout', async () => {
    await using shop = await Capture.create(servers, ITEMS + insert(1, 8));
    await shop.start();
    const sizes: number[] = [];
    await drain(shop, {
      async handle(records, db) {
        if (sizes.push(records.length) === 1) await db.query('set local statement_timeout = 1; select pg_sleep(60)');
      },
    });
    expect(sizes.slice(0, 2)).toEqual([8, 4]);
  });

  test.concurrent('a sink ends in a new database, and fills it after a reset', async () => {
    await using shop = await Capture.create(servers, ITEMS + COPY + insert(1, 2));
    await shop.start();
    await drain(shop);
    await shop.sql('drop table moldau_offsets; truncate copy');
    await expect(drain(shop)).rejects.toThrow('resetSink');
    await resetSink(servers.client, `${shop.name}-copy`, { pool: servers.postgres.pool(shop.url), to: 'earliest' });
    await drain(shop);
    expect(await shop.sql('select id from copy order by id')).toEqual(['1', '2']);
  });

  test('a source rejects to be a synchronous standby', async () => {
    await using shop = await Capture.create(servers);
    const setStandbys = async (names: string) => {
      await shop.sql(`alter system set synchronous_standby_names = '${names}'`);
      await shop.sql('select pg_reload_conf()');
      await expect.poll(async () => (await shop.sql('show synchronous_standby_names')).join()).toBe(names);
    };
    await shop.sql(`alter database ${shop.name} set synchronous_commit = local`);
    onTestFinished(() => setStandbys(''));
    for (const names of ['*', 'ANY 1 (replica, "Moldau")']) {
      await setStandbys(names);
      await expect(shop.start()).rejects.toThrow('synchronous_standby_names');
    }
  });
});
