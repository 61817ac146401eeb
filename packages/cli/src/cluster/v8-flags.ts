import { spawnSync } from 'node:child_process';

/**
 * Keeps V8's young generation at 4 MiB, so that its collections are short. With the default of 16 MiB, a burst of new
 * clients pauses a node for 50 ms.
 */
const YOUNG_GENERATION = '--max-semi-space-size=4';

/**
 * Record batches are buffers outside V8's heap. With these flags they count toward the heap limit, and a full
 * collection runs only when heap and buffers together have doubled. The last flag keeps the objects of a request in the
 * young generation after a burst. docs/internals/data-path.md has the measured gains. `scripts/bootstrap.js` and
 * `deploy/moldau` pass the same flags.
 */
const FEWER_FULL_COLLECTIONS = [
  '--external-memory-accounted-in-global-limit',
  '--heap-growing-percent=100',
  '--no-allocation-site-pretenuring',
];

/** Returns the V8 flags for a node. Node.js exits on an unknown flag, so the undocumented ones are tested first. */
export function v8Flags(node: string = process.execPath, version: string = process.versions.node): string[] {
  const isMeasured = version.startsWith('24.');
  const accepts = () => spawnSync(node, [...FEWER_FULL_COLLECTIONS, '--version'], { stdio: 'ignore' }).status === 0;
  return [YOUNG_GENERATION, ...(isMeasured && accepts() ? FEWER_FULL_COLLECTIONS : [])];
}

/**
 * Replaces this process with one that has the V8 flags, because V8 sizes its heap before any program runs. The process
 * id, the standard streams and the arguments stay, so a supervisor notices nothing.
 *
 * Returns without a change if Node has flags already, if `NODE_OPTIONS` sizes the young generation or restricts
 * permissions, or if a parent holds an IPC channel, which the replacement would close.
 */
export function restartWithV8Flags(): void {
  const hasOwnFlags = process.execArgv.length > 0 || /semi[-_]space|--permission/.test(process.env.NODE_OPTIONS ?? '');
  if (hasOwnFlags || process.channel !== undefined || process.platform === 'win32') return;
  process.execve?.(process.execPath, [process.argv0, ...v8Flags(), ...process.argv.slice(1)], process.env);
}
