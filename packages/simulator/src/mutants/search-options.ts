import { parseArgs } from 'node:util';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { readFeatures, readProfile } from '../run/command-line.ts';
import type { Feature, Profile } from '../run/features.ts';
import type { Mutant } from './mutant.ts';

export interface SearchOptions {
  readonly chosen: readonly Mutant[];
  /** Each mutant is searched for once from each of these seeds. */
  readonly starts: readonly number[];
  /** The number of mutants that run at the same time. */
  readonly parallel: number;
  /** Replaces the seeds that a mutant names. */
  readonly search: { readonly profile?: Profile; readonly features?: readonly Feature[]; readonly seeds?: number };
}

/** A mutant that survives this many seeds counts as missed. */
export const SEEDS_MAX = 1000;
const RANGES_MAX = 100;

/** Returns undefined for invalid arguments. `cores` is the default of `--parallel`. */
export function readSearchOptions(
  args: readonly string[],
  mutants: readonly Mutant[],
  cores: number,
): SearchOptions | undefined {
  const text = { type: 'string' } as const;
  try {
    const options = {
      start: text,
      ranges: text,
      only: text,
      parallel: text,
      profile: text,
      features: text,
      seeds: text,
      sample: text,
    };
    const { values } = parseArgs({ args: [...args], options });
    const start = wholeNumber(values.start, 1);
    const ranges = wholeNumber(values.ranges, 1);
    const parallel = wholeNumber(values.parallel, cores);
    const only = values.only?.split(',').map(Number);
    const named = mutants.filter(({ id }) => only?.includes(id) ?? true);
    const chosen = values.sample === undefined ? named : sampleOf(named, wholeNumber(values.sample, 0), start);
    if (only?.some((id) => !named.some((mutant) => mutant.id === id))) return undefined;
    const seeds = wholeNumber(values.seeds, SEEDS_MAX);
    const search = {
      ...(values.profile !== undefined && { profile: readProfile(values.profile) }),
      ...(values.features !== undefined && { features: readFeatures(values.features) }),
      ...(values.seeds !== undefined && { seeds }),
    };
    const last = start + ranges * SEEDS_MAX;
    const isValid =
      ranges > 0 && ranges <= RANGES_MAX && parallel > 0 && chosen.length > 0 && Number.isSafeInteger(last);
    if (!isValid || !(seeds > 0 && seeds <= SEEDS_MAX)) return undefined;
    return { chosen, parallel, search, starts: Array.from({ length: ranges }, (_, i) => start + i * SEEDS_MAX) };
  } catch {
    return undefined;
  }
}

/** Seeds and models can take many minutes for one mutant, so a sample has only those of tests. */
function sampleOf(mutants: readonly Mutant[], count: number, seed: number): Mutant[] {
  return new SeededRandom(seed).shuffle(mutants.filter(({ test }) => test !== undefined)).slice(0, count);
}

/** Returns NaN if the text is not a whole number. */
function wholeNumber(given: string | undefined, otherwise: number): number {
  if (given === undefined) return otherwise;
  return /^\d+$/.test(given) ? Number(given) : Number.NaN;
}
