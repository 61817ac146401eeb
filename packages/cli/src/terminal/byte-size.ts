import { CommandFailure } from '../command-failure.ts';
import { rejectThousandsSeparator } from './parse-number.ts';

export { formatByteSize } from '@moldau/operations';

const UNITS: Readonly<Record<string, number>> = { '': 1, k: 1e3, m: 1e6, g: 1e9, t: 1e12 };
const BINARY_UNITS: Readonly<Record<string, number>> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30, t: 2 ** 40 };

/** Parses `20MB`, `20MiB`, `1.5G` or a bare number to bytes. */
export function parseByteSize(option: string, text: string): number {
  rejectThousandsSeparator(`--${option} ${text}`, text);
  const [, number, unit = '', binary] = /^(\d+(?:\.\d+)?)(?:([kmgt]?)(i)?b?)$/i.exec(text) ?? [];
  const factor = (binary === undefined ? UNITS : BINARY_UNITS)[unit.toLowerCase()];
  if (number === undefined || factor === undefined)
    throw new CommandFailure(
      'usage',
      `--${option} ${text}: expected a size such as 20MB or 20MiB, or a number of bytes`,
    );
  return Math.round(Number(number) * factor);
}
