// What a node runs only for a visitor of its console: two files beside its own, which neither slow its start nor fill its memory.
import { mkdirSync, renameSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Metafile } from 'esbuild';
import { isCurrent } from '../packages/core/src/io/is-current.ts';
import { keepPlaces } from './pack/keep-places.ts';

const root = dirname(import.meta.dirname);
const PROGRAMS = ['serve-console', 'console-worker'];

/** For the checkout, unless they are newer than their sources. Returns whether there was anything to do. */
export async function bundleLate(): Promise<boolean> {
  const folder = join(root, 'packages/server/dist/console');
  if (PROGRAMS.every((name) => isCurrent(pathToFileURL(join(folder, `${name}.cjs`))))) return false;
  const { inputs } = await buildLate(folder, root);
  const ours = ['pnpm-lock.yaml', ...Object.keys(inputs).filter((path) => !path.includes('node_modules'))];
  writeFileSync(join(folder, 'inputs.json'), JSON.stringify(ours.map((path) => relative(folder, resolve(root, path)))));
  return true;
}

/** `home`: the root of the checkout or of the package. Returns what went into them. */
export async function buildLate(folder: string, home: string): Promise<Metafile> {
  const { build } = await import('esbuild');
  const readAt = new Date();
  const toHome = JSON.stringify(`/${relative(folder, home).replaceAll('\\', '/')}/`);
  const { metafile, outputFiles } = await build({
    entryPoints: PROGRAMS.map((name) => `packages/server/src/io/console/${name}.ts`),
    outdir: folder,
    outExtension: { '.js': '.cjs' },
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node24',
    legalComments: 'none',
    banner: {
      js: `'use strict';\nconst homeOfMoldau = require('node:url').pathToFileURL(__dirname + ${toHome}).href;`,
    },
    plugins: [keepPlaces((path) => `new URL(${JSON.stringify(path)}, homeOfMoldau).href`)],
    absWorkingDir: root,
    metafile: true,
    write: false,
  });
  mkdirSync(folder, { recursive: true });
  for (const { path, contents } of outputFiles) {
    const fresh = join(folder, `${basename(path)}.${process.pid}`);
    writeFileSync(fresh, contents);
    utimesSync(fresh, readAt, readAt);
    renameSync(fresh, path);
  }
  return metafile;
}
