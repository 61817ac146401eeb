import { directoryFaults, type FaultName } from '../faults/fault.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { RunOptions } from './run-options.ts';

/** The repetition gives these about a third of the plan. */
const FAULTS = [
  ...Object.keys(directoryFaults),
  ...['directory failure', 'directory failure', 'crash in a move', 'crash in a move', 'failure in a move'],
] as FaultName[];

/** Gives every node several log directories. */
export function withDirectories(run: RunOptions, random: SeededRandom): RunOptions {
  // The checks undo a flipped bit by the simulated file's own record of it, which the copy of a move does not have.
  const kinds = run.faults?.kinds.filter((kind) => kind !== 'flipped bit') ?? [];
  return {
    ...run,
    cluster: {
      ...run.cluster,
      home: random.pick(['shared', 'shared', 'metadata'] as const),
      settings: {
        ...run.cluster.settings,
        ...(run.resizing && { 'balancer.node.lost.ms': random.pick([2000, 6000]) }),
        'log.dir.failure.timeout.ms': random.pick([1000, 30_000]),
        'replica.alter.log.dirs.io.max.bytes.per.second': random.pick([100_000, Number.MAX_SAFE_INTEGER]),
        'log.dir.stall.timeout.ms': random.fork('stall').pick([1000, 1000, 300_000]),
      },
    },
    movePauseMs: random.pick([100, 300]),
    faults: run.faults && { ...run.faults, kinds: [...kinds, ...FAULTS] },
  };
}
