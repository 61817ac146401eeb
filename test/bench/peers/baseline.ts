// Compares this checkout with another checkout of Moldau, or with other flags of Node, to show what a change costs or gains.
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { root } from '../../kit/package/tarballs.ts';
import { installMoldau } from '../systems/installed-moldau.ts';
import type { Baseline } from './cluster-pool.ts';
import type { PeerWorkload } from './workload.ts';

/** Installs the package of the checkout at `path`, or else of this one. `flags` are separated by spaces. */
export async function prepareBaseline(path: string | undefined, flags: string | undefined): Promise<Baseline> {
  // npm runs scripts in the root, not where it was called.
  const checkout = path === undefined ? root : resolve(process.env.INIT_CWD ?? '', path);
  if (!existsSync(join(checkout, 'node_modules/.bin/moldau')))
    throw new Error('it is not an installed checkout of Moldau; run `node scripts/bootstrap.js node -v` in one');
  await installMoldau(checkout);
  const nodeFlags = flags?.split(' ').filter((flag) => flag !== '');
  const where = path === undefined ? '' : ` in ${basename(checkout)}`;
  const how = nodeFlags === undefined ? '' : ` with ${nodeFlags.length === 0 ? 'no' : 'other'} flags`;
  return { name: `Moldau${where}${how}`, checkout, nodeFlags };
}

/** Gives the workload its own id, and replaces its bounds: no result that has one may get worse by more than its spread. */
export function againstBaseline({ id, what, metrics, compare }: PeerWorkload): PeerWorkload {
  return {
    id: `baseline-${id}`,
    what: `${what}, against another version`,
    metrics: metrics.map(({ least, aim: _, againstFlushes: __, ...metric }) => ({
      ...metric,
      ...(least && { least: { withinSpread: true } }),
    })),
    notes: [],
    compare,
  };
}
