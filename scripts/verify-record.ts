import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

/** The outcome of one command of `npm run verify`. */
export interface PartResult {
  readonly commit: string;
  readonly seconds: number;
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

export interface Selection {
  readonly isSoak: boolean;
  readonly names: readonly string[];
  readonly vitestArguments: readonly string[];
}

/** What a run has done so far. It is stored after each command, so that an interrupted run can resume. */
export interface VerifyRecord {
  readonly freshSeed: string;
  /** The options that chose the commands. A resumed run has the same. */
  readonly selection: Selection;
  /** By the command and its environment. */
  readonly results: Record<string, PartResult>;
}

/** The part `differential` rewrites this page, which changes no code. */
const GENERATED = 'docs/reference/kafka-protocol.md';

/** Returns undefined if no run is recorded. Throws if the file is not a record. */
export function readRecord(path: string): VerifyRecord | undefined {
  if (!existsSync(path)) return undefined;
  const record = JSON.parse(readFileSync(path, 'utf8')) as Partial<VerifyRecord> | null;
  if (typeof record?.freshSeed !== 'string' || !record.selection || !record.results)
    throw new Error('it is not the record of a run');
  return record as VerifyRecord;
}

export function writeRecord(path: string, record: VerifyRecord): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.new`, `${JSON.stringify(record, null, 2)}\n`);
  renameSync(`${path}.new`, path);
}

/** The checked-out commit, with `+changes` if the working tree differs from it. */
export function currentCommit(): string {
  const git = (...words: string[]) => spawnSync('git', words, { encoding: 'utf8' }).stdout?.trim() ?? '';
  const hasChanges = git('status', '--porcelain', '--', '.', `:!${GENERATED}`) !== '';
  return `${git('rev-parse', '--short', 'HEAD') || 'unknown'}${hasChanges ? '+changes' : ''}`;
}

/** Says whether the results are those of one commit. */
export function describeCommits(results: readonly PartResult[]): string {
  const commits = [...new Set(results.map(({ commit }) => commit))];
  const minutes = Math.round(results.reduce((sum, { seconds }) => sum + seconds, 0) / 60);
  const where = commits.length === 1 ? commits[0] : `different commits: ${commits.join(', ')}`;
  const present = currentCommit();
  const stale = commits.includes(present) ? '' : `; none ran at the present commit, ${present}`;
  return `the parts took ${minutes} minutes, and ran at ${where}${stale}`;
}
