import { join } from 'node:path';
import { type BuildOptions, build, type Metafile } from 'esbuild';
import type { Contents } from './contents.ts';
import { keepPlaces, type Place } from './keep-places.ts';
import { oneSdk } from './one-sdk.ts';

const root = join(import.meta.dirname, '../..');

/** It looks up packages by name, so it needs only the location of the file that it ends up in, also in a user's bundle. */
const NATIVE_LOADER = 'packages/records/src/native-module.ts';
/** `import.meta` is empty where a user's bundler has turned our modules into CommonJS. */
const OWN_LOCATION = '(import.meta.url ?? __filename)';
/** CommonJS packages in a module have no `require` of their own. */
const banner = `import { createRequire as createRequireOfBundle } from 'node:module';
const require = createRequireOfBundle(${OWN_LOCATION});`;

/** Runs before anything that an old Node lacks is called. It avoids `Intl`, which takes milliseconds to load. */
function versionCheck({ name, nodeMin }: Contents): string {
  const [major, minor = 0] = nodeMin.split('.').map(Number);
  return `if (process.versions.node.split('.', 2).reduce((major, minor) => major * 1000 + Number(minor)) < ${major! * 1000 + minor})
  throw new Error('${name} needs Node ${nodeMin} or newer, and this is ' + process.versions.node + '; install it from https://nodejs.org');`;
}

/**
 * Writes `lib/` of the package: modules that share what they have in common, and the libraries once more as CommonJS, for test
 * runners that know nothing else. `external` are the packages that are installed beside it. Returns what went into them.
 */
export async function buildLibrary(
  folder: string,
  contents: Contents,
  external: readonly string[],
): Promise<Metafile[]> {
  const lib = join(folder, 'lib');
  const { name, nodeMin, libraries, programs } = contents;
  const check = versionCheck(contents);
  const plugins = 'testing' in libraries ? [oneSdk(lib)] : [];
  const inModule: Place = (path) =>
    path === NATIVE_LOADER ? OWN_LOCATION : `new URL(${JSON.stringify(`../${path}`)}, import.meta.url).href`;
  const inCommonJs: Place = (path) =>
    path === NATIVE_LOADER ? '__filename' : `new URL(${JSON.stringify(path)}, packageOfMoldau).href`;
  const common = {
    bundle: true,
    platform: 'node',
    target: `node${nodeMin}`,
    external: [...external],
    absWorkingDir: root,
    outdir: lib,
    metafile: true,
    legalComments: 'none',
  } as const satisfies BuildOptions;
  const modules = await build({
    ...common,
    entryPoints: { ...libraries, ...programs },
    format: 'esm',
    splitting: true,
    chunkNames: 'shared-[hash]',
    banner: { js: `${banner}\n${check}` },
    plugins: [...plugins, keepPlaces(inModule, name)],
  });
  const commonJs = await build({
    ...common,
    entryPoints: libraries,
    outExtension: { '.js': '.cjs' },
    format: 'cjs',
    banner: { js: `${check}\nconst packageOfMoldau = require('node:url').pathToFileURL(__dirname + '/../').href;` },
    plugins: [...plugins, keepPlaces(inCommonJs, name)],
  });
  return [modules.metafile, commonJs.metafile];
}
