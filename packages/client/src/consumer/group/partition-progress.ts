// The owner of a group member's progress in one partition: which records the consumer has delivered, which of them the
// application has processed, and which offset may be committed. Only the methods of `PartitionProgress` change any of
// it. An object lasts for one assignment, so a partition that the member regains gets a new one.
//
// The assignment:
//
//                  initialize()              hold()           release()             end()
//   initializing ───────────────▶ assigning ───────▶ held ──────────────▶ revoking ───────▶ gone
//        │                            └─────────────── release() ────────────▲               ▲
//        └─────── release() ─────▶ canceling ─────────────────── end() ──────────────────────┘
//
//   A member that loses its partitions or closes calls `end()` in any state.
//
// The records:
//
//   | From       | Transition                  | To         | Cause                                                    |
//   |------------|-----------------------------|------------|----------------------------------------------------------|
//   | buffered   | deliverToPoll               | unfinished | A poll, a loop or a transactional run takes the record   |
//   | buffered   | deliverToRun                | unfinished | A run without transactions takes it                      |
//   | buffered   | deliverToStream             | unfinished | A stream takes it                                        |
//   | unfinished | finishPoll                  | processed  | The application polls again, or calls `commit()`         |
//   | unfinished | endWork                     | processed  | The handler of a run succeeds                            |
//   | unfinished | finishStreamed, markBelow   | marked     | The application calls `commitLater`                      |
//   | unfinished | abandonPoll, rewind         | buffered   | The application reads on after it left a loop or stream  |
//   | delivered  | claim                       | claimed    | A transaction begins that may be processing the record   |
//   | claimed    | unclaim                     | as before  | That transaction ends                                    |
//   | delivered  | fail                        | failed     | A transaction fails whose input it was                   |
//   | failed     | rewind                      | buffered   | The application polls again                              |
//   | failed     | clearPresumedFailures       | as before  | The application calls `commit()`                         |
//   | delivered  | acceptCommit                | processed  | The application commits it, directly or in a transaction |
//   | any        | stored                      | committed  | The group coordinator has stored a later offset          |
//   | any        | seek                        | forgotten  | The application calls `seek`                             |
//
//   "Delivered" stands for every state between buffered and committed. An automatic commit stops at the first record
//   that is unfinished, claimed or failed, unless a later one is marked. `offsetToCommit` has the whole rule.
import type { GroupPartition } from './group-member.ts';
import { UnfinishedRecords } from './unfinished-records.ts';

export type AssignmentState =
  /** The member is fetching the committed offset. The application does not know of the partition yet. */
  | 'initializing'
  /** The member is calling `onAssigned`. */
  | 'assigning'
  /** The consumer delivers records. */
  | 'held'
  /** The member waits for the records in progress, calls `onRevoked`, and commits. */
  | 'revoking'
  /** The group has taken the partition back before the application learned of it. */
  | 'canceling'
  /** The partition was revoked or lost. */
  | 'gone';

/** Which records a commit outside of a transaction covers. Each kind covers those of the kinds below it too. */
export type CommitKind =
  /** `consumer.commit()`: the processed records, even those that a transaction has claimed. */
  | 'explicit'
  /** With `enable.auto.commit`: the processed records. */
  | 'processed'
  /** Without it, under a stream or a transactional run: the processed records, if the group has no offset yet. */
  | 'start'
  /** Without it: the records that `commitLater` has marked. */
  | 'marked';

/**
 * `certain`: the records were the failed transaction's input. `presumed`: they were merely in the last poll, so
 * `consumer.commit()` may still commit them.
 */
export type Certainty = 'certain' | 'presumed';

/** The offsets from `from` up to, but not including, `to`. */
export interface OffsetRange {
  readonly from: number;
  readonly to: number;
}

/** Consecutive records as the consumer delivered them once. After a rewind, the same offsets are another delivery. */
export interface Delivery extends OffsetRange {
  readonly generation: Generation;
}

/**
 * The records of one partition that a consumer delivered without moving its position back. A seek or a rewind begins
 * the next generation, so whatever holds a record can find out whether that record still counts.
 */
export class Generation {
  readonly progress: PartitionProgress;
  /** The number of the application's seeks before this generation. */
  readonly seeks: number;
  #rewind: { readonly offset: number; readonly next: Generation } | undefined;

