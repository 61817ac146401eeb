import { byteSizeOf } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import { rejectThousandsSeparator } from './parse-number.ts';

export { formatByteSize } from '@moldau/operations';

/** Parses the value of a size option into bytes. Throws a CommandFailure if it is invalid. */
export function parseByteSize(option: string, text: string): number {
  rejectThousandsSeparator(`--${option} ${text}`, text.replace(/\/s$/i, ''));
  const bytes = byteSizeOf(text);
  if (bytes === undefined)
    throw new CommandFailure(
      'usage',
      `--${option} ${text}: expected a size such as 20MB or 20MiB, or a number of bytes`,
    );
  return bytes;
}
