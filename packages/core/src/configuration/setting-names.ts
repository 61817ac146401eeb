import type { GivenSetting } from './given-setting.ts';
import { nearestName } from './nearest-name.ts';
import type { Settings } from './setting.ts';

/** Names of settings as we write them, by their letters alone. */
export type SettingNames = ReadonlyMap<string, string>;

/** Of a long name a second letter may be wrong. */
const LETTERS_PER_SLIP = 20;

export function settingNames(names: Iterable<string>): SettingNames {
  return new Map([...names].map((name) => [lettersOf(name), name]));
}

/** Letter case, separators and blanks do not matter: `Node.Id`, `node_id` and `nodeId` are node.id. */
export function ownSpelling(typed: string, names: SettingNames): string | undefined {
  return names.get(lettersOf(typed));
}

/** The name of a setting in this table, however it was typed; any other name without the blanks around. */
export function ownNameOf(typed: string, settings: Settings): string {
  return ownSpelling(typed, settingNames(Object.keys(settings))) ?? typed.trim();
}

export function lettersOf(name: string): string {
  return name.toLowerCase().replace(/[\s._-]/g, '');
}

/** Puts what was given under the names as we write them. A name that is none of ours stays as it was typed. */
export function withOwnSpelling(
  given: ReadonlyMap<string, GivenSetting>,
  names: SettingNames,
): Map<string, GivenSetting> {
  return new Map(
    [...given].map(([typed, setting]): [string, GivenSetting] => {
      const name = ownSpelling(typed, names);
      if (name !== undefined) return [name, setting];
      // A blank ends a name in a file: `node id=7` arrives as `node` with the value `id=7`.
      const [, rest, text = ''] = /^([^=:]+)[=:]\s*(.*)$/s.exec(setting.text) ?? [];
      const whole = rest === undefined ? undefined : ownSpelling(typed + rest, names);
      return whole === undefined ? [typed, setting] : [whole, { ...setting, text }];
    }),
  );
}

/** The name that was meant, where what was typed is only a slip away from it. */
export function slipOf(typed: string, names: SettingNames): string | undefined {
  const letters = lettersOf(typed);
  const same = names.get(letters); // most names are right
  if (same !== undefined) return same;
  const nearest = nearestName(letters, names.keys(), 1 + Math.floor(letters.length / LETTERS_PER_SLIP));
  return nearest === undefined ? undefined : names.get(nearest);
}
