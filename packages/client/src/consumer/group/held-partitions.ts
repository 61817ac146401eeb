import { partitionName, uuidFromBytes } from '@moldau/core';
import type { ConsumerRecord, TopicPartition } from '../../record.ts';
import type { ConsumerInput } from '../consumer-contract.ts';
import { PartitionMap } from '../partition-map.ts';
import { assignmentLost, notHeld } from './assignment-errors.ts';
import { checkOffset, commitDetails, type NamedOffset } from './commit-details.ts';
import type { GroupPartition } from './group-member.ts';
import type { Commit } from './offset-commits.ts';
import { type CommitKind, type Generation, PartitionProgress } from './partition-progress.ts';
import { RecordOrigin } from './record-origin.ts';

/** The side of the consumer that fetches records, and has the position of each partition. */
export interface Fetcher {
  handle(input: ConsumerInput): void;
  position(partition: TopicPartition): number | undefined;
  leaderEpochBefore(partition: TopicPartition, offset: number): number;
  /** Makes a waiting poll check for records again. */
  wake(): void;
}

/** A record that `run` has taken. */
export interface TrackedRecord {
  readonly record: ConsumerRecord;
  /** In a group, the generation that delivered the record. */
  readonly generation: Generation | undefined;
  /** Without a group, the number of the application's seeks during the run, before the record was polled. */
  readonly seeks?: number;
}

/**
 * The partitions that a member owns, including those that it is taking over or giving up. It applies each poll and each
 * commit to the `PartitionProgress` of the partitions concerned, and keeps what outlasts an assignment.
 */
export class HeldPartitions {
  readonly #fetcher: Fetcher;
  readonly #held = new PartitionMap<PartitionProgress>();
  readonly #lastPoll = new Set<PartitionProgress>();
  /** The names of all partitions that this member has ever owned. */
  readonly #everHeld = new Set<string>();
  /** The revocations that wait for records in progress. */
  #waiting: (() => void)[] = [];

  constructor(fetcher: Fetcher) {
    this.#fetcher = fetcher;
  }

  // The assignment.

  [Symbol.iterator](): IterableIterator<PartitionProgress> {
    return this.#held.values();
  }

  get(partition: TopicPartition): PartitionProgress | undefined {
    return this.#held.get(partition);
  }

  add(partition: GroupPartition): PartitionProgress {
    const held = new PartitionProgress(partition);
    this.#held.add(held, held);
    return held;
  }

