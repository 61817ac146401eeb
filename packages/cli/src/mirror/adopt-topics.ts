import type { Admin, MirrorChanges, MirrorPlan } from '@moldau/client';
import { MoldauError, NameFilter, PatternSyntaxError } from '@moldau/core';
import { type AdoptionPlan, type OffsetRange, type UncopiedOffsets, uncopiedOffsets } from '@moldau/operations';
import { CommandFailure } from '../command-failure.ts';
import { confirm } from '../terminal/confirm.ts';
import { printNotice } from '../terminal/print.ts';

const PARTITIONS_SHOWN = 5;

/** Shows what an adoption deletes, and throws unless the user agrees. */
export async function confirmAdoption(adoption: AdoptionPlan, isConfirmed: boolean): Promise<void> {
  if (adoption.obstacle !== undefined) throw new CommandFailure('rejected', adoption.obstacle);
  for (const warning of adoption.warnings) printNotice(`warning: ${warning}`);
  const records = deletedRecords(adoption.records);
  const what = deletions(adoption).join('; ');
  if (isConfirmed && records !== undefined) printNotice(`warning: ${records}`);
  if (what === '' || isConfirmed) return;
  if (!process.stdin.isTTY) throw new CommandFailure('rejected', `${what}; add --yes to agree`);
  await confirm(what);
}

/** Shows what an adoption would delete, and throws if it would be rejected. */
export function previewAdoption(adoption: AdoptionPlan): void {
  for (const warning of [...adoption.warnings, ...deletions(adoption)]) printNotice(`warning: ${warning}`);
  if (adoption.obstacle !== undefined) throw new CommandFailure('rejected', adoption.obstacle);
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

/** Throws the error of `mirror create --adopt`. If the mirror exists, it names what an earlier attempt may have left. */
export async function explainRepeat(
  admin: Admin,
  name: string,
  changes: MirrorChanges,
  error: unknown,
): Promise<never> {
  // A broker rejects a name that is taken like any other invalid request, and the controller as a duplicate.
  const mayExist = error instanceof MoldauError && ['INVALID_REQUEST', 'DUPLICATE_RESOURCE'].includes(error.error);
  if (!mayExist) throw error;
  const unfinished = await unfinishedAdoption(admin, name, changes).catch((failure: unknown) => {
    throw failure instanceof MoldauError || failure instanceof PatternSyntaxError ? error : failure;
  });
  if (unfinished.length === 0) throw error;
  throw new CommandFailure('rejected', [
    `mirror '${name}' exists already`,
    ...unfinished.map(({ message }) => message),
  ]);
}

function deletions({ groups, records }: AdoptionPlan): string[] {
  const offsets = `--adopt deletes the offsets that these groups have for the adopted topics: ${[...groups.keys()].join(', ')}`;
  return [deletedRecords(records) ?? [], groups.size === 0 ? [] : offsets].flat();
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
