import {
  type ErrorCode,
  Errors,
  type FileRegion,
  type Hold,
  type Instant,
  type LeaderEpoch,
  type Offset,
  releaseAll,
} from '@moldau/core';
import type { messages, Sendable } from '@moldau/rpc';
import { durabilityCodes } from '../durability-codes.ts';
import type { Partition, PartitionWatcher } from '../partition.ts';
import type { EpochEnd, LogRead, ReplicaLog } from '../replica-log.ts';
import { type CopyLimits, CopyThrottle } from './copy-throttle.ts';
import type { FollowerReport } from './replica-progress.ts';

/** One partition of a response to the follower. */
export type PartitionUpdate = Sendable<messages.peer.ReplicaRecords> & { readonly holds?: readonly Hold[] | undefined };

const NO_BYTES = Buffer.alloc(0);

/** One follower's fetch state for one partition, kept by the leader's fetch session. */
export class FollowedPartition implements PartitionWatcher {
  readonly key: number;
  readonly #partition: Partition | undefined;
  readonly #changed: (followed: FollowedPartition) => void;
  #report: FollowerReport | undefined;
  #outcome: ErrorCode | EpochEnd = Errors.NONE;
  /** An error or a divergence has been sent. Nothing more is sent until the follower reports again. */
  #awaitsReport = false;
  #knownHighWatermark = 0 as Offset;
  #knownStartOffset = 0 as Offset;
  #knownAllHave: Offset | undefined;
  /** The last response notified the follower that this leader has `log.durability=fsync`. */
  #knowsToFlush = false;
  #copyThrottle: CopyThrottle | undefined;
  forgotten = false;

  constructor(key: number, partition: Partition | undefined, changed: (followed: FollowedPartition) => void) {
    this.key = key;
    this.#partition = partition;
    this.#changed = changed;
    partition?.watch(this);
  }

  get partition(): Partition | undefined {
    return this.#partition;
  }

  forget(): void {
    this.forgotten = true;
    this.#partition?.unwatch(this);
  }

  partitionChanged(): void {
    this.#changed(this);
  }

