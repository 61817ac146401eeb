// An application's schema and its writes. Each trigger and foreign key would make a copy differ if it applied there too.
import type { CopiedTable } from './connector-processes.ts';

export const SHOP_TABLES: readonly CopiedTable[] = [
  { name: 'customers', key: 'id' },
  { name: 'documents', key: 'id' },
  { name: 'events', key: ['id', 'region'] },
];

/** Each customer has a document, and every tenth of them is large. */
export function shopSchema(customers: number): string {
  return `create type state as enum ('draft', 'sent', 'paid');
    create function large_text() returns text language sql as 'select string_agg(md5(random()::text), '''') from generate_series(1, 300)';
    create table customers (id int generated always as identity primary key, email text not null unique,
      events int not null default 0, touched timestamptz);
    create table documents (id int primary key, number bigint generated always as identity,
      customer int references customers on delete cascade, state state not null default 'draft', body text, details jsonb not null default '{}',
      length int generated always as (length(body)) stored, touched timestamptz);
    create index on documents (customer);
    create table events (id bigint generated always as identity, region int, customer int references customers on delete set null,
      state state, touched timestamptz, primary key (id, region)) partition by list (region);
    create index on events (customer);
    create table events_east partition of events for values in (0);
    create table events_west partition of events default;
    create function touch() returns trigger language plpgsql as 'begin new.touched = clock_timestamp(); return new; end';
    create function count_event() returns trigger language plpgsql
      as 'begin update customers set events = events + 1 where id = new.customer; return null; end';
    create trigger touch before insert or update on customers for each row execute function touch();
    create trigger touch before insert or update on documents for each row execute function touch();
    create trigger touch before insert or update on events_west for each row execute function touch();
    create trigger counted after insert on events for each row execute function count_event();
    insert into customers (email) select id || '@example.com' from generate_series(1, ${customers}) id;
    insert into documents (id, customer, body, details) select id, id, body, to_jsonb(body)
      from (select id, case id % 10 when 0 then large_text() else 'short' end body from customers) texts;
    insert into events (region, customer, state) select id % 2, id, 'draft' from customers`;
}

/** A script for pgbench. Its transactions lock their customer first, so they never deadlock. The first customer is left out. */
export function shopWrites(customers: number): string {
  return `\\set id random(2, ${customers})
    \\set large random(1, ${Math.floor(customers / 10)}) * 10
    \\set kind random(1, 20)
    begin;
    select from customers where id = :large for update;
    update documents set state = (enum_range(null::state))[:kind % 3 + 1] where id = :large;
    \\if :kind = 1
      update documents set body = large_text() where id = :large;
    \\endif
    commit;
    begin;
    select from customers where id = :id for update;
    insert into events (region, customer, state) select :kind % 2, id, 'sent' from customers where id = :id;
    \\if :kind = 2
      update events set region = 1 - region where customer = :id;
    \\elif :kind = 3
      delete from customers where id = :id;
      with added as (insert into customers (id, email) overriding system value values (:id, :id || '@example.com') returning id)
        insert into documents (id, customer, body) select id, id, large_text() from added;
    \\endif
    commit;`;
}

/** It writes captured tables before and after its pause. */
export function longTransaction(seconds: number): string {
  const write = "insert into events (region, customer, state) values (1, 1, 'paid');";
  return `${write} select pg_sleep(${seconds}); ${write}`;
}
