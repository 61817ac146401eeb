import type { IoDone, IoError, LeaderEpoch, Offset, StateStore, TopicId } from '@moldau/core';
import type { PendingMarker } from '../producers/pending-marker.ts';
import type { Promotion } from '../producers/promotion.ts';

/** How far a log has been compacted. Checkpoints of uncompacted logs and of older versions lack these fields. */
export interface CompactionOffsets {
  /** Offsets below this one may be missing, because this log or the leader's was compacted. */
  readonly gapsBelow: Offset;
  /** The first dirty offset, where the next cleaning pass starts. */
  readonly cleanedTo: Offset;
  /** The offset after the last tombstone or transaction marker that compaction removed. */
  readonly goneTo: Offset;
  /** The same for tombstones alone, because a consumer needs no removed marker. Without it, `goneTo` counts. */
  readonly tombstonesGoneTo?: Offset;
  /** The first dirty offset that version 0.1.0 had stored. If it was right, no key occurs twice below it. */
  readonly formerCleanedTo?: Offset;
  /** `formerCleanedTo` was too high, and tombstones that were removed meanwhile may not have deleted their keys. */
  readonly mayHaveDeletedKeys?: true;
}

export const NEVER_CLEANED: CompactionOffsets = { gapsBelow: 0 as Offset, cleanedTo: 0 as Offset, goneTo: 0 as Offset };

/**
 * A replica's entry in the state store. The replica exists if and only if this entry does (S12). A stale entry is safe,
 * because the recovery point is raised only after a flush and lowered before a truncation. The entry is stored as JSON,
 * so its property names are part of the on-disk format.
 */
export interface ReplicaCheckpoint extends Partial<CompactionOffsets> {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  /** The replica has a directory. If that is missing, the replica is lost rather than empty. */
  readonly materialised: boolean;
  readonly recoveryPoint: Offset;
  readonly highWatermark: Offset;
  readonly logStartOffset: Offset;
  /**
   * The offset of the first transaction. Later segments have a transaction index. Undefined if there was no
   * transaction, or if an older version wrote the entry.
   */
  readonly transactionsFrom?: Offset;
  /** Set beside `cleanedTo` and `transactionsFrom`, unless version 0.1.0 wrote the entry. See `repairReplica`. */
  readonly repaired?: true;
  /** A reset is in progress: recovery discards the files, and the log is empty at `logStartOffset`. */
  readonly resetting?: boolean;
  /** A truncation of the last segment may be only in the page cache. Older versions ignore this. */
  readonly truncating?: true;
  /** The replica's directory is being deleted. */
  readonly deleting?: boolean;
  /** A cleaned segment is replacing the segments that start in this range. See `SegmentSwap`. */
  readonly swap?: OffsetRange;
  /**
   * Names this replica in the journal. No other replica has the same tag, and a new tag voids the replica's entries.
   * Undefined if an older version wrote the entry.
   */
  readonly journalTag?: number;
  /** Set if records between this offset and the recovery point may be durable only in the journal. */
  readonly journaledFrom?: Offset;
  /** The log directory that has the replica. Undefined for the home directory. */
  readonly directoryId?: string;
  /** The leader epoch of the last cut that this replica of a mirror partition has applied. */
  readonly cutEpoch?: LeaderEpoch;
  /** Set if the partition was mirrored and then promoted. */
  readonly promotion?: Promotion;
  /** Set if the replica was started at the remote end of a tiered partition. */
  readonly pendingMarkers?: readonly PendingMarker[];
}

export interface OffsetRange {
  readonly from: Offset;
  readonly upTo: Offset;
}

const PREFIX = 'replica/';

/** A log directory besides the home directory. */
interface OtherDirectory {
  readonly id: string;
  readonly home: ReplicaCheckpoints;
  failure(): IoError | undefined;
}

/** The checkpoints as the replicas of one log directory write them. All are in the state store of the home directory. */
export class ReplicaCheckpoints {
  readonly #state: StateStore;
  readonly #directory: OtherDirectory | undefined;
  /** All directories share it, because a replica takes its tag along when it moves. */
  readonly #tags: { last: number };

