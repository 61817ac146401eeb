import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { cachedFolder, install } from './installation.ts';
import { Skipped } from './skipped.ts';

const HELM = 'kubernetes-helm=4.2.0';

export function isInstalled(program: string): boolean {
  return spawnSync(program, ['--help']).error === undefined;
}

/** Installs programs from conda-forge, each as `name=version`, and returns their folder. */
export function condaPrograms(...packages: string[]): Promise<string> {
  return condaProgramsIn('.', packages);
}

/** Like {@link condaPrograms}, below a folder that is absolute or relative to the user's cache. */
export async function condaProgramsIn(parent: string, packages: readonly string[]): Promise<string> {
  const folder = await cachedFolder(join(parent, packages.join('-').replaceAll('=', '-')), async (fresh, final) => {
    if (!isInstalled('micromamba')) throw new Skipped(`micromamba is missing, which installs ${packages.join(', ')}`);
    rmSync(fresh, { recursive: true }); // micromamba rejects a folder that it has not created
    const prefix = ['--prefix', fresh, '--relocate-prefix', final]; // programs contain the paths of their data files
    await install('micromamba', ['create', '--yes', '--quiet', ...prefix, '-c', 'conda-forge', ...packages]);
  });
  return join(folder, 'bin');
}

/** Returns the path of the tested Helm, or else that of the machine. Throws Skipped if there is neither. */
export async function helmProgram(): Promise<string> {
  try {
    return join(await condaPrograms(HELM), 'helm');
  } catch (error) {
    if (error instanceof Skipped && isInstalled('helm')) return 'helm';
    throw error;
  }
}
