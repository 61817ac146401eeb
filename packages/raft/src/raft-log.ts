import type { IoDone, IoError, LeaderEpoch, NodeId, Offset } from '@moldau/core';
import type { VoterHistory } from './membership/voter-history.ts';
import type { VoterSet } from './membership/voter-set.ts';
import type { EpochEnd, SnapshotId } from './messages.ts';

/** The offsets and epochs on which Raft bases its decisions. They are available without I/O. */
export interface RaftLogView {
  /** The first offset in the log. Earlier records are in a snapshot. */
  readonly startOffset: Offset;
  /** Offset of the next record, flushed or not. */
  readonly endOffset: Offset;
  /** The records below this offset are on disk and survive a crash. It is never above `endOffset`. */
  readonly flushedOffset: Offset;
  /**
   * Records below this offset are in the log and known to be committed. The value is checkpointed, so it includes
   * commits from before a restart.
   */
  readonly committedOffset: Offset;
  /** The epoch of the last record, or of the snapshot if no record follows it. NO_EPOCH for an empty log. */
  readonly lastEpoch: LeaderEpoch;
  /**
   * The largest epoch that is at most `epoch`, and its end offset (KIP-101, KIP-279). The epoch of the record just
   * before `startOffset` counts as present. If there is no such epoch, returns `{ epoch: NO_EPOCH, endOffset:
   * startOffset }`.
   */
  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd;
  /** The newest finished snapshot. */
  readonly latestSnapshot: SnapshotId | undefined;
  /** The voter sets of the snapshot and of all later records, committed or not. It is complete from the start (R16). */
  readonly voterHistory: VoterHistory;
}

/**
 * The metadata log as the quorum uses it. Changes are visible in memory when the call returns, and reach the disk in
 * call order. Callbacks are asynchronous. A disk failure stops the node, so no write method reports one.
 */
export interface RaftLog extends RaftLogView {
  /** Leader only: assigns offsets and `epoch` to the batch. Returns its last offset. */
  appendBatch(batch: Buffer, epoch: LeaderEpoch): Offset;
  /** Appends the LEADER_CHANGE control record that starts an epoch. Returns its offset. */
  appendLeaderChange(
    epoch: LeaderEpoch,
    leaderId: NodeId,
    voters: readonly NodeId[],
    grantingVoters: readonly NodeId[],
  ): Offset;
  /** Leader only: appends a VotersRecord. Returns the last offset of its batch. */
  appendVoters(epoch: LeaderEpoch, voters: VoterSet): Offset;
  /**
   * Appends the leader's batches unchanged, starting at `endOffset`. If they are invalid (a bad checksum or a gap),
   * appends nothing and returns the reason.
   */
  appendFetched(batches: Buffer): string | undefined;
  /**
   * Reads at least one whole batch at `from`, or nothing at the log end. Returns undefined if `load` is needed first.
   */
  read(from: Offset, maxBytes: number): Buffer | undefined;
  /** Loads the batches at `from` from disk, so that the next `read` can serve them. */
  load(from: Offset, done: IoDone): void;
  /** Drops everything from `offset` on. */
  truncateTo(offset: Offset): void;
  /** Calls the listener whenever `flushedOffset` has advanced. */
  onFlushed(listener: () => void): void;

  /** Reads part of a finished snapshot, and its total size. Fails with ENOENT if there is no such snapshot. */
  readSnapshot(
    id: SnapshotId,
    position: number,
    maxBytes: number,
    done: (error: IoError | null, part?: { readonly size: number; readonly bytes: Buffer }) => void,
  ): void;
  /** Starts a temporary snapshot file. An unfinished one with the same id is discarded. */
  writeSnapshot(id: SnapshotId): SnapshotWriter;
  /**
   * Replaces the whole log with a finished snapshot. The log is then empty and starts at the snapshot's `endOffset`.
   */
  resetToSnapshot(id: SnapshotId): void;
  /** Allows segments and snapshots below `offset` to be deleted. `offset` must be the end of a finished snapshot. */
  deleteBefore(offset: Offset): void;
}

export interface SnapshotWriter {
  append(bytes: Buffer, done: IoDone): void;
  /** Makes the snapshot durable. It becomes `latestSnapshot` if it is the newest. */
  finish(done: IoDone): void;
  /** Removes what was written so far. */
  abandon(): void;
}
