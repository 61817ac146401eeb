import type { GivenSetting } from './given-setting.ts';
import { nearestName } from './nearest-name.ts';
import type { Settings } from './setting.ts';

/** Canonical setting names, keyed by their letters without separators. */
export type SettingNames = ReadonlyMap<string, string>;

/** A name counts as a typo if it is within one edit of a setting, plus one more edit per this many letters. */
const LETTERS_PER_TYPO = 20;

export function settingNames(names: Iterable<string>): SettingNames {
  return new Map([...names].map((name) => [lettersOf(name), name]));
}

/** Ignores letter case, separators and spaces: `Node.Id`, `node_id` and `nodeId` are all node.id. */
export function canonicalSpelling(typed: string, names: SettingNames): string | undefined {
  return names.get(lettersOf(typed));
}

/** Returns the canonical name of a setting in this table. An unknown name is only trimmed. */
export function ownNameOf(typed: string, settings: Settings): string {
  return canonicalSpelling(typed, settingNames(Object.keys(settings))) ?? typed.trim();
}

export function lettersOf(name: string): string {
  return name.toLowerCase().replace(/[\s._-]/g, '');
}

/** Converts the given names to their canonical spelling. Unknown names stay as typed. */
export function withCanonicalSpelling(
  given: ReadonlyMap<string, GivenSetting>,
  names: SettingNames,
): Map<string, GivenSetting> {
  return new Map(
    [...given].map(([typed, setting]): [string, GivenSetting] => {
      const name = canonicalSpelling(typed, names);
      if (name !== undefined) return [name, setting];
      // In a file, a space ends the name: `node id=7` arrives as `node` with the value `id=7`.
      const [, rest, text = ''] = /^([^=:]+)[=:]\s*(.*)$/s.exec(setting.text) ?? [];
      const whole = rest === undefined ? undefined : canonicalSpelling(typed + rest, names);
      return whole === undefined ? [typed, setting] : [whole, { ...setting, text }];
    }),
  );
}

/** Returns the intended name if `typed` is that name or a typo of it. */
export function typoOf(typed: string, names: SettingNames): string | undefined {
  const letters = lettersOf(typed);
  const same = names.get(letters); // Most names are correct.
  if (same !== undefined) return same;
  const nearest = nearestName(letters, names.keys(), 1 + Math.floor(letters.length / LETTERS_PER_TYPO));
  return nearest === undefined ? undefined : names.get(nearest);
}
