// Compiles packages/records/native/crc32c.c where a C compiler for Linux on x64 is at hand (docs/internals/decisions/0016).
import { spawnSync } from 'node:child_process';
import { mkdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';

const root = dirname(import.meta.dirname);
const SOURCE = join(root, 'packages/records/native/crc32c.c');
/** From the root of the checkout, and of a package. */
export const CHECKSUM_ADDON = 'packages/records/dist/crc32c-linux-x64.node';
/** The entry of a manifest's `exports` by which the code loads it. */
export const CHECKSUM_EXPORT = './crc32c-linux-x64.node';
const FLAGS = '-O2 -Wall -Wextra -shared -fPIC -nostdlib -fno-stack-protector -msse4.2 -mpclmul -s'.split(' ');

/** For the checkout, unless it is newer than its source. */
export function compileChecksum(): void {
  const madeAt = statSync(join(root, CHECKSUM_ADDON), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (madeAt < statSync(SOURCE).mtimeMs) writeChecksum(root);
}

/** `home`: the root of the checkout or of a package. Returns false if it cannot be compiled; a slower routine is then used. */
export function writeChecksum(home: string, compiler: string = process.env.CC || 'cc'): boolean {
  if (process.platform !== 'linux' || process.arch !== 'x64') return false;
  const addon = join(home, CHECKSUM_ADDON);
  const fresh = `${addon}.${process.pid}`;
  mkdirSync(dirname(addon), { recursive: true });
  const { status } = spawnSync(compiler, [...FLAGS, '-o', fresh, SOURCE], { stdio: ['ignore', 'ignore', 'inherit'] });
  if (status === 0) renameSync(fresh, addon);
  else rmSync(fresh, { force: true });
  return status === 0;
}
