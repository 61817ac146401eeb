import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, renameSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { Skipped } from './skipped.ts';

const SHRINK_ATTEMPTS = 20;

/** A disk for one node alone, small enough to be filled, and in memory. */
export class SmallDisk {
  readonly #path: string;

  /** For a node that has not been started yet. Throws a Skipped where we may not mount. */
  constructor(cluster: { readonly directory: string }, node: number, megabytes: number) {
    this.#path = join(cluster.directory, `node-${node}`);
    mkdirSync(this.#path);
    const { error, status } = spawnSync('mount', ['-t', 'tmpfs', '-o', `size=${megabytes}m`, 'tmpfs', this.#path]);
    if (error !== undefined || status !== 0) throw new Skipped('needs root who may mount');
    process.once('exit', this.remove); // whatever ends us
  }

  grow(megabytes: number): void {
    const said = this.#resize(megabytes * 1024);
    if (said !== '') throw new Error(`mount: ${said}`);
  }

  /** Leaves room for so much more. */
  shrink(kilobytes: number): void {
    let said = '';
    for (let attempt = 0; attempt < SHRINK_ATTEMPTS; attempt++) {
      const { blocks, bfree, bsize } = statfsSync(this.#path);
      said = this.#resize(((blocks - bfree) * bsize) / 1024 + kilobytes);
      if (said === '') return; // else its node had written more meanwhile
    }
    throw new Error(`mount: ${said}`);
  }

  /** Does what needs more room than a node has: to undo writes, older ones may have to be written again. */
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

  /** Puts the files where the disk was mounted, for whoever looks into them. No node may run on it. */
  keep(): void {
    const copy = `${this.#path}.copy`;
    cpSync(this.#path, copy, { recursive: true });
    this.remove();
    renameSync(copy, this.#path);
  }

  /** Its node may still run, and will not notice. */
  readonly remove = (): void => {
    process.off('exit', this.remove);
    spawnSync('umount', ['--lazy', this.#path]);
  };

  /** Answers what is wrong, or nothing. */
  #resize(kilobytes: number): string {
    const options = ['-o', `remount,size=${kilobytes}k`, this.#path];
    const { status, stderr } = spawnSync('mount', options, { encoding: 'utf8' });
    return status === 0 ? '' : stderr || `exit ${status}`;
  }
}
