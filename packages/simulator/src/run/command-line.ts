import { parseArgs } from 'node:util';
import { type Profile, profiles } from './run-options.ts';
import type { SeedOptions } from './run-seed.ts';

export const USAGE = `usage: npm run sim -- [options]
  --seeds N      number of consecutive seeds to run (100)
  --start S      first seed, 0 to 2^53-1 (drawn from the clock)
  --seed S       run only this seed, twice, and compare the two trace hashes
  --profile P    ${profiles.join(', ')} (${profiles[0]})
  --minutes M    start no seed after M minutes; without --seeds, run as many as fit
  --json         print one JSON object per seed
  --hashes FILE  compare trace hashes with those in FILE; with --accept, write FILE instead
with --seed:
  --trace        print every event
  --until EVENT  stop after this many events and print the last ones
  --shrink       if the seed fails, find the faults that the failure needs
  --faults N,N   inject only the faults with these numbers
  --record FILE  write a recording for the console's Glass page (alias: --film)`;

export interface Options {
  /** The first seed. If undefined, it is taken from the clock. */
  readonly start: number | undefined;
  readonly seeds: number;
  readonly minutes: number;
  readonly json: boolean;
  readonly trace: boolean;
  readonly shrink: boolean;
  /** The file for the recording of the run. */
  readonly recording: string | undefined;
  /** A JSON file with the accepted hash of each seed. */
  readonly hashes: string | undefined;
  /** Whether to write the `hashes` file instead of comparing with it. */
  readonly accept: boolean;
  /** The options of every seed. */
  readonly run: SeedOptions & { readonly profile: Profile };
}

const text = { type: 'string' } as const;
const flag = { type: 'boolean', default: false } as const;
const flags = {
  ...{ seeds: text, start: text, seed: text, profile: text, minutes: text, json: flag },
  ...{ hashes: text, accept: flag },
  ...{ trace: flag, until: text, shrink: flag, faults: text, record: text, film: text },
};

/** Parses the command line. Throws an Error that names the invalid argument. */
export function readOptions(args: readonly string[]): Options {
  const { values } = parseArgs({ args: [...args], options: flags });
  const { profile = profiles[0], json, trace, shrink, hashes, accept } = values;
  // `--film` is the older name of `--record`.
  const recording = values.record ?? values.film;
  if (values.record !== undefined && values.film !== undefined)
    throw new Error('--record and --film are the same option; give only one of them');
  if (!isProfile(profile)) throw new Error(`--profile is '${profile}'; it must be ${profiles.join(' or ')}`);
  const minutes = values.minutes === undefined ? Number.POSITIVE_INFINITY : Number(values.minutes);
  if (!(minutes > 0)) throw new Error(`--minutes is '${values.minutes}'; it must be a positive number`);
  const one = wholeNumber('seed', values.seed);
  const until = wholeNumber('until', values.until);
  const onlyFaults = values.faults?.split(',').map((number) => wholeNumber('faults', number)!);
  if (one === undefined && (trace || shrink || until !== undefined || onlyFaults !== undefined))
    throw new Error('--trace, --until, --shrink and --faults need --seed');
  if (one === undefined && recording !== undefined)
    throw new Error(`${values.film === undefined ? '--record' : '--film'} needs --seed`);
  if (accept && hashes === undefined) throw new Error('--accept needs --hashes');
  const many = wholeNumber('seeds', values.seeds) ?? (values.minutes === undefined ? 100 : Number.MAX_SAFE_INTEGER);
  return {
    start: one ?? wholeNumber('start', values.start),
    seeds: one === undefined ? many : 1,
    ...{ minutes, json, trace, shrink, hashes, accept, recording },
    run: { profile, ...(until !== undefined && { until }), ...(onlyFaults && { onlyFaults }) },
  };
}

function isProfile(name: string): name is Profile {
  return (profiles as readonly string[]).includes(name);
}

function wholeNumber(name: string, word: string | undefined): number | undefined {
  if (word === undefined) return undefined;
  const number = /^\d+$/.test(word) ? Number(word) : Number.NaN;
  if (!Number.isSafeInteger(number)) throw new Error(`--${name} is '${word}'; it must be 0 to 2^53-1`);
  return number;
}
