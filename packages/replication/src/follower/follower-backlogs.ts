import {
  type DeadlineScheduler,
  type Expiring,
  getOrCreate,
  type IterationTask,
  type MemoryWait,
  type WheelEntry,
} from '@moldau/core';
import type { BacklogShare, LogBacklog } from '@moldau/storage';

/** The records of one partition in a leader's response. */
export interface FetchedRecords {
  readonly backlog: LogBacklog;
  readonly bytes: number;
  /** The replica lacks committed records, so it is not in the ISR. */
  readonly isCatchingUp: boolean;
}

interface PausedFetch extends FetchedRecords {
  readonly resume: () => void;
}

// All limits are fractions of the memory pool `replication`. A fetch pauses after an append that reaches a PAUSE limit.
// Each partition that is not paused may still receive a response, whose records are discarded beyond a DISCARD limit.
const PARTITION_PAUSE = 1 / 4;
const POOL_PAUSE = 3 / 4;
const POOL_DISCARD = 7 / 8;
/** A catch-up could fill any share, and everything that it queues delays the other writes to the disk. */
const CATCH_UP_PAUSE = 1 / 4;
const CATCH_UP_DISCARD = 3 / 8;
/** An in-sync replica with no more than this, such as one of `__consumer_offsets`, may use the whole pool. */
const SMALL_BACKLOG = 1 / 256;

/** A resumed partition that has received nothing for this long is assumed to be idle. */
const EXPECTED_MS = 20;
/** The interval of the checks for room that no write or flush announces, as after a deletion. */
const RECHECK_MS = 250;

/**
 * Keeps the followers of a broker from fetching faster than their disks write. The paused partitions of a log directory
 * resume in the order in which they paused.
 */
export class FollowerBacklogs implements IterationTask, Expiring {
  readonly #scheduler: DeadlineScheduler;
  readonly #paused = new Map<BacklogShare, Set<PausedFetch>>();
  /** The bytes that resumed partitions will probably receive next. */
  readonly #expected = new Map<LogBacklog, { readonly share: BacklogShare; readonly bytes: number }>();
  #timer: WheelEntry | undefined;

  constructor(scheduler: DeadlineScheduler) {
    this.#scheduler = scheduler;
  }

  /** Whether the follower may append the records. Otherwise it must fetch them again after a pause. */
  accepts(records: FetchedRecords): boolean {
    const { backlog, bytes, isCatchingUp } = records;
    const share = shareOf(records);
    this.#expected.delete(backlog);
    if (backlog.isBlocked) return true; // The append fails, with an error that names the full disk.
    if (isCatchingUp) return share.room(POOL_DISCARD, CATCH_UP_DISCARD) > 0;
    return share.room(isSmall(backlog.bytes + bytes, share) ? 1 : POOL_DISCARD) > 0;
  }

  /** Whether the fetch must pause, now that the records are appended. */
  mustPause(records: FetchedRecords): boolean {
    const share = shareOf(records);
    if (!records.isCatchingUp && isSmall(records.backlog.bytes, share)) return false;
    return isPartitionFull(records.backlog, share) || roomIn(share, records.isCatchingUp) <= 0;
  }

  /** Calls `resume` when there is room for another response like this one. */
  pause(records: FetchedRecords, resume: () => void): MemoryWait {
    const share = shareOf(records);
    const paused = { ...records, resume };
    const queue = getOrCreate(this.#paused, share, () => new Set());
    queue.add(paused);
    share.countWait();
    this.#timer ??= this.#scheduler.after(RECHECK_MS, this);
    return { cancel: () => void queue.delete(paused) };
  }

  /** Called when a log has written or flushed batches. */
  advanced(): void {
    if (this.#paused.size > 0) this.#scheduler.atIterationEnd(this);
  }

  onIterationEnd(): void {
    this.#resumeWhatFits(false);
  }

  expired(): void {
    const isRecheck = this.#expected.size === 0;
    this.#timer = undefined;
    this.#expected.clear();
    this.#resumeWhatFits(isRecheck);
  }

  #resumeWhatFits(isRecheck: boolean): void {
    const wasExpecting = this.#expected.size > 0;
    for (const [share, queue] of this.#paused) {
      this.#resumeFrom(queue, share, isRecheck);
      if (queue.size === 0) this.#paused.delete(share);
    }
    const isExpecting = this.#expected.size > 0;
    if (this.#timer !== undefined && isExpecting && !wasExpecting) this.#scheduler.cancel(this.#timer);
    else if (this.#timer !== undefined || (this.#paused.size === 0 && !isExpecting)) return;
    this.#timer = this.#scheduler.after(isExpecting ? EXPECTED_MS : RECHECK_MS, this);
  }

  #resumeFrom(queue: Set<PausedFetch>, share: BacklogShare, isRecheck: boolean): void {
    let expectedBytes = 0;
    for (const expected of this.#expected.values()) if (expected.share === share) expectedBytes += expected.bytes;
    for (const paused of queue) {
      const { backlog, bytes, isCatchingUp } = paused;
      // On a full disk the follower must still learn the leader's log start offset, which may free space.
      if (!isRecheck || !backlog.directory.isDiskFull) {
        if (roomIn(share, isCatchingUp) <= expectedBytes) return;
        if (isPartitionFull(backlog, share)) continue;
      }
      queue.delete(paused);
      this.#expected.set(backlog, { share, bytes });
      expectedBytes += bytes;
      paused.resume();
    }
  }
}

function shareOf({ backlog: { directory }, isCatchingUp }: FetchedRecords): BacklogShare {
  return isCatchingUp ? directory.catchUp : directory.replication;
}

function roomIn(share: BacklogShare, isCatchingUp: boolean): number {
  return share.room(POOL_PAUSE, isCatchingUp ? CATCH_UP_PAUSE : POOL_PAUSE);
}

function isPartitionFull({ bytes }: LogBacklog, share: BacklogShare): boolean {
  return bytes > 0 && bytes >= PARTITION_PAUSE * share.limitBytes;
}

function isSmall(bytes: number, share: BacklogShare): boolean {
  return bytes <= SMALL_BACKLOG * share.limitBytes;
}
