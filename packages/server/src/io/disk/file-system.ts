import fs, { closeSync, constants, statfs } from 'node:fs';
import { mkdir, readdir, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import type { FileHandle, FileSystem } from '@moldau/core';
import { ioError, withIoError } from './io-error.ts';
import { syncDirectory } from './sync-directory.ts';
import { openSystemFile } from './system-file.ts';
import type { PageCache } from './system-pages.ts';

const flags = { read: constants.O_RDONLY, write: constants.O_RDWR | constants.O_CREAT } as const;
// Plain descriptors are used, because a FileHandle of node:fs/promises costs more than the system calls themselves.
// That adds up on a node with many replicas.
const [open, readFile] = [promisify(fs.open), promisify(fs.readFile)];
const [writeFile, fdatasync] = [promisify(fs.writeFile), promisify(fs.fdatasync)];

/** The real file system. Every durability guarantee is backed by an fsync. */
export const systemFiles: FileSystem = {
  open: (path, mode) => openSystemFile(path, flags[mode]),

  list: (directory) => orMissing(readdir(directory).then((names) => names.sort())),

  async makeDirectory(path) {
    const first = await withIoError(mkdir(path, { recursive: true }));
    for (let made = path; ; made = dirname(made)) {
      await syncDirectory(dirname(made));
      if (first === undefined || made === first || made === dirname(made)) return;
    }
  },

  rename: (from, to) => withIoError(rename(from, to)),

  remove: (path) => withIoError(rm(path, { recursive: true, force: true })),

  syncDirectory,

  readFile: (path) => orMissing(readFile(path)),

  async replaceFile(path, contents, syncsLater) {
    const temporary = `${path}.tmp`;
    await writeNewFile(temporary, contents).catch(async (error: NodeJS.ErrnoException) => {
      await systemFiles.remove(temporary);
      throw ioError(error);
    });
    await systemFiles.rename(temporary, path);
    if (!syncsLater) await syncDirectory(dirname(path));
  },

  // A file system of unknown size reports 0 blocks.
  space: (path, done) =>
    statfs(path, (error, stats) => {
      if (error) done(ioError(error));
      else if (stats.blocks === 0) done(null);
      else done(null, { total: stats.blocks * stats.bsize, usable: stats.bavail * stats.bsize });
    }),
} satisfies FileSystem & { open(path: string, mode: 'read' | 'write'): Promise<FileHandle> };

/** Returns `systemFiles` with handles whose `pages` report what is in the page cache. */
export function systemFilesWith(pageCache: PageCache | undefined): FileSystem {
  return { ...systemFiles, open: (path, mode) => openSystemFile(path, flags[mode], pageCache) };
}

/**
 * The file is durable when this resolves. A leftover from a crash is removed first, so that the write cannot follow a
 * link to another file.
 */
async function writeNewFile(path: string, contents: Uint8Array): Promise<void> {
  const fd = await open(path, 'wx', 0o644).catch(async (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST') throw error;
    await systemFiles.remove(path);
    return open(path, 'wx', 0o644);
  });
  try {
    await writeFile(fd, contents);
    await fdatasync(fd);
  } finally {
    closeSync(fd);
  }
}

function orMissing<Value>(work: Promise<Value>): Promise<Value | undefined> {
  return work.catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined;
    throw ioError(error);
  });
}
