// `npm run verify`: every check at its full size, one after another. CI runs shorter forms of most of them.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readTestReport } from './test-report.ts';
import { type Part, verifyParts } from './verify-parts.ts';

const USAGE = `usage: npm run verify -- [options] [arguments of vitest]
  --list        print the commands and run nothing
  --only PART   only this part; may be given several times
Other arguments, such as a path, go to vitest, and select the part "tests" unless --only is given.`;
const EXIT_USAGE = 64;

interface Counts {
  readonly passed: number;
  readonly failed: number;
  readonly skipped: number;
}

const commits = spawnSync('git', ['rev-list', '--count', 'HEAD'], { encoding: 'utf8' }).stdout;
const { MOLDAU_FRESH_SEED = String(Number(commits) * 1000) } = process.env;

const { names, vitestArguments, isList, isHelp } = readArguments(process.argv.slice(2));
if (isHelp) print(USAGE);
else if (isList) for (const part of selectParts()) print(describe(part));
else runParts(selectParts());

/** No parser does this, because it would have to know which of vitest's options take a value. */
function readArguments(given: readonly string[]) {
  const words = given.flatMap((word) => (word.startsWith('--only=') ? ['--only', word.slice('--only='.length)] : word));
  const read = { names: [] as string[], vitestArguments: [] as string[], isList: false, isHelp: false };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--only') read.names.push(words.shift() ?? '');
    else if (word === '--list') read.isList = true;
    else if (word === '--help') read.isHelp = true;
    else read.vitestArguments.push(word);
  }
  return read;
}

function selectParts(): Part[] {
  const parts = verifyParts(MOLDAU_FRESH_SEED);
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
  const results = parts.map((part) => {
    print(`== ${describe(part)}`);
    const started = performance.now();
    const counts = part.name === 'tests' ? runTests(part) : countOne(run(part));
    return { part, ...counts, seconds: Math.round((performance.now() - started) / 1000) };
  });
  for (const { part, failed, seconds } of results)
    print(`${failed === 0 ? 'passed' : 'failed'} ${String(seconds).padStart(6)} s  ${describe(part)}`);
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
