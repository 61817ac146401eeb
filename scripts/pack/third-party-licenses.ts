import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Metafile } from 'esbuild';

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
}

/** Returns the license texts of all bundled third-party packages. Throws if a package declares no license. */
export function thirdPartyLicenses(root: string, metafiles: readonly Metafile[]): string {
  const inputs = metafiles.flatMap(({ inputs }) => Object.keys(inputs));
  const folders = new Set(
    inputs.flatMap((path) => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+(?=\/)/.exec(path)?.[0] ?? []),
  );
  const texts = new Map(Array.from(folders, (folder) => licenseIn(join(root, folder))));
  const sorted = [...texts].sort(([a], [b]) => (a < b ? -1 : 1));
  return sorted.map(([name, text]) => `${name}\n${'-'.repeat(name.length)}\n${text.trim()}\n`).join('\n\n');
}

function licenseIn(folder: string): [name: string, text: string] {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
  const [file] = globSync('{LICENSE,LICENCE,License,license}*', { cwd: folder });
  if (file === undefined && license === undefined) throw new Error(`${name} ${version} declares no license`);
  const notice = join(folder, 'NOTICE');
  const text = file === undefined ? `License: ${license}` : readFileSync(join(folder, file), 'utf8');
  return [`${name} ${version}`, existsSync(notice) ? `${text}\n${readFileSync(notice, 'utf8')}` : text];
}