  constructor(state: StateStore, directory?: OtherDirectory) {
    this.#state = state;
    this.#directory = directory;
    this.#tags = directory === undefined ? { last: 0 } : directory.home.#tags;
  }

  all(): ReplicaCheckpoint[] {
    return [...this.#state.entries(PREFIX)].map(([, checkpoint]) => checkpoint as ReplicaCheckpoint);
  }

  /**
   * Gives a journal tag to each checkpoint that lacks one, and resolves when those are durable. The journal must be
   * empty, because the tags of deleted replicas are used again from now on.
   */
  async withJournalTags(checkpoints: readonly ReplicaCheckpoint[]): Promise<readonly ReplicaCheckpoint[]> {
    this.reserveJournalTags(checkpoints);
    if (checkpoints.every(({ journalTag }) => journalTag !== undefined)) return checkpoints;
    const tagged = checkpoints.map((each) => ({ ...each, journalTag: each.journalTag ?? this.newJournalTag() }));
    await this.flushAll(tagged);
    return tagged;
  }

  /** Keeps the tags of these replicas from being given to others. */
  reserveJournalTags(checkpoints: readonly ReplicaCheckpoint[]): void {
    for (const { journalTag = 0 } of checkpoints) this.#tags.last = Math.max(this.#tags.last, journalTag);
  }

  newJournalTag(): number {
    return ++this.#tags.last;
  }

  /** Writes all checkpoints in one transaction, without waiting for it to be durable. */
  write(checkpoints: readonly ReplicaCheckpoint[], done?: IoDone): void {
    if (checkpoints.length === 0 || this.#directory?.failure() !== undefined) return;
    this.#state.write(this.#rows(checkpoints), done);
  }

  /** Writes a checkpoint and resolves when it is durable. */
  flush(checkpoint: ReplicaCheckpoint): Promise<void> {
    return this.flushAll([checkpoint]);
  }

  flushAll(checkpoints: readonly ReplicaCheckpoint[]): Promise<void> {
    return this.#flush(this.#rows(checkpoints));
  }

  remove(checkpoint: ReplicaCheckpoint): Promise<void> {
    return this.#flush([[keyOf(checkpoint), undefined]]);
  }

  /** Removes a checkpoint without waiting for that to be durable. */
  forget(replica: Pick<ReplicaCheckpoint, 'topicId' | 'partition'>): void {
    this.#state.write([[keyOf(replica), undefined]]);
  }

  #rows(checkpoints: readonly ReplicaCheckpoint[]): [string, ReplicaCheckpoint][] {
    const directoryId = this.#directory?.id;
    return checkpoints.map((each) => [keyOf(each), directoryId === undefined ? each : { ...each, directoryId }]);
  }

  /** A failed directory writes no more checkpoints, because its replicas may have been created again elsewhere. */
  #flush(changes: readonly (readonly [string, unknown])[]): Promise<void> {
    const failure = this.#directory?.failure();
    return failure === undefined ? flushed(this.#state, changes) : Promise.reject(failure);
  }
}

/** Writes the changes and resolves when they are durable. */
export function flushed(state: StateStore, changes: readonly (readonly [string, unknown])[]): Promise<void> {
  return new Promise((resolve, reject) => {
    state.write(changes, (error: IoError | null) => (error ? reject(error) : resolve()));
  });
}

function keyOf(checkpoint: Pick<ReplicaCheckpoint, 'topicId' | 'partition'>): string {
  return `${PREFIX}${checkpoint.topicId}/${checkpoint.partition}`;
}

export function compactionOffsetsOf(checkpoint: ReplicaCheckpoint): CompactionOffsets {
  const { gapsBelow, cleanedTo, goneTo, tombstonesGoneTo, formerCleanedTo, mayHaveDeletedKeys } = checkpoint;
  return {
    ...NEVER_CLEANED,
    ...(gapsBelow && { gapsBelow }),
    ...(cleanedTo && { cleanedTo }),
    ...(goneTo && { goneTo }),
    ...(tombstonesGoneTo !== undefined && { tombstonesGoneTo }),
    ...(formerCleanedTo && { formerCleanedTo }),
    ...(mayHaveDeletedKeys && { mayHaveDeletedKeys }),
  };
}
