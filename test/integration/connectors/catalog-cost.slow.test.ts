import { expect, test, vi } from 'vitest';
import { readTables } from '../../../packages/connectors/src/postgres/source/io/catalog.ts';
import { Connection } from '../../../packages/connectors/src/postgres/source/io/connection.ts';
import type { Settings } from '../../../packages/connectors/src/postgres/source/options.ts';
import { hasPostgres, Postgres } from '../../kit/postgres/postgres.ts';

interface Plan {
  readonly 'Actual Rows': number;
  readonly 'Actual Loops': number;
  readonly 'Rows Removed by Filter'?: number;
  readonly Plans?: readonly Plan[];
}

function rowsRead(plan: Plan): number {
  const own = (plan['Actual Rows'] + (plan['Rows Removed by Filter'] ?? 0)) * plan['Actual Loops'];
  return (plan.Plans ?? []).reduce((sum, inner) => sum + rowsRead(inner), own);
}

test.skipIf(!(await hasPostgres()))(
  'the check of a table reads no more rows if the source has more tables',
  async () => {
    await using postgres = await Postgres.start({ settings: { fsync: 'off' } });
    const db = await Connection.open(postgres.url, undefined, false);
    const select = vi.spyOn(db, 'select');
    const tables: Record<string, string> = {};
    const costs: number[] = [];
    for (const count of [50, 400]) {
      const names = Array.from({ length: count }, (_, index) => `t${count}_${index}`);
      await postgres.query(`${names.map((name) => `CREATE TABLE ${name} (id int PRIMARY KEY);`).join('')} ANALYZE`);
      for (const name of names) tables[name] = 'orders';
      const { length } = await readTables(db, { tables, publication: 'none' } as unknown as Settings);
      const [explained] = await db.run(`EXPLAIN (ANALYZE, TIMING off, FORMAT json) ${select.mock.lastCall![0]}`);
      costs.push(rowsRead(JSON.parse(explained![0]!)[0].Plan) / length);
    }
    db.close();
    expect(costs[1]).toBeLessThan(1.2 * costs[0]!);
  },
);
