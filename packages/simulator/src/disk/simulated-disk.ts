import type { FileSystem, IoError, Timestamp } from '@moldau/core';
import type { Life } from '../kernel/life.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { WallClock } from '../kernel/simulated-clock.ts';
import { DirectoryTree } from './directory-tree.ts';
import { type DiskDevice, type DiskOperation, ioError, type Perform } from './disk-device.ts';
import type { SimulatedFile } from './simulated-file.ts';
import { SimulatedFileSystem } from './simulated-file-system.ts';

/** Milliseconds, shortest and longest; most operations are near the shortest. */
export type DiskSpeed = Readonly<Record<DiskOperation, readonly [shortest: number, longest: number]>>;

export const ORDINARY_DISK: DiskSpeed = {
  read: [0.02, 1],
  write: [0.01, 0.5],
  fdatasync: [0.2, 5],
  metadata: [0.02, 2],
};

interface Failure {
  readonly operation: DiskOperation;
  readonly code: string;
  readonly path: string;
  times: number;
}

/** Waits for an operation on a path that contains `path`, and then for `operations` more of any kind. */
interface Ambush {
  readonly path: string;
  operations: number;
  readonly strike: () => void;
  /** The first has come. */
  isNear?: boolean;
}

/** The disk of one machine. It outlives processes; what they had not flushed may not outlive the power. */
export class SimulatedDisk implements DiskDevice {
  readonly tree = new DirectoryTree();
  /** Bytes that fit; writes beyond fail with ENOSPC, partly done. */
  capacity = Number.POSITIVE_INFINITY;
  speed: DiskSpeed;
  /** Else it is of a system that has no `sendfile` and does not say what its page cache holds. */
  tellsOfPages = true;
  /** Tells files when they are written. */
  wall: Pick<WallClock, 'read'> = { read: () => 0 as Timestamp };
  readonly #scheduler: Scheduler;
  readonly #random: SeededRandom;
  readonly #operations = new Set<Perform>();
  readonly #failures: Failure[] = [];
  #ambush: Ambush | undefined;
  #hangsUntil = 0;
  #writesHang = false;

  constructor(scheduler: Scheduler, random: SeededRandom, speed: DiskSpeed = ORDINARY_DISK) {
    this.#scheduler = scheduler;
    this.#random = random;
    this.speed = speed;
  }

  /** The file system as one process sees it. */
  mount(life: Life): FileSystem {
    return new SimulatedFileSystem(this, life);
  }

  /** The next operations of this kind on paths that contain `path` fail. A failed fdatasync loses what it was to cover. */
  failNext(operation: DiskOperation, code: string, options: { path?: string; times?: number } = {}): void {
    this.#failures.push({ operation, code, path: options.path ?? '', times: options.times ?? 1 });
  }

  /** Calls `strike` once, while an operation is under way: see Ambush. Undefined: no more. */
  lieInWait(ambush: Ambush | undefined): void {
    this.#ambush = ambush && { ...ambush };
  }

  /** What was to fail will not. */
  failNoMore(): void {
    this.#failures.length = 0;
  }

  /** Nothing that needs the disk itself completes for so long. Writes may go on, into the page cache. */
  hang(forMs: number): void {
    this.#hangsUntil = Math.max(this.#hangsUntil, this.#scheduler.now + forMs);
    this.#writesHang = this.#random.chance(0.3);
  }

  /** The process is gone; the page cache stays. To be called after its life has ended. */
  processDied(): void {
    for (const perform of this.#operations) perform(this.#random.pick([0, this.#random.next(), 1]), false);
    this.#operations.clear();
  }

  losePower(): void {
    this.processDied();
    this.tree.losePower(this.#random);
  }

  files(): Iterable<[path: string, file: SimulatedFile]> {
    return this.tree.files();
  }

  /** How many of so many further bytes do not fit. */
  excess(growth: number): number {
    if (this.capacity === Number.POSITIVE_INFINITY || growth === 0) return 0;
    return Math.min(growth, Math.max(0, this.used + growth - this.capacity));
  }

  /** Bytes in files. */
  get used(): number {
    return this.tree.bytes();
  }

  /** @internal For the file system: performs an operation when its time has passed, and tells the life that asked. */
  submit(
    life: Life,
    kind: DiskOperation,
    path: string,
    perform: Perform,
    done: (error: IoError | null) => void,
    bytes = 0,
  ): void {
    this.#operations.add(perform);
    if (this.#ambush !== undefined) this.#spring(path);
    const [shortest, longest] = this.speed[kind];
    const begin = kind === 'write' && !this.#writesHang ? 0 : this.#hangsUntil;
    const end = Math.max(this.#scheduler.now, begin) + this.#random.skewed(shortest, longest);
    const finish = () => {
      this.#operations.delete(perform);
      const failure = this.#failureOf(kind, path);
      if (failure === undefined) return done(perform(1, false));
      perform(0, true);
      done(ioError(failure.code, `${kind} ${path}`));
    };
    this.#scheduler.at(end, life, kind, finish, bytes);
  }

  #spring(path: string): void {
    const ambush = this.#ambush!;
    ambush.isNear ||= path.includes(ambush.path);
    if (!ambush.isNear || ambush.operations-- > 0) return;
    this.#ambush = undefined;
    this.#scheduler.after(0, this.#scheduler.world, 'ambush', ambush.strike);
  }

  #failureOf(operation: DiskOperation, path: string): Failure | undefined {
    if (this.#failures.length === 0) return undefined;
    const failure = this.#failures.find((each) => each.operation === operation && path.includes(each.path));
    if (failure !== undefined && --failure.times === 0) this.#failures.splice(this.#failures.indexOf(failure), 1);
    return failure;
  }
}
