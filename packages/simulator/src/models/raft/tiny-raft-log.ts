import { type LeaderEpoch, NO_EPOCH, type Offset } from '@moldau/core';
import { type RaftLogView, VoterHistory } from '@moldau/raft';

/** One record. The value 0 marks the start of an epoch. */
export interface RaftRecord {
  readonly epoch: LeaderEpoch;
  readonly value: number;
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
    this.records = this.stored = stored;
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

  append(...records: readonly RaftRecord[]): void {
    this.records = [...this.records, ...records];
  }

  truncateTo(offset: Offset): void {
    this.records = this.records.slice(0, offset);
    this.flushedOffset = Math.min(this.flushedOffset, offset) as Offset;
  }

  flush(): void {
    this.stored = this.records;
    this.flushedOffset = this.endOffset;
  }
}
