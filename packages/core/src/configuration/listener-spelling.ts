import type { GivenSetting } from './given-setting.ts';
import { listenerKey, MECHANISMS, settingsOfListener } from './listener-settings.ts';
import { reasonWithoutEffect } from './reason-without-effect.ts';
import { lettersOf, type SettingNames, settingNames, slipOf } from './setting-names.ts';

/** Where a setting of a listener goes that is none of ours. */
export interface Remarks {
  readonly notes: string[];
  /** For one that may have been meant to protect. */
  readonly doubts: string[];
}

/**
 * Puts the settings of these listeners under the names as we write them, and leaves out other names that begin like them. A
 * variable does not show where the name of a listener ends, so only the letters count.
 */
export function withListenerSpelling(
  given: ReadonlyMap<string, GivenSetting>,
  listeners: ReadonlySet<string>,
  { notes, doubts }: Remarks,
): Map<string, GivenSetting> {
  const spelt = new Map<string, GivenSetting>();
  let names: SettingNames | undefined;
  for (const [typed, setting] of given) {
    if (!/^listener[._-]?name[._-]/i.test(typed)) {
      spelt.set(typed, setting);
      continue;
    }
    names ??= settingNames([...listeners].flatMap(keysOf));
    const key = names.get(lettersOf(typed));
    if (key !== undefined) {
      spelt.set(key, setting);
      continue;
    }
    const reason = tailsOf(typed).map(reasonWithoutEffect).find(Boolean);
    const meant = reason === undefined ? slipOf(typed, names) : undefined;
    if (meant !== undefined) doubts.push(`${setting.origin}: no such setting; did you mean ${meant}?`);
    else if (tailsOf(typed).some((tail) => Object.hasOwn(settingsOfListener, tail)))
      doubts.push(`${setting.origin}: no such listener or mechanism; the listeners are ${[...listeners].join(', ')}`);
    else notes.push(`${setting.origin}: ${reason ?? 'no such setting for one listener'}`);
  }
  return spelt;
}

function keysOf(listener: string): string[] {
  return Object.entries(settingsOfListener).flatMap(([name, { per }]) => [
    listenerKey(listener, name),
    ...(per === 'mechanism' ? MECHANISMS.map((mechanism) => listenerKey(`${listener}.${mechanism}`, name)) : []),
  ]);
}

/** All that may be the name of a setting behind that of a listener. */
function tailsOf(typed: string): string[] {
  const words = typed.toLowerCase().split('.').slice(3);
  return words.map((_, index) => words.slice(index).join('.'));
}
