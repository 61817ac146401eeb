import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { systemFiles } from './file-system.ts';
import { LmdbStateStore } from './state-store.ts';

/** The error of lmdb on a full disk, because a test cannot fill a real one. EIO means a partial write. */
const write = vi.fn();
const put = vi.fn();
const PAGES = { pageSize: 4096, treeBranchPageCount: 0, treeLeafPageCount: 1, overflowPages: 0 };
const getStats = vi.fn();
vi.mock('lmdb', () => {
  const changes = { batch: (work: () => void) => write(work), put: (key: string) => put(key), remove() {} };
  const stats = { getStats: () => getStats() };
  const database = {
    ...changes,
    ...stats,
    get() {},
    getRange: () => [],
    getKeysCount: () => 1,
    resetReadTxn() {},
    close() {},
  };
  return { open: () => ({ ...database, readerList: vi.fn(() => `  ${process.pid} reads`).mockReturnValueOnce('') }) };
});

let directory: string;
beforeEach(() => {
  getStats.mockReturnValue({ ...PAGES, lastPageNumber: 1000 });
  directory = mkdtempSync(join(tmpdir(), 'moldau-full-'));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(directory, { recursive: true });
});

test.each(['ENOSPC', 'EIO'])(
  'on a full disk all waiting writes fail, not only those of the current transaction (%s)',
  async (code) => {
    write.mockRejectedValue(Object.assign(new Error('no space'), { code }));
    const state = await LmdbStateStore.open(directory);
    vi.spyOn(systemFiles, 'space').mockImplementation((_, done) => done(null, { total: 1e9, usable: 4096 }));
    expect(await results(state)).toEqual(new Set(['ENOSPC']));
    await state.close();
  },
);

test('retries on a full disk do not grow the queue', async () => {
  write.mockRejectedValueOnce({ code: 'ENOSPC' }).mockImplementation(async (work) => work());
  const state = await LmdbStateStore.open(directory);
  expect(await results(state)).toEqual(new Set(['ENOSPC']));
  expect(await results(state)).toEqual(new Set([undefined]));
  expect(put).toHaveBeenCalledTimes(1200);
  await state.close();
});

test('a commit that fits neither in the file nor on the disk is not attempted', async () => {
  write.mockReset();
  getStats.mockReturnValue({ ...PAGES, lastPageNumber: 3 });
  const state = await LmdbStateStore.open(directory);
  vi.spyOn(systemFiles, 'space').mockImplementation((_, done) => done(null, { total: 1e9, usable: 0 }));
  expect(await results(state)).toEqual(new Set(['ENOSPC']));
  await state.close();
  expect(write).not.toHaveBeenCalled();
});

/** To the writes of 1,200 rows. */
async function results(state: LmdbStateStore): Promise<Set<string | undefined>> {
  const result = (_: unknown, row: number) =>
    new Promise<string | undefined>((resolve) => state.write([[`row/${row}`, 1]], (error) => resolve(error?.code)));
  return new Set(await Promise.all(Array.from({ length: 1200 }, result)));
}
