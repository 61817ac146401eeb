import { doubtAbout } from './doubtful-value.ts';
import type { GivenSetting } from './given-setting.ts';
import { listenerRow } from './listener-settings.ts';
import { nodeSettings } from './node-settings.ts';
import { parseValue } from './parse-setting.ts';
import { principalRemarks } from './principal-settings.ts';
import { reasonWithoutEffect } from './reason-without-effect.ts';
import type { Setting, Settings, SettingValue } from './setting.ts';
import { truncatedJaas } from './truncated-jaas.ts';
import { unknownSetting } from './unknown-setting.ts';

export interface ReadSettings {
  readonly values: Readonly<Record<string, SettingValue>>;
  /** One line for each setting that changes nothing, with the reason, and for each value that is seldom meant so. */
  readonly notes: readonly string[];
  /** One line for each value that is not allowed, for each slip, and for each unknown name on the command line. */
  readonly errors: readonly string[];
}

/**
 * Understands what was given by the rows of a table. A file may hold unknown names, a command line may not. `slips` says
 * of unknown names which setting was meant. What is wrong with one that `isIdle` is only noted.
 */
export function readSettings(
  settings: Settings,
  given: ReadonlyMap<string, GivenSetting>,
  slips: ReadonlyMap<string, string>,
  isIdle: (name: string) => boolean = () => false,
): ReadSettings {
  const values: Record<string, SettingValue> = {};
  const notes: string[] = [];
  const errors: string[] = [];
  const cut = [...given].find(([name, { text }]) => rowOf(settings, name)?.sensitive && isCutPem(text));
  // The other lines of a key have become names of settings: none of them may be shown.
  if (cut !== undefined)
    return { values, notes, errors: [`${cut[1].origin}: the PEM text breaks off; end each line but the last with \\`] };
  const truncated = truncatedJaas(new Map([...given].filter(([name]) => !isIdle(name))), settings !== nodeSettings);
  if (truncated !== undefined) return { values, notes, errors: [truncated] };
  for (const [name, { text, origin, lostBackslash }] of given) {
    const setting = rowOf(settings, name);
    const reason = reasonWithoutEffect(name);
    const faults = isIdle(name) ? notes : errors;
    if (reason !== undefined) notes.push(`${origin}: ${reason}`);
    if (setting === undefined) {
      const meant = slips.get(name);
      if (meant !== undefined) faults.push(`${origin}: no such setting; did you mean ${meant}?`);
      else if (reason === undefined)
        (origin.startsWith('--set') ? faults : notes).push(`${origin}: ${unknownSetting(settings, name, text)}`);
      continue;
    }
    const parsed = parseValue(origin, setting, text);
    if ('error' in parsed) faults.push(parsed.error);
    else values[name] = parsed.value;
    for (const remark of 'error' in parsed ? [] : principalRemarks(name, text))
      (remark.isFatal ? faults : notes).push(`${origin}: ${remark.text}`);
    const isText = setting.type === 'string' || setting.type === 'list';
    const doubt = isText ? doubtAbout(text, lostBackslash) : undefined;
    if (doubt !== undefined) notes.push(`${origin}: ${doubt}`);
  }
  return { values, notes, errors };
}

/** Whether only the command line is wrong, and no file or variable. */
export function blameCommandLine(errors: readonly string[]): boolean {
  return errors.every((line) => line.startsWith('--set '));
}

/** `name=value` as given to `--set`. */
export function readSets(sets: readonly string[], errors: string[]): Map<string, GivenSetting> {
  const given = new Map<string, GivenSetting>();
  for (const set of sets) {
    const equals = set.indexOf('=');
    const name = set.slice(0, equals).trim();
    if (equals > 0) given.set(name, { text: set.slice(equals + 1), origin: `--set ${name}` });
    else errors.push(`--set ${set.replace(/(password|key|config)\b.+/s, '$1 …')}: write it as name=value`);
  }
  return given;
}

function rowOf(settings: Settings, name: string): Setting | undefined {
  return Object.hasOwn(settings, name) ? settings[name] : settings === nodeSettings ? listenerRow(name) : undefined;
}

function isCutPem(text: string): boolean {
  return text.split('-----BEGIN').length > text.split('-----END').length;
}
