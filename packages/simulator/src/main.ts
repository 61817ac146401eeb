// `npm run sim` runs whole clusters under seeded faults. Exit codes: 0 clean, 1 invariant violated, 2 no progress, 3
// not deterministic, 4 unknown (too little happened in a seed to prove anything), 64 usage error.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { knownBounds } from './io/known-bounds.ts';
import { onThreads, type RunSeed } from './io/seed-threads.ts';
import { RunRecorder } from './recording/run-recorder.ts';
import { type Options, readOptions, USAGE } from './run/command-line.ts';
import { type PairCounts, pairCounts } from './run/pair-table.ts';
import { runSeed, type SeedOptions } from './run/run-seed.ts';
import type { SeedResult } from './run/seed-result.ts';
import { shrink } from './run/shrink.ts';
import { Summary } from './run/summary.ts';

const EXIT_USAGE = 64;
/** The trace hash of each seed. */
type Hashes = Readonly<Record<number, string>>;
/** One in this many seeds runs twice, to check determinism. */
const REPEAT_EVERY = 25;

process.exitCode = await main();

async function main(): Promise<number> {
  let options: Options;
  let accepted: Hashes = {};
  let earlierPairs: PairCounts;
  try {
    options = readOptions(process.argv.slice(2));
    if (options.hashes !== undefined && !options.accept) accepted = readJson('hashes', options.hashes);
    const { pairs, run } = options;
    const draw = [run.profile, ...(run.features ? ['with', run.features.join() || 'no features'] : [])].join(' ');
    const hasPairs = pairs !== undefined && existsSync(pairs);
    earlierPairs = hasPairs ? readJson('pairs', pairs, (stored) => pairCounts(draw, stored)) : pairCounts(draw);
    if (options.pairs !== undefined) writePairs(options.pairs, earlierPairs);
    if (options.recording !== undefined) writeRecording(options.recording, ''); // an unwritable path fails before the run
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\n${USAGE}\n`);
    return EXIT_USAGE;
  }
  return simulate(options, accepted, earlierPairs);
}

function readJson<Contents>(option: string, path: string, check = (json: unknown) => json as Contents): Contents {
  try {
    return check(JSON.parse(readFileSync(path, 'utf8')));
  } catch (error) {
    throw new Error(`--${option} ${path}: ${(error as Error).message}`);
  }
}

function writePairs(path: string, pairs: PairCounts): void {
  writeFileSync(path, `${JSON.stringify(pairs, null, 2)}\n`);
}

function writeRecording(path: string, text: string): void {
  try {
    writeFileSync(path, text);
  } catch (error) {
    throw new Error(`cannot write the recording to ${path}: ${(error as Error).message}`);
  }
}

async function simulate(
  { start = Date.now(), seeds, minutes, run, ...options }: Options,
  accepted: Hashes,
  earlierPairs: PairCounts,
): Promise<number> {
  const summary = new Summary(run.profile === 'swarm' && run.features === undefined, earlierPairs);
  const hashes: Record<number, string> = {};
  const begin = performance.now();
  let next = 0;
  const work = async (runSeed: RunSeed) => {
    while (next < seeds && performance.now() < begin + minutes * 60_000) {
      const index = next++;
      const seed = start + index;
      // Listeners cannot be passed to worker threads. Their options require `--seed`, which runs in this thread.
      const recorder = options.recording === undefined ? undefined : new RunRecorder();
      const listeners = { ...(options.trace && { onLine: print }), ...(recorder && { onBegin: recorder.begin }) };
      let result = await runSeed(seed, { ...run, ...listeners });
      if (recorder !== undefined) writeRecording(options.recording!, JSON.stringify(recorder.finish(result)));
      hashes[seed] = result.hash;
      if (index % REPEAT_EVERY === 0) result = await repeat(result, runSeed, run);
      if (result.outcome === 'clean') result = compare(result, accepted[seed]);
      else if (options.shrink) result = await shrinkFaults(result, run);
      summary.add(result);
      if (options.pairs !== undefined) writePairs(options.pairs, summary.pairs);
      if (options.json) print(JSON.stringify({ ...result, trace: undefined }));
      else if (result.outcome !== 'clean') print(describeFailure(result, run));
    }
  };
  const took = seeds === 1 ? await work(runSeed) : await onThreads(Math.min(seeds, availableParallelism()), work);
  if (!options.json) for (const line of summary.tables(took ?? [], knownBounds())) print(line);
  if (options.accept) writeFileSync(options.hashes!, `${JSON.stringify(hashes, null, 2)}\n`);
  print(summary.lastLine(performance.now() - begin));
  return summary.exitCode;
}

async function repeat(first: SeedResult, runSeed: RunSeed, run: SeedOptions): Promise<SeedResult> {
  const second = await runSeed(first.seed, run);
  if (second.hash === first.hash) return first;
  const problem = `two runs differ: ${first.events} events end in ${first.hash}, ${second.events} in ${second.hash}`;
  return { ...first, outcome: 'nondeterministic', problem };
}

/** A hash that differs from the accepted one means that behavior has changed or depends on this machine. */
function compare(result: SeedResult, accepted = result.hash): SeedResult {
  if (result.hash === accepted) return result;
  const problem = `the trace hash is ${result.hash}, but ${accepted} is accepted; if the change is intended, run npm run sim:accept`;
  return { ...result, outcome: 'nondeterministic', problem };
}

/** Runs the seed again with only the faults that it needs to fail with the same outcome. */
async function shrinkFaults({ seed, outcome, planned }: SeedResult, run: SeedOptions): Promise<SeedResult> {
  const onlyFaults = await shrink(planned, async (kept) => {
    const result = await runSeed(seed, { ...run, onlyFaults: kept });
    print(`${kept.length} of ${planned} faults: ${result.outcome}`);
    return result.outcome === outcome;
  });
  return runSeed(seed, { ...run, onlyFaults });
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

/** Describes a seed that is not clean. The last line is the command that reproduces it. */
function describeFailure(result: SeedResult, { profile, features }: Options['run']): string {
  const { seed, outcome, problem, options, onlyFaults, trace } = result;
  const faults = onlyFaults === undefined ? '' : ` --faults ${onlyFaults.join()}`;
  const chosen = features === undefined ? '' : ` --features '${features.join()}'`;
  return [
    ...trace,
    `seed ${seed} ${outcome}: ${problem}`,
    `options ${options}`,
    `again: npm run sim -- --seed ${seed} --profile ${profile}${chosen}${faults}`,
  ].join('\n');
}
