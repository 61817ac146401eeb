import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { goProgram } from '../../kit/clients/franz-go.ts';
import type { System } from '../../kit/clusters/system.ts';
import { cachedFolder, install } from '../../kit/installation.ts';

/** The options of the Go program in the folder `everyday`, which describes them. */
export interface EverydayLoad {
  readonly partitions: number;
  readonly codec: 'none' | 'lz4' | 'snappy' | 'zstd' | 'gzip';
  readonly batch?: number;
  readonly services?: number;
  readonly producers?: number;
  readonly consumers?: number;
  readonly header?: true;
  readonly commit?: true;
  readonly transactions?: true;
  readonly 'short-lived'?: true;
  readonly wait?: true;
  readonly rate?: number;
  readonly idle?: number;
}

export interface EverydayRuns extends EverydayLoad {
  /** The names of the topics, separated by commas. */
  readonly topic: string;
  /** A command that runs the program. */
  readonly prefix?: readonly string[];
  readonly warm: number;
  readonly seconds: number;
  readonly runs: number;
}

/** A topic whose records one process writes, and another verifies. */
export interface Backlog {
  readonly topic: string;
  readonly partitions: number;
  readonly records: number;
  /** The size of each value. */
  readonly value: number;
  readonly batch: number;
  /** The number of distinct keys. A backlog that has it must be compacted before it is read. */
  readonly keys?: number;
}

export type LatencySample = readonly [dueUnixMs: number, latencyMs: number];

type Target = Pick<System, 'bootstrap' | 'pids' | 'authority'>;

export interface EverydayResult {
  readonly beginUnixMs: number;
  readonly records: number;
  readonly seconds: number;
  readonly recordsPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly brokerCpuUs: number;
  readonly clientCpuUs: number;
  readonly idleFetchesPerSecond?: number;
  readonly samples?: readonly LatencySample[];
}

const source = join(import.meta.dirname, 'everyday');
/** How much longer than planned the program may run before it is killed. */
const GRACE_MS = 300_000;
const LIVE_RAMP_SECONDS = 0.3;
const LIVE_SECONDS_MAX = 900;

/** Builds the program, cached by the contents of its sources, and returns its path. */
export async function everydayProgram(): Promise<string> {
  const hash = createHash('sha256');
  for (const file of readdirSync(source).sort()) hash.update(readFileSync(join(source, file)));
  const folder = await cachedFolder(`everyday-load-${hash.digest('hex').slice(0, 12)}`, async (fresh) =>
    install(await goProgram(), ['build', '-C', source, '-o', join(fresh, 'everyday-load')]),
  );
  return join(folder, 'everyday-load');
}

/**
 * Returns the result of each run. Rejects if a record is missing, duplicated, changed or out of order. `atBoundary` is
 * called when the first run begins, and whenever a run ends.
 */
export function runEveryday(
  target: Target,
  { prefix = [], ...runs }: EverydayRuns,
  atBoundary: () => void = () => {},
): Promise<EverydayResult[]> {
  return runProgramOn(target, runs, { seconds: runs.warm + runs.runs * runs.seconds, prefix, atBoundary });
}

/** Writes a backlog to an empty topic. */
export async function writeBacklog(target: Target, backlog: Backlog): Promise<void> {
  await runProgramOn(target, { ...backlog, backlog: 'write' }, {});
}

/** Reads a backlog from its start, and rejects unless the topic holds exactly the expected records. */
export async function readBacklog(target: Target, backlog: Backlog): Promise<EverydayResult> {
  return (await runProgramOn(target, { ...backlog, backlog: 'read' }, {}))[0]!;
}

/** Produces to a topic of one partition and tails it while `work` runs. Returns the latency of each record. */
export async function whileLive<Result>(
  target: Target,
  { topic, rate }: { readonly topic: string; readonly rate: number },
  work: () => Promise<Result>,
): Promise<{ result: Result; samples: readonly LatencySample[] }> {
  const [running, done] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const options = { topic, rate, partitions: 1, live: true, warm: LIVE_RAMP_SECONDS, seconds: LIVE_SECONDS_MAX };
  const how = { seconds: LIVE_SECONDS_MAX, atBoundary: running.resolve, until: done.promise };
  const live = runProgramOn(target, options, how);
  await Promise.race([running.promise, live]);
  const [result, [run]] = await Promise.all([work().finally(done.resolve), live]);
  return { result, samples: run!.samples! };
}

interface Invocation {
  /** How long the program is planned to run. */
  readonly seconds?: number;
  readonly prefix?: readonly string[];
  readonly atBoundary?: () => void;
  /** The program's standard input is closed when this resolves. */
  readonly until?: Promise<void>;
}

async function runProgramOn(
  { bootstrap, pids, authority = '' }: Target,
  given: object,
  { seconds = 0, prefix = [], atBoundary, until }: Invocation,
): Promise<EverydayResult[]> {
  const options = Object.entries({ brokers: bootstrap, pids, authority, ...given }).map(
    ([name, value]) => `-${name}=${value}`,
  );
  const timeout = Math.ceil(1000 * seconds) + GRACE_MS;
  const [command, ...words] = [...prefix, await everydayProgram(), ...options];
  const child = spawn(command!, words, { timeout, killSignal: 'SIGKILL' });
  void until?.then(() => child.stdin.destroy());
  const kill = () => child.kill('SIGKILL');
  process.once('exit', kill); // in case a signal ends the command during a run
  const results: EverydayResult[] = [];
  let stderr = '';
  child.stderr.on('data', (chunk: Buffer) => {
    stderr = `${stderr}${chunk}`.slice(-1000);
  });
  createInterface({ input: child.stdout }).on('line', (line) => {
    atBoundary?.();
    if (line !== 'running') results.push(JSON.parse(line) as EverydayResult);
  });
  const [code, signal] = await once(child, 'close').finally(() => process.off('exit', kill));
  if (code !== 0)
    throw new Error(`franz-go: ${signal === null ? `exit ${code}` : `ended by ${signal}`}: ${stderr.trim()}`);
  return results;
}
