import { existsSync } from 'node:fs';
import { CommandFailure } from '../command-failure.ts';

/** The `--dir` option of the commands that manage a local cluster. */
export const directoryOption = {
  dir: { type: 'string', default: 'data', describe: 'The directory of the local cluster' },
} as const;

/** Rejects a new directory whose name looks like a list, unexpanded shell syntax or a path of another operating system. */
export async function checkDirectoryName(path: string): Promise<void> {
  const hasSigns = /[^\w./-]/.test(path); // for most names, this avoids loading @moldau/core
  if (!hasSigns || existsSync(path)) return;
  const { doubtAboutDirectory } = await import('@moldau/core');
  const doubt = doubtAboutDirectory(path, existsSync);
  if (doubt !== undefined) throw new CommandFailure('rejected', `--dir ${path}: ${doubt}`);
}
