import { randomUUID } from 'node:crypto';
import { mkdir, open, readdir, rename, rm, rmdir, stat, unlink, writeFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import type { ByteRange, ListOptions, ObjectListing, ObjectStore, StoredObject } from '@moldau/core';
import { Slots } from '@moldau/core';
import { syncDirectory } from '../disk/sync-directory.ts';
import { RunningCalls } from '../running-calls.ts';

/** A mount that hangs blocks a thread for each call. The logs need the other threads of the pool (TS6). */
const CALLS_MAX = 2;
/** How often a write starts again because a deletion has removed its empty directory. */
const WRITE_ATTEMPTS = 5;
/** A listing gives its slot to other calls after this many keys. */
const PAGE_KEYS = 1000;
/** Another attempt within seconds would fail in the same way. */
const PERMANENT_CODES = ['EACCES', 'EPERM', 'EROFS', 'ENOSPC', 'EDQUOT', 'ENOTDIR', 'EISDIR', undefined];

/**
 * An object store in a directory that all brokers share. It never creates that directory, because its absence may mean
 * that a mount is missing. The temporary file of an interrupted write is listed like an object, so that it is swept.
 */
export class DirectoryStore implements ObjectStore {
  readonly #root: string;
  readonly #slots = new Slots(CALLS_MAX);
  readonly #calls = new RunningCalls();

  constructor(root: string) {
    this.#root = root;
  }

  put(key: string, bytes: Buffer | readonly Buffer[], signal: AbortSignal): Promise<void> {
    return this.#run(signal, async () => {
      for (let attempt = 1; ; attempt++) {
        try {
          return await this.#write(key, bytes);
        } catch (error) {
          await this.#expectMissing(error);
          if (attempt === WRITE_ATTEMPTS) throw error;
        }
      }
    });
  }

  get(key: string, range: ByteRange | undefined, signal: AbortSignal): Promise<Buffer | undefined> {
    return this.#run(signal, () => readRange(this.#path(key), range).catch((error) => this.#expectMissing(error)));
  }

  list(prefix: string, { isShallow = false, after = '' }: ListOptions, signal: AbortSignal): Promise<ObjectListing> {
    return this.#run(signal, async () => {
      const objects: StoredObject[] = [];
      const prefixes: string[] = [];
      let last: string | undefined;
      for await (const key of this.#keysAfter(prefix, after, isShallow)) {
        signal.throwIfAborted();
        if (objects.length + prefixes.length === PAGE_KEYS) return { objects, prefixes, next: last };
        last = key;
        if (key.endsWith('/')) prefixes.push(key);
        else {
          const file = await stat(this.#path(key)).catch((error) => this.#expectMissing(error));
          if (file !== undefined) objects.push({ key, bytes: file.size });
        }
      }
      return { objects, prefixes };
    });
  }

  delete(key: string, signal: AbortSignal): Promise<void> {
    return this.#run(signal, async () => {
      await unlink(this.#path(key)).catch((error) => this.#expectMissing(error));
      // The first directory that has other entries ends the loop.
      for (const directory of parentsOf(key).toReversed()) {
        const isRemoved = await rmdir(this.#path(directory)).then(
          () => true,
          () => false,
        );
        if (!isRemoved) return await syncDirectory(this.#path(directory)).catch((error) => this.#expectMissing(error));
      }
    });
  }

  /** Rejects further requests. An abort cannot interrupt the running ones, so this resolves to whether they ended in time. */
  close(waitMs: number): Promise<boolean> {
    return this.#calls.close(waitMs);
  }

  /** The keys with this prefix, in order. With `isShallow`, a directory is given as its name and a slash. */
  async *#keysAfter(prefix: string, after: string, isShallow: boolean): AsyncGenerator<string> {
    const directory = prefix.slice(0, prefix.lastIndexOf('/') + 1);
    const found = readdir(this.#path(directory), { withFileTypes: true });
    const entries = (await found.catch((error) => this.#expectMissing(error))) ?? [];
    const keys = entries.map((entry) => directory + entry.name + (entry.isDirectory() ? '/' : ''));
    for (const key of keys.filter((each) => each.startsWith(prefix)).sort()) {
      if (isShallow || !key.endsWith('/')) {
        if (key > after) yield key;
      } else if (key > after || after.startsWith(key)) yield* this.#keysAfter(key, after, false);
    }
  }

  async #write(key: string, bytes: Buffer | readonly Buffer[]): Promise<void> {
    const parents = parentsOf(key).map((directory) => this.#path(directory));
    for (const directory of parents)
      await mkdir(directory).catch((error) => {
        if (error.code !== 'EEXIST') throw error;
      });
    const temporary = `${this.#path(key)}.${randomUUID()}.tmp`;
    try {
      await using file = await open(temporary, 'wx');
      await writeFile(file, bytes);
      await file.datasync();
      await rename(temporary, this.#path(key));
    } catch (error) {
      await rm(temporary, { force: true }).catch(() => {});
      throw error;
    }
    // Another writer may have created a parent without having flushed its entry yet.
    for (const directory of [this.#root, ...parents]) await syncDirectory(directory);
  }

  #run<Result>(signal: AbortSignal, work: () => Promise<Result>): Promise<Result> {
    return this.#slots.run(() => {
      signal.throwIfAborted();
      return this.#calls.run(work).catch((error) => {
        throw Object.assign(error, { isPermanent: PERMANENT_CODES.includes(error.code) });
      });
    });
  }

  /** Throws unless the error says that a path is missing below a root that exists. */
  async #expectMissing(error: unknown): Promise<undefined> {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    await stat(this.#root).catch(() => {
      throw new Error(`the directory ${this.#root} does not exist; create or mount it`);
    });
  }

  #path(key: string): string {
    if (key.split('/').includes('..')) throw new Error(`the key ${key} leads out of the store`);
    return join(this.#root, key);
  }
}

/** The directories above a key, outermost first. */
function parentsOf(key: string): string[] {
  const parent = posix.dirname(key);
  return parent === '.' ? [] : [...parentsOf(parent), parent];
}

async function readRange(path: string, range: ByteRange | undefined): Promise<Buffer> {
  await using file = await open(path, 'r');
  if (range === undefined) return await file.readFile();
  const bytes = Buffer.allocUnsafeSlow(range.length);
  let filled = 0;
  while (filled < bytes.length) {
    const { bytesRead } = await file.read(bytes, filled, bytes.length - filled, range.position + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
  }
  return bytes.subarray(0, filled);
}
