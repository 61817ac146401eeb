import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { PartitionMap } from './partition-map.ts';
import { memoryBytesOf } from './record-memory.ts';

export interface BacklogLimits {
  /** The limits for one partition. */
  readonly records: number;
  readonly bytes: number;
  /** The limit for all partitions together. */
  readonly totalBytes: number;
}

/** A backlog may grow by this factor while all its records wait for keys that are being handled. */
const BLOCKED_BACKLOG_FACTOR = 20;
/** Polls continue only when this fraction of the total is free, so that each takes more than a few records. */
const REFILL_FRACTION = 1 / 8;
/** Beyond the total, the partitions of an idle run share this fraction of it again. */
const RESERVE_FRACTION = 1 / 2;

/** Counts the records of one partition that `run` has polled but not started. */
export class PartitionBacklog {
  records = 0;
  bytes = 0;
  /** The number of this partition's queues (one per key, or one in all) whose next record could start now. */
  ready = 0;
  /** The last poll could take nothing of it. */
  isDeclined = false;
}

/**
 * Limits the backlogs of a run. A full backlog stops only its own partition. When all together are full, a run with free
 * slots still polls a little of each partition, so that stuck partitions cannot stop the others.
 */
export class Backlogs {
  readonly #limits: BacklogLimits;
  /**
   * Whether BLOCKED_BACKLOG_FACTOR applies. It does only with ordering by key, where further records may have other
   * keys and so could start at once.
   */
  readonly #mayGrow: boolean;
  readonly #isIdle: () => boolean;
  readonly #backlogs = new PartitionMap<PartitionBacklog>();
  #count = 0;
  #bytes = 0;
  /** A poll could take nothing of a partition that was within its own limits. `isBusy`: the run had no use for it then. */
  #shortage: { isBusy: boolean } | undefined;

  constructor(limits: BacklogLimits, mayGrow: boolean, isIdle: () => boolean) {
    this.#limits = limits;
    this.#mayGrow = mayGrow;
    this.#isIdle = isIdle;
  }

  of(partition: TopicPartition): PartitionBacklog {
    let backlog = this.#backlogs.get(partition);
    if (backlog === undefined) {
      backlog = new PartitionBacklog();
      this.#backlogs.add(partition, backlog);
      this.#count++;
    }
    return backlog;
  }

  add(backlog: PartitionBacklog, record: ConsumerRecord): void {
    this.#change(backlog, 1, memoryBytesOf(record));
  }

  remove(backlog: PartitionBacklog, record: ConsumerRecord): void {
    this.#change(backlog, -1, -memoryBytesOf(record));
  }

  #change(backlog: PartitionBacklog, records: number, bytes: number): void {
    backlog.records += records;
    backlog.bytes += bytes;
    this.#bytes += bytes;
  }

  /** How many records a poll may take, if `takeBytes` allows any. */
  recordsOf(backlog: PartitionBacklog): number {
    return this.#limits.records * this.#factorOf(backlog) - backlog.records;
  }

  /** How many bytes a poll may take. */
  takeBytes(backlog: PartitionBacklog): number {
    const own = this.#ownRoom(backlog);
    const bytes = Math.min(own, this.#sharedRoom(backlog));
    backlog.isDeclined = bytes === 0;
    if (own > 0 && bytes === 0) {
      this.#shortage ??= { isBusy: false };
      this.#shortage.isBusy ||= !this.#isIdle();
    }
    return bytes;
  }

  /** Whether this or another partition has room again after a poll found none. It returns true once each time. */
  hasRegainedSpace(backlog: PartitionBacklog): boolean {
    const shortage = this.#shortage;
    if (shortage !== undefined && (this.#hasCommonRoom || (shortage.isBusy && this.#isIdle()))) {
      this.#shortage = undefined;
      return true;
    }
    if (!backlog.isDeclined || this.#ownRoom(backlog) === 0) return false;
    // This notes a shortage, if that is now the only obstacle.
    return this.takeBytes(backlog) > 0;
  }

  /** It is 0 until at least half the usual limit is free. */
  #ownRoom(backlog: PartitionBacklog): number {
    const { records, bytes } = this.#limits;
    const room = bytes * this.#factorOf(backlog) - backlog.bytes;
    return this.recordsOf(backlog) >= records / 2 && room >= bytes / 2 ? Math.max(room, 1) : 0;
  }

  #sharedRoom(backlog: PartitionBacklog): number {
    const { totalBytes } = this.#limits;
    if (this.#hasCommonRoom) return totalBytes - this.#bytes;
    const share = (totalBytes * RESERVE_FRACTION) / this.#count;
    return this.#isIdle() && backlog.bytes <= share / 2 ? share - backlog.bytes : 0;
  }

  get #hasCommonRoom(): boolean {
    const { totalBytes } = this.#limits;
    return totalBytes - this.#bytes >= totalBytes * REFILL_FRACTION;
  }

  #factorOf({ ready }: PartitionBacklog): number {
    return this.#mayGrow && ready === 0 ? BLOCKED_BACKLOG_FACTOR : 1;
  }
}
