import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { FileHandle, IoError } from '@moldau/core';
import { WAIT } from '@moldau/test-kit';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { systemFiles } from './file-system.ts';

/** The kernel takes no more than this at a time, as it may where a disk is almost full. */
const TAKEN = 50_000;
/** What the kernel does, in order; and what happens to the next call that waits for it. */
const kernel = vi.hoisted(() => ({ calls: [] as string[], during: () => {} }));

vi.mock('node:fs', async (importOriginal) => {
  const fs = await importOriginal<typeof import('node:fs')>();
  type Done = (error: NodeJS.ErrnoException | null, bytes: number) => void;
  return {
    ...fs,
    write: (fd: number, buffer: Uint8Array, offset: number, length: number, position: number, done: Done) => {
      kernel.calls.push('pool');
      fs.write(fd, buffer, offset, Math.min(length, TAKEN), position, done);
    },
    writev: (fd: number, [first]: Uint8Array[], position: number, done: Done) => {
      kernel.calls.push('pool');
      fs.write(fd, first!, 0, Math.min(first!.length, TAKEN), position, done);
    },
    writevSync: (fd: number, [first]: Uint8Array[], position: number) => {
      kernel.calls.push('at once');
      kernel.during();
      return fs.writeSync(fd, first!, 0, Math.min(first!.length, TAKEN), position);
    },
  };
});

let directory: string;
let file: FileHandle;

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-file-'));
  file = await systemFiles.open(join(directory, 'log'), 'write');
  kernel.calls = [];
  kernel.during = () => {};
  // On a loaded machine a write would count as slow, and send the next ones to the thread pool.
  vi.spyOn(performance, 'now').mockReturnValue(performance.now());
});

afterEach(async () => {
  vi.restoreAllMocks();
  await file.close();
  rmSync(directory, { recursive: true });
});

function write(...buffers: Buffer[]): Promise<IoError | null> {
  return new Promise((resolve) => file.writev(buffers, 0, resolve));
}

test.each([
  [1, 60_000, 'at once'],
  [3, 20_000, 'at once'],
  [1, 2_400_000, 'pool'],
  [3, 800_000, 'pool'],
])('what the kernel left of %i buffers of %i bytes is written too (S9)', async (count, bytes, how) => {
  const buffers = Array.from({ length: count }, (_, i) => Buffer.alloc(bytes, `${i}abc`));
  expect(await write(...buffers)).toBeNull();
  expect(readFileSync(join(directory, 'log')).equals(Buffer.concat(buffers))).toBe(true);
  expect(new Set(kernel.calls)).toEqual(new Set([how]));
  expect(Math.abs((await file.modifiedAt()) - Date.now())).toBeLessThan(60_000);
});

test('a small write is in the file when the call returns, and its callback runs asynchronously', async () => {
  const done = vi.fn();
  file.writev([Buffer.from('now')], 0, done);
  expect(readFileSync(join(directory, 'log'), 'utf8')).toBe('now');
  await Promise.resolve();
  expect(done).not.toHaveBeenCalled();
  await vi.waitFor(() => expect(done).toHaveBeenCalledExactlyOnceWith(null), WAIT);
});

test('a small write that must not block runs in the thread pool', async () => {
  expect(await new Promise((resolve) => file.writev([Buffer.from('small')], 0, resolve, true))).toBeNull();
  expect([kernel.calls, readFileSync(join(directory, 'log'), 'utf8')]).toEqual([['pool'], 'small']);
});

test('a failure of a small write is reported like any other', async () => {
  kernel.during = () => {
    throw Object.assign(new Error('no space left on device'), { code: 'ENOSPC' });
  };
  expect(await write(Buffer.from('more'))).toMatchObject({ code: 'ENOSPC' });
});

test('for a while after a slow write the thread pool waits for the disk, not the node', async () => {
  let now = Math.ceil(performance.now()) + 600_000;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const howAfter = async (ms: number) => {
    now += ms;
    kernel.calls = [];
    await write(Buffer.from('x'));
    return kernel.calls;
  };
  kernel.during = () => {
    now += 5;
  };
  expect(await howAfter(0)).toEqual(['at once']);
  expect(await howAfter(0)).toEqual(['at once']);
  kernel.during = () => {
    now += 40;
  };
  expect(await howAfter(0)).toEqual(['at once']);
  expect(await howAfter(999)).toEqual(['pool']);
  expect(await howAfter(1)).toEqual(['at once']);
});
