import type { ShareOpening, ShareProgress } from '@moldau/coordinator';
import {
  type Clock,
  type ErrorCode,
  Errors,
  type Expiring,
  type Instant,
  type IterationTask,
  instantAfter,
  type LeaderEpoch,
  type Logger,
  NEVER,
  type PartStatus,
  type Random,
  releaseAll,
  type Timestamp,
  type WheelEntry,
} from '@moldau/core';
import type { ShareGroupSettings } from '@moldau/metadata';
import type { Partition, PartitionEvent, PartitionWatcher } from '@moldau/replication';
import { type DeadLetterSink, DeadLetterWriter } from '../dead-letters/dead-letter-writer.ts';
import { shareError } from '../share-error.ts';
import type {
  Acknowledgement,
  AcquiredRecords,
  ShareError,
  ShareEvent,
  SharePartitionStatus,
  StallCause,
} from '../share-interface.ts';
import { type LeaseHolder, StateLease } from '../state/state-lease.ts';
import type { StateWriter, StateWriterOptions } from '../state/state-writer.ts';
import { Acquisition, type Demand } from './acquisition.ts';
import { type Holder, RecordStates } from './record-states.ts';
import { SharedLog } from './shared-log.ts';

/** The group on this broker, as its share-partitions see it. */
export interface SharePartitionOwner {
  readonly groupId: string;
  readonly settings: ShareGroupSettings;
  /** False until the broker knows the configs that the group had when it was first served here. */
  readonly hasCurrentSettings: boolean;
  readonly commitTimeoutMs: number;
  readonly writer: Pick<StateWriter, 'schedule'>;
  readonly deadLetters: DeadLetterSink;
  readonly scheduler: StateWriterOptions['scheduler'];
  readonly clock: Pick<Clock, 'wall'>;
  readonly random: Pick<Random, 'next'>;
  readonly logger: Logger;
  nextNumber(floor?: number): number;
  count(topicName: string, event: ShareEvent, records: number): void;
  track(part: string, partition: Partition): PartStatus;
  /** Checks with the in-sync replicas that this broker still leads. */
  confirmEnd(partition: Partition, done: (leads: boolean) => void): void;
  partitionClosed(partition: SharePartition): void;
}

/** A fetch that waits for records. */
export interface RecordWaiter {
  /** The partition may have records now. */
  retry(): void;
  /** A read has failed, or the share-partition is closed. Without an error, it can be opened again. */
  interrupted(partition: SharePartition, error: ShareError | undefined): void;
}

/** An acknowledgement that has no response yet. */
interface PendingAcknowledgement {
  apply(): void;
  finish(error?: ShareError): void;
}

const LOAD_BYTES = 1024 * 1024;
/** A share-partition that has had nothing to do for this long is unloaded. */
const IDLE_MS = 60_000;
const NOT_LEADER = shareError(Errors.NOT_LEADER_OR_FOLLOWER);
const NOT_COMMITTED = shareError(
  Errors.COORDINATOR_NOT_AVAILABLE,
  'the group coordinator has not stored the acknowledgement in time; it may still take effect',
);

/** One partition of one share group during one leader epoch of this broker. It hands out the records and locks them. */
export class SharePartition implements PartitionWatcher, LeaseHolder, IterationTask, Expiring {
  readonly partition: Partition;
  /** In order of arrival. */
  readonly waiters = new Set<RecordWaiter>();
  readonly #owner: SharePartitionOwner;
  readonly #log: SharedLog;
  readonly #role: Partition['role'];
  readonly #lease: StateLease;
  readonly #pending = new Set<PendingAcknowledgement>();
  /** Undefined until the stored state is open. */
  #states: RecordStates | undefined;
  /** The stored state, while comparing it with the log needs a download. */
  #unchecked: ShareProgress | undefined;
  #deadLetters: DeadLetterWriter | undefined;
  #phase: 'new' | 'opening' | 'open' | 'closed' = 'new';
  #isLoading = false;
  /** Set once a read from the disk has failed. Each fetch tries again. */
  #reader: PartStatus | undefined;
  #usedAt: Instant;
  #timer: WheelEntry | undefined;
  #timerAt = NEVER;

