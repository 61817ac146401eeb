import type { FileSystem, IoError, Timestamp } from '@moldau/core';
import type { Incarnation } from '../kernel/incarnation.ts';
import type { Scheduler } from '../kernel/scheduler.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { WallClock } from '../kernel/simulated-clock.ts';
import { Throughput } from '../kernel/throughput.ts';
import { DirectoryTree } from './directory-tree.ts';
import { type DiskDevice, type DiskOperation, ioError, type Perform } from './disk-device.ts';
import type { SimulatedFile } from './simulated-file.ts';
import { SimulatedFileSystem } from './simulated-file-system.ts';

/** The range of latencies in milliseconds. Most operations are near the shortest. */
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

/**
 * Calls `fire` once an operation on a path that contains `path`, and then `operations` more of any kind, have started.
 */
interface Trigger {
  readonly path: string;
  operations: number;
  readonly fire: () => void;
  /** Whether the matching operation has occurred. */
  isArmed?: boolean;
}

/** The disk of one machine. It outlives processes, but unflushed data may not survive a power loss. */
export class SimulatedDisk implements DiskDevice {
  readonly tree = new DirectoryTree();
  /** The capacity in bytes. A write beyond it is partly performed and fails with ENOSPC. */
  capacity = Number.POSITIVE_INFINITY;
  /** The space that other programs use. */
  foreignBytes = 0;
  speed: DiskSpeed;
  /** Reads and writes share it, and a flush waits for those before it. */
  readonly throughput = new Throughput();
  /** Until this time no operation completes, not even one of the state store. */
  frozenUntil = Number.NEGATIVE_INFINITY;
  /** False simulates a system that has no `sendfile` and does not report the contents of its page cache. */
  reportsPageCache = true;
  /** Every operation in these top-level directories fails with EIO, as if each were a broken disk of its own. */
  readonly brokenDirectories = new Set<string>();
  /** The clock for modification times. */
  wall: Pick<WallClock, 'read'> = { read: () => 0 as Timestamp };
  readonly #scheduler: Scheduler;
  readonly #random: SeededRandom;
  readonly #operations = new Set<Perform>();
  readonly #failures: Failure[] = [];
  #trigger: Trigger | undefined;
  /** The capacity while no fault has filled the disk. */
  #size = Number.POSITIVE_INFINITY;
  /** How much more can be written before the files must be measured again, which is slow. */
  #unmeasuredRoom = 0;
  /** When an operation last failed. */
  #failedAt = Number.NEGATIVE_INFINITY;
  /** When the last shortage of space or descriptors ended. */
  #shortUntil = Number.NEGATIVE_INFINITY;
  #descriptorShortages = 0;
  #hangsUntil = Number.NEGATIVE_INFINITY;
  #writesHang = false;
  #frozenDirectory = { path: '', until: Number.NEGATIVE_INFINITY };

  constructor(scheduler: Scheduler, random: SeededRandom, speed: DiskSpeed = ORDINARY_DISK) {
    this.#scheduler = scheduler;
    this.#random = random;
    this.speed = speed;
  }

  /** Returns the file system for one process. */
  mount(incarnation: Incarnation): FileSystem {
    return new SimulatedFileSystem(this, incarnation);
  }

  /**
   * Fails the next operations of this kind on paths that contain `path`. After a failed fdatasync, the writes that it
   * covered are lost at the next power loss.
   */
  failNext(operation: DiskOperation, code: string, options: { path?: string; times?: number } = {}): void {
    this.#failures.push({ operation, code, path: options.path ?? '', times: options.times ?? 1 });
  }

  /** Sets a trigger that fires once while an operation is in progress. Undefined removes it. */
  setTrigger(trigger: Trigger | undefined): void {
    this.#trigger = trigger && { ...trigger };
  }

  /** Cancels all pending failures. */
  failNoMore(): void {
    this.#failures.length = 0;
  }

  resize(bytes: number): void {
    if (!this.isFilled) this.capacity = bytes;
    this.#size = bytes;
  }

