import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { compile } from '../kit/compile.ts';
import { percentile } from '../kit/statistics.ts';
import { table } from './report.ts';

const METHODS = { each: '`fdatasync` of each file', syncfs: '`syncfs`', journal: 'journal' };
const FILE_COUNTS = [12, 500];
const OTHER_WRITER_MB_PER_SECOND = [0, 100];
const RUNS = 5;
const RUN_MS = 500;

/** The output of flush-methods.c. */
interface Run {
  readonly roundMs: readonly number[];
  readonly cpuMs: number;
  readonly writes: number;
  readonly flushes: number;
}

/** Compares three ways to make small appends to many files durable (decision 22). The methods alternate. */
export async function measureFlushMethods(): Promise<string> {
  const program = await compile([join(import.meta.dirname, 'flush-methods.c')], ['-pthread']);
  const cases = OTHER_WRITER_MB_PER_SECOND.flatMap((otherWriter) =>
    FILE_COUNTS.flatMap((files) =>
      Object.entries(METHODS).map(([method, label]) => ({ method, label, files, otherWriter, runs: [] as Run[] })),
    ),
  );
  const load = loadavg()[0]!;
  const directory = mkdtempSync(join(tmpdir(), 'moldau-bench-'));
  try {
    for (let run = 0; run < RUNS; run++)
      for (const { method, files, otherWriter, runs } of cases) {
        const args = [directory, method, files, RUN_MS, otherWriter].map(String);
        runs.push(JSON.parse(execFileSync(program, args, { encoding: 'utf8' })));
      }
  } finally {
    rmSync(directory, { recursive: true });
  }
  const rows = cases.map(({ label, files, otherWriter, runs }) => [
    label,
    otherWriter === 0 ? 'none' : `${otherWriter} MB/s`,
    String(files),
    ...figures(runs),
  ]);
  const columns = ['Method', 'Other writer', 'Files', 'p50 ms', 'p99 ms', 'CPU ms', 'Device writes', 'Device flushes'];
  return `Each figure is for one round. Load before the run: ${load.toFixed(1)}\n${table(columns, rows, 2)}`;
}

function figures(runs: readonly Run[]): string[] {
  const roundMs = runs.flatMap((run) => run.roundMs);
  const perRound = (name: 'cpuMs' | 'writes' | 'flushes') =>
    percentile(
      runs.map((run) => run[name] / run.roundMs.length),
      0.5,
    );
  const times = [percentile(roundMs, 0.5), percentile(roundMs, 0.99), perRound('cpuMs')];
  return [...times.map((ms) => ms.toFixed(2)), perRound('writes').toFixed(1), perRound('flushes').toFixed(1)];
}