  /** This broker must lead the partition. */
  constructor(partition: Partition, owner: SharePartitionOwner) {
    this.partition = partition;
    this.#owner = owner;
    this.#log = new SharedLog(partition);
    this.#role = partition.role;
    const { topicId, partition: index, leaderEpoch } = partition;
    const nextNumber = (floor?: number) => owner.nextNumber(floor);
    const { writer } = owner;
    this.#lease = new StateLease({ topicId, partition: index, leaderEpoch, writer, nextNumber, holder: this });
    this.#usedAt = owner.scheduler.now();
    partition.watch(this);
    this.#open();
    this.#arm();
  }

  /** Whether records are being read from the disk. The waiters are called when that is done. */
  get isLoading(): boolean {
    return this.#isLoading;
  }

  get unfinished(): RecordStates['unfinished'] {
    return this.#states?.unfinished ?? [];
  }

  get suspects(): number {
    return this.#states?.suspects ?? 0;
  }

  get setSize(): number {
    return this.#states?.setSize ?? 0;
  }

  holdsIsolated(memberId: string): boolean {
    return this.#states?.holdsIsolated(memberId) ?? false;
  }

  wait(waiter: RecordWaiter): void {
    this.waiters.add(waiter);
    this.#arm();
  }

  /** Estimates, up to about `max`, the bytes that a fetch could acquire. */
  availableBytes(max: number): number {
    const { isReadCommitted } = this.#owner.settings;
    const from = this.#nextOffset();
    if (from === undefined) return 0;
    // The acquisition may begin at another offset. In a full cache, the two reads would evict each other's downloads.
    if (this.#log.isRemote(from)) return max;
    const read = this.#log.read(from, max, isReadCommitted);
    if (read.kind !== 'served') return max;
    releaseAll(read.holds);
    return read.next < this.#log.visibleEnd(isReadCommitted) ? max : read.bytes;
  }

  /**
   * Acquires records, which the caller must send at once. `session` is the number that the session drew at its start.
   * Up to `setSize` suspects come instead of other records.
   */
  acquire(demand: Demand, session: number, setSize: number): AcquiredRecords | ShareError | undefined {
    const now = this.#owner.scheduler.now();
    const states = this.#states;
    this.#usedAt = now;
    if (states === undefined || !this.#lease.use(now, session) || this.#isLoading) return undefined;
    this.#followLogStart(states);
    const before = this.#nextOffset();
    const acquisition = new Acquisition(this.#log, states, demand, now);
    acquisition.run(this.#owner.settings.isReadCommitted, setSize);
    const { batches, bytes, ranges, holds, coldOffset, isIsolated, error } = acquisition;
    if (coldOffset !== undefined) this.#load(coldOffset);
    this.#lease.changed();
    this.#arm();
    const next = this.#nextOffset();
    if (ranges.length > 0 || next === undefined) this.#reader?.resumed();
    if (ranges.length > 0)
      return { stateId: this.#lease.stateId, batches, bytes, ranges, holds, isIsolated, hasMore: next !== undefined };
    // The pass has only skipped offsets, and continues in the next event-loop iteration.
    if (next !== undefined && next !== before && coldOffset === undefined && states.hasChanges)
      this.#owner.scheduler.atIterationEnd(this);
    return error === undefined ? undefined : readError(error === Errors.CORRUPT_MESSAGE);
  }

  /** A success is reported only when it is committed, also for a record that an earlier request has finished (Q2). */
  acknowledge(holder: Holder, acknowledgements: readonly Acknowledgement[], done: (error?: ShareError) => void): void {
    const { scheduler, commitTimeoutMs } = this.#owner;
    let stopWaiting: (() => void) | undefined;
    const finish = (error?: ShareError) => {
      if (!this.#pending.delete(pending)) return;
      scheduler.cancel(timeout);
      stopWaiting?.();
      done(error);
    };
    const apply = () => {
      const error =
        this.#checkDeliveries(acknowledgements) ?? this.#states!.acknowledge(holder, acknowledgements, scheduler.now());
      if (error === undefined) this.#changed();
      if (error !== undefined || acknowledgements.every(({ type }) => type === 'renew')) finish(error);
      else stopWaiting = this.#lease.whenStored(finish);
    };
    const pending = { apply, finish };
    this.#usedAt = scheduler.now();
    const timeout = scheduler.at(instantAfter(this.#usedAt, commitTimeoutMs), { expired: () => finish(NOT_COMMITTED) });
    this.#pending.add(pending);
    if (this.#phase === 'open') apply();
  }

  /** Releases a member's locks, or with a grace period lets them expire unless the member renews them by then. */
  releaseAll(memberId: string, isLost: boolean, graceMs: number): void {
    if (!this.#states?.counts.acquired) return;
    const now = this.#owner.scheduler.now();
    if (graceMs > 0) this.#states.shortenLocks(memberId, instantAfter(now, graceMs));
    else this.#states.releaseAll(memberId, isLost, now);
    this.#changed();
  }

  /** Called when the group's settings may have changed. */
  reconfigured(): void {
    if (this.#phase === 'new') this.#open();
    else if (this.#phase === 'open') this.#changed();
  }

  /** Undefined until the state is open. */
  get status(): SharePartitionStatus | undefined {
    const states = this.#states;
    if (states === undefined) return undefined;
    const { topicId, topicName, partition, highWatermark } = this.partition;
    const { startOffset, endOffset, counts } = states;
    return {
      groupId: this.#owner.groupId,
      topicId,
      topicName,
      partition,
      startOffset,
      endOffset,
      highWatermark,
      stateId: this.#lease.stateId,
      records: { ...counts },
      suspects: states.suspects,
      stall: this.#stallCause(states),
      deadLetterError: this.#deadLetters?.error,
      held: () => states.held(),
    };
  }

  /** Drops the state in memory. A fetch gets `error`, or without one opens the state again. */
  close(error: ShareError | undefined): void {
    if (this.#phase === 'closed') return;
    this.#phase = 'closed';
    this.#states = undefined;
    this.#lease.close();
    this.#deadLetters?.close();
    this.#reader?.clear();
    this.partition.unwatch(this);
    if (this.#timer !== undefined) this.#owner.scheduler.cancel(this.#timer);
    this.#owner.partitionClosed(this);
    for (const { finish } of [...this.#pending]) finish(error ?? NOT_LEADER);
    for (const waiter of [...this.waiters]) waiter.interrupted(this, error);
  }

  partitionChanged(_: Partition, change: PartitionEvent): void {
    if (change === 'log-end') return;
    if (this.partition.role !== this.#role) this.close(undefined);
    else if (this.#phase === 'new') this.#open();
    else if (this.#unchecked !== undefined) this.opened(this.#unchecked);
    else this.#wake();
    if (change === 'download' && this.#phase === 'open') this.#deadLetters?.downloaded();
  }

  /** Serves the waiting fetches in order, until no records are left. */
  onIterationEnd(): void {
    for (const waiter of this.waiters) {
      if (this.#isLoading || this.#nextOffset() === undefined) return;
      waiter.retry();
    }
  }

  expired(now: Instant): void {
    const states = this.#states;
    this.#timer = undefined;
    this.#timerAt = NEVER;
    const isBusy = states !== undefined && (states.counts.acquired > 0 || !this.#lease.isStored);
    if (isBusy || this.#needsLease || this.#pending.size > 0) this.#usedAt = now;
    if (now - this.#usedAt >= IDLE_MS) return this.close(undefined);
    if (states === undefined) return this.#arm();
    states.expire(now);
    this.#followLogStart(states);
    if (this.#needsLease) this.#lease.use(now);
    this.#changed();
  }

  get hasChanges(): boolean {
    return this.#states?.hasChanges ?? false;
  }

  takeChanges(): Omit<ShareProgress, 'sequence'> {
    const { scheduler, clock } = this.#owner;
    const { endOffset } = this.#states!;
    const ranges = this.#states!.takeChanges(scheduler.now(), clock.wall());
    return { endOffset, endEpoch: this.#epochBefore(endOffset), ranges };
  }

  opened(progress: ShareProgress): void {
    const { topicName, partition, highWatermark } = this.partition;
    const diverged = this.#log.divergence(progress.endOffset, progress.endEpoch);
    this.#unchecked = diverged === Errors.OFFSET_NOT_AVAILABLE ? progress : undefined;
    if (this.#unchecked !== undefined) return;
    if (typeof diverged === 'number') return this.close(readError(false));
    const endOffset = Math.min(progress.endOffset, diverged?.endOffset ?? highWatermark, highWatermark);
    if (endOffset === progress.endOffset) return this.#begin(progress, endOffset);
    // A deposed leader lacks the records up to which the group may just have been reset.
    this.#owner.confirmEnd(this.partition, (leads) => {
      if (!leads || this.#phase === 'closed') return this.close(NOT_LEADER);
      this.#owner.logger.warn(
        `share group '${this.#owner.groupId}' continues ${topicName}-${partition} at offset ${endOffset} instead of ${progress.endOffset}, because the log was truncated or the group was reset beyond its end`,
      );
      this.#begin(progress, endOffset);
    });
  }

  confirmed(): void {
    if (this.#phase === 'open') this.#changed();
  }

  rejected(error: ErrorCode): void {
    if (error === Errors.FENCED_STATE_EPOCH) this.close(undefined);
    else if (error === Errors.FENCED_LEADER_EPOCH) this.close(NOT_LEADER);
    else if (error === Errors.GROUP_ID_NOT_FOUND)
      this.close(shareError(error, `there is no share group '${this.#owner.groupId}'; join it first`));
    else this.close(shareError(error, `the group does not subscribe to topic '${this.partition.topicName}'`));
  }

  /** Waits until the high watermark is at least the previous leader's. A lower one would look like a truncation. */
  #open(): void {
    if (!this.#owner.hasCurrentSettings) return;
    const { offsetReset, isReadCommitted } = this.#owner.settings;
    const latest = this.partition.latestOffset(isReadCommitted);
    if (latest.error !== Errors.NONE) return;
    this.#phase = 'opening';
    const open = (offset: number) => this.#lease.open(this.#openingAt(offset));
    if (offsetReset === 'latest') return open(latest.offset);
    if (offsetReset === 'earliest') return open(this.#log.startOffset);
    const since = Math.max(this.#owner.clock.wall() - offsetReset, 0) as Timestamp;
    this.#log.offsetForTimestamp(since, (error, found) => {
      if (error !== Errors.NONE) this.close(readError(false));
      else open(Math.min(found?.offset ?? latest.offset, latest.offset));
    });
  }

  #begin(progress: ShareProgress, endOffset: number): void {
    const owner = this.#owner;
    const host = {
      get settings() {
        return owner.settings;
      },
      random: owner.random,
      count: (event: ShareEvent, records: number) => owner.count(this.partition.topicName, event, records),
    };
    const states = new RecordStates(progress, host, owner.scheduler.now(), owner.clock.wall());
    states.truncateTo(endOffset);
    this.#states = states;
    this.#phase = 'open';
    this.#followLogStart(states);
    for (const { apply } of [...this.#pending]) apply();
    this.#changed();
  }

  #openingAt(resetOffset: number): ShareOpening {
    return { resetOffset, resetEpoch: this.#epochBefore(resetOffset), logStartOffset: this.#log.startOffset };
  }

  #epochBefore(offset: number): LeaderEpoch {
    return this.#log.epochAt(offset - 1);
  }

  /** An acknowledgement must not apply to another record at the same offset, or to the group after a reset (Q6). */
  #checkDeliveries(acknowledgements: readonly Acknowledgement[]): ShareError | undefined {
    for (const { lastOffset, delivery } of acknowledgements) {
      if (delivery === undefined) continue;
      if (delivery.stateId !== this.#lease.stateId)
        return shareError(Errors.INVALID_RECORD_STATE, "the group's offsets have been reset since the delivery");
      const isSame = this.#log.hasRecordOf(lastOffset, delivery.recordEpoch);
      if (isSame === undefined) return shareError(Errors.OFFSET_NOT_AVAILABLE, 'the leader waits for the object store');
      if (!isSame)
        return shareError(Errors.INVALID_RECORD_STATE, `the log no longer has the record of offset ${lastOffset}`);
    }
    return undefined;
  }

  #followLogStart(states: RecordStates): void {
    const log = this.#log;
    const lost = states.startOffset < log.startOffset ? states.skip(0, log.startOffset - 1) : 0;
    if (lost > 0) this.#owner.count(this.partition.topicName, 'lost-to-retention', lost);
  }

  /** The first offset that a fetch could acquire now. */
  #nextOffset(): number | undefined {
    const states = this.#states;
    if (states === undefined || states.freeLocks <= 0) return undefined;
    const next = Math.min(states.firstIsolated ?? NEVER, states.nextDeliverable(0) ?? NEVER);
    return next < this.#log.visibleEnd(this.#owner.settings.isReadCommitted) ? next : undefined;
  }

  #stallCause(states: RecordStates): StallCause | undefined {
    const hasNew = states.endOffset < this.partition.highWatermark;
    if (!hasNew && states.counts.available === 0) return undefined;
    if (this.waiters.size > 0 && !this.#lease.isValid(this.#owner.scheduler.now())) return 'coordinator';
    if (this.#nextOffset() !== undefined) return undefined;
    if (states.freeLocks <= 0) return 'lock-limit';
    return states.admitsNewRecords ? 'open-transaction' : 'waiting-limit';
  }

  #load(offset: number): void {
    this.#isLoading = true;
    this.#log.load(offset, LOAD_BYTES, (error) => {
      this.#isLoading = false;
      if (this.#phase === 'closed') return;
      // The log reports its own corruption.
      if (error !== null && error.code !== 'EBADMSG') {
        this.#reader ??= this.#owner.track('share partition', this.partition);
        this.#reader.stopped(error);
      }
      const failure = error && readError(error.code === 'EBADMSG');
      // Read at once, before the cache can evict the records.
      for (const waiter of [...this.waiters]) {
        if (failure) waiter.interrupted(this, failure);
        else waiter.retry();
      }
    });
  }

  /** Follows up a change of the record states. */
  #changed(): void {
    const states = this.#states!;
    if (states.counts.archiving > 0) {
      this.#deadLetters ??= new DeadLetterWriter(this.partition, states, this.#lease, this.#owner, () =>
        this.#changed(),
      );
      this.#deadLetters.run();
    }
    this.#lease.changed();
    this.#wake();
    this.#arm();
  }

  #wake(): void {
    if (this.waiters.size > 0 && this.#nextOffset() !== undefined) this.#owner.scheduler.atIterationEnd(this);
  }

  get #needsLease(): boolean {
    return this.waiters.size > 0 || Boolean(this.#states?.counts.archiving);
  }

  /** One timer serves all locks and delays, the lease and the unloading. It may fire early. */
  #arm(): void {
    const { scheduler } = this.#owner;
    const states = this.#states;
    if (this.#phase === 'closed') return;
    // Once the renewal is due, it is under way, and its response sets the timer again.
    const renews = states !== undefined && this.#needsLease && this.#lease.renewAt > scheduler.now();
    const at = Math.min(this.#usedAt + IDLE_MS, states?.nextDeadline ?? NEVER, renews ? this.#lease.renewAt : NEVER);
    if (at >= this.#timerAt) return;
    if (this.#timer !== undefined) scheduler.cancel(this.#timer);
    this.#timerAt = at as Instant;
    this.#timer = scheduler.at(this.#timerAt, this);
  }
}

/** Share consumers know only these two errors of a read. */
function readError(isCorrupt: boolean): ShareError {
  return shareError(isCorrupt ? Errors.CORRUPT_MESSAGE : Errors.KAFKA_STORAGE_ERROR);
}
