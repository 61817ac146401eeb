// Compares this checkout with another checkout of Moldau, to show what a change costs or gains.
import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { runProgram } from '../../kit/run-program.ts';
import type { Baseline } from './cluster-pool.ts';
import type { PeerWorkload } from './workload.ts';

/** Bundles the other checkout's node, as `npm run bench:peers` does for this one. */
export async function prepareBaseline(path: string): Promise<Baseline> {
  const checkout = resolve(process.env.INIT_CWD ?? '', path); // npm runs scripts in the root, not where it was called
  if (!existsSync(join(checkout, 'node_modules/.bin/moldau')))
    throw new Error('it is not an installed checkout of Moldau; run `node scripts/bootstrap.js node -v` in one');
  await runProgram(process.execPath, ['scripts/bundle.ts'], { cwd: checkout });
  return { name: `Moldau in ${basename(checkout)}`, checkout };
}

/** Gives the workload its own id, and replaces its bounds: no published result may get worse by more than its spread. */
export function againstBaseline({ id, what, metrics, compare }: PeerWorkload): PeerWorkload {
  return {
    id: `baseline-${id}`,
    what: `${what}, against another version`,
    metrics: metrics.map(({ least, aim: _, ...metric }) => ({
      ...metric,
      ...(least && { least: { withinSpread: true } }),
    })),
    notes: [],
    compare,
  };
}
