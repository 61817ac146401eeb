import { readFileSync } from 'node:fs';
import { decodeText } from '@moldau/core';
import { CommandFailure } from './command-failure.ts';

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  EISDIR: 'it is a directory',
  EACCES: 'permission denied',
};

/** Reads a text file, or stdin for `-`, and detects its encoding. Throws a CommandFailure. */
export function readTextFile(path: string): string {
  try {
    return decodeText(readFileSync(path === '-' ? 0 : path)).text;
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    throw new CommandFailure('rejected', `cannot read ${path}: ${reasons[code] ?? message}`);
  }
}