  constructor(progress: PartitionProgress, seeks: number) {
    this.progress = progress;
    this.seeks = seeks;
  }

  /** Whether the assignment has ended, so that another member may own the partition. */
  get isLost(): boolean {
    return this.progress.state === 'gone';
  }

  /** Whether neither the end of the assignment, nor a seek, nor a rewind has ended this generation. */
  get isCurrent(): boolean {
    return !this.isLost && this.progress.generation === this;
  }

  /**
   * The lowest offset that the consumer has since rewound to, or infinity. This generation's records from there on are
   * delivered again, so a transaction that committed them would duplicate their results.
   */
  get staleFrom(): number {
    let offset = Number.POSITIVE_INFINITY;
    for (let rewind = this.#rewind; rewind !== undefined; rewind = rewind.next.#rewind)
      offset = Math.min(offset, rewind.offset);
    return offset;
  }

  /** Returns the generation that begins with a rewind to this offset. Only `PartitionProgress.rewind` calls it. */
  rewoundTo(offset: number): Generation {
    this.#rewind = { offset, next: new Generation(this.progress, this.seeks) };
    return this.#rewind.next;
  }
}

/** A group member's progress in one partition, from its assignment until it is revoked or lost. */
export class PartitionProgress implements GroupPartition {
  readonly topic: string;
  readonly partition: number;
  #topicId: Buffer;
  #state: AssignmentState = 'initializing';
  /** The group's committed offset as far as this member knows, or -1 if there is none. */
  #committed = -1;
  #hasCommitted = false;
  /** The number of open transactions that commit an offset of this partition. */
  #transactions = 0;
  #generation = new Generation(this, 0);
  /** Those of the current generation. */
  #unfinished = new UnfinishedRecords();
  /** The running handlers and transactions of a run. A seek does not stop them, so they are of any generation. */
  #handlers = 0;

  // A seek resets the remaining fields.

  /** The committed offset at the time that this member got the partition back, or -1 for a first assignment. */
  #regainedAt = -1;
  /** The offsets that polls have delivered. Streams and runs without transactions do not count. */
  #polledFrom = Number.POSITIVE_INFINITY;
  #polledTo = -1;
  /** `commitLater` has marked everything below this offset as processed, even if some of it is unfinished. */
  #markedTo = -1;
  /** The application has committed everything below this offset. Automatic commits do not count. */
  #acceptedTo = -1;
  /** The records that unfinished transactions may be processing. */
  readonly #claimed = new Set<Delivery>();
  /** The records that must be delivered again, because a transaction has failed. */
  readonly #failed = new Map<string, OffsetRange & { readonly certainty: Certainty }>();

  constructor({ topic, partition, topicId }: GroupPartition) {
    this.topic = topic;
    this.partition = partition;
    this.#topicId = topicId;
  }

  // The assignment.

  /** For a partition that the application has named, it is empty until the client has the topic's metadata. */
  get topicId(): Buffer {
    return this.#topicId;
  }

  get state(): AssignmentState {
    return this.#state;
  }

  /** Whether the member is still taking the partition over. */
  get isTaking(): boolean {
    return this.#state === 'initializing' || this.#state === 'assigning';
  }

  /** Whether the application knows that it has the partition. */
  get isAnnounced(): boolean {
    return this.#state === 'assigning' || this.#state === 'held' || this.#state === 'revoking';
  }

