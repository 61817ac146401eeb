import {
  type Compaction,
  lacksTombstones,
  markAfter,
  partitionName,
  type TopicPartition,
  tombstonesMayHaveExpired,
} from '@moldau/core';
import type { RecordContent } from '@moldau/records';
import { type Checkpoint, checkpointRecord, type Position, positionRecord } from './checkpoints.ts';
import type { ConvertedBatch } from './convert-batches.ts';

/** The distance between stored checkpoints. It bounds what the translation of one offset reads on each side. */
const CHECKPOINT_BYTES = 4 * 1024 * 1024;
/** A quiet partition also gets checkpoints by time, because retention makes the old ones useless. */
const CHECKPOINT_MS = 60 * 60_000;
const RECENT_RUNS_MAX = 128;
const IDLE_FETCHES = 3;
/** An idle partition of a compacted topic stores its `syncedAt` at most this often. */
const SYNCED_INTERVAL_MS = 60_000;

/** Records that have consecutive offsets on both sides. */
interface Run extends Checkpoint {
  count: number;
}

export interface PartitionPlan {
  readonly source: TopicPartition;
  readonly target: TopicPartition;
  readonly isSourceCompacted: boolean;
  /** The source topic's `delete.retention.ms`. */
  readonly deleteRetentionMs: number;
  /** The target topic's `max.message.bytes`. */
  readonly maxBatchBytes: number;
  readonly position: Position;
  /** Whether `position` is in the checkpoint topic. If not, the copy of the partition begins there. */
  readonly isStored: boolean;
  /** The stored checkpoints, as target offsets by source offset. They are obsolete unless `isStored`. */
  readonly history: ReadonlyMap<number, number>;
  /** The source's high watermark. */
  readonly sourceEnd: number;
  /** A time before `sourceEnd` was read. */
  readonly plannedAt: number;
}

/** The progress of one partition within a session: what is committed, and what the open transaction adds. */
export class PartitionCopy {
  /** The name on the source, such as `orders-3`. */
  readonly name: string;
  readonly plan: PartitionPlan;
  /** Includes the open transaction. */
  position: Position;
  /** Undefined until the first transaction of a new partition has committed. */
  committed: Position | undefined;
  sourceEnd: number;
  /** The consecutive Fetch responses that had no records, although no transaction or quota held any back. */
  idleFetches = 0;
  #history: Checkpoint[] = [];
  #recentRuns: Run[] = [];
  #openRuns: Run[] = [];
  #openCheckpoints: Checkpoint[] = [];
  #obsolete: number[] = [];
  #bytesSinceCheckpoint = 0;
  #checkpointAt = Number.NEGATIVE_INFINITY;
  /** Newer than that of the position while the partition is idle. */
  #syncedAt = Number.NEGATIVE_INFINITY;
  /** An end that the source had at this time or later, and that the copy has yet to reach. */
  #awaited: { readonly end: number; readonly at: number } | undefined;

  constructor(plan: PartitionPlan) {
    const { source, position, history, isStored } = plan;
    this.name = partitionName(source);
    this.plan = plan;
    this.position = position;
    this.sourceEnd = plan.sourceEnd;
    if (isStored) {
      this.committed = position;
      this.#history = [...history]
        .map(([sourceOffset, targetOffset]) => ({ sourceOffset, targetOffset }))
        .sort((a, b) => a.sourceOffset - b.sourceOffset);
    } else {
      this.#obsolete = [...history.keys()];
      this.#openCheckpoints = [{ sourceOffset: position.sourceOffset, targetOffset: position.targetOffset }];
    }
    if (this.#isEmpty && plan.isSourceCompacted) this.update({ syncedAt: plan.plannedAt });
    this.noteSourceEnd(plan.sourceEnd, plan.plannedAt);
  }

  /** Whether compaction has removed every record between the position and `sourceEnd`. */
  get isDrained(): boolean {
    return this.plan.isSourceCompacted && this.idleFetches >= IDLE_FETCHES;
  }

  get #isEmpty(): boolean {
    return !this.position.hasRecords && this.position.promotionOffset === 0;
  }

  get hasChanges(): boolean {
    return this.position !== this.committed || this.#obsolete.length > 0;
  }

  /** The base offset that the target gives the next batch if only this copy has written, and nothing was aborted. */
  get expectedOffset(): number {
    const followsMarker = this.position.hasRecords && this.#openRuns.length === 0;
    return this.position.targetOffset + (followsMarker ? 1 : 0);
  }

  update(changes: Partial<Position>): void {
    this.position = { ...this.position, ...changes };
  }

