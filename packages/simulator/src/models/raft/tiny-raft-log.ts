import { type LeaderEpoch, NO_EPOCH, type Offset } from '@moldau/core';
import { type RaftLogView, type Voter, VoterHistory, VoterSet } from '@moldau/raft';

/** One record. The value 0 marks the start of an epoch, or a VotersRecord. */
export interface RaftRecord {
  readonly epoch: LeaderEpoch;
  readonly value: number;
  readonly voters?: readonly Voter[];
}

/** An in-memory metadata log that also tracks what would survive a power loss. */
export class TinyRaftLog implements RaftLogView {
  readonly startOffset = 0 as Offset;
  readonly latestSnapshot = undefined;
  readonly voterHistory = new VoterHistory();
  records: readonly RaftRecord[];
  flushedOffset: Offset;
  /** The records as of the last flush. A power loss also undoes an unflushed truncation. */
  stored: readonly RaftRecord[];
  /** The offset that the node had flushed and knew to be committed before its last restart. */
  readonly committedOffset: Offset;

  constructor(stored: readonly RaftRecord[], committedOffset: Offset) {
    this.records = [];
    this.append(stored);
    this.stored = this.records;
    this.committedOffset = committedOffset;
    this.flushedOffset = this.endOffset;
  }

  get endOffset(): Offset {
    return this.records.length as Offset;
  }

  get lastEpoch(): LeaderEpoch {
    return this.records.at(-1)?.epoch ?? NO_EPOCH;
  }

  /** Whether a power loss would change nothing. */
  get isFlushed(): boolean {
    return this.stored === this.records;
  }

  endOffsetForEpoch(epoch: LeaderEpoch): { epoch: LeaderEpoch; endOffset: Offset } {
    const last = this.records.findLastIndex((record) => record.epoch <= epoch);
    return { epoch: this.records[last]?.epoch ?? NO_EPOCH, endOffset: (last + 1) as Offset };
  }

  append(records: readonly RaftRecord[]): void {
    for (const [at, { voters }] of records.entries())
      if (voters !== undefined) this.voterHistory.add((this.endOffset + at) as Offset, new VoterSet(voters));
    this.records = [...this.records, ...records];
  }

  truncateTo(offset: Offset): void {
    this.records = this.records.slice(0, offset);
    this.voterHistory.truncateTo(offset);
    this.flushedOffset = Math.min(this.flushedOffset, offset) as Offset;
  }

  flush(): void {
    this.stored = this.records;
    this.flushedOffset = this.endOffset;
  }
}

/** The voters in the last VotersRecord, if there is one. */
export function recordedVoters(records: readonly RaftRecord[]): readonly Voter[] | undefined {
  return records.findLast(({ voters }) => voters !== undefined)?.voters;
}

export function isSameRecord(a: RaftRecord | undefined, b: RaftRecord | undefined): boolean {
  // One leader writes all records of an epoch, so two VotersRecords with the same offset and epoch are equal.
  return a !== undefined && b !== undefined && a.epoch === b.epoch && a.value === b.value;
}
