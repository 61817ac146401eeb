import { spawnSync } from 'node:child_process';

/** Young objects are collected in small portions. With Node's default of 16 MiB, many new clients pause a node for 50 ms. */
const YOUNG_GENERATION = '--max-semi-space-size=4';

/**
 * Record batches lie outside V8's heap. With these flags they count toward its limit, and a full collection runs when the sum has
 * doubled. docs/internals/data-path.md has the measured gain. `scripts/bootstrap.js` and `deploy/moldau` pass the same flags.
 */
const FEWER_FULL_COLLECTIONS = ['--external-memory-accounted-in-global-limit', '--heap-growing-percent=100'];

/** Returns the V8 flags for a node. Node exits on a flag that it does not know, so the undocumented ones are probed first. */
export function v8Flags(node: string = process.execPath, version: string = process.versions.node): string[] {
  const isMeasured = version.startsWith('24.');
  const accepts = () => spawnSync(node, [...FEWER_FULL_COLLECTIONS, '--version'], { stdio: 'ignore' }).status === 0;
  return [YOUNG_GENERATION, ...(isMeasured && accepts() ? FEWER_FULL_COLLECTIONS : [])];
}
