import { type BrokerEpoch, type Instant, type LeaderEpoch, NO_OFFSET, type NodeId, type Offset } from '@moldau/core';

export const UNSEEN = -1 as BrokerEpoch;

/** A replica's log start offset, and its end offsets in memory, in the file and after the last flush. */
export interface LogPositions {
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly writtenOffset: Offset;
  readonly flushedOffset: Offset;
}

/** The state that a follower reports for a partition. */
export interface FollowerReport extends LogPositions {
  readonly replicaId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  readonly leaderEpoch: LeaderEpoch;
  readonly lastFetchedEpoch: LeaderEpoch;
  readonly highWatermark: Offset;
  /** The follower's version can read compacted logs. */
  readonly takesGaps?: boolean;
}

/** The leader's view of one replica, which may be its own, within one leader epoch. */
export class ReplicaProgress implements LogPositions {
  readonly id: NodeId;
  logStartOffset: Offset = NO_OFFSET;
  logEndOffset: Offset = NO_OFFSET;
  writtenOffset: Offset = NO_OFFSET;
  flushedOffset: Offset = NO_OFFSET;
  /** The high watermark that the replica has adopted. */
  highWatermark: Offset = NO_OFFSET;
  /** Whether the replica's version can read compacted logs. Undefined until it has reported. */
  takesGaps: boolean | undefined;
  /** The incarnation that reported these offsets, or UNSEEN if none has. */
  brokerEpoch: BrokerEpoch = UNSEEN;
  /** The replica has all records that the leader had at this time. */
  caughtUpAt: Instant;
  /** The leader's log end offset at `#goalAt`, which the replica must reach next. */
  #goal: Offset;
  #goalAt: Instant;

  constructor(id: NodeId, leaderEnd: Offset, now: Instant) {
    this.id = id;
    this.caughtUpAt = now;
    this.#goal = leaderEnd;
    this.#goalAt = now;
  }

  /** Records the replica's offsets. Within one broker epoch they never decrease, so a late report changes nothing. */
  report(brokerEpoch: BrokerEpoch, positions: LogPositions): void {
    if (brokerEpoch !== this.brokerEpoch) this.forget();
    this.brokerEpoch = brokerEpoch;
    this.logStartOffset = Math.max(this.logStartOffset, positions.logStartOffset) as Offset;
    this.logEndOffset = Math.max(this.logEndOffset, positions.logEndOffset) as Offset;
    this.writtenOffset = Math.max(this.writtenOffset, positions.writtenOffset) as Offset;
    this.flushedOffset = Math.max(this.flushedOffset, positions.flushedOffset) as Offset;
  }

  /** Discards the offsets, because a new incarnation of the broker may have lost records (P16). */
  forget(): void {
    this.brokerEpoch = UNSEEN;
    this.takesGaps = undefined;
    this.logStartOffset = this.logEndOffset = this.writtenOffset = this.flushedOffset = this.highWatermark = NO_OFFSET;
  }

  /**
   * Updates `caughtUpAt`, given that the replica had reached `position` at time `asOf`. Under steady load a replica
   * never has the newest record, so it counts as caught up to the time at which the leader's log ended at `#goal`.
   */
  follow(position: Offset, leaderEnd: Offset, asOf: Instant): void {
    if (position < this.#goal) return;
    const caughtUpAt = position >= leaderEnd ? asOf : this.#goalAt;
    if (caughtUpAt > this.caughtUpAt) this.caughtUpAt = caughtUpAt;
    this.#goal = leaderEnd;
    this.#goalAt = asOf;
  }
}
