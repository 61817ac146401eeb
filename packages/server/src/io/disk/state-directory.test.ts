import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { systemFiles } from './file-system.ts';
import { LmdbStateStore } from './state-store.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-directory-'));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(directory, { recursive: true });
});

const KiB = 1024;
const ROWS = 300;

/** Opens each corrupted variant of the file in a child process, so that a fatal signal does not kill the test. */
function openDamaged(changes: readonly string[]): { status: number | null; signal: string | null; lines: string[] } {
  const program = `
    import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
    import { LmdbStateStore } from '${new URL('./state-store.ts', import.meta.url)}';
    const file = readFileSync('state.mdb');
    const changes = [${changes.map((change) => `(file) => ${change}`)}];
    for (const [number, change] of changes.entries()) {
      writeFileSync(number + '/state.mdb', change(Buffer.from(file)));
      try {
        const state = await LmdbStateStore.open(String(number));
        const rows = [...state.entries('row/')].length;
        const error = await new Promise((resolve) => state.write([['more', 'x'.repeat(20_000)]], resolve));
        await state.close();
        console.log(error?.message ?? rows + ' rows');
      } catch (error) {
        console.log(error.name + ' ' + error.message);
      }
    }`;
  for (const number of changes.keys()) mkdirSync(join(directory, `${number}/web-0`), { recursive: true });
  const words = ['--input-type=module', '-e', program];
  const { stdout, status, signal } = spawnSync(process.execPath, words, { encoding: 'utf8', cwd: directory });
  return { status, signal, lines: stdout.trimEnd().split('\n') };
}

test('a truncated or overwritten file is rejected with a remedy, unless all rows are intact', async () => {
  const state = await LmdbStateStore.open(directory);
  for (let row = 0; row < ROWS; row++) state.write([[`row/${row}`, { text: 'x'.repeat(row) }]]);
  state.write([['row/large', 'y'.repeat(10 * KiB)]]);
  await state.close();
  const pages = statSync(join(directory, 'state.mdb')).size / (4 * KiB);
  // The reserved free space lies between them.
  const used = Array.from({ length: pages }, (_, page) => page).filter((page) => page <= 16 || page > pages - 32);
  const cuts = used.map((page) => `file.subarray(0, ${page * 4 * KiB})`);
  const part = (page: number, bytes: number) => `file.fill(0xa5, ${page * 4 * KiB}, ${page * 4 * KiB + bytes})`;
  const overwritten = used.flatMap((page) => [part(page, 4 * KiB), part(page, 512)]);

  const { status, signal, lines } = openDamaged([...cuts, ...overwritten]);
  expect([status, signal, lines.length]).toEqual([0, null, 3 * used.length]);
  const rejection = /^StartRefused \d+\/state.mdb is corrupt: .*; while all other voters run, empty \d+ and any other /;
  for (const line of lines) expect(line).toMatch(line.startsWith('S') ? rejection : `${ROWS + 1} rows`);
  const rejected = (some: string[]) => some.filter((line) => rejection.test(line)).length;
  expect(rejected(lines.slice(0, cuts.length))).toBeGreaterThan(40);
  expect(rejected(lines.slice(cuts.length))).toBeGreaterThan(40);
});

test('the error names a row that cannot be parsed', async () => {
  const state = await LmdbStateStore.open(directory);
  await new Promise((resolve) => state.write([['quorum/vote', { epoch: 'seven' }]], resolve));
  await state.close();
  const file = join(directory, 'state.mdb');
  writeFileSync(file, readFileSync(file, 'latin1').replaceAll('"seven"', '\0seven\0'), 'latin1');
  await expect(LmdbStateStore.open(directory)).rejects.toThrow('its row quorum/vote cannot be read; while all other');
});

test('a new directory is flushed with all its parents, even if another process created them', async () => {
  const nested = join(directory, 'a/b/c');
  mkdirSync(nested, { recursive: true });
  const synced = vi.spyOn(systemFiles, 'syncDirectory');
  await (await LmdbStateStore.open(nested)).close();
  const parents = [dirname(nested), dirname(dirname(nested)), directory, dirname(directory)];
  expect(synced.mock.calls.map(([path]) => path)).toEqual(expect.arrayContaining(parents));
});

test('a full disk is reported before LMDB opens, and the lock file is not sparse', async () => {
  const space = vi.spyOn(systemFiles, 'space');
  space.mockImplementationOnce((_, done) => done(null, { total: 1e9, usable: 1000 * KiB }));
  await expect(LmdbStateStore.open(directory)).rejects.toThrow(
    `the disk of ${directory} is full; free some disk space`,
  );
  await (await LmdbStateStore.open(directory)).close();
  const { size, blocks } = statSync(join(directory, 'state.mdb-lock'));
  expect(blocks * 512).toBeGreaterThanOrEqual(size);
});
