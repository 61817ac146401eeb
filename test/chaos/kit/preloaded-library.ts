import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { Skipped } from '../../kit/skipped.ts';

/** Compiles a C file of this folder to `library`, and returns the environment that preloads it into a node. */
export function preloadedLibrary(sourceName: string, library: string): Record<string, string> {
  const source = join(import.meta.dirname, sourceName);
  const { error, status, stderr } = spawnSync('cc', ['-O2', '-shared', '-fPIC', '-o', library, source, '-ldl']);
  if (error !== undefined) throw new Skipped('needs a C compiler named cc');
  if (status !== 0) throw new Error(`cc: ${stderr}`);
  return { LD_PRELOAD: library, UV_USE_IO_URING: '0' }; // io_uring would bypass the library.
}