  report(report: FollowerReport, now: Instant): void {
    if (report.leaderEpoch !== this.#report?.leaderEpoch) this.#knownAllHave = undefined;
    this.#report = report;
    this.#awaitsReport = false;
    this.#knownHighWatermark = report.highWatermark;
    this.#knownStartOffset = report.logStartOffset;
    this.#outcome = this.#partition?.followerReported(report, now) ?? Errors.UNKNOWN_TOPIC_ID;
  }

  /** Whether the follower's last report shows that it follows this partition in `leaderEpoch`. */
  isOf(partition: Partition, leaderEpoch: LeaderEpoch): boolean {
    return this.#partition === partition && this.#report?.leaderEpoch === leaderEpoch && this.#outcome === Errors.NONE;
  }

  /** Whether the follower lacks committed records, which no member of the ISR does. */
  get isCatchingUp(): boolean {
    return (this.#report?.logEndOffset ?? 0) < (this.#partition?.highWatermark ?? 0);
  }

  /** Whether the replication quota applies. */
  get isThrottled(): boolean {
    return this.#partition?.isLeaderThrottled === true && this.isCatchingUp;
  }

  /** The throttle of a copy that the balancer started. Like the quota, it applies only outside the ISR (O6). */
  copyThrottle(limits: CopyLimits): CopyThrottle | undefined {
    const [partition, report] = [this.#partition, this.#report];
    if (report === undefined || partition?.role.kind !== 'leader') return undefined;
    if (report.logEndOffset >= partition.highWatermark || !partition.role.isBalancerCopy(report.replicaId))
      return undefined;
    this.#copyThrottle ??= new CopyThrottle(limits, partition.producedBytes);
    return this.#copyThrottle;
  }

  /**
   * Returns what the follower does not know yet, or undefined if it is up to date. `cold` means that the caller must
   * `load` the records first. `large` means that the next batch exceeds `maxBytes`.
   */
  nextUpdate(
    maxBytes: number,
    atLeastOne: boolean,
    takesRegions: boolean,
  ): PartitionUpdate | 'cold' | 'large' | undefined {
    const [partition, report] = [this.#partition, this.#report];
    if (report === undefined || this.#awaitsReport) return undefined;
    if (partition === undefined) return this.#errorUpdate(report, Errors.UNKNOWN_TOPIC_ID);
    const outcome = this.#outcome === Errors.NONE ? partition.checkLeader(report.leaderEpoch) : this.#outcome;
    if (outcome !== Errors.NONE) return this.#errorUpdate(report, outcome);

    const { highWatermark, logStartOffset, log } = partition;
    const from = report.logEndOffset;
    const read = from < log.endOffset ? readForFollower(log, from, maxBytes, atLeastOne, takesRegions) : undefined;
    if (read?.kind === 'cold') return 'cold';
    if (read?.kind === 'error') {
      const hasMoved = partition.remote?.hasLeftBehind(report);
      return this.#errorUpdate(report, hasMoved ? Errors.OFFSET_MOVED_TO_TIERED_STORAGE : read.error);
    }
    if (read?.bytes === 0) return 'large';
    // A follower caps the high watermark at its log end offset. Without the same cap here, updates would never stop.
    const known = Math.min(highWatermark, from) as Offset;
    const hasUpdate = read !== undefined || known > this.#knownHighWatermark || logStartOffset > this.#knownStartOffset;
    const needsFlush = partition.durability === 'fsync';
    const mayNotFlush = needsFlush && !this.#knowsToFlush && report.flushedOffset < from;
    const hasCompactionUpdate = partition.isCompacted && log.allHave !== this.#knownAllHave;
    if (!hasUpdate && !mayNotFlush && !hasCompactionUpdate) return undefined;
    this.#knownAllHave = partition.isCompacted ? log.allHave : undefined;
    this.#knowsToFlush = needsFlush;
    this.#knownHighWatermark = known;
    this.#knownStartOffset = logStartOffset;
    return { ...this.#message(report), records: read?.batches ?? NO_BYTES, holds: read?.holds };
  }

  /** Loads the next records from disk. `done` is not called if the partition has left the session meanwhile. */
  load(maxBytes: number, done: () => void): void {
    this.#partition!.log.reader.load(this.#report!.logEndOffset, maxBytes, (error) => {
      if (error !== null) this.#outcome = Errors.KAFKA_STORAGE_ERROR;
      if (!this.forgotten) done();
    });
  }

  #errorUpdate(report: FollowerReport, outcome: ErrorCode | EpochEnd): PartitionUpdate {
    this.#awaitsReport = true;
    if (typeof outcome === 'number') return { ...this.#message(report), error: outcome };
    return { ...this.#message(report), divergingEpoch: outcome.epoch, divergingEndOffset: outcome.endOffset };
  }

  #message(report: FollowerReport): PartitionUpdate {
    const log = this.#partition?.log;
    const goneTo = log?.cleaned.goneTo ?? 0;
    return {
      key: this.key,
      error: Errors.NONE,
      leaderEpoch: report.leaderEpoch,
      fetchOffset: report.logEndOffset,
      highWatermark: this.#partition?.highWatermark ?? 0,
      logStartOffset: this.#partition?.logStartOffset ?? 0,
      divergingEpoch: -1,
      divergingEndOffset: -1,
      records: NO_BYTES,
      gapsBelow: log?.cleaned.gapsBelow ?? 0,
      allHave: log?.allHave ?? 0,
      goneTo,
      markerOnlyOffsets: goneTo - (log?.cleaned.tombstonesGoneTo ?? goneTo),
      compacts: log?.allHave !== undefined,
      durability: durabilityCodes[this.#partition?.durability ?? 'fsync'],
    };
  }
}

/**
 * Reads up to the log end offset. A follower that is more than one response behind gets file regions, as a consumer does.
 * Regions end at the high watermark, so a follower that got only them could never overtake it and join the ISR.
 */
function readForFollower(
  { reader, highWatermark, endOffset }: ReplicaLog,
  from: Offset,
  maxBytes: number,
  atLeastOne: boolean,
  takesRegions: boolean,
): LogRead<Buffer | FileRegion> {
  const committed =
    takesRegions && from < highWatermark ? reader.readParts?.(from, maxBytes, atLeastOne, false) : undefined;
  if (committed?.kind === 'served' && committed.next >= highWatermark) releaseAll(committed.holds);
  else if (committed !== undefined) return committed;
  return reader.read(from, endOffset, maxBytes, atLeastOne);
}
