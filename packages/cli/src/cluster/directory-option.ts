import { existsSync } from 'node:fs';
import { CommandFailure } from '../command-failure.ts';

/** Where a local cluster lives: the same for `up`, `down` and `node`. */
export const directoryOption = {
  dir: { type: 'string', default: 'data', describe: 'The directory of the local cluster' },
} as const;

/** Refuses a new directory whose name only a shell or another system would understand. */
export async function questionDirectory(path: string): Promise<void> {
  const hasSigns = /["'#~$%\\\p{Cc}\ufffd]/u.test(path); // most names have none, and the rest need not be loaded
  if (!hasSigns || existsSync(path)) return;
  const { doubtAboutDirectory } = await import('@moldau/core');
  const doubt = doubtAboutDirectory(path);
  if (doubt !== undefined) throw new CommandFailure('refused', `--dir ${path}: ${doubt}`);
}
