import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dropSource, postgresSource, resetSource } from '@moldau/connectors';
import { describeApplication } from '@moldau/operations';
import { describe, expect, test } from 'vitest';
import { applicationLookup } from '../../../packages/cli/src/client/application-lookup.ts';
import { settingsOf } from '../../../packages/connectors/src/postgres/source/options.ts';
import type { Position } from '../../../packages/connectors/src/postgres/source/position.ts';
import { hasPostgres, Postgres } from '../../kit/postgres/postgres.ts';
import { until } from '../../kit/until.ts';
import { Capture, insert, range, sharedServers, TOASTED } from './capture-fixture.ts';

/** Reads without a runner, as a process does whose commits do not succeed. */
function reader({ url, name }: Capture, position: unknown) {
  const { signal } = new AbortController();
  const context = {
    name,
    position,
    signal,
    partition: 0,
    deadLetterTopic: '',
    encode: () => expect.unreachable(),
    warn() {},
  };
  return postgresSource({ connection: url, tables: {} }).read(context)[Symbol.asyncIterator]();
}

/** Starts the source, and gives it more rows than the sockets hold while the runner takes none. */
async function startBlocked(shop: Capture): Promise<() => void> {
  const [blocked, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  await shop.start({}, async ({ records }) => {
    if (records.length === 0) return;
    blocked.resolve();
    await released.promise;
  });
  await shop.sql(`insert into items select generate_series(1, 300), ${TOASTED}`);
  await blocked.promise;
  return released.resolve;
}

describe.skipIf(!(await hasPostgres()))('the replication slot', () => {
  const servers = sharedServers();

  test("is in the source's status with the bytes that it retains", async () => {
    await using shop = await Capture.create(servers);
    await shop.start();
    const described = () => describeApplication(applicationLookup(servers.client), shop.name);
    await until('a report has the bytes', async () => Number.isInteger((await described()).tasks[0]?.retainedBytes));
  });
  const shortenTimeout = (shop: Capture) => shop.sql(`alter database ${shop.name} set wal_sender_timeout = '3s'`);

  test.concurrent('gives up a silent connection, and waits until the slot is released', async () => {
    await using shop = await Capture.create(servers);
    await shortenTimeout(shop);
    await shop.start();
    const sender = Number(await shop.slotColumn('active_pid'));
    expect(sender).toBeGreaterThan(1);
    process.kill(sender, 'SIGSTOP');
    const hasGivenUp = () => /has not responded|still uses/.test(shop.stalls.join());
    await shop.until(hasGivenUp).finally(() => process.kill(sender, 'SIGCONT'));
    await shop.sql(insert(1));
    expect(await shop.operations()).toEqual(['c1']);
  });

  test.concurrent('stays connected under back-pressure, and confirms nothing uncommitted (CN2)', async () => {
    await using shop = await Capture.create(servers);
    await shortenTimeout(shop);
    const release = await startBlocked(shop);
    const replied = `(select reply_time > '${await shop.sql(`select now() + '4s'`)}' from pg_stat_replication where pid = active_pid)`;
    await shop.until(async () => (await shop.slotColumn(replied)) === 't');
    expect(await shop.slotColumn(`confirmed_flush_lsn <= '${shop.position!.lsn}'`)).toBe('t');
    release();
    expect(await shop.operations()).toEqual(range(300, 'c'));
  });

  test.concurrent('lets a former owner that wakes up during its setup alter nothing', async () => {
    await using shop = await Capture.create(servers);
    await shortenTimeout(shop);
    await shop.start();
    await shop.stop();
    const former = reader(shop, shop.position);
    (await former.next()).value.committed();
    await shop.start();
    await expect(former.next()).rejects.toMatchObject({ retriable: true });
    await shop.sql(insert(1));
    expect(await shop.operations()).toEqual(['c1']);
    await expect(reader(shop, shop.position).next()).rejects.toMatchObject({
      retriable: true,
      message: expect.stringContaining('still uses'),
    });
  });

  test.concurrent('advances while only other tables change, is reported, and can be dropped', async () => {
    await using shop = await Capture.create(servers);
    await shop.start();
    const [lsn] = await shop.sql(
      'create table other as select generate_series(1, 10000); select pg_current_wal_insert_lsn()',
    );
    await shop.until(async () => (await shop.slotColumn(`confirmed_flush_lsn >= '${lsn}'`)) === 't');
    expect(shop.status!.retainedBytes).toBeGreaterThan(0);
    expect(shop.warnings.join()).toContain('max_slot_wal_keep_size');
    expect(await shop.slotColumn(`to_json(pg_replication_slots)->>'failover'`)).not.toBe('false');
    const drop = () => dropSource(servers.client, shop.name, { connection: shop.url });
    await expect(drop()).rejects.toThrow('Stop its source first');
    await shop.stop();
    expect(await drop()).toEqual({ slot: true, publication: true });
    expect(await drop()).toEqual({ slot: false, publication: false });
  });

  test.concurrent.each<[string, (shop: Capture) => Promise<unknown>]>([
    ['ahead of', (shop) => shop.sql(`select pg_replication_slot_advance('${shop.slot}', pg_current_wal_lsn())`)],
    ['is missing', (shop) => shop.sql(`select pg_drop_replication_slot('${shop.slot}')`)],
    ['was dropped', (shop) => shop.sql(`drop publication ${shop.slot}`)],
    ['has no position', (shop) => resetSource(servers.client, shop.name)],
  ])('stops with "%s", and takes a new snapshot after dropSource', async (message, lose) => {
    await using shop = await Capture.create(servers);
    await shop.start();
    await shop.stop();
    await shop.sql(insert(1));
    await lose(shop);
    await expect(shop.run()).rejects.toThrow(message);
    await dropSource(servers.client, shop.name, { connection: shop.url });
    await shop.start();
    expect(await shop.operations()).toEqual(['r1']);
  });

  test.concurrent('adopts the slot after a crash that followed its creation, and shares it with no other source', async () => {
    await using shop = await Capture.create(servers);
    await expect(
      shop.run({ snapshot: false }, ({ position }) => position.lsn && Promise.reject(new Error('crashed'))),
    ).rejects.toThrow('crashed');
    await shop.sql(insert(1));
    await shop.start({ snapshot: false });
    expect(await shop.operations()).toEqual(['c1']);
    await using other = await Capture.create(servers);
    const connection = shop.url;
    await expect(other.run({ slot: shop.slot })).rejects.toThrow('does not belong to this database');
    await expect(other.run({ connection, slot: shop.slot })).rejects.toThrow('has no position');
    await expect(other.run({ connection, publication: shop.slot })).rejects.toThrow(
      `belongs to the source ${shop.name}`,
    );
    const names = ['a-b', 'a.b', 'a_b', 'A_b', 'x'.repeat(70), 'x'.repeat(71)];
    expect(new Set(names.map((name) => settingsOf(name, { connection }).slot)).size).toBe(names.length);
  });

  test.concurrent('rejects a server with unsuitable settings or another system identifier', async () => {
    await using shop = await Capture.create(servers);
    await shop.start();
    await shop.stop();
    await expect(reader(shop, { ...shop.position, version: 2 }).next()).rejects.toThrow('unknown version 2');
    const settings = { wal_level: 'replica', max_replication_slots: 1, fsync: 'off' };
    await using other = await Postgres.start({ settings });
    await other.query(`create database ${shop.name}`);
    const connection = new URL(shop.name, other.url).href;
    await expect(shop.run({ connection })).rejects.toThrow('Set wal_level = logical');
    settings.wal_level = 'logical';
    await other.restart();
    await expect(shop.run({ connection })).rejects.toThrow('raise max_replication_slots');
    await expect(shop.run({ connection, tables: {} })).rejects.toThrow('position belongs to system');
  });

  test.concurrent('stops at an older position, as a restored cluster has it', async () => {
    await using shop = await Capture.create(servers);
    await shop.start();
    const { key, value } = (await servers.cluster.records(`${shop.name}.tasks`)).at(-1)!;
    await shop.sql(insert(1));
    await shop.caughtUp();
    const { lsn } = shop.position!;
    await shop.until(async () => (await shop.slotColumn(`confirmed_flush_lsn >= '${lsn}'`)) === 't');
    await shop.stop();
    await using producer = servers.client.producer();
    await producer.send({ topic: `${shop.name}.tasks`, key, value });
    await expect(shop.run()).rejects.toThrow('ahead of');
  });

  test('lets the database shut down while nothing can be confirmed', async () => {
    await using shop = await Capture.create(servers);
    const release = await startBlocked(shop);
    await servers.postgres.restart();
    release();
    expect(await shop.operations()).toEqual(range(300, 'c'));
  });

  test('repeats nothing after a crash has moved the slot back, and checks the switch point of a new timeline', async () => {
    const { postgres } = servers;
    await using shop = await Capture.create(servers);
    await shop.start();
    const state = join(postgres.directory, 'pg_replslot', shop.slot, 'state');
    const earlier = readFileSync(state);
    await shop.sql(insert(1));
    await shop.caughtUp();
    await postgres.kill();
    writeFileSync(state, earlier);
    await postgres.restart();
    await shop.sql(insert(2));
    await shop.stop();
    writeFileSync(join(postgres.directory, 'standby.signal'), '');
    await postgres.restart();
    await expect(reader(shop, shop.position).next()).rejects.toMatchObject({ retriable: true });
    await postgres.query('select pg_promote()');
    await shop.start();
    await shop.sql(insert(3));
    expect(await shop.operations()).toEqual(['c1', 'c2', 'c3']);
    const lost: Partial<Position>[] = [{ timeline: 1 }, { timeline: 3 }, { lsn: 'F/0' }];
    for (const fields of lost)
      await expect(reader(shop, { ...shop.position, ...fields }).next()).rejects.toThrow('failover or restore');
  });

  test('stops if the database has invalidated the slot', async () => {
    await using shop = await Capture.create(servers);
    await shop.start();
    await shop.stop();
    await shop.sql('alter system set max_slot_wal_keep_size = 0');
    await until('the slot is lost', async () => {
      await shop.sql('select pg_reload_conf(), pg_switch_wal(); checkpoint');
      return (await shop.slotColumn('wal_status')) === 'lost';
    });
    await expect(shop.run()).rejects.toThrow('was invalidated');
  });
});
