import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, stop } from 'esbuild';

/** Writes `worker.mjs`, which starts without compiling TypeScript. */
export async function bundleWorker(benchmark: 'processing' | 'connectors', directory: string): Promise<void> {
  const packages = new URL('../../packages/', import.meta.url);
  mkdirSync(join(directory, 'node_modules'));
  symlinkSync(fileURLToPath(new URL('processing/node_modules/lmdb', packages)), join(directory, 'node_modules/lmdb'));
  await build({
    entryPoints: [join(import.meta.dirname, benchmark, 'worker.ts')],
    outfile: join(directory, 'worker.mjs'),
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['lmdb', '@grpc/proto-loader'],
    // The checksum addon is resolved from this module.
    define: { 'import.meta.url': JSON.stringify(new URL('records/src/native-module.ts', packages)) },
    banner: { js: "const require = process.getBuiltinModule('module').createRequire(import.meta.url);" },
  }).finally(stop);
}
