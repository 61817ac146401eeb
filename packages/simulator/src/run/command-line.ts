import { parseArgs } from 'node:util';
import { type Profile, profiles } from './run-options.ts';
import type { SeedOptions } from './run-seed.ts';

export const USAGE = `usage: npm run sim -- [options]
  --seeds N      seeds to run, one after the other (100)
  --start S      first seed, 0 to 2^53-1 (drawn from the clock)
  --seed S       this one only, twice: it must go the same way
  --profile P    ${profiles.join(' or ')} (${profiles[0]})
  --minutes M    begin no seed after so long; without --seeds, as many as fit
  --json         one object for each seed instead of text
  --hashes FILE  where it says how a seed goes, it must go that way; with --accept FILE is written
with --seed:
  --trace        every event
  --until EVENT  end after so many events and show the last of them
  --shrink       when it fails, find the faults that it needs
  --faults N,N   only these faults of its plan
  --film FILE    write a film of it, which the glass of the console plays`;

export interface Options {
  /** Undefined takes the first seed from the clock. */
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
  /** Whether to write that file instead of comparing with it. */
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

/** Throws an Error that names the invalid argument. */
export function readOptions(args: readonly string[]): Options {
  const { values } = parseArgs({ args: [...args], options: flags });
  const { profile = profiles[0], json, trace, shrink, hashes, accept } = values;
  // `--film` is the older name of `--record`.
  const recording = values.record ?? values.film;
  if (values.record !== undefined && values.film !== undefined)
    throw new Error('--record and --film are the same option; give only one of them');
  if (!isProfile(profile)) throw new Error(`--profile is '${profile}'`);
  const minutes = values.minutes === undefined ? Number.POSITIVE_INFINITY : Number(values.minutes);
  if (!(minutes > 0)) throw new Error(`--minutes is '${values.minutes}'`);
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
