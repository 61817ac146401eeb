import type { MirrorChanges } from '@moldau/client';
import type { Arguments } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';
import { parsePatterns } from './parse-patterns.ts';

export const patterns = { type: 'array', string: true } as const;

/** The options of `moldau mirror alter` that edit a list without replacing it. */
export const listEditOptions = {
  'add-topics': { ...patterns, describe: 'Add patterns to the topics to copy' },
  'remove-topics': { ...patterns, describe: 'Remove patterns from the topics to copy' },
  'add-exclude': { ...patterns, describe: 'Add patterns to the topics to leave out' },
  'remove-exclude': { ...patterns, describe: 'Remove patterns from the topics to leave out' },
  'add-groups': { ...patterns, describe: 'Add patterns to the groups to copy' },
  'remove-groups': { ...patterns, describe: 'Remove patterns from the groups to copy' },
  'add-exclude-groups': { ...patterns, describe: 'Add patterns to the groups to leave out' },
  'remove-exclude-groups': { ...patterns, describe: 'Remove patterns from the groups to leave out' },
} as const;

export function listEdits(args: Partial<Arguments<typeof listEditOptions>>): Pick<MirrorChanges, 'add' | 'remove'> {
  const edits = (['add', 'remove'] as const).flatMap((verb) => {
    const lists = {
      topics: editedPatterns(`${verb}-topics`, args[`${verb}Topics`]),
      exclude: editedPatterns(`${verb}-exclude`, args[`${verb}Exclude`]),
      groups: editedPatterns(`${verb}-groups`, args[`${verb}Groups`]),
      excludeGroups: editedPatterns(`${verb}-exclude-groups`, args[`${verb}ExcludeGroups`]),
    };
    return Object.values(lists).some((list) => list.length > 0) ? [[verb, lists]] : [];
  });
  return Object.fromEntries(edits);
}

/** Rejects an option without a pattern, which usually comes from a shell variable that is not set. */
export function editedPatterns(option: string, values: readonly string[] | undefined): string[] {
  if (values?.length === 0 || values?.some((value) => parsePatterns([value]).length === 0))
    throw new CommandFailure('usage', `--${option} is empty; give it a name or a pattern`);
  return parsePatterns(values ?? []);
}
