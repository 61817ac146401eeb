import { type ErrorCode, Errors, type Hold, type Instant, type LeaderEpoch, type Offset } from '@moldau/core';
import type { messages, Sendable } from '@moldau/rpc';
import { durabilityCodes } from '../durability-codes.ts';
import type { FollowerReport } from '../leader/replica-progress.ts';
import type { Partition, PartitionWatcher } from '../partition.ts';
import type { EpochEnd } from '../replica-log.ts';

/** What goes to the follower about one partition. */
export type PartitionNews = Sendable<messages.peer.ReplicaRecords> & { readonly holds?: readonly Hold[] | undefined };

const NOTHING = Buffer.alloc(0);

/** Where one follower stands in one partition, as the leader's session remembers it. */
export class FollowedPartition implements PartitionWatcher {
  readonly key: number;
  readonly #partition: Partition | undefined;
  readonly #changed: (followed: FollowedPartition) => void;
  #report: FollowerReport | undefined;
  #outcome: ErrorCode | EpochEnd = Errors.NONE;
  /** An error or a divergence was told. The follower has to act; there is nothing new before it does. */
  #settled = false;
  #knownHighWatermark = 0 as Offset;
  #knownStartOffset = 0 as Offset;
  /** The last response said that this leader waits for the follower's flush. */
  #knowsToFlush = false;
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
    this.#report = report;
    this.#settled = false;
    this.#knownHighWatermark = report.highWatermark;
    this.#knownStartOffset = report.logStartOffset;
    this.#outcome = this.#partition?.followerReported(report, now) ?? Errors.UNKNOWN_TOPIC_ID;
  }

  /** The follower has last spoken of this partition as one that it copies in that epoch. */
  isOf(partition: Partition, leaderEpoch: LeaderEpoch): boolean {
    return this.#partition === partition && this.#report?.leaderEpoch === leaderEpoch && this.#outcome === Errors.NONE;
  }

  /** Its copying has a limit: it lacks committed records, so it is not in sync, nor about to be. */
  get isThrottled(): boolean {
    const partition = this.#partition;
    return partition?.throttlesCopies === true && (this.#report?.logEndOffset ?? 0) < partition.highWatermark;
  }

  /** Undefined: nothing the follower does not know. `cold`: call `load`. `large`: does not fit into `maxBytes`. */
  news(maxBytes: number, atLeastOne: boolean): PartitionNews | 'cold' | 'large' | undefined {
    const [partition, report] = [this.#partition, this.#report];
    if (report === undefined || this.#settled) return undefined;
    if (partition === undefined) return this.#settle(report, Errors.UNKNOWN_TOPIC_ID);
    const outcome = this.#outcome === Errors.NONE ? partition.checkLeader(report.leaderEpoch) : this.#outcome;
    if (outcome !== Errors.NONE) return this.#settle(report, outcome);

    const { highWatermark, log } = partition;
    const from = report.logEndOffset;
    const read = from < log.endOffset ? partition.readForFollower(from, maxBytes, atLeastOne) : undefined;
    if (read?.kind === 'cold') return 'cold';
    if (read?.kind === 'error') return this.#settle(report, read.error);
    if (read?.bytes === 0) return 'large';
    // The follower cannot take over more than its own log reaches; beyond that the news would never end.
    const known = Math.min(highWatermark, from) as Offset;
    const isNews = read !== undefined || known > this.#knownHighWatermark || log.startOffset > this.#knownStartOffset;
    const needsFlush = partition.durability === 'fsync';
    const mayNotFlush = needsFlush && !this.#knowsToFlush && report.flushedOffset < from;
    if (!isNews && !mayNotFlush) return undefined;
    this.#knowsToFlush = needsFlush;
    this.#knownHighWatermark = known;
    this.#knownStartOffset = log.startOffset;
    return { ...this.#message(report), records: read?.batches ?? NOTHING, holds: read?.holds };
  }

  /** `done` does not come when it was forgotten meanwhile. */
  load(maxBytes: number, done: () => void): void {
    this.#partition!.log.load(this.#report!.logEndOffset, maxBytes, (error) => {
      if (error !== null) this.#outcome = Errors.KAFKA_STORAGE_ERROR;
      if (!this.forgotten) done();
    });
  }

  #settle(report: FollowerReport, outcome: ErrorCode | EpochEnd): PartitionNews {
    this.#settled = true;
    if (typeof outcome === 'number') return { ...this.#message(report), error: outcome };
    return { ...this.#message(report), divergingEpoch: outcome.epoch, divergingEndOffset: outcome.endOffset };
  }

  #message(report: FollowerReport): PartitionNews {
    const log = this.#partition?.log;
    return {
      key: this.key,
      error: Errors.NONE,
      leaderEpoch: report.leaderEpoch,
      fetchOffset: report.logEndOffset,
      highWatermark: this.#partition?.highWatermark ?? 0,
      logStartOffset: log?.startOffset ?? 0,
      divergingEpoch: -1,
      divergingEndOffset: -1,
      records: NOTHING,
      gapsBelow: log?.cleaned.gapsBelow ?? 0,
      allHave: log?.allHave ?? 0,
      goneTo: log?.cleaned.goneTo ?? 0,
      compacts: log?.allHave !== undefined,
      durability: durabilityCodes[this.#partition?.durability ?? 'fsync'],
    };
  }
}
