import { byteSizeOf } from '../text/byte-size.ts';
import { durationOf } from '../text/duration.ts';
import type { Setting } from './setting.ts';
import { HOUR, MINUTE, SECOND } from './setting.ts';

const units: Readonly<Record<string, number>> = { ms: 1, seconds: SECOND, minutes: MINUTE, hours: HOUR };

/**
 * Explains why a value such as `7d` or `1GB` is invalid, and gives the equivalent number. The unit is the suffix of the
 * name.
 */
export function explainAmount(name: string, setting: Setting, text: string): string {
  const unit = setting.unit ?? /(ms|seconds|minutes|hours|bytes)$/i.exec(name)?.[0].toLowerCase();
  if (unit === undefined) return 'not a whole number';
  const amount = unit === 'bytes' ? byteSizeOf(text) : (durationOf(text) ?? Number.NaN) / units[unit]!;
  const conversion = /[a-z]/i.test(text) && Number.isSafeInteger(amount) ? `; ${text} is ${amount}` : '';
  return `not a whole number of ${unit}${conversion}`;
}
