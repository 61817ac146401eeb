import type { Cluster } from '@moldau/client';
import type { Ledger } from './ledger.ts';
import { readAll } from './read-all.ts';

const SHOWN = 3;

/** Reads the ledger's topic and throws unless every acknowledged record is there, once and in order. */
export async function verify(client: Cluster, ledger: Ledger): Promise<void> {
  const { lost, wrong } = ledger.check(await readAll(client, ledger.topic));
  const problems = [...wrong.slice(0, SHOWN)];
  if (wrong.length > SHOWN) problems.push(`${wrong.length - SHOWN} more like these`);
  if (lost.length > 0)
    problems.unshift(
      `lost ${lost.length} of ${ledger.acknowledged} acknowledged records, such as ${lost.slice(0, SHOWN)}`,
    );
  if (problems.length > 0) throw new Error(problems.join('; '));
}
