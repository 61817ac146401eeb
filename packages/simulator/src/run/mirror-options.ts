import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { RunOptions } from './run-options.ts';

const TEN_YEARS_MS = 10 * 365 * 86_400_000;

/** Adds a scripted source and its mirror to a run. Half of the sources lack topic ids, and some also leader epochs. */
export function withMirror(common: RunOptions, random: SeededRandom): RunOptions {
  return {
    ...common,
    mirror: {
      version: random.pick(['ids', 'ids', 'epochs', 'neither'] as const),
      source: {
        writeMs: random.pick([60, 150]),
        incidentMs: random.pick([500, 1200]),
        deleteRetentionMs: random.pick([3000, TEN_YEARS_MS]),
      },
      operator: {
        pauseMs: random.pick([700, 1500]),
        start: random.pick(['earliest', 'earliest', 'earliest', 'latest'] as const),
        maxRate: random.pick([0, 0, 5000]),
      },
    },
  };
}
