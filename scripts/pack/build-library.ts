import { join } from 'node:path';
import { type BuildOptions, build, type Metafile } from 'esbuild';
import type { Contents } from './contents.ts';
import { keepPlaces } from './keep-places.ts';
import { oneSdk } from './one-sdk.ts';

const root = join(import.meta.dirname, '../..');

/** Read before anything that an old Node lacks is called. */
const check = `if (parseInt(process.versions.node) < 24)
  throw new Error('moldau needs Node 24 or newer, and this is ' + process.versions.node + '; install it from https://nodejs.org');`;
/** CommonJS packages in a module have no `require` of their own. */
const banner = `import { createRequire as createRequireOfBundle } from 'node:module';
const require = createRequireOfBundle(import.meta.url);
${check}`;

/**
 * Writes `lib/` of the package: modules that share what they have in common, and the libraries once more as CommonJS, for test
 * runners that know nothing else. The test cluster is one CommonJS file behind both of its entrances. `external` are the
 * packages that are installed beside it. Returns what went into them.
 */
export async function buildLibrary(
  folder: string,
  { libraries, programs }: Contents,
  external: readonly string[],
): Promise<Metafile[]> {
  const lib = join(folder, 'lib');
  const hasCluster = 'testing' in libraries;
  const entrances = { ...libraries, ...(hasCluster && { testing: 'scripts/pack/testing-entrance.ts' }) };
  const plugins = hasCluster ? [oneSdk(lib)] : [];
  const common = {
    bundle: true,
    platform: 'node',
    target: 'node24',
    external: [...external],
    absWorkingDir: root,
    outdir: lib,
    metafile: true,
    legalComments: 'none',
  } as const satisfies BuildOptions;
  const modules = await build({
    ...common,
    entryPoints: { ...entrances, ...programs },
    format: 'esm',
    splitting: true,
    chunkNames: 'shared-[hash]',
    banner: { js: banner },
    plugins: [...plugins, keepPlaces((path) => `new URL(${JSON.stringify(`../${path}`)}, import.meta.url).href`)],
  });
  const commonJs = await build({
    ...common,
    entryPoints: { ...entrances, ...(hasCluster && { cluster: libraries.testing! }) },
    outExtension: { '.js': '.cjs' },
    format: 'cjs',
    define: { 'import.meta.dirname': '__dirname' },
    banner: { js: `${check}\nconst packageOfMoldau = require('node:url').pathToFileURL(__dirname + '/../').href;` },
    plugins: [...plugins, keepPlaces((path) => `new URL(${JSON.stringify(path)}, packageOfMoldau).href`)],
  });
  return [modules.metafile, commonJs.metafile];
}
