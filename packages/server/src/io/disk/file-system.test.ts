import { mkdtempSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DiskSpace, IoError } from '@moldau/core';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { systemFiles } from './file-system.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-files-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

test('buffers are written consecutively, and a read stops short only at the end', async () => {
  const file = await systemFiles.open(join(directory, 'log'), 'write');
  const buffers = Array.from({ length: 3000 }, (_, i) => Buffer.from(`${i},`)); // more than one writev takes
  const whole = Buffer.concat(buffers);
  await new Promise<void>((resolve, reject) => file.writev(buffers, 5, (e) => (e ? reject(e) : resolve())));
  expect(await file.size()).toBe(5 + whole.length);
  const into = Buffer.alloc(whole.length + 10);
  const bytesRead = await new Promise((resolve) => file.read(into, 5, (_, bytes) => resolve(bytes)));
  expect(bytesRead).toBe(whole.length);
  expect(into.subarray(0, whole.length).equals(whole)).toBe(true);
  await file.truncate(5);
  expect(await file.size()).toBe(5);
  await file.close();
});

test('reading a missing file gives undefined, removing it succeeds, and opening it fails', async () => {
  const missing = join(directory, 'missing');
  expect(await systemFiles.list(missing)).toBeUndefined();
  expect(await systemFiles.readFile(missing)).toBeUndefined();
  await systemFiles.remove(missing);
  await expect(systemFiles.open(missing, 'read')).rejects.toMatchObject({ code: 'ENOENT' });
});

test('disk space is reported, and a missing path is an error', async () => {
  const space = (path: string) =>
    new Promise<{ error: IoError | null; room?: DiskSpace | undefined }>((resolve) =>
      systemFiles.space(path, (error, room) => resolve({ error, room })),
    );
  const { error, room } = await space(directory);
  const { bsize, blocks } = statfsSync(directory);
  expect([error, room!.total]).toEqual([null, bsize * blocks]);
  expect(room!.usable).toBeGreaterThan(0);
  expect(room!.usable).toBeLessThan(room!.total);
  expect(await space(join(directory, 'missing'))).toMatchObject({ error: { code: 'ENOENT' } });
});

test.runIf(process.platform === 'linux')('a file system that gives its size as 0 is not full', async () => {
  expect(await new Promise((resolve) => systemFiles.space('/proc', (...result) => resolve(result)))).toEqual([null]);
});

test('a file is replaced atomically, and directories are created with their parents', async () => {
  const deep = join(directory, 'a/b/c');
  await systemFiles.makeDirectory(deep);
  writeFileSync(join(deep, 'file.tmp'), 'what a crash left');
  for (const text of ['one', 'two']) await systemFiles.replaceFile(join(deep, 'file'), Buffer.from(text));
  expect(String(await systemFiles.readFile(join(deep, 'file')))).toBe('two');
  expect(await systemFiles.list(deep)).toEqual(['file']);
});
