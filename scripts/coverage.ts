// Measures which lines of the replication code the simulator reaches: `npm run sim:coverage -- [--seeds N]`. Prints a row for each
// package and the least covered files; exit code 1 when a package is below the minimum.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';

interface Range {
  readonly startOffset: number;
  readonly endOffset: number;
  readonly count: number;
}

interface Script {
  readonly url: string;
  readonly functions: readonly { readonly ranges: readonly Range[] }[];
}

interface Lines {
  readonly path: string;
  readonly code: number;
  readonly reached: number;
}

const WANTED_PERCENT = 85;
const packages = ['raft', 'controller', 'broker', 'storage'];
const root = fileURLToPath(new URL('..', import.meta.url));

/** Which characters ran in one thread. */
function whatRan(length: number, ranges: readonly Range[]): Uint8Array {
  const ran = new Uint8Array(length);
  // Outer ranges first, so that the inner ones correct them.
  for (const { startOffset, endOffset, count } of ranges.toSorted(
    (a, b) => b.endOffset - b.startOffset - (a.endOffset - a.startOffset),
  ))
    ran.fill(count > 0 ? 1 : 0, startOffset, endOffset);
  return ran;
}

/** Lines with code, and those of them that ran at least in part in some thread. Types and comments are no code. */
export function countLines(path: string, source: string, threads: readonly (readonly Range[])[]): Lines {
  const ran = threads.map((ranges) => whatRan(source.length, ranges));
  const code = stripTypeScriptTypes(source).replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, (comment) =>
    comment.replace(/[^\n]/g, ' '),
  );
  let [at, all, reached] = [0, 0, 0];
  for (const line of code.split('\n')) {
    const places = [...line].flatMap((character, column) => (/[\w$]/.test(character) ? [at + column] : []));
    if (places.length > 0) all++;
    if (places.some((place) => ran.some((thread) => thread[place] === 1))) reached++;
    at += line.length + 1;
  }
  return { path, code: all, reached };
}

const percent = (lines: readonly Lines[]): number => {
  const sum = (of: (lines: Lines) => number) => lines.reduce((total, each) => total + of(each), 0);
  return (
    (100 * sum(({ reached }) => reached)) /
    Math.max(
      1,
      sum(({ code }) => code),
    )
  );
};

/** Returns each thread's coverage ranges, by script URL. */
function simulate(directory: string): Map<string, Range[][]> {
  const program = join(root, 'packages/simulator/src/main.ts');
  const seeds = process.argv.length > 2 ? process.argv.slice(2) : ['--seeds', '200'];
  const env = { ...process.env, NODE_V8_COVERAGE: directory };
  spawnSync(process.execPath, [program, ...seeds], { env, stdio: 'inherit' });
  const threads = new Map<string, Range[][]>();
  for (const name of readdirSync(directory)) {
    const { result } = JSON.parse(readFileSync(join(directory, name), 'utf8')) as { result: Script[] };
    for (const { url, functions } of result)
      threads.set(url, [...(threads.get(url) ?? []), functions.flatMap((each) => each.ranges)]);
  }
  return threads;
}

function report(threads: ReadonlyMap<string, readonly (readonly Range[])[]>): boolean {
  let enough = true;
  for (const name of packages) {
    // A file that no node loads belongs to tests.
    const files = [...threads].flatMap(([url, own]) => {
      const path = url.startsWith('file:') ? relative(root, fileURLToPath(url)) : '';
      return path.startsWith(`packages/${name}/src/`)
        ? countLines(path, readFileSync(fileURLToPath(url), 'utf8'), own)
        : [];
    });
    const covered = percent(files);
    enough &&= covered >= WANTED_PERCENT;
    const least = files.toSorted((a, b) => b.code - b.reached - (a.code - a.reached)).slice(0, 3);
    const missed = least.map(({ path, code, reached }) => `${path.replace(/^.*\/src\//, '')} ${code - reached}`);
    process.stdout.write(`${name.padEnd(12)}${covered.toFixed(1)} % of lines; most missed: ${missed.join(', ')}\n`);
  }
  return enough;
}

if (import.meta.main) {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-coverage-'));
  const enough = report(simulate(directory));
  rmSync(directory, { recursive: true });
  process.exitCode = enough ? 0 : 1;
}
