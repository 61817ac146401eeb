// `npm run verify`: every check, one after another. CI runs shorter forms of most of them.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readTestReport } from './test-report.ts';
import { type Part, verifyParts } from './verify-parts.ts';
import { currentCommit, describeCommits, readRecord, type VerifyRecord, writeRecord } from './verify-record.ts';

const RECORD = 'tmp/verify.json';
const USAGE = `usage: npm run verify -- [options] [arguments of vitest]
  --list        print the commands and run nothing
  --soak        run each part at its full size, and all mutants
  --resume      continue the last run: keep the commands that passed, and run the others
  --record FILE where the results and their commits are recorded (${RECORD})
  --only PART   only this part; may be given several times
Other arguments, such as a path, go to vitest, and select the part "tests" unless --only is given.`;
const EXIT_USAGE = 64;

interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

const commits = spawnSync('git', ['rev-list', '--count', 'HEAD'], { encoding: 'utf8' }).stdout;
const { names, vitestArguments, flags, recordPath } = readArguments(process.argv.slice(2));
const record: VerifyRecord = flags.has('--resume')
  ? recordToResume()
  : { freshSeed: process.env.MOLDAU_FRESH_SEED ?? String(Number(commits) * 1000), results: {} };
const MOLDAU_FRESH_SEED = record.freshSeed;

if (flags.has('--help')) print(USAGE);
else if (flags.has('--list')) for (const part of selectParts()) print(describe(part));
else runParts(selectParts());

/** No parser does this, because it would have to know which of vitest's options take a value. */
function readArguments(given: readonly string[]) {
  const words = given.flatMap((word) => /^(--only|--record)=(.*)$/s.exec(word)?.slice(1) ?? word);
  const read = { names: [] as string[], vitestArguments: [] as string[], flags: new Set<string>(), recordPath: RECORD };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--only') read.names.push(words.shift() ?? '');
    else if (word === '--record') read.recordPath = words.shift() || reject('--record needs a file');
    else if (['--list', '--help', '--soak', '--resume'].includes(word)) read.flags.add(word);
    else read.vitestArguments.push(word);
  }
  return read;
}

function recordToResume(): VerifyRecord {
  try {
    return readRecord(recordPath) ?? reject(`there is no run to resume in ${recordPath}`);
  } catch (error) {
    return reject(`cannot resume from ${recordPath}: ${(error as Error).message}`);
  }
}

function selectParts(): Part[] {
  const parts = verifyParts(MOLDAU_FRESH_SEED, flags.has('--soak'));
  const known = [...new Set(parts.map(({ name }) => name))];
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) reject(`there is no part '${unknown}'; the parts are ${known.join(', ')}`);
  const selected = names.length > 0 ? names : vitestArguments.length > 0 ? ['tests'] : known;
  if (vitestArguments.length > 0 && !selected.includes('tests'))
    reject(`'${vitestArguments[0]}' would go to vitest, but the part "tests" is not selected`);
  return parts
    .filter(({ name }) => selected.includes(name))
    .map((part) => (part.name === 'tests' ? { ...part, command: [...part.command, ...vitestArguments] } : part));
}

/** Runs every part, also after a failure. The last line counts single tests for vitest, and one for every other command. */
function runParts(parts: readonly Part[]): void {
  print(`MOLDAU_FRESH_SEED=${MOLDAU_FRESH_SEED}`);
  writeRecord(recordPath, record);
  const results = parts.map((part) => {
    const key = `${describe(part)} ${JSON.stringify(part.env ?? {})}`;
    const kept = record.results[key];
    if (kept?.failed === 0) return { part, ...kept };
    print(`== ${describe(part)}`);
    const [started, commit] = [performance.now(), currentCommit()];
    const { passed, failed, skipped } = part.name === 'tests' ? runTests(part) : countOne(run(part));
    record.results[key] = {
      commit,
      seconds: Math.round((performance.now() - started) / 1000),
      passed,
      failed,
      skipped,
    };
    writeRecord(recordPath, record);
    return { part, ...record.results[key] };
  });
  for (const { part, failed, seconds, commit } of results)
    print(`${failed === 0 ? 'passed' : 'failed'} ${String(seconds).padStart(6)} s  ${commit}  ${describe(part)}`);
  print(describeCommits(results));
  const total = (kind: keyof Counts) => results.reduce((sum, result) => sum + result[kind], 0);
  print(`${total('passed')} passed, ${total('failed')} failed, ${total('skipped')} skipped`);
  process.exitCode = total('failed') === 0 ? 0 : 1;
}

function runTests(part: Part): Counts {
  const folder = mkdtempSync(join(tmpdir(), 'moldau-verify-'));
  const report = join(folder, 'report.json');
  const reporters = ['./scripts/slowest-files.ts', 'default', 'json'].map((name) => `--reporter=${name}`);
  const hasPassed = run({ ...part, command: [...part.command, ...reporters, `--outputFile.json=${report}`] });
  const counts = existsSync(report) ? readTestReport(report) : countOne(false);
  rmSync(folder, { recursive: true });
  return { ...counts, failed: Math.max(counts.failed, hasPassed ? 0 : 1) };
}

/** Returns whether the command succeeded. The caller's environment overrides the part's, so it can raise a count. */
function run(part: Part): boolean {
  const env = { ...part.env, ...process.env, MOLDAU_FRESH_SEED };
  return spawnSync('npm', npmArguments(part), { stdio: 'inherit', env }).status === 0;
}

function countOne(hasPassed: boolean): Counts {
  return { passed: hasPassed ? 1 : 0, failed: hasPassed ? 0 : 1, skipped: 0 };
}

function npmArguments({ command: [script, ...options] }: Part): string[] {
  return ['run', script!, ...(options.length > 0 ? ['--', ...options] : [])];
}

function describe(part: Part): string {
  return `${part.name.padEnd(12)}  npm ${npmArguments(part).join(' ')}`;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

function reject(message: string): never {
  process.stderr.write(`${message}\n${USAGE}\n`);
  process.exit(EXIT_USAGE);
}
