import type { GivenSetting } from './given-setting.ts';
import { listenerKey, MECHANISMS, settingsOfListener } from './listener-settings.ts';
import { reasonWithoutEffect } from './reason-without-effect.ts';
import { lettersOf, type SettingNames, settingNames, typoOf } from './setting-names.ts';

/** Collects the messages about unknown per-listener settings. */
export interface Remarks {
  readonly notes: string[];
  /** Messages about settings that may have been intended to secure a listener. */
  readonly doubts: string[];
}

/**
 * Converts per-listener settings to their canonical names, and drops unknown ones. An environment variable does not
 * show where the listener name ends, so names are compared without their separators.
 */
export function withListenerSpelling(
  given: ReadonlyMap<string, GivenSetting>,
  listeners: ReadonlySet<string>,
  { notes, doubts }: Remarks,
): Map<string, GivenSetting> {
  const canonical = new Map<string, GivenSetting>();
  let names: SettingNames | undefined;
  for (const [typed, setting] of given) {
    if (!/^listener[._-]?name[._-]/i.test(typed)) {
      canonical.set(typed, setting);
      continue;
    }
    names ??= settingNames([...listeners].flatMap(keysOf));
    const key = names.get(lettersOf(typed));
    if (key !== undefined) {
      canonical.set(key, setting);
      continue;
    }
    const reason = suffixesOf(typed).map(reasonWithoutEffect).find(Boolean);
    const intended = reason === undefined ? typoOf(typed, names) : undefined;
    if (intended !== undefined) doubts.push(`${setting.origin}: no such setting; did you mean ${intended}?`);
    else if (suffixesOf(typed).some((suffix) => Object.hasOwn(settingsOfListener, suffix)))
      doubts.push(`${setting.origin}: no such listener or mechanism; the listeners are ${[...listeners].join(', ')}`);
    else notes.push(`${setting.origin}: ${reason ?? 'no such setting for one listener'}`);
  }
  return canonical;
}

function keysOf(listener: string): string[] {
  return Object.entries(settingsOfListener).flatMap(([name, { per }]) => [
    listenerKey(listener, name),
    ...(per === 'mechanism' ? MECHANISMS.map((mechanism) => listenerKey(`${listener}.${mechanism}`, name)) : []),
  ]);
}

/** Returns every suffix that could be the setting name after the listener name. */
function suffixesOf(typed: string): string[] {
  const words = typed.toLowerCase().split('.').slice(3);
  return words.map((_, index) => words.slice(index).join('.'));
}
