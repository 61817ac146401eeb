import type { Cluster } from '@moldau/client';
import type { Ledger, LedgerRecord } from './ledger.ts';
import { readThrough } from './read-all.ts';

const SHOWN = 3;
const NUMBER_BYTES = 16;

/** Reads the ledger's topic and throws unless every acknowledged record is there, once and in order. */
export async function verify(client: Cluster, ledger: Ledger): Promise<void> {
  const records: LedgerRecord[] = [];
  await readThrough(client, ledger.topic, ({ partition, offset, value }) => {
    records.push({ partition, offset, value: value?.toString('latin1', 0, NUMBER_BYTES) });
  });
  const { lost, wrong } = ledger.check(records);
  const problems = [...wrong.slice(0, SHOWN)];
  if (wrong.length > SHOWN) problems.push(`${wrong.length - SHOWN} more like these`);
  if (lost.length > 0)
    problems.unshift(
      `lost ${lost.length} of ${ledger.acknowledged} acknowledged records, such as ${lost.slice(0, SHOWN)}`,
    );
  if (problems.length > 0) throw new Error(problems.join('; '));
}
