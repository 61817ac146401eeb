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

export interface EverydayResult {
  readonly records: number;
  readonly seconds: number;
  readonly recordsPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly brokerCpuUs: number;
  readonly clientCpuUs: number;
  readonly idleFetchesPerSecond?: number;
}

const source = join(import.meta.dirname, 'everyday');
/** How much longer than planned the program may run before it is killed. */
const GRACE_MS = 300_000;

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
export async function runEveryday(
  { bootstrap, pids, authority = '' }: Pick<System, 'bootstrap' | 'pids' | 'authority'>,
  { prefix = [], ...runs }: EverydayRuns,
  atBoundary: () => void = () => {},
): Promise<EverydayResult[]> {
  const options = Object.entries({ brokers: bootstrap, pids, authority, ...runs }).map(
    ([name, value]) => `-${name}=${value}`,
  );
  const timeout = Math.ceil(1000 * (runs.warm + runs.runs * runs.seconds)) + GRACE_MS;
  const [command, ...words] = [...prefix, await everydayProgram(), ...options];
  const child = spawn(command!, words, { timeout, killSignal: 'SIGKILL' });
  const kill = () => child.kill('SIGKILL');
  process.once('exit', kill); // in case a signal ends the command during a run
  const results: EverydayResult[] = [];
  let stderr = '';
  child.stderr.on('data', (chunk: Buffer) => {
    stderr = `${stderr}${chunk}`.slice(-1000);
  });
  createInterface({ input: child.stdout }).on('line', (line) => {
    atBoundary();
    if (line !== 'running') results.push(JSON.parse(line) as EverydayResult);
  });
  const [code, signal] = await once(child, 'close').finally(() => process.off('exit', kill));
  if (code !== 0)
    throw new Error(`franz-go: ${signal === null ? `exit ${code}` : `ended by ${signal}`}: ${stderr.trim()}`);
  return results;
}
