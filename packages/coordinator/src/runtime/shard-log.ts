import type { ErrorCode, IoError, LeaderEpoch, Offset } from '@moldau/core';

export type ShardRead =
  /** Whole batches, or none at the end of the log. `next` is the offset to read next, after any gap. */
  | { readonly kind: 'served'; readonly batches: readonly Buffer[]; readonly next: Offset }
  /** The data is not in memory. Call `load`, and then read again. */
  | { readonly kind: 'cold' }
  | { readonly kind: 'error'; readonly error: ErrorCode };

/** One partition of an internal topic, during one leader epoch of this broker. */
export interface ShardLog {
  readonly leaderEpoch: LeaderEpoch;
  /** The shard loads the records below this offset: the start of the leader epoch, or the log end at `reopen`. */
  readonly loadEndOffset: Offset;
  readonly startOffset: Offset;
  readonly endOffset: Offset;
  readonly highWatermark: Offset;
  /** The maximum batch size. */
  readonly maxBytes: number;
  /** The number of loads in progress. Compaction pauses while it is above 0, so that no load can miss a tombstone. */
  pinned: number;
  /** Appends all batches or none. Returns an error once the leadership has ended. */
  append(batches: Buffer): ErrorCode;
  read(from: Offset, maxBytes: number): ShardRead;
  load(from: Offset, maxBytes: number, done: (error: IoError | null) => void): void;
  /** Returns the log for a shard that replaces a failed one, and therefore also loads the records of this epoch. */
  reopen(): ShardLog;
  /** Checks that this broker still leads, with a round trip to the in-sync replicas. */
  confirm(done: (leads: boolean) => void): void;
}
