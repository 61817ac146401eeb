import { type Clock, type LeaderEpoch, NO_EPOCH, type NodeId, type Offset, type Timers } from '@moldau/core';
import { encodeVotersBatch, type QuorumVoter } from '@moldau/metadata';
import { type EpochEnd, type RaftLog, VoterHistory, type VoterSet } from '@moldau/raft';
import { encodeControlBatch, leaderEpochOf, nextOffset, stampBatch } from '@moldau/records';

function unsupported(): never {
  throw new Error('a node that only leads does not use this method');
}

/** The metadata log of a node that never follows. It is in memory, and a flush takes one timer. */
export class LeaderLog implements RaftLog {
  readonly voterHistory = new VoterHistory();
  readonly batches: Buffer[] = [];
  readonly startOffset = 0 as Offset;
  readonly committedOffset = 0 as Offset;
  readonly latestSnapshot = undefined;
  endOffset = 0 as Offset;
  flushedOffset = 0 as Offset;
  lastEpoch: LeaderEpoch = NO_EPOCH;
  readonly #time: Clock & Timers;
  #flushed = () => {};

  constructor(time: Clock & Timers) {
    this.#time = time;
  }

  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd {
    const last = this.batches.findLast((batch) => leaderEpochOf(batch, 0) <= epoch);
    if (last === undefined) return { epoch: NO_EPOCH, endOffset: this.startOffset };
    return { epoch: leaderEpochOf(last, 0), endOffset: nextOffset(last) };
  }

  appendBatch(batch: Buffer, epoch: LeaderEpoch): Offset {
    stampBatch(batch, 0, this.endOffset, epoch);
    this.batches.push(batch);
    this.endOffset = nextOffset(batch);
    this.lastEpoch = epoch;
    this.#time.at(this.#time.now(), () => {
      this.flushedOffset = this.endOffset;
      this.#flushed();
    });
    return (this.endOffset - 1) as Offset;
  }

  appendLeaderChange(epoch: LeaderEpoch, leaderId: NodeId): Offset {
    const change = { type: 'leader-change', leaderId, voters: [], grantingVoters: [] } as const;
    return this.appendBatch(encodeControlBatch({ ...change, timestamp: this.#time.wall() }), epoch);
  }

  appendVoters(epoch: LeaderEpoch, voters: VoterSet): Offset {
    const offset = this.appendBatch(encodeVotersBatch(voters.voters as QuorumVoter[], this.#time.wall()), epoch);
    this.voterHistory.add(offset, voters);
    return offset;
  }

  onFlushed(listener: () => void): void {
    this.#flushed = listener;
  }

  readonly appendFetched = unsupported;
  readonly read = unsupported;
  readonly load = unsupported;
  readonly truncateTo = unsupported;
  readonly readSnapshot = unsupported;
  readonly writeSnapshot = unsupported;
  readonly resetToSnapshot = unsupported;
  readonly deleteBefore = unsupported;
}
