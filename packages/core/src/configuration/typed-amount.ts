import type { Setting } from './setting.ts';
import { DAY, HOUR, MINUTE, SECOND } from './setting.ts';

const times: Readonly<Record<string, number>> = { ms: 1, s: SECOND, m: MINUTE, h: HOUR, d: DAY, w: 7 * DAY };
const units: Readonly<Record<string, number>> = { ms: 1, seconds: SECOND, minutes: MINUTE, hours: HOUR };
const sizes = ['', 'k', 'm', 'g', 't'];

/**
 * Explains why a value such as `7d` or `1GB` is invalid, and gives the equivalent number. The unit is the suffix of the
 * name.
 */
export function explainAmount(name: string, setting: Setting, text: string): string {
  const unit = setting.unit ?? /(ms|seconds|minutes|hours|bytes)$/i.exec(name)?.[0].toLowerCase();
  if (unit === undefined) return 'not a whole number';
  const amount = unit === 'bytes' ? bytesOf(text) : (millisecondsOf(text) ?? Number.NaN) / units[unit]!;
  const conversion = Number.isSafeInteger(amount) ? `; ${text} is ${amount}` : '';
  return `not a whole number of ${unit}${conversion}`;
}

function millisecondsOf(text: string): number | undefined {
  const [, number, word = ''] = /^([\d.]+)\s*(ms|s|sec\w*|m|min\w*|h|hours?|d|days?|w|weeks?)$/i.exec(text) ?? [];
  const factor = times[word.toLowerCase()] ?? times[word.charAt(0).toLowerCase()];
  return factor === undefined ? undefined : Number(number) * factor;
}

function bytesOf(text: string): number | undefined {
  const [, number, size = '', binary] = /^([\d.]+)\s*([kmgt]?)(i?)b?$/i.exec(text) ?? [];
  return Number(number) * (binary ? 1024 : 1000) ** sizes.indexOf(size.toLowerCase());
}
