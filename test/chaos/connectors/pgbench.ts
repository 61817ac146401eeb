import { addAbortListener } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Postgres } from '../../kit/postgres/postgres.ts';
import { BackgroundProgram } from '../../kit/programs/background-program.ts';
import { runProgram } from '../../kit/run-program.ts';
import type { Pipeline } from './pipeline.ts';
import type { Table } from './row-versions.ts';

/** The tables of pgbench's scale factor 1, which has 100,000 accounts, with only the first `accounts`. */
export function pgbenchTables(accounts: number): Table[] {
  return [
    { name: 'pgbench_history', key: 'hid', rows: 0, isInsertOnly: true },
    { name: 'pgbench_accounts', key: 'aid', rows: accounts },
    { name: 'pgbench_tellers', key: 'tid', rows: 10 },
    { name: 'pgbench_branches', key: 'bid', rows: 1 },
  ];
}

/** The target's history has no primary key, so a repeated write stays visible as a second row. */
export async function createPgbenchTables(source: Postgres, target: Postgres, tables: readonly Table[]): Promise<void> {
  await runProgram(source.programPath('pgbench'), ['--initialize', '--init-steps=tGp', source.url]);
  await runProgram(target.programPath('pgbench'), ['--initialize', '--init-steps=tp', target.url]);
  await target.query('alter table pgbench_history add hid int');
  await source.query(`alter table pgbench_history add hid serial primary key;
    create function raise_version() returns trigger language plpgsql
    as 'begin new.version = old.version + 1; return new; end'`);
  for (const { name, key, rows } of tables) {
    await target.query(`alter table ${name} add version int`);
    await source.query(`delete from ${name} where ${key} > ${rows}; alter table ${name} add version int default 1;
      create trigger versions before update on ${name} for each row execute function raise_version()`);
  }
}

/** Runs `pgbench -n`, again after each crash of the database. Returns a function that stops it. */
export function runPgbench(pipeline: Pipeline, perSecond: number, ...options: string[]): () => Promise<void> {
  const { database, cluster } = pipeline;
  const words = ['-n', '--client=3', `--rate=${perSecond}`, '--time=3600', ...options, database.url];
  const stop = pipeline.repeat(async (signal) => {
    const pgbench = new BackgroundProgram(
      database.programPath('pgbench'),
      words,
      join(cluster.directory, 'pgbench.log'),
    );
    using _ = addAbortListener(signal, () => void pgbench.stop());
    await pgbench.exitCode;
    await sleep(200);
  });
  return async () => {
    await stop();
    const hasEnded = "count(*) = 0 from pg_stat_activity where application_name = 'pgbench'";
    await pipeline.until('the last transactions of pgbench have ended', () => pipeline.holds(hasEnded));
  };
}

/** Waits until the target's table equals the source's. */
export async function untilEqual(pipeline: Pipeline, target: Postgres, table: Pick<Table, 'name'>): Promise<void> {
  const expected = await digestOf(pipeline.database, table);
  await pipeline.until(`the copy of ${table.name} has ${expected}`, async () => {
    const actual = await digestOf(target, table);
    if (actual !== expected) throw new Error(`it has ${actual}`);
    return true;
  });
}

/** The number of rows and a hash of all their columns. */
async function digestOf(database: Postgres, { name }: Pick<Table, 'name'>): Promise<string> {
  return String(
    await database.query(
      `select count(*) || ' rows with hash ' || coalesce(sum(hashtextextended(t::text, 0)), 0) from ${name} t`,
    ),
  );
}
