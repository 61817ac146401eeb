import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { StartRefused } from '@moldau/core';
import { FLUSHED_WRITES, findCorruption } from '@moldau/core/lmdb';
import { SeededRandom } from '@moldau/test-kit';
import { open } from 'lmdb';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { LmdbStateStore } from './state-store.ts';

const META_BYTES = 168;
const SCALE = Number(process.env.TEST_SCALE ?? 1);

let directory: string;
let path: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-state-'));
  path = join(directory, 'state.mdb');
});
afterEach(() => rmSync(directory, { recursive: true }));

function write(state: LmdbStateStore, changes: [string, unknown][]): Promise<void> {
  return new Promise((resolve, reject) => state.write(changes, (error) => (error ? reject(error) : resolve())));
}

async function create(transactions: number): Promise<{ readonly file: Buffer; readonly rows: unknown }> {
  const state = await LmdbStateStore.open(directory);
  await write(state, [['large', 'y'.repeat(5000)]]);
  for (let round = 0; round < transactions; round++)
    await write(
      state,
      Array.from({ length: 40 }, (_, row) => [`replica/${row}`, { logStartOffset: round, text: 'x'.repeat(100) }]),
    );
  const rows = [...state.entries('')];
  await state.close();
  return { file: readFileSync(path), rows };
}

/** The store must either reject the file, or have all rows and keep them through later writes. */
async function isRejected(file: Buffer, bit: number, rows: unknown): Promise<boolean> {
  const changed = Buffer.from(file);
  changed[bit >> 3]! ^= 1 << (bit & 7);
  if (findCorruption(changed, () => true) !== undefined) return true;
  writeFileSync(path, changed);
  const state = await LmdbStateStore.open(directory).catch((error: Error) => {
    if (!(error instanceof StartRefused)) throw error;
  });
  if (state === undefined) return true;
  for (const value of ['z'.repeat(9000), 1, undefined]) await write(state, [['more', value]]);
  const found = [...state.entries('')];
  await state.close();
  expect(found, `bit ${bit}`).toEqual(rows);
  expect(
    findCorruption(readFileSync(path), () => true),
    `bit ${bit}`,
  ).toBeUndefined();
  return false;
}

test.each([4, 5, 6, 7])('no changed bit of a transaction id selects the previous of %i transactions', async (count) => {
  const { file, rows } = await create(count);
  const [pageBytes, idAt] = [file.readUInt32LE(48), 152];
  for (const at of [idAt, pageBytes + idAt])
    for (let bit = 0; bit < 64; bit++) expect(await isRejected(file, at * 8 + bit, rows)).toBe(true);
});

test('a changed bit in a meta page, a page header or a row is harmless or rejected', async () => {
  const { file, rows } = await create(6);
  const pageBytes = file.readUInt32LE(48);
  const random = new SeededRandom(1);
  const isMeta = (at: number) => at < 2 * pageBytes && at % pageBytes < META_BYTES;
  const isWritten = (at: number) => at >= 2 * pageBytes && file[at] !== 0 && file[at] !== 'x'.charCodeAt(0);
  const bytes = [...file.keys()];
  let rejected = 0;
  for (const candidates of [bytes.filter(isMeta), bytes.filter(isWritten)])
    for (let i = 0; i < 150 * SCALE; i++)
      if (await isRejected(file, candidates[random.integer(candidates.length)]! * 8 + (i % 8), rows)) rejected++;
  expect(rejected).toBeGreaterThan(50);
});

test('a root page number that leads to an earlier version of the tree is rejected', async () => {
  const { file } = await create(6);
  const [pageBytes, rootAt] = [file.readUInt32LE(48), 136];
  const [first, second] = [file.subarray(0, pageBytes), file.subarray(pageBytes)];
  const [older, newer] = first.readUInt32LE(152) < second.readUInt32LE(152) ? [first, second] : [second, first];
  older.copy(newer, rootAt, rootAt, rootAt + 8);
  writeFileSync(path, file);
  await expect(LmdbStateStore.open(directory)).rejects.toThrow('its list of free pages wrongly contains page');
});

test.each([
  ['value', '"logStartOffset":0', '"logStartOffset":8'],
  ['key', 'replica/9', 'replica/;'],
])('a changed %s that is still well formed is rejected', async (_, before, after) => {
  const { file } = await create(1);
  writeFileSync(path, file.toString('latin1').replaceAll(before, after), 'latin1');
  await expect(LmdbStateStore.open(directory)).rejects.toThrow(/is corrupt: its row replica.+ cannot be read/);
});

test('an older version reads the rows, and those that it writes get their checksum at the next start', async () => {
  await create(1);
  const older = open<string, string>({ path, encoding: 'string', ...FLUSHED_WRITES });
  expect(JSON.parse(older.get('replica/1')!)).toMatchObject({ logStartOffset: 0 });
  await older.put('replica/1', '{"logStartOffset":70}');
  await older.close();
  const state = await LmdbStateStore.open(directory);
  expect(state.get('replica/1')).toEqual({ logStartOffset: 70 });
  await state.close();
  writeFileSync(path, readFileSync(path, 'latin1').replaceAll('Offset":70', 'Offset":71'), 'latin1');
  await expect(LmdbStateStore.open(directory)).rejects.toThrow('its row replica/1 cannot be read');
});

test('the check accepts every file that a random series of writes, removals and restarts leaves', async () => {
  const random = new SeededRandom(2);
  const below = (bound: number) => random.integer(bound);
  let state = await LmdbStateStore.open(directory);
  for (let round = 0; round < 200 * SCALE; round++) {
    const [first, count, removes] = [below(3000), below(4) === 0 ? below(3000) : below(4), below(3) === 0];
    const value = () => (removes ? undefined : 'v'.repeat(below(50) === 0 ? below(20_000) : below(400)));
    await write(
      state,
      Array.from({ length: count }, (_, row) => [`row/${(first + row) % 3000}`, value()]),
    );
    expect(
      findCorruption(readFileSync(path), () => true),
      `round ${round}`,
    ).toBeUndefined();
    if (below(30) > 0) continue;
    await state.close();
    state = await LmdbStateStore.open(directory);
  }
  await state.close();
});