  /** Sets the topic id, unless the partition has one. */
  identify(topicId: Buffer): void {
    if (this.#topicId.length === 0) this.#topicId = topicId;
  }

  /** Starts at the group's offset, which is -1 if there is none. `regained`: another member may have committed it. */
  initialize(committed: number, how: 'new' | 'regained'): void {
    this.#state = 'assigning';
    this.#committed = committed;
    if (how === 'regained') this.#regainedAt = committed;
  }

  hold(): void {
    this.#state = 'held';
  }

  release(): void {
    this.#state = this.isAnnounced ? 'revoking' : 'canceling';
  }

  end(): void {
    this.#state = 'gone';
  }

  // Delivering and processing records.

  get generation(): Generation {
    return this.#generation;
  }

  /** The offset of the oldest record that the application has not finished. */
  get firstUnfinished(): number | undefined {
    return this.#unfinished.first;
  }

  /** Whether the application is working on records, which a revocation waits for. */
  get isInProgress(): boolean {
    return this.#state !== 'gone' && (this.#handlers > 0 || this.#unfinished.isInProgress);
  }

  /** A poll has taken the records with the offsets `first` to `last`. */
  deliverToPoll(first: number, last: number): void {
    // An offset reset or a log truncation may have moved the position back.
    if (first < this.#polledTo) this.#forgetFrom(first);
    this.#regainedAt = Math.min(this.#regainedAt, first);
    this.#polledFrom = Math.min(this.#polledFrom, first);
    this.#polledTo = last + 1;
    this.#unfinished.add(first); // A poll's records are finished together, so one offset is enough.
  }

  deliverToRun(offset: number): void {
    this.#unfinished.add(offset);
  }

  deliverToStream(offset: number): void {
    if (this.#markedTo > offset) this.#markedTo = -1; // The position has moved back.
    this.#unfinished.add(offset);
  }

  /** The application begins to work on a poll's records, a stream's records, or one record of a run. */
  beginWork(): void {
    this.#unfinished.begin();
  }

  /** A revocation waits until `leaveHandler` is called, even after a seek. */
  enterHandler(): void {
    this.#handlers++;
  }

  leaveHandler(): void {
    this.#handlers--;
  }

  /** The handler of a run has ended. A record that is not done stays unfinished. */
  endWork(generation: Generation, offset: number, isDone: boolean): void {
    if (generation === this.#generation) this.#unfinished.end(offset, isDone);
  }

  /** A revocation no longer waits for the records of that generation. The unfinished ones stay so. */
  stopWork(generation: Generation): void {
    if (generation === this.#generation) this.#unfinished.stopAll();
  }

  finishPoll(): void {
    this.#unfinished.endAll();
  }

  /** Ends the work on a poll that stays unfinished. Returns its first offset, unless a seek has happened since. */
  abandonPoll(): number | undefined {
    const { first } = this.#unfinished;
    if (first !== undefined) this.#unfinished.end(first, false);
    return first;
  }

  /** Marks one record of a stream. `end` is the offset after the stream's last record. */
  finishStreamed(offset: number, end: number): void {
    this.#unfinished.finish(offset);
    this.#markedTo = this.#unfinished.first ?? end;
  }

  /** Marks all records below this offset. */
  markBelow(offset: number): void {
    const markedTo = Math.max(this.#markedTo, offset);
    this.#markedTo = markedTo;
    if (markedTo > (this.uncommitted?.from ?? markedTo)) this.#accept(markedTo);
  }

  // Moving the position.

  /** Forgets all delivered records, because the application has chosen another position. */
  seek(): void {
    this.#generation = new Generation(this, this.#generation.seeks + 1);
    this.#unfinished = new UnfinishedRecords();
    this.#polledFrom = Number.POSITIVE_INFINITY;
    this.#regainedAt = this.#polledTo = this.#markedTo = this.#acceptedTo = -1;
    this.#claimed.clear();
    this.#failed.clear();
  }

  /** Whether the application has called `seek` since that generation began. */
  hasSoughtSince(generation: Generation): boolean {
    return generation.seeks !== this.#generation.seeks;
  }

  /** Prepares for the redelivery of the records from this offset on. */
  rewind(offset: number): void {
    this.#generation = this.#generation.rewoundTo(offset);
    this.#unfinished = new UnfinishedRecords();
    this.#forgetFrom(offset);
    if (this.#markedTo > offset) this.#markedTo = -1;
  }

  #forgetFrom(offset: number): void {
    this.#polledTo = offset;
    this.#acceptedTo = Math.min(this.#acceptedTo, offset);
    for (const [key, { from, to }] of this.#failed)
      if (this.#uncommittedPart(from, Math.min(to, offset)) === undefined) this.#failed.delete(key);
  }

  // Transactions.

  /** The polled records that the application has not committed. Automatic commits do not count. */
  get uncommitted(): Delivery | undefined {
    return this.#uncommittedPart(this.#polledFrom, this.#polledTo);
  }

  /** The records of the last poll, until the application has finished them. */
  get lastPoll(): Delivery | undefined {
    const from = this.#unfinished.first;
    return from === undefined ? undefined : { generation: this.#generation, from, to: this.#polledTo };
  }

  /** The part of `lastPoll` that the application has not committed. */
  get uncommittedOfLastPoll(): Delivery | undefined {
    return this.#uncommittedPart(this.#unfinished.first ?? this.#polledTo, this.#polledTo);
  }

  /** The offset of the first record that must be delivered again. */
  get rewindOffset(): number | undefined {
    return this.#failed.size === 0 ? undefined : this.#firstUncommitted(this.#failed.values());
  }

  /** Whether an open transaction commits an offset of this partition. */
  get isInTransaction(): boolean {
    return this.#transactions > 0;
  }

  /** Whether committing records from this offset on would skip the whole input of a failed transaction. */
  hasFailedBefore(offset: number): boolean {
    return this.#failed.values().some(({ to }) => to <= offset);
  }

  /** Keeps automatic commits from passing these records until `unclaim` is called with the same object. */
  claim(input: Delivery): void {
    this.#claimed.add(input);
  }

  unclaim(input: Delivery): void {
    this.#claimed.delete(input);
  }

  /** Marks records for redelivery, except those that are committed, forgotten, or already being delivered again. */
  fail({ generation, from, to }: Delivery, certainty: Certainty): void {
    if (this.hasSoughtSince(generation)) return;
    const range = this.#uncommittedPart(from, Math.min(to, generation.staleFrom));
    if (range !== undefined)
      this.#failed.set(`${range.from}-${range.to}-${certainty}`, { from: range.from, to: range.to, certainty });
  }

  /** Cancels the redelivery of the failed records, unless one of the failures is certain. */
  clearPresumedFailures(): void {
    if (this.#failed.values().every(({ certainty }) => certainty === 'presumed')) this.#failed.clear();
  }

  /** A transaction has got an offset to commit. Automatic commits would override it, so they skip the partition. */
  enterTransaction(): void {
    this.#transactions++;
  }

  leaveTransaction(): void {
    this.#transactions--;
  }

  // Commits.

  /** The group's committed offset as far as this member knows, or -1 if there is none. */
  get committed(): number {
    return this.#committed;
  }

  /** Whether this member has committed that offset itself. */
  get hasCommitted(): boolean {
    return this.#hasCommitted;
  }

  /** Whether committing this offset would undo what another member committed before this one regained the partition. */
  isBehindOtherMember(offset: number): boolean {
    return offset < this.#regainedAt;
  }

  /**
   * Returns the offset to commit outside of a transaction, or undefined if there is none or the group already has it.
   * `position` is the offset of the next record to deliver, if that is known.
   */
  offsetToCommit(kind: CommitKind, position: number | undefined): number | undefined {
    if (!this.isAnnounced || (this.isInTransaction && kind !== 'explicit')) return undefined;
    const coversProcessed = kind === 'start' ? this.#committed === -1 : kind !== 'marked';
    const processedTo = coversProcessed ? (this.#unfinished.first ?? position ?? -1) : -1;
    const firstClaimed = kind === 'explicit' ? undefined : this.#firstUncommitted(this.#claimed);
    const limit = Math.min(processedTo, firstClaimed ?? processedTo, this.rewindOffset ?? processedTo);
    const offset = Math.max(limit, this.#markedTo);
    return offset < 0 || offset === this.#committed ? undefined : offset;
  }

  /**
   * The application commits this offset. The delivered records below it now count as processed, so that no automatic
   * commit undoes it.
   */
  acceptCommit(offset: number, position: number | undefined): void {
    const deliveredTo = Math.min(offset, position ?? -1);
    this.#unfinished.doneBelow(deliveredTo);
    this.#accept(deliveredTo);
    if (this.#markedTo >= 0) this.#markedTo = offset;
  }

  /** The group coordinator has stored this offset, from a commit of any kind or from a transaction. */
  stored(offset: number): void {
    this.#committed = offset;
    this.#hasCommitted = true;
  }

  #accept(offset: number): void {
    this.#acceptedTo = offset;
    for (const [key, { to }] of this.#failed) if (to <= offset) this.#failed.delete(key);
  }

  #uncommittedPart(from: number, to: number): Delivery | undefined {
    const first = Math.max(from, this.#acceptedTo);
    return first < to ? { generation: this.#generation, from: first, to } : undefined;
  }

  #firstUncommitted(ranges: Iterable<OffsetRange>): number | undefined {
    let first: number | undefined;
    for (const range of ranges) {
      const from = this.#uncommittedPart(range.from, range.to)?.from;
      if (from !== undefined && (first === undefined || from < first)) first = from;
    }
    return first;
  }
}
