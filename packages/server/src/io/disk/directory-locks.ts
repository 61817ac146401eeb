import { constants, type FileHandle, open } from 'node:fs/promises';
import { constants as system } from 'node:os';
import { type Configuration, type Logger, TemporaryStartFailure } from '@moldau/core';
import type { LogManager } from '@moldau/storage';
import { isFlockFatal } from '../native/fatal-calls.ts';
import { type Libc, libc } from '../native/libc.ts';

/** LOCK_EX | LOCK_NB */
const EXCLUSIVE_WITHOUT_WAITING = 6;
const FAILURE_CHECK_MS = 250;
const HUNG_MS = 10_000;

/**
 * Keeps other nodes out of the log directories besides the home directory, which `state.mdb` locks. Their markers cannot,
 * because a copy of the home directory matches them too. `flock` on the directory itself needs no file, so it works on a
 * full or read-only disk. An LMDB file would be mapped into memory, and a failing disk would then kill the process.
 */
export class DirectoryLocks {
  readonly #libc: Libc | undefined;
  readonly #held = new Map<string, FileHandle>();
  #timer: NodeJS.Timeout | undefined;

  private constructor(calls: Libc | undefined) {
    this.#libc = calls;
  }

  /** Throws if another node holds one of the locks. It skips a directory that is missing or cannot be locked. */
  static async take(
    configuration: Configuration,
    home: string,
    logDirs: readonly string[],
    logger?: Logger,
  ): Promise<DirectoryLocks> {
    const paths = logDirs.filter((path) => path !== home);
    const isWanted = paths.length > 0 && configuration['native.calls.enable'];
    const locks = new DirectoryLocks(isWanted ? await libcWithFlock().catch(() => undefined) : undefined);
    for (const path of paths) {
      const hung = `the disk of ${path} does not respond; unmount it to start without it`;
      const timer = setTimeout(() => logger?.warn(hung), HUNG_MS);
      if ((await locks.#lock(path).finally(() => clearTimeout(timer))) !== 'in use') continue;
      await locks.release();
      const hint = 'stop that node first, or give this node a directory of its own (log.dirs)';
      throw new TemporaryStartFailure(`${path} is in use by another node`, hint);
    }
    return locks;
  }

  /** Locks the directories that the start has created, and unlocks each that fails, so that its disk can be unmounted. */
  async follow({ directories }: LogManager, logger: Logger): Promise<void> {
    const others = directories?.others ?? [];
    for (const { path, failure } of others) {
      if (failure !== undefined || this.#held.has(path) || (await this.#lock(path)) === 'locked') continue;
      logger.info(`${path} cannot be locked, so nothing keeps a copy of this node from using it`);
    }
    if (this.#held.size === 0) return;
    this.#timer = setInterval(() => {
      for (const { path, failure } of others) if (failure !== undefined) void this.#unlock(path);
    }, FAILURE_CHECK_MS).unref();
  }

  /** Never rejects. */
  async release(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all([...this.#held.keys()].map((path) => this.#unlock(path)));
  }

  async #lock(path: string): Promise<'locked' | 'in use' | 'skipped'> {
    if (this.#libc === undefined) return 'skipped';
    const handle = await open(path, constants.O_RDONLY | constants.O_DIRECTORY).catch(() => undefined);
    if (handle === undefined) return 'skipped';
    this.#held.set(path, handle);
    if (this.#libc.flock(handle.fd, EXCLUSIVE_WITHOUT_WAITING) === 0) return 'locked';
    const errno = this.#libc.errno();
    await this.#unlock(path);
    return errno === system.errno.EWOULDBLOCK ? 'in use' : 'skipped';
  }

  async #unlock(path: string): Promise<void> {
    const handle = this.#held.get(path);
    this.#held.delete(path);
    await handle?.close().catch(() => {}); // Linux frees the descriptor even if a failed disk reports an error.
  }
}

async function libcWithFlock(): Promise<Libc | undefined> {
  return (await isFlockFatal()) ? undefined : libc();
}