  /** Leaves only this much free space, until the returned function is called. */
  fill(freeBytes: number): () => void {
    this.capacity = Math.min(this.#size, this.used + freeBytes);
    return () => {
      this.capacity = this.#size;
      this.#shortUntil = this.#scheduler.now;
    };
  }

  get isFilled(): boolean {
    return this.capacity < this.#size;
  }

  /** Makes every call that needs a new file descriptor fail with EMFILE, until the returned function is called. */
  exhaustDescriptors(): () => void {
    this.#descriptorShortages++;
    return () => {
      this.#descriptorShortages--;
      this.#shortUntil = this.#scheduler.now;
    };
  }

  get lacksDescriptors(): boolean {
    return this.#descriptorShortages > 0;
  }

  /** When the disk last failed an operation or was short of space or descriptors. Slowness does not count. */
  get faultyUntil(): number {
    const isShort = this.capacity < Number.POSITIVE_INFINITY || this.lacksDescriptors;
    return isShort ? Number.POSITIVE_INFINITY : Math.max(this.#failedAt, this.#shortUntil);
  }

  /** When the last fault of the disk has ended or will end. It is Infinity if that is not known yet. */
  get troubledUntil(): number {
    const isFaulty = this.isFilled || this.lacksDescriptors || this.#failures.length + this.brokenDirectories.size > 0;
    if (isFaulty) return Number.POSITIVE_INFINITY;
    const frozenUntil = Math.max(this.frozenUntil, this.#frozenDirectory.until);
    return Math.max(this.#hangsUntil, frozenUntil, this.#shortUntil, this.throughput.limitedUntil);
  }

  /** Stalls reads, flushes and directory operations for this long. In 30% of the calls, writes stall too. */
  hang(forMs: number): void {
    this.#hangsUntil = Math.max(this.#hangsUntil, this.#scheduler.now + forMs);
    this.#writesHang = this.#random.chance(0.3);
  }

  /** Stalls all further operations until the given time. */
  freeze(until: number): void {
    this.frozenUntil = Math.max(this.frozenUntil, until);
  }

  /** Stalls the further operations in one top-level directory, as if it were a disk of its own. */
  freezeDirectory(path: string, until: number): void {
    this.#frozenDirectory = { path, until };
  }

  /** Records that the node has given up a directory that hung, which makes its appends fail. */
  timedOut(): void {
    this.#failedAt = this.#scheduler.now;
  }

  /**
   * Completes a random share of each pending operation and keeps the page cache. Call it after the process has ended.
   */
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

  /** Returns how many of `growth` additional bytes do not fit. */
  excess(growth: number): number {
    if (this.capacity === Number.POSITIVE_INFINITY || growth === 0) return 0;
    this.#unmeasuredRoom -= growth;
    if (this.#unmeasuredRoom > 0 && this.capacity === this.#size) return 0;
    this.#unmeasuredRoom = this.capacity - this.used - growth;
    return Math.min(growth, Math.max(0, -this.#unmeasuredRoom));
  }

  /** The total size of all files, including those of other programs. */
  get used(): number {
    return this.tree.bytes() + this.foreignBytes;
  }

  /** @internal Performs a file system operation after its latency, and calls `done` in an event of the process. */
  submit(
    incarnation: Incarnation,
    kind: DiskOperation,
    path: string,
    perform: Perform,
    done: (error: IoError | null) => void,
    bytes = 0,
  ): void {
    this.#operations.add(perform);
    if (this.#trigger !== undefined) this.#advanceTrigger(path);
    const [shortest, longest] = this.speed[kind];
    const begin = Math.max(this.#scheduler.now, this.frozenUntil);
    const thawed = path.startsWith(this.#frozenDirectory.path) ? this.#frozenDirectory.until : 0;
    const transferred = kind === 'metadata' ? begin : this.throughput.transfer(begin, bytes);
    const end =
      Math.max(transferred, thawed, kind === 'write' && !this.#writesHang ? 0 : this.#hangsUntil) +
      this.#random.skewed(shortest, longest);
    const finish = () => {
      this.#operations.delete(perform);
      const failure = this.#failureOf(kind, path);
      if (failure === undefined) return done(perform(1, false));
      this.#failedAt = this.#scheduler.now;
      perform(0, true);
      done(ioError(failure.code, `${kind} ${path}`));
    };
    this.#scheduler.at(end, incarnation, kind, finish, bytes);
  }

  #advanceTrigger(path: string): void {
    const trigger = this.#trigger!;
    trigger.isArmed ||= path.includes(trigger.path);
    if (!trigger.isArmed || trigger.operations-- > 0) return;
    this.#trigger = undefined;
    this.#scheduler.after(0, this.#scheduler.world, 'disk trigger', trigger.fire);
  }

  #failureOf(operation: DiskOperation, path: string): Pick<Failure, 'code'> | undefined {
    for (const directory of this.brokenDirectories) if (path.startsWith(directory)) return { code: 'EIO' };
    if (this.#failures.length === 0) return undefined;
    const failure = this.#failures.find((each) => each.operation === operation && path.includes(each.path));
    if (failure !== undefined && --failure.times === 0) this.#failures.splice(this.#failures.indexOf(failure), 1);
    return failure;
  }
}