  /** Called when the committed offset has been fetched. After a seek the application may commit any offset. */
  initialize(held: PartitionProgress, committed: number, hasSeek: boolean): void {
    const name = partitionName(held);
    held.initialize(committed, this.#everHeld.has(name) && !hasSeek ? 'regained' : 'new');
    this.#everHeld.add(name);
  }

  /** Resolves when the application has finished the records that it has started in these partitions. */
  async finished(partitions: readonly PartitionProgress[]): Promise<void> {
    while (partitions.some(({ isInProgress }) => isInProgress))
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  /** Removes a partition after its revocation, unless the member has lost it meanwhile. */
  remove(held: PartitionProgress): void {
    if (held.state === 'gone') return;
    held.end();
    this.#held.delete(held);
  }

  /** Removes all partitions at once, and returns them. */
  clear(): PartitionProgress[] {
    const all = [...this];
    for (const held of all) this.remove(held);
    this.#wakeRevocations();
    return all;
  }

  // Polls.

  /** The partitions of the last poll, until the application polls again or commits. Some may be gone. */
  get lastPoll(): ReadonlySet<PartitionProgress> {
    return this.#lastPoll;
  }

  deliverPoll(records: readonly ConsumerRecord[]): void {
    for (let next = 0; next < records.length;) {
      const first = records[next]!;
      const held = this.get(first);
      for (; records[next]?.partition === first.partition && records[next]!.topic === first.topic; next++)
        if (held !== undefined) RecordOrigin.set(records[next]!, held.generation);
      if (held === undefined) continue;
      held.deliverToPoll(first.offset, records[next - 1]!.offset);
      if (this.#lastPoll.has(held)) continue;
      this.#lastPoll.add(held);
      held.beginWork();
    }
  }

  /** Marks all records of the last poll as processed. */
  finishPoll(): void {
    if (this.#lastPoll.size === 0) return;
    for (const held of this.#lastPoll) held.finishPoll();
    this.#lastPoll.clear();
    this.#wakeRevocations();
  }

  /** Rewinds to the records of the last poll, which the application has not finished. */
  abandonPoll(): void {
    for (const held of this.#lastPoll) {
      const offset = held.abandonPoll();
      if (offset !== undefined && held.state === 'held') this.rewind(held, offset);
    }
    this.#lastPoll.clear();
    this.#wakeRevocations();
  }

  /** Delivers the records from this offset on again. */
  rewind(held: PartitionProgress, offset: number): void {
    held.rewind(offset);
    this.#fetcher.handle({ type: 'seek', topic: held.topic, partition: held.partition, to: { offset } });
  }

  // Runs and streams.

  /** Tracks a record of a run. No offset beyond it is committed until it is processed. */
  track(record: ConsumerRecord): TrackedRecord {
    const held = this.get(record);
    held?.deliverToRun(record.offset);
    return { record, generation: held?.generation };
  }

  /** Returns one record for each partition of a poll, to pass to `has` and `isLost`. */
  assignmentsOf(records: readonly ConsumerRecord[]): TrackedRecord[] {
    const byPartition = new Map(records.map((record) => [this.get(record), record]));
    return Array.from(byPartition, ([held, record]) => ({ record, generation: held?.generation }));
  }

  /** Whether the record's partition is not being revoked, and its position has not moved back since the poll. */
  has({ generation }: TrackedRecord): boolean {
    return generation?.progress.state === 'held' && generation.isCurrent;
  }

  /** Whether the assignment under which the record was polled has ended. */
  isLost({ generation }: TrackedRecord): boolean {
    return generation?.isLost === true;
  }

  /**
   * Marks the record as being processed. Returns a callback for when its handler finishes, with true if it succeeded.
   * Returns undefined if the partition was revoked or the application has called `seek`.
   */
  beginWork(tracked: TrackedRecord): ((isDone: boolean) => void) | undefined {
    const { record, generation } = tracked;
    if (generation === undefined || !this.has(tracked)) return undefined;
    generation.progress.beginWork();
    generation.progress.enterHandler();
    return (isDone) => {
      generation.progress.endWork(generation, record.offset, isDone);
      generation.progress.leaveHandler();
      this.#wakeRevocations();
    };
  }

  /** Makes a revocation of the last poll's partitions wait, even after a seek, until the returned function is called. */
  keepLastPoll(): () => void {
    const partitions = [...this.#lastPoll];
    for (const held of partitions) held.enterHandler();
    return () => {
      for (const held of partitions.splice(0)) held.leaveHandler();
      this.#wakeRevocations();
    };
  }

  /** Lets a revocation continue without the records of that generation. */
  stopWork(generation: Generation): void {
    generation.progress.stopWork(generation);
    this.#wakeRevocations();
  }

  #wakeRevocations(): void {
    const waiting = this.#waiting;
    if (waiting.length === 0) return;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }

  // Commits.

  /** The offsets that a commit of this kind would change. */
  dirty(kind: CommitKind): Commit[] {
    return [...this].flatMap((held) => {
      const offset = held.offsetToCommit(kind, this.#fetcher.position(held));
      return offset === undefined ? [] : this.commitOf(held, offset);
    });
  }

  commitOf(partition: PartitionProgress, offset: number): Commit {
    return { partition, offset, leaderEpoch: this.#fetcher.leaderEpochBefore(partition, offset) };
  }

  /** Finishes the last poll, and returns the offsets for `consumer.commit()`. Throws if one of its partitions is gone. */
  commitsOfAll(): Commit[] {
    for (const held of this.#lastPoll) if (held.state === 'gone') throw notHeld(held);
    for (const held of this.#lastPoll) held.clearPresumedFailures();
    this.finishPoll();
    return this.dirty('explicit');
  }

  /** Throws if one of the offsets is invalid, or does not belong to a current assignment. */
  commitsOf(offsets: readonly NamedOffset[]): Commit[] {
    return offsets.map(({ offset, [commitDetails]: details, ...target }) => {
      const held = this.get(target);
      if (held === undefined || (details && details.topicId !== uuidFromBytes(held.topicId))) throw notHeld(target);
      checkOffset(target, offset);
      if (this.isFromLostAssignment(held, offset)) throw assignmentLost(target);
      return { ...this.commitOf(held, offset), ...(details && { details }) };
    });
  }

  /** Called when the application commits an offset, directly or in a transaction that has succeeded. */
  acceptCommit({ partition, offset }: Commit): void {
    partition.acceptCommit(offset, this.#fetcher.position(partition));
  }

  /**
   * Marks the record and all earlier ones as processed. Returns false for a record from before its partition was lost,
   * because another member may have committed beyond it.
   */
  mark(record: ConsumerRecord): boolean {
    const held = this.get(record);
    if (held === undefined) return false;
    if (RecordOrigin.of(record)?.isLost ?? this.isFromLostAssignment(held, record.offset)) return false;
    held.markBelow(record.offset + 1);
    return true;
  }

  /**
   * Whether the offset seems to date from before this member lost and regained the partition. Committing it could undo
   * another member's progress. A plain offset or a copied record has no `RecordOrigin` that would prove it, so this is
   * a heuristic. It uses two signs: the offset is behind that member's, or the last poll was under the old assignment.
   */
  isFromLostAssignment(held: PartitionProgress, offset: number): boolean {
    if (!held.isAnnounced) return this.#everHeld.has(partitionName(held));
    const isBehind = held.isBehindOtherMember(offset);
    if (this.#lastPoll.has(held)) return isBehind;
    const hasPredecessor = this.#lastPoll.values().some((old) => old.state === 'gone' && this.get(old) === held);
    // `onAssigned` may commit any offset on purpose, so there one sign is not enough.
    return held.state === 'assigning' ? isBehind && hasPredecessor : isBehind || hasPredecessor;
  }
}
