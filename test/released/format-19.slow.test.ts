// A sink, a table and a copy continue from the positions that write-format-19.ts has left, and check the log with them.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { openTable } from '@moldau/processing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { compactUntil, rowsIn } from '../kit/clusters/losing-cluster.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { hasPostgres, Postgres } from '../kit/postgres/postgres.ts';
import { clockFrom, HALF_HOUR, NODE_SETTINGS, WRITTEN_AT } from './format-14-application.ts';
import { copyPrices, prices, storePrices, TARGET_SETTINGS } from './format-19-readers.ts';

const ARCHIVE = join(import.meta.dirname, 'format-19.tar.gz');

test.runIf(await hasPostgres()).for([
  ['continue', false],
  ['notice a missed tombstone', true],
] as const)('the readers of format 19 %s', async ([, isMissed]) => {
  // On the real date, the age of the positions would decide.
  const clock = vi.spyOn(Date, 'now').mockImplementation(clockFrom(WRITTEN_AT + HALF_HOUR));
  onTestFinished(() => clock.mockRestore());
  await using postgres = await Postgres.start();
  await using nodes = await NodeCluster.create({ ...NODE_SETTINGS, 'log.cleaner.backoff.ms': 50 }, [1]);
  await using target = await NodeCluster.create(TARGET_SETTINGS, [1]);
  execFileSync('tar', ['-xzmf', ARCHIVE, '-C', nodes.directory]);
  execFileSync('tar', ['-xzmf', ARCHIVE, '-C', target.directory, '--strip-components=1', 'target']);
  const dump = join(nodes.directory, 'database.sql');
  execFileSync(postgres.programPath('psql'), ['-X', '-v', 'ON_ERROR_STOP=1', '-f', dump, postgres.url]);
  await Promise.all([nodes.startReady([1]), target.startReady([1])]);
  const client = await nodes.client([1]);
  await client.producer().send({ topic: prices, key: 'rum', value: null });
  if (isMissed) await compactUntil(client, 'prices', 'rum', 0, 0);

  const rows = await rowsIn(client, 'prices');
  const onProgress = vi.fn();
  await using table = await openTable(client, prices, { stateDir: join(nodes.directory, 'state'), onProgress });
  expect(Object.fromEntries(table.entries())).toEqual(rows);
  expect((await copyPrices(nodes, target)).code).toBe(isMissed ? 1 : 0);
  if (isMissed) return await expect(storePrices(client, postgres)).rejects.toThrow('may have missed deletes');
  await storePrices(client, postgres);
  expect(onProgress).toHaveBeenLastCalledWith({ restored: 1, total: 1 });
  expect(Object.fromEntries(await postgres.query('TABLE prices'))).toEqual(rows);
  expect(await rowsIn(await target.client([1]), 'prices')).toEqual(rows);
});
