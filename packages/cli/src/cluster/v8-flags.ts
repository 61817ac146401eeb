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
