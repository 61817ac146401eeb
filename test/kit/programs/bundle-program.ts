import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, stop } from 'esbuild';

/** Bundles a program as `worker.mjs`, which needs neither the time nor the memory to compile TypeScript. Returns its path. */
export async function bundleProgram(program: string, directory: string): Promise<string> {
  const packages = new URL('../../../packages/', import.meta.url);
  const outfile = join(directory, 'worker.mjs');
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(fileURLToPath(new URL('processing/node_modules/lmdb', packages)), join(directory, 'node_modules/lmdb'));
  await build({
    entryPoints: [program],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['lmdb', '@grpc/proto-loader'],
    // The checksum addon is resolved from this module.
    define: { 'import.meta.url': JSON.stringify(new URL('records/src/native-module.ts', packages)) },
    banner: { js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url);" },
  }).finally(stop);
  return outfile;
}
