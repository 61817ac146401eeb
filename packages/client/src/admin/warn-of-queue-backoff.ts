import { groupOwnSettings, MoldauError } from '@moldau/core';
import type { ConfigChange, ConfigDescription } from './cluster-contract.ts';

const FIRST = 'share.retry.backoff.ms';
const MAX = 'share.retry.backoff.max.ms';

/**
 * Warns if a change has left the longest retry delay of a group below its first. The brokers then always apply the first.
 * `describe` is called only for a value that the change does not give.
 */
export async function warnOfQueueBackoff(
  warn: ((message: string) => void) | undefined,
  group: string,
  { set = {}, remove = [] }: ConfigChange,
  describe: () => Promise<readonly ConfigDescription[]>,
): Promise<void> {
  const changed = (name: string) => (remove.includes(name) ? groupOwnSettings[name]!.default : set[name]);
  const given = [FIRST, MAX].map(changed);
  if (warn === undefined || given.every((value) => value === undefined)) return;
  const [stored] = given.includes(undefined) ? await describe().catch(withoutDescription) : [];
  const [firstMs = 0, maxMs = 0] = [FIRST, MAX].map((name, index) =>
    Number(given[index] ?? stored?.entries.find((entry) => entry.name === name)?.value),
  );
  if (!(maxMs < firstMs)) return;
  const cause = `the longest delay of queue ${group}, ${MAX}=${maxMs}, is below its first, ${FIRST}=${firstMs}`;
  warn(`${cause}, so the delay stays at ${firstMs} ms; raise the longest, with backoff.maxMs or --max-backoff`);
}

/** The change has succeeded, also for a user who may not describe the group. */
function withoutDescription(error: unknown): [] {
  if (error instanceof MoldauError) return [];
  throw error;
}
