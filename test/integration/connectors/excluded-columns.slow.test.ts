import { inspect } from 'node:util';
import { type InvalidRow, postgresSource } from '@moldau/connectors';
import { describe, expect, test } from 'vitest';
import { hasPostgres } from '../../kit/postgres/postgres.ts';
import { Capture, sharedServers, TOASTED } from './capture-fixture.ts';

const USERS = `create table items (id int primary key, "It's" text, v text); insert into items values (1, 'secret', 'a');`;
const without = (...items: string[]) => ({ excludeColumns: { items } });
const write = (v: string) => `update items set v = '${v}';`;

async function rows(shop: Capture): Promise<unknown[]> {
  const records = await shop.records();
  expect(JSON.stringify([records.map(({ value }) => value), shop.warnings, shop.position])).not.toContain('secret');
  return records.map(({ value }) => value?.after);
}

describe.skipIf(!(await hasPostgres())).concurrent('excluded columns', () => {
  const servers = sharedServers();

  test('are missing from the snapshot, old rows, lists of unchanged values, invalid rows and errors', async () => {
    await using shop = await Capture.create(servers, `${USERS} update items set "It's" = 'secret' || ${TOASTED}`);
    const invalid: InvalidRow[] = [];
    await shop.start({ ...without("It's"), onInvalid: (row) => void invalid.push(row) });
    await shop.sql(`${write('b')} update items set id = 2; alter table items replica identity full; ${write('c')}`);
    const [a, b, c] = ['a', 'b', 'c'].map((v) => ({ id: 1, v }));
    expect(await rows(shop)).toEqual([a, b, null, undefined, { ...b, id: 2 }, { ...c, id: 2 }]);
    expect(JSON.stringify((await shop.records()).map(({ value }) => value))).not.toContain("It's");
    await shop.sql(`update items set v = repeat('x', 2000000)`);
    const error = await shop.result.catch((error) => error);
    expect(invalid).toHaveLength(1);
    expect(inspect([error, invalid], { depth: 9 })).not.toContain('secret');
  });

  test('must exist, and must not be part of the key', async () => {
    await using shop = await Capture.create(servers, USERS);
    await expect(shop.run(without("it's"))).rejects.toThrow(`has no column "it's"`);
    await expect(shop.run(without('xmin'))).rejects.toThrow('has no column "xmin"');
    await expect(shop.run(without('id'))).rejects.toThrow('primary key');
    expect(await shop.sql('table pg_publication')).toEqual([]);
    for (const excludeColumns of [{ 'public.items': ['v'] }, { items: 'v' }, ['v'], new Map([['items', ['v']]]), null])
      expect(() => postgresSource({ connection: shop.url, tables: { items: 'a' }, excludeColumns } as never)).toThrow(
        'excludeColumns',
      );
  });

  test.each([
    ['renamed', '', ['old']],
    ['renamed and replaced', `alter table items add "It's" text default 'secret';`, ['old', "It's"]],
  ])('stop the source when they are %s, until the new name is listed', async (_, replace, names) => {
    await using shop = await Capture.create(servers, USERS);
    await shop.start(without("It's"));
    await shop.sql(`${write('b')} alter table items rename "It's" to old; ${replace} ${write('c')}`);
    await expect(shop.result).rejects.toThrow('excludeColumns');
    await expect(shop.run()).rejects.toThrow('was renamed to "old"');
    await shop.start(without(...names));
    expect(await rows(shop)).toEqual(['a', 'b', 'c'].map((v) => ({ id: 1, v })));
  });

  test('stay out of unread changes after they are renamed and dropped, also across restarts', async () => {
    await using shop = await Capture.create(servers, USERS);
    await shop.start(without("It's")).then(() => shop.stop());
    await shop.sql(
      `${write('b')} alter table items rename "It's" to old; ${write('c')} alter table items drop old; ${write('d')}`,
    );
    const crash = ({ records }: { records: readonly unknown[] }) =>
      records.length && Promise.reject(new Error('crash'));
    await expect(shop.run({}, crash)).rejects.toThrow('crash');
    await shop.start();
    await shop.sql(`alter table items add "It's" text default 'public'; ${write('e')}`);
    expect(await rows(shop)).toEqual([
      ...['a', 'b', 'c', 'd'].map((v) => ({ id: 1, v })),
      { id: 1, v: 'e', "It's": 'public' },
    ]);
  });

  test.each([
    [
      'the column that is replaced',
      `alter table items rename "It's" to old; alter table items add "It's" text;
      update items set "It's" = old, v = 'b'; alter table items drop old`,
      { v: 'b' },
    ],
    [
      'its replacement',
      `alter table items add new text; update items set new = "It's", v = 'b';
      alter table items drop "It's"; alter table items rename new to "It's"`,
      { v: 'b' },
    ],
    [
      'a copy',
      `alter table items add tmp text; update items set tmp = "It's", v = 'b'; alter table items drop tmp`,
      { v: 'b' },
    ],
    [
      'a column that borrows the name of another',
      `alter table items rename v to w; alter table items rename "It's" to v; update items set w = 'b';
      alter table items rename v to "It's"; alter table items rename w to v`,
      { w: 'b' },
    ],
  ])('stay out under the temporary name of %s', async (_, migration, expected) => {
    await using shop = await Capture.create(servers, USERS);
    await shop.start(without("It's"));
    await shop.sql(migration);
    await shop.caughtUp().then(() => shop.stop());
    await shop.sql(migration);
    await shop.start(without("It's"));
    await shop.sql(write('c'));
    const after = await rows(shop);
    expect([after[1], after[3]]).toEqual([expected, { v: 'c' }].map((row) => ({ id: 1, ...row })));
    expect(shop.warnings.join()).toContain('may be an excluded column');
  });

  test('do not hide the other columns of a table that has dropped some', async () => {
    await using shop = await Capture.create(
      servers,
      `create table items (a int, id int primary key, b int, "It's" text, c int, v text);
      alter table items drop a, drop b; insert into items values (1, 'secret', 0, 'a')`,
    );
    await shop.start(without("It's")).then(() => shop.stop());
    await shop.sql(`${write('b')} alter table items drop c; ${write('c')} alter table items add n int; ${write('d')}`);
    await shop.start(without("It's"));
    expect(await rows(shop)).toEqual([
      { id: 1, c: 0, v: 'a' },
      { id: 1, v: 'b' },
      { id: 1, v: 'c' },
      { id: 1, v: 'd', n: null },
    ]);
  });

  test('are not captured under a new name that only the stream shows so far', { concurrent: false }, async () => {
    await using shop = await Capture.create(servers, USERS);
    await shop.start(without("It's"));
    const setStandbys = async (names: string) => {
      await shop.sql(`alter system set synchronous_standby_names = '${names}'`);
      await shop.sql('select pg_reload_conf()');
    };
    await setStandbys('absent');
    try {
      await expect.poll(() => shop.sql('show synchronous_standby_names')).toEqual(['absent']);
      void shop.sql(`alter table items rename "It's" to old; alter table items add "It's" text; ${write('b')}`);
      const waits = `select 1 from pg_stat_activity where query like 'SELECT FROM pg_locks WHERE transactionid%'`;
      const hasEmitted = async () => (await servers.cluster.records(shop.name)).length > 1;
      await shop.until(async () => (await shop.sql(waits)).length > 0 || (await hasEmitted()));
      expect(await hasEmitted()).toBe(false);
    } finally {
      await setStandbys('');
    }
    await expect(shop.result).rejects.toThrow('was renamed to "old"');
  });

  test('can be added and captured again, while other columns are renamed', async () => {
    await using shop = await Capture.create(servers, USERS);
    await shop.start(without("It's")).then(() => shop.stop());
    await shop.sql(`${write('b')} alter table items add n int default 7; ${write('c')}`);
    await shop.start(without("It's", 'n'));
    await shop.caughtUp().then(() => shop.stop());
    await shop.sql(`${write('d')} alter table items rename v to w`);
    await shop.start(without("It's"));
    expect(await rows(shop)).toEqual([...['a', 'b', 'c'].map((v) => ({ id: 1, v })), { id: 1, v: 'd', n: 7 }]);
  });
});
