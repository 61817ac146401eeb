import { CREATE_OUTBOX } from '../../kit/connect/debezium.ts';
import type { Column } from './differences.ts';

/** A table whose changes Debezium and the source both capture. */
export interface TableCase {
  readonly scenario: string;
  readonly table: string;
  /** Creates the table with the rows of the snapshot. */
  readonly create: string;
  /** Each is a transaction. */
  readonly changes: readonly string[];
  /** The expected number of records for each `op`. */
  readonly counts: { readonly r: number } & Partial<Record<'c' | 'u' | 'd' | 'tombstone', number>>;
}

export const CREATE_TYPES = `create type size as enum ('small', 'large');
  create domain quantity as integer check (value > 0);
  create type dimensions as (width integer, height integer)`;

/** PostgreSQL cannot compress this text enough to store it in its row. */
const TOASTED = `(select string_agg(md5(n::text), '') from generate_series(1, 400) as n)`;

const KEY_CASES: readonly TableCase[] = [
  {
    scenario: 'a composite key with quoted names, in another order than its columns',
    table: 'lines',
    create: `create table lines (line integer, "Order Id" text, size size, note text, shop uuid,
        primary key (shop, "Order Id", size, line));
      insert into lines select n, 'ř"' || n % 3, 'small', 'old', md5('shop')::uuid from generate_series(1, 12) as n`,
    changes: [
      `update lines set note = 'new' where line <= 6`,
      `update lines set size = 'large' where line in (1, 7)`,
      'delete from lines where line in (1, 2, 12)',
    ],
    counts: { r: 12, c: 2, u: 6, d: 5, tombstone: 5 },
  },
  {
    scenario: 'a bigint key',
    table: 'accounts',
    create: 'create table accounts (account bigint primary key); insert into accounts select generate_series(1, 9)',
    changes: ['insert into accounts values (10)', 'delete from accounts where account = 1'],
    counts: { r: 9, c: 1, d: 1, tombstone: 1 },
  },
  {
    scenario: 'repeated changes of many keys, rollbacks and an added column',
    table: 'counters',
    create: `create table counters (id integer primary key, total integer);
      insert into counters select generate_series(1, 1000), 0`,
    changes: [
      'update counters set total = total + 1;'.repeat(3),
      'begin; delete from counters; rollback',
      'begin; savepoint s; delete from counters; rollback to s; delete from counters where id <= 100; commit',
      'alter table counters add column note text',
      `insert into counters select generate_series(1, 200), 0, 'again' on conflict (id) do update set total = -1`,
    ],
    counts: { r: 1000, c: 100, u: 3100, d: 100, tombstone: 100 },
  },
];

export const OUTBOX = {
  create: `${CREATE_OUTBOX}; insert into outbox values (default, 'order', 'early', 'placed', '{}')`,
  changes: [
    `insert into outbox select gen_random_uuid(), (array['order', 'customer'])[1 + n % 2], 'ř' || n % 7, 'placed',
      jsonb_build_object('n', n, 'large', 9007199254740993) from generate_series(1, 40) as n`,
    `insert into outbox values (default, 'order', 'empty', 'placed', null)`,
    `begin; insert into outbox values (default, 'order', 'never', 'placed', '{}'); rollback`,
    `update outbox set type = 'sent' where aggregateid = 'early'`,
    `insert into outbox values (default, 'order', 'brief', 'placed', to_jsonb(${TOASTED})); delete from outbox`,
  ],
  /** The expected number of events for each `aggregatetype`. */
  counts: { order: 23, customer: 20 },
};

export function tableCases(columns: readonly Column[]): TableCase[] {
  const identities = ['default', 'full'] as const;
  return [...identities.flatMap((identity) => [typesCase(columns, identity), toastCase(identity)]), ...KEY_CASES];
}

function typesCase(columns: readonly Column[], identity: 'default' | 'full'): TableCase {
  const table = `types_${identity}`;
  const values = columns.map(({ moldau }) => `$text$${moldau}$text$`).join();
  const insert = (id: number) =>
    `insert into ${table} values (${id}, ${values}); insert into ${table} values (${id + 1})`;
  return {
    scenario: `${columns.length} values and their nulls, a changed key and deletes, replica identity ${identity}`,
    table,
    create: `create table ${table} (id integer primary key, ${columns.map(({ name, type }) => `${name} ${type}`).join()});
      alter table ${table} replica identity ${identity}; ${insert(1)}`,
    changes: [
      insert(3),
      `update ${table} set (${columns.map(({ name }) => name).join()}) = (${values}) where id <= 2`,
      `update ${table} set id = 5 where id = 3`,
      `delete from ${table}`,
    ],
    counts: { r: 2, c: 3, u: 2, d: 5, tombstone: 5 },
  };
}

function toastCase(identity: 'default' | 'full'): TableCase {
  const table = `toast_${identity}`;
  return {
    scenario: `TOAST values and column defaults, replica identity ${identity}`,
    table,
    create: `create table ${table} (id integer primary key, version integer not null, body text, state text default 'draft');
      alter table ${table} replica identity ${identity}; insert into ${table} values (1, 1, ${TOASTED})`,
    changes: [
      `insert into ${table} values (2, 1, ${TOASTED}, null)`,
      `update ${table} set version = 2`,
      `update ${table} set body = reverse(body) where id = 1`,
      // Without the old row, a new key with an unchanged TOAST value would stop the source.
      `update ${table} set id = 3 ${identity === 'full' ? '' : ', body = upper(body)'} where id = 2`,
      `delete from ${table} where id = 1`,
    ],
    counts: { r: 1, c: 2, u: 3, d: 2, tombstone: 2 },
  };
}
