import { CommandFailure } from '../command-failure.ts';

/**
 * Rejects a number such as `1.000`, which is a thousand in much of the world but 1 to JavaScript. The message of the
 * CommandFailure begins with `given`.
 */
export function rejectThousandsSeparator(given: string, text: string): void {
  if (/^\+?[1-9]\d{0,2}\.\d{3}$/.test(text.trim()))
    throw new CommandFailure('usage', `${given}: the dot may be a thousands separator; write digits only`);
}

/** The value of an integer option. Throws a CommandFailure. */
export function parseWholeNumber(option: string, text: string, max = Number.MAX_SAFE_INTEGER): number {
  rejectThousandsSeparator(`--${option} ${text}`, text);
  if (/\.\d+e\+/i.test(text))
    throw new CommandFailure('usage', `--${option} ${text}: a spreadsheet may have rounded this; write digits only`);
  // An unset shell variable leaves an empty word, which is not 0.
  const value = text.trim() === '' ? Number.NaN : Number(text);
  if (!Number.isSafeInteger(value) || value < 0)
    throw new CommandFailure('usage', `--${option}: expected a non-negative integer`);
  if (value > max) throw new CommandFailure('usage', `--${option} ${value}: the maximum is ${max}`);
  return value;
}
