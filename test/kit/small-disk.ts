import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, renameSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { Skipped } from './skipped.ts';

const SHRINK_ATTEMPTS = 20;

/** A tmpfs for one node's data directory, small enough for a test to fill. */
export class SmallDisk {
  readonly #path: string;

  /** Call this before the node starts. Throws `Skipped` if this process is not allowed to mount. */
  constructor(cluster: { readonly directory: string }, node: number, megabytes: number) {
    this.#path = join(cluster.directory, `node-${node}`);
    mkdirSync(this.#path);
    const { error, status } = spawnSync('mount', ['-t', 'tmpfs', '-o', `size=${megabytes}m`, 'tmpfs', this.#path]);
    if (error !== undefined || status !== 0) throw new Skipped('needs root with permission to mount');
    process.once('exit', this.remove); // also after an error
  }

  grow(megabytes: number): void {
    const failure = this.#resize(megabytes * 1024);
    if (failure !== '') throw new Error(`mount: ${failure}`);
  }

  /** Shrinks the disk until only `kilobytes` are free. */
  shrink(kilobytes: number): void {
    let failure = '';
    for (let attempt = 0; attempt < SHRINK_ATTEMPTS; attempt++) {
      const { blocks, bfree, bsize } = statfsSync(this.#path);
      failure = this.#resize(((blocks - bfree) * bsize) / 1024 + kilobytes);
      if (failure === '') return; // otherwise the node has written more since statfs
    }
    throw new Error(`mount: ${failure}`);
  }

  /** Doubles the disk while `work` runs. Undoing writes can need extra space, because older data is written again. */
  withRoom<T>(work: () => T): T {
    const { blocks, bsize } = statfsSync(this.#path);
    const kilobytes = (blocks * bsize) / 1024;
    this.#resize(kilobytes * 2);
    try {
      return work();
    } finally {
      if (this.#resize(kilobytes) !== '') this.shrink(0); // more is in use now
    }
  }

  get isFull(): boolean {
    return statfsSync(this.#path).bfree === 0;
  }

  /** Unmounts the disk, and leaves a copy of its files at the same path. The node must be stopped. */
  keep(): void {
    const copy = `${this.#path}.copy`;
    cpSync(this.#path, copy, { recursive: true });
    this.remove();
    renameSync(copy, this.#path);
  }

  /** Unmounts lazily, so the node may still be running. */
  readonly remove = (): void => {
    process.off('exit', this.remove);
    spawnSync('umount', ['--lazy', this.#path]);
  };

  /** Returns the error of `mount`, or an empty string on success. */
  #resize(kilobytes: number): string {
    const options = ['-o', `remount,size=${kilobytes}k`, this.#path];
    const { status, stderr } = spawnSync('mount', options, { encoding: 'utf8' });
    return status === 0 ? '' : stderr || `exit ${status}`;
  }
}
