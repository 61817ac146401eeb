import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { RunOptions } from './run-options.ts';

/** A changelog must keep its tombstones during a restore, although faults move the brokers' clocks by days. */
const DELETE_RETENTION_MS = 30 * 86_400_000;

/** Adds a topology to a run. The topic of the feature `compaction` keeps the retention of tombstones that was drawn. */
export function withProcessing(run: RunOptions, random: SeededRandom): RunOptions {
  const { cluster, keyed } = run;
  const drawn = String(cluster.settings['log.cleaner.delete.retention.ms']);
  return {
    ...run,
    cluster: { ...cluster, settings: { ...cluster.settings, 'log.cleaner.delete.retention.ms': DELETE_RETENTION_MS } },
    keyed: keyed && { ...keyed, configs: { 'delete.retention.ms': drawn, ...keyed.configs } },
    processing: {
      hosts: random.pick([2, 2, 3]),
      tasks: 2,
      staticOdds: random.pick([0, 0.5, 1]),
      uptimeMs: random.pick([8000, 15_000]),
      commitIntervalMs: random.pick([1500, 3000]),
    },
  };
}