  /** Advances `syncedAt`. The source had this end at the time `at` or later. */
  noteSourceEnd(end: number, at: number): void {
    const { sourceOffset, syncedAt } = this.position;
    const isComplete = sourceOffset >= end || this.isDrained;
    if (isComplete || this.#awaited === undefined) this.#awaited = { end, at };
    if (!isComplete && sourceOffset < this.#awaited.end) return;
    const intervalMs = Math.max(SYNCED_INTERVAL_MS, this.plan.deleteRetentionMs / 10);
    const isDue = this.plan.isSourceCompacted && this.#awaited.at - syncedAt >= intervalMs;
    this.#syncedAt = this.#awaited.at;
    if (this.hasChanges || isDue) this.update({ syncedAt: this.#awaited.at });
    this.#awaited = isComplete ? undefined : { end, at };
  }

  /**
   * Whether compaction may have removed a tombstone beyond the position. Without the source's report or a mark, the clock
   * decides. What this session has established then holds for a minute in any case, or a topic with a tiny
   * `delete.retention.ms` could never be copied.
   */
  mayMissDeletions(now: number, compaction: Compaction | undefined): boolean {
    const { sourceOffset: offset, compactedTo } = this.position;
    if (compaction !== undefined && (compactedTo !== undefined || compaction.removedTo <= offset))
      return lacksTombstones({ offset, compactedTo }, compaction.removedTo);
    const { isSourceCompacted, deleteRetentionMs, plannedAt } = this.plan;
    const syncedAt = Math.max(this.#syncedAt, this.position.syncedAt);
    const retentionMs = Math.max(deleteRetentionMs, syncedAt >= plannedAt ? SYNCED_INTERVAL_MS : 0);
    return isSourceCompacted && tombstonesMayHaveExpired(syncedAt, now, retentionMs);
  }

  /** Returns the deletion mark after a response. A copy that began without one gets it beyond the compacted records. */
  markAfter(compaction: Compaction | undefined): number | undefined {
    const { sourceOffset, compactedTo } = this.position;
    if (compaction === undefined) return compactedTo;
    const isKnown = compactedTo !== undefined || this.#isEmpty || sourceOffset >= compaction.compactedTo;
    return isKnown ? markAfter(compactedTo, compaction) : undefined;
  }

  /** Continues at the source's log start. A checkpoint follows, because records cannot be counted across the gap. */
  skipTo(sourceOffset: number): void {
    this.update({ sourceOffset, sourceEpoch: -1 });
    this.#checkpointAt = Number.NEGATIVE_INFINITY;
  }

  /** Notes that the target has acknowledged a batch at `baseOffset`. */
  acknowledged({ bytes, ranges }: ConvertedBatch, baseOffset: number, now: number): void {
    if (this.#bytesSinceCheckpoint >= CHECKPOINT_BYTES || now - this.#checkpointAt >= CHECKPOINT_MS) {
      this.#openCheckpoints.push({ sourceOffset: ranges[0]!.offset, targetOffset: baseOffset });
      this.#bytesSinceCheckpoint = 0;
      this.#checkpointAt = now;
    }
    this.#bytesSinceCheckpoint += bytes.length;
    let targetOffset = baseOffset;
    for (const { offset, count } of ranges) {
      const last = this.#openRuns.at(-1);
      const continues =
        last && last.sourceOffset + last.count === offset && last.targetOffset + last.count === targetOffset;
      if (continues) last.count += count;
      else this.#openRuns.push({ sourceOffset: offset, targetOffset, count });
      targetOffset += count;
    }
    this.#openRuns = this.#openRuns.slice(-RECENT_RUNS_MAX);
    this.update({ targetOffset, hasRecords: true });
  }

  /** Drops the checkpoints that no offset from the source's log start on needs. */
  trimHistory(logStartOffset: number): void {
    while (this.#history.length > 1 && this.#history[1]!.sourceOffset <= logStartOffset) {
      const { sourceOffset } = this.#history.shift()!;
      if (sourceOffset !== this.#history[0]!.sourceOffset) this.#obsolete.push(sourceOffset);
    }
  }

  /** Returns the checkpoint records of the open transaction. Call `onCommitted` when that has committed. */
  prepareCommit(copyId: string): { readonly records: RecordContent[]; onCommitted(): void } {
    const { topic, partition } = this.plan.target;
    const { position } = this;
    const [runs, checkpoints] = [this.#openRuns.splice(0), this.#openCheckpoints.splice(0)];
    const records = [
      ...this.#obsolete.splice(0).map((sourceOffset) => checkpointRecord(copyId, topic, partition, sourceOffset)),
      ...checkpoints.map((each) => checkpointRecord(copyId, topic, partition, each.sourceOffset, each.targetOffset)),
      positionRecord(copyId, topic, partition, position),
    ];
    const onCommitted = () => {
      this.committed = position;
      for (const checkpoint of checkpoints) this.#history.push(checkpoint);
      this.#recentRuns = [...this.#recentRuns, ...runs].slice(-RECENT_RUNS_MAX);
    };
    return { records, onCommitted };
  }

  /**
   * Returns the target offset for a source offset if the committed state determines it, and otherwise the nearest
   * checkpoint below it, with the offsets of the next. An offset beyond the copied records gets the end of the copy.
   */
  locate(sourceOffset: number): number | { readonly checkpoint: Checkpoint; readonly next: Checkpoint } {
    const committed = this.committed!;
    if (sourceOffset < committed.promotionOffset) return sourceOffset;
    if (sourceOffset >= committed.sourceOffset) return committed.targetOffset;
    const run = this.#recentRuns.findLast((each) => each.sourceOffset <= sourceOffset);
    if (run !== undefined) return run.targetOffset + Math.min(sourceOffset - run.sourceOffset, run.count);
    const index = this.#history.findLastIndex((each) => each.sourceOffset <= sourceOffset);
    const checkpoint = this.#history[index];
    // Below the first checkpoint, retention has removed the records from the source, and a consumer would skip them too.
    if (checkpoint === undefined) return this.#history[0]?.targetOffset ?? 0;
    return checkpoint.sourceOffset === sourceOffset
      ? checkpoint.targetOffset
      : { checkpoint, next: this.#history[index + 1] ?? committed };
  }
}
