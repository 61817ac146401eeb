import { parseArgs } from 'node:util';
import { type Feature, features, type Profile, profiles } from './features.ts';
import type { SeedOptions } from './run-seed.ts';

export const USAGE = `usage: npm run sim -- [options]
  --seeds N      number of consecutive seeds to run (100)
  --start S      first seed, 0 to 2^53-1 (drawn from the clock)
  --seed S       run only this seed, twice, and compare the two trace hashes
  --profile P    ${profiles.join(', ')} (${profiles[0]})
  --features F,F only these features, instead of those that the profile draws: ${features.join(', ')}
  --minutes M    start no seed after M minutes; without --seeds, run as many as fit
  --json         print one JSON object per seed
  --pairs FILE   add this run's pairs of features to those in FILE, to count them over several runs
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
  /** A JSON file with the pairs of features that have met in earlier runs. */
  readonly pairs: string | undefined;
  /** The options of every seed. */
  readonly run: SeedOptions & { readonly profile: Profile };
}

const text = { type: 'string' } as const;
const flag = { type: 'boolean', default: false } as const;
const flags = {
  seeds: text,
  start: text,
  seed: text,
  profile: text,
  minutes: text,
  json: flag,
  hashes: text,
  accept: flag,
  features: text,
  pairs: text,
  trace: flag,
  until: text,
  shrink: flag,
  faults: text,
  record: text,
  film: text,
};

/** Parses the command line. Throws an Error that names the invalid argument. */
export function readOptions(args: readonly string[]): Options {
  const { values } = parseArgs({ args: [...args], options: flags });
  const profile = readProfile(values.profile ?? profiles[0]);
  const { json, trace, shrink, hashes, accept, pairs } = values;
  // `--film` is the older name of `--record`.
  const recording = values.record ?? values.film;
  if (values.record !== undefined && values.film !== undefined)
    throw new Error('--record and --film are the same option; give only one of them');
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
    minutes,
    json,
    trace,
    shrink,
    hashes,
    accept,
    recording,
    pairs,
    run: {
      profile,
      ...(values.features !== undefined && { features: readFeatures(values.features) }),
      ...(until !== undefined && { until }),
      ...(onlyFaults && { onlyFaults }),
    },
  };
}

export function readFeatures(list: string): Feature[] {
  const names = list.split(',').map((name) => name.trim());
  const isNamed = (feature: Feature, name: string) => feature.toLowerCase() === name.toLowerCase().replace('-', ' ');
  const unknown = names.find((name) => name !== '' && !features.some((feature) => isNamed(feature, name)));
  if (unknown !== undefined) throw new Error(`--features has '${unknown}'; the features are ${features.join(', ')}`);
  return features.filter((feature) => names.some((name) => isNamed(feature, name)));
}

/** `operations` is the former name of `resizing`. */
export function readProfile(name: string): Profile {
  const profile = profiles.find((each) => each === (name === 'operations' ? 'resizing' : name));
  if (profile === undefined) throw new Error(`--profile is '${name}'; it must be ${profiles.join(' or ')}`);
  return profile;
}

function wholeNumber(name: string, word: string | undefined): number | undefined {
  if (word === undefined) return undefined;
  const number = /^\d+$/.test(word) ? Number(word) : Number.NaN;
  if (!Number.isSafeInteger(number)) throw new Error(`--${name} is '${word}'; it must be 0 to 2^53-1`);
  return number;
}
