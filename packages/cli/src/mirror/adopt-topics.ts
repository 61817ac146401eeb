import type { Admin, MirrorChanges, MirrorPlan } from '@moldau/client';
import { MoldauError, NameFilter } from '@moldau/core';
import {
  type AdoptionPlan,
  type OffsetRange,
  planAdoption,
  recordsBelowSource,
  type UncopiedOffsets,
  uncopiedOffsets,
} from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { confirm } from '../terminal/confirm.ts';
import { printNotice } from '../terminal/print.ts';

const PARTITIONS_SHOWN = 5;

/** Shows what an adoption deletes, and throws unless the user agrees. */
export async function confirmAdoption(adoption: AdoptionPlan, isConfirmed: boolean): Promise<void> {
  if (adoption.obstacle !== undefined) throw new CommandFailure('rejected', adoption.obstacle);
  const names = [...adoption.groups.keys()];
  const groups = `--adopt deletes the offsets that these groups have for the adopted topics: ${names.join(', ')}`;
  const records = deletedRecords(adoption.records);
  const what = [records ?? [], names.length === 0 ? [] : groups].flat().join('; ');
  if (isConfirmed && records !== undefined) printNotice(`warning: ${records}`);
  if (what === '' || isConfirmed) return;
  if (!process.stdin.isTTY) throw new CommandFailure('rejected', `${what}; add --yes to agree`);
  await confirm(what);
}

/** What `--dry-run` says about an adoption: what would stop it, and the records that it would delete. */
export async function adoptionWarnings(admin: Admin, plan: MirrorPlan): Promise<string[]> {
  const obstacle = await planAdoption(admin, plan).then(
    (adoption) => adoption.obstacle,
    (error) => {
      if (error instanceof MoldauError && error.error.endsWith('AUTHORIZATION_FAILED')) return error.message;
      throw error;
    },
  );
  return [obstacle ?? [], deletedRecords(await recordsBelowSource(admin, plan)) ?? []].flat();
}

/** Names the groups that an earlier adoption may have missed, in the topics that the command selects, or else in all. */
export function unfinishedAdoption(admin: Admin, name: string, changes: MirrorChanges): Promise<UncopiedOffsets[]> {
  const patterns = [changes.topics, changes.add?.topics, changes.remove?.exclude].flatMap((list) => list ?? []);
  const filter = new NameFilter(patterns);
  return uncopiedOffsets(admin, name, (sourceName) => patterns.length === 0 || filter.accepts(sourceName));
}

/**
 * Whether the offsets make the command fail. They do if it adopts nothing new, as when it is repeated, and they keep the
 * source's offsets from being copied.
 */
export function failsAdoption({ group, isSuspect }: UncopiedOffsets, { topics, groups }: MirrorPlan): boolean {
  const isRepeat = topics.every(({ action }) => action !== 'adopt' && action !== 'create');
  return isRepeat && isSuspect && (group === undefined || groups.includes(group));
}

/** Names the records that an adoption deletes, if any. */
function deletedRecords(records: readonly OffsetRange[]): string | undefined {
  const ranges = records.map(
    ({ topic, partition, from, upTo }) => `${topic}-${partition} offsets ${from} to ${upTo - 1}`,
  );
  if (ranges.length === 0) return undefined;
  const more =
    ranges.length > PARTITIONS_SHOWN ? ` and those of ${ranges.length - PARTITIONS_SHOWN} more partitions` : '';
  return `--adopt deletes the records that the source does not have below its log start: ${ranges.slice(0, PARTITIONS_SHOWN).join(', ')}${more}`;
}
