import { type BrokerEpoch, type Instant, type LeaderEpoch, NO_OFFSET, type NodeId, type Offset } from '@moldau/core';

export const UNSEEN = -1 as BrokerEpoch;

/** Where a replica's log begins, and its ends: in memory, in the file, and on the disk for good. */
export interface LogPositions {
  readonly logStartOffset: Offset;
  readonly logEndOffset: Offset;
  readonly writtenOffset: Offset;
  readonly flushedOffset: Offset;
}

/** What a follower tells with every request. */
export interface FollowerReport extends LogPositions {
  readonly replicaId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  readonly leaderEpoch: LeaderEpoch;
  readonly lastFetchedEpoch: LeaderEpoch;
  readonly highWatermark: Offset;
  /** Its version reads compacted logs. */
  readonly takesGaps?: boolean;
}

/** What a leader knows of one replica, itself included, in its leader epoch. */
export class ReplicaProgress implements LogPositions {
  readonly id: NodeId;
  logStartOffset: Offset = NO_OFFSET;
  logEndOffset: Offset = NO_OFFSET;
  writtenOffset: Offset = NO_OFFSET;
  flushedOffset: Offset = NO_OFFSET;
  /** The HighWatermark the replica has taken over. */
  highWatermark: Offset = NO_OFFSET;
  /** Its version reads compacted logs; undefined: it has not said so far. */
  takesGaps: boolean | undefined;
  /** The incarnation that these are of; UNSEEN: nothing is known. */
  brokerEpoch: BrokerEpoch = UNSEEN;
  /** The replica had everything that the leader had at this time. */
  caughtUpAt: Instant;
  /** The leader's log end at `#goalAt`, not yet reached when last looked at. */
  #goal: Offset;
  #goalAt: Instant;

  constructor(id: NodeId, leaderEnd: Offset, now: Instant) {
    this.id = id;
    this.caughtUpAt = now;
    this.#goal = leaderEnd;
    this.#goalAt = now;
  }

  /** Within one incarnation and leader epoch positions only rise, so a late report changes nothing. */
  report(brokerEpoch: BrokerEpoch, positions: LogPositions): void {
    if (brokerEpoch !== this.brokerEpoch) this.forget();
    this.brokerEpoch = brokerEpoch;
    this.logStartOffset = Math.max(this.logStartOffset, positions.logStartOffset) as Offset;
    this.logEndOffset = Math.max(this.logEndOffset, positions.logEndOffset) as Offset;
    this.writtenOffset = Math.max(this.writtenOffset, positions.writtenOffset) as Offset;
    this.flushedOffset = Math.max(this.flushedOffset, positions.flushedOffset) as Offset;
  }

  /** Another incarnation of the broker is about: what the former one had counts for nothing (P16). */
  forget(): void {
    this.brokerEpoch = UNSEEN;
    this.takesGaps = undefined;
    this.logStartOffset = this.logEndOffset = this.writtenOffset = this.flushedOffset = this.highWatermark = NO_OFFSET;
  }

  /**
   * Judges the lag by the position that counts for the HighWatermark. `asOf`: when the position was known to hold. Under
   * steady load a replica never has the newest record, so what it must reach is an end the leader had before.
   */
  follow(position: Offset, leaderEnd: Offset, asOf: Instant): void {
    if (position < this.#goal) return;
    const caughtUpAt = position >= leaderEnd ? asOf : this.#goalAt;
    if (caughtUpAt > this.caughtUpAt) this.caughtUpAt = caughtUpAt;
    this.#goal = leaderEnd;
    this.#goalAt = asOf;
  }
}
