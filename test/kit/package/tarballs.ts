import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

export const root = join(import.meta.dirname, '../../..');

/** Writes both tarballs into dist/. */
export default function pack(): void {
  execFileSync(process.execPath, ['scripts/pack.ts', '--allow-slow-checksum'], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
}

/** The tarball of `moldau` comes first, then that of the client. */
export function tarballs(checkout: string = root): string[] {
  const names = readdirSync(join(checkout, 'dist')).filter((name) => name.endsWith('.tgz'));
  return names.sort().map((name) => join(checkout, 'dist', name));
}
