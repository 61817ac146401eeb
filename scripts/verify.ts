// `npm run verify`: every check, one after another. CI runs shorter forms of most of them.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readTestReport } from './test-report.ts';
import { type Part, verifyParts } from './verify-parts.ts';
import {
  currentCommit,
  describeCommits,
  readRecord,
  type Selection,
  type VerifyRecord,
  writeRecord,
} from './verify-record.ts';

/** A run of selected parts must not replace the record of an interrupted whole run. */
const RECORDS = { whole: 'tmp/verify.json', selected: 'tmp/verify-only.json' };
const USAGE = `usage: npm run verify -- [options] [arguments of vitest]
  --list        print the commands and run nothing
  --soak        run each part at its full size, and all mutants
  --resume      continue the last whole run, or with the same --only a selected one; what has passed is kept
  --record FILE where the results and their commits are recorded (${RECORDS.whole}, or ${RECORDS.selected})
  --only PART   only this part; may be given several times
Other arguments, such as a path, go to vitest, and select the part "tests" unless --only is given.`;
const EXIT_USAGE = 64;

interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

const commits = spawnSync('git', ['rev-list', '--count', 'HEAD'], { encoding: 'utf8' }).stdout;
const { flags, recordFile, ...given } = readArguments(process.argv.slice(2));
const requested: Selection = { isSoak: flags.has('--soak'), ...given };
const isSelected = requested.names.length + requested.vitestArguments.length > 0;
const recordPath = recordFile ?? RECORDS[isSelected ? 'selected' : 'whole'];
const record: VerifyRecord = flags.has('--resume') ? recordToResume() : newRecord();
const MOLDAU_FRESH_SEED = record.freshSeed;

if (flags.has('--help')) print(USAGE);
else if (flags.has('--list'))
  print(
    selectParts()
      .filter((part) => !hasPassed(part))
      .map(describe)
      .join('\n'),
  );
else runParts(selectParts());

/** No parser does this, because it would have to know which of vitest's options take a value. */
function readArguments(given: readonly string[]) {
  const words = given.flatMap((word) => /^(--only|--record)=(.*)$/s.exec(word)?.slice(1) ?? word);
  const read = { names: [] as string[], vitestArguments: [] as string[], flags: new Set<string>() };
  let recordFile: string | undefined;
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--only') read.names.push(words.shift() ?? '');
    else if (word === '--record')
      recordFile = /^[^-]/.test(words[0] ?? '') ? words.shift() : reject('--record needs a file');
    else if (['--list', '--help', '--soak', '--resume'].includes(word)) read.flags.add(word);
    else read.vitestArguments.push(word);
  }
  return { ...read, recordFile };
}

function newRecord(): VerifyRecord {
  // This rejects a file of the user's that is not a record, instead of replacing it.
  if (recordFile !== undefined) storedRecord();
  return {
    freshSeed: process.env.MOLDAU_FRESH_SEED ?? String(Number(commits) * 1000),
    selection: requested,
    results: {},
  };
}

function recordToResume(): VerifyRecord {
  const stored = storedRecord() ?? reject(`there is no run to resume in ${recordPath}`);
  const { isSoak, names, vitestArguments } = stored.selection;
  const isOther =
    isSelected && String([names, vitestArguments]) !== String([requested.names, requested.vitestArguments]);
  if (isOther || (requested.isSoak && !isSoak))
    reject(`the run in ${recordPath} had other options: ${JSON.stringify(stored.selection)}`);
  return stored;
}

function storedRecord(): VerifyRecord | undefined {
  try {
    return readRecord(recordPath);
  } catch (error) {
    return reject(`cannot use ${recordPath}: ${(error as Error).message}`);
  }
}

function selectParts(): Part[] {
  const { isSoak, names, vitestArguments } = record.selection;
  const parts = verifyParts(MOLDAU_FRESH_SEED, isSoak);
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
  if (parts.every(hasPassed)) reject(`nothing is left to resume; ${describeCommits(Object.values(record.results))}`);
  print(`MOLDAU_FRESH_SEED=${MOLDAU_FRESH_SEED}`);
  writeRecord(recordPath, record);
  const results = parts.map((part) => {
    const key = describe(part);
    if (hasPassed(part)) return { part, ...record.results[key]! };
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

function hasPassed(part: Part): boolean {
  return record.results[describe(part)]?.failed === 0;
}

function runTests(part: Part): Counts {
  const folder = mkdtempSync(join(tmpdir(), 'moldau-verify-'));
  const report = join(folder, 'report.json');
  const reporters = ['./scripts/slowest-files.ts', 'default', 'json'].map((name) => `--reporter=${name}`);
  const succeeded = run({ ...part, command: [...part.command, ...reporters, `--outputFile.json=${report}`] });
  const counts = existsSync(report) ? readTestReport(report) : countOne(false);
  rmSync(folder, { recursive: true });
  return { ...counts, failed: Math.max(counts.failed, succeeded ? 0 : 1) };
}

/** Returns whether the command succeeded. The caller's environment overrides the part's, so it can raise a count. */
function run(part: Part): boolean {
  const env = { ...part.env, ...process.env, MOLDAU_FRESH_SEED };
  return spawnSync('npm', npmArguments(part), { stdio: 'inherit', env }).status === 0;
}

function countOne(succeeded: boolean): Counts {
  return { passed: succeeded ? 1 : 0, failed: succeeded ? 0 : 1, skipped: 0 };
}

function npmArguments({ command: [script, ...options] }: Part): string[] {
  return ['run', script!, ...(options.length > 0 ? ['--', ...options] : [])];
}

function describe(part: Part): string {
  const variables = Object.entries(part.env ?? {}).map(([name, value]) => `${name}=${value} `);
  return `${part.name.padEnd(12)}  ${variables.join('')}npm ${npmArguments(part).join(' ')}`;
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

function reject(message: string): never {
  process.stderr.write(`${message}\n${USAGE}\n`);
  process.exit(EXIT_USAGE);
}
