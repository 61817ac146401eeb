import type { DiskSpace } from '@moldau/core';
import { Ballast, type BallastHost } from '../journal/ballast.ts';
import { PADDING } from '../journal/journal-format.ts';
import type { DiskReserve } from './disk-reserve.ts';

interface Directory extends BallastHost {
  readonly reserve: DiskReserve;
}

const FILE = 'metadata.ballast';
/** On a small disk, the file is limited to this share. */
const DISK_SHARE = 0.02;

/**
 * Keeps disk space for the metadata log in a file, because other programs ignore the `DiskReserve`. Without that space a
 * node could not register after a restart, and so could serve no request that frees the disk (S8).
 */
export class MetadataBallast {
  readonly #directory: Directory;
  readonly #bytesMax: number;
  readonly #file: Ballast;

  constructor(directory: Directory, bytesMax: number) {
    this.#directory = directory;
    this.#bytesMax = bytesMax;
    this.#file = new Ballast(directory, FILE);
  }

  /** Call it before the recovery, which may need the space too. */
  async open(): Promise<void> {
    const { files, path } = this.#directory;
    if (!(await files.list(path))?.includes(FILE)) return;
    this.#file.adopt();
    const space = await new Promise<DiskSpace | undefined>((resolve) => files.space(path, (_, its) => resolve(its)));
    if (space !== undefined && space.usable < this.#bytesOn(space)) await this.#file.release();
  }

  /** Call it about once a second. Writes the file when the disk has room for it besides the reserve. */
  tick(): void {
    const { space, availableBytes } = this.#directory.reserve;
    if (space !== undefined && availableBytes > this.#bytesOn(space)) this.#file.growTo(this.#bytesOn(space));
  }

  /** Called when the metadata log or the state store lacks space. The reserve keeps the other logs from taking it. */
  release(): void {
    this.#directory.reserve.exhaust();
    void this.#file.release();
  }

  /** Resolves when no write or removal of the file is running. */
  settled(): Promise<void> {
    return this.#file.settled;
  }

  #bytesOn({ total }: DiskSpace): number {
    return Math.min(this.#bytesMax, Math.floor((total * DISK_SHARE) / PADDING.length) * PADDING.length);
  }
}
