import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { ConnectOptions } from '@moldau/client';

export interface RoundTrip {
  readonly protocol?: string;
  readonly value?: string;
  readonly files?: readonly string[];
  readonly error?: string;
  readonly message?: string;
}

/** Each way to load each package. */
export const builds = [
  ['import', 'moldau'],
  ['import', '@moldau/client'],
  ['require', 'moldau'],
  ['require', '@moldau/client'],
] as const;

let topics = 0;

/** Runs `loaded-code.mjs` of the project with one of the `builds`. */
export async function roundTrip(
  project: string,
  build: readonly string[],
  options: ConnectOptions,
): Promise<RoundTrip> {
  const words = ['loaded-code.mjs', ...build, JSON.stringify(options), `round-trip-${topics++}`];
  return JSON.parse((await promisify(execFile)(process.execPath, words, { cwd: project })).stdout);
}
