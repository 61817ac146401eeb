import { partitionName, runAfter, type Timer, uuidFromBytes } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { ClientParts } from '../../client-parts.ts';
import type { ClusterView } from '../../cluster/cluster-view.ts';
import { Coordinator } from '../../cluster/coordinator.ts';
import type { HandedOver } from '../../producer/transaction.ts';
import type { ConsumerRecord, StartingPoint, TopicPartition } from '../../record.ts';
import { assignmentLost, notHeld, pollTimedOut, unknownOutcome } from './assignment-errors.ts';
import { AutomaticCommits } from './automatic-commits.ts';
import { checkOffset, commitDetails, type NamedOffset } from './commit-details.ts';
import { committedOffsets } from './committed-offsets.ts';
import { GroupMember } from './group-member.ts';
import { type HeldPartition, NO_TOPIC_ID } from './held-partition.ts';
import { HeldPartitions } from './held-partitions.ts';
import { NamedPartitions } from './named-partitions.ts';
import { type Commit, OffsetCommits } from './offset-commits.ts';
import { PollTimer } from './poll-timer.ts';
import { RebalanceHooks } from './rebalance-hooks.ts';
import { RecordOrigin } from './record-origin.ts';
import { RunRecords } from './run-records.ts';
import type { GroupOptions, SessionConsumer } from './session-contract.ts';
import { StreamedRecords } from './streamed-records.ts';
import { type InputOffsets, TransactionInput } from './transaction-input.ts';

type CommittedOffsets = ReadonlyMap<string, messages.client.CommittedOffset>;

/** The group side of a consumer: its partitions, its processed records and its committed offsets. */
export class GroupSession {
  readonly input: TransactionInput;
  readonly automatic: AutomaticCommits;
  readonly running: RunRecords;
  readonly streamed: StreamedRecords;
  readonly #parts: ClientParts;
  readonly #options: GroupOptions;
  readonly #consumer: SessionConsumer;
  readonly #coordinator: Coordinator;
  readonly #member: GroupMember;
  readonly #held: HeldPartitions;
  readonly #commits: OffsetCommits;
  /** The partitions from which the last poll delivered records that are not processed yet. */
  readonly #lastPoll = new Set<HeldPartition>();
  /** Seeks by partition name, for partitions whose assignment is not complete yet. */
  readonly #pendingSeeks = new Map<string, StartingPoint>();
  readonly #named: NamedPartitions;
  /** The names of all partitions that this member has ever owned. */
  readonly #everHeld = new Set<string>();
  readonly #hooks: RebalanceHooks;
  readonly #pollTimer: PollTimer;
  #waiting: (() => void)[] = [];
  #isClosed = false;

  constructor(parts: ClientParts, options: GroupOptions, consumer: SessionConsumer) {
    const { group, topics, pattern, partitions } = options;
    this.#parts = parts;
    this.#options = options;
    this.#consumer = consumer;
    this.#coordinator = new Coordinator('group', group, parts);
    this.#held = new HeldPartitions({
      take: (taken) => this.#takeOver(taken),
      release: (surplus) => this.#release(surplus),
      released: () => {
        this.#member.changed();
        consumer.released();
      },
    });
    this.#member = new GroupMember(parts, this.#coordinator, {
      subscription: partitions.length > 0 ? undefined : { topics, pattern },
      held: () => this.#held,
      assigned: (assigned) => this.#held.assign(assigned),
      lost: () => this.#lose(),
      failed: (error) => {
        this.#lose();
        consumer.reportError(error);
      },
    });
    this.#named = new NamedPartitions(partitions);
    this.#named.update(parts.metadata.view);
    this.#commits = new OffsetCommits(parts, this.#member, ({ partition, offset }) => {
      partition.committed = offset;
    });
    this.#hooks = new RebalanceHooks(parts, consumer.reportError);
    this.#pollTimer = new PollTimer(parts, {
      isMember: () => this.#member.isActive && partitions.length === 0,
      expired: (isRun) => this.#onPollTimeout(isRun),
    });
    this.running = new RunRecords(this.#held, () => this.#wake());
    this.streamed = new StreamedRecords({
      ports: parts.ports,
      held: this.#held,
      rewind: (held, offset) => this.#rewind(held, offset),
      wake: () => this.#wake(),
      progressed: () => this.#pollTimer.progressed(),
    });
    this.input = this.#newTransactionInput();
    this.automatic = this.#newAutomaticCommits();
  }

  #newAutomaticCommits(): AutomaticCommits {
    return new AutomaticCommits(this.#parts, {
      group: this.#options.group,
      commits: this.#commits,
      joins: this.#options.partitions.length === 0,
      isActive: () => this.#member.isActive,
      dirty: () => this.#dirty(false),
      failed: (error) => this.#consumer.reporter.commitFailed(error),
    });
  }

  #newTransactionInput(): TransactionInput {
    return new TransactionInput({
      ...this.#consumer,
      held: this.#held,
      commitsAutomatically: this.#parts.configuration['enable.auto.commit'],
      lastPoll: this.#lastPoll,
      isFromLostAssignment: (held, offset) => this.#isFromLostAssignment(held, offset),
      rewind: (held, offset) => this.#rewind(held, offset),
      committed: (commit) => {
        commit.partition.committed = commit.offset;
        this.#protectCommit(commit);
      },
    });
  }

  /** Whether the member has joined the group and has no partitions. */
  get isIdle(): boolean {
    return this.#member.isActive && this.#member.epoch > 0 && this.#held[Symbol.iterator]().next().done === true;
  }

  /** Whether the member is trying to join the group. */
  get isJoining(): boolean {
    return this.#member.isActive && this.#member.epoch === 0;
  }

  /** A named partition whose topic was created again is revoked and assigned again, as that of a member is. */
  metadataChanged(view: ClusterView): void {
    if (!this.#named.update(view) || !this.#member.isActive || this.#isClosed) return;
    for (const held of this.#held) if (held.topicId.length === 0) held.topicId = this.#named.idOf(held.topic);
    this.#held.assign(this.#named.all);
  }

  /** The application waits for records, so `max.poll.interval.ms` does not apply until `pollEnded`. */
  pollStarted(options?: { readonly joins: false }): void {
    this.#pollTimer.pollStarted();
    this.automatic.resume();
    if (options === undefined) this.ensureJoined();
  }

  ensureJoined(): void {
    if (!this.#member.isActive && !this.#isClosed) this.#join();
  }

  /** The application is processing records, and must poll again within `max.poll.interval.ms`. */
  pollEnded(): void {
    this.#pollTimer.pollEnded();
  }

  /** Calls a handler of `run`. While any are running, one must return within each `max.poll.interval.ms`. */
  call(handler: () => unknown): Promise<void> {
    return this.#pollTimer.call(handler);
  }

  /**
   * Registers the records of a poll as delivered but not yet processed. It must be called synchronously after they are
   * taken from the buffer, or an automatic commit could cover them too early.
   */
  markDelivered(records: readonly ConsumerRecord[]): void {
    for (let next = 0; next < records.length; ) {
      const first = records[next]!;
      const held = this.#held.get(first);
      for (; records[next]?.partition === first.partition && records[next]!.topic === first.topic; next++)
        if (held !== undefined) RecordOrigin.set(records[next]!, held.delivered.generation);
      if (held === undefined) continue;
      held.deliver(first.offset, records[next - 1]!.offset);
      held.records.add(first.offset); // A poll's records are marked as processed together, so one offset is enough.
      if (this.#lastPoll.has(held)) continue;
      this.#lastPoll.add(held);
      held.records.begin();
    }
    this.input.polled();
  }

  /**
   * Called when the application polls again. `isDone` is false if it left its loop, and so did not finish the last
   * poll's records.
   */
  settleLastPoll(isDone: boolean): void {
    this.streamed.rewind();
    if (isDone) {
      this.input.movingOn();
      this.#finishAll();
    } else this.#rewindLastPoll();
    this.input.rewindFailed();
  }

  /** Called just before a poll takes records, when no error is left for it to throw. */
  beforeTake(): void {
    this.#hooks.polled();
    this.input.rewindFailed();
  }

  /** Where the next poll rewinds this partition to, because a transaction has failed. */
  rewindOffset(partition: TopicPartition): number | undefined {
    return this.#held.get(partition)?.delivered.rewindOffset;
  }

  /** Marks all records of the last poll as processed. */
  #finishAll(): void {
    if (this.#lastPoll.size === 0) return;
    for (const { records } of this.#lastPoll) records.endAll();
    this.#lastPoll.clear();
    this.#wake();
  }

  /** Rewinds to the records of the last poll, which the application has not finished. */
  #rewindLastPoll(): void {
    for (const held of this.#lastPoll) {
      const offset = held.records.first;
      if (offset === undefined) continue; // The application has called `seek` meanwhile.
      held.records.end(offset, false);
      if (held.state === 'held') this.#rewind(held, offset);
    }
    this.#lastPoll.clear();
    this.#wake();
  }

  #rewind(held: HeldPartition, offset: number): void {
    held.rewind(offset);
    this.#consumer.handle({ type: 'seek', topic: held.topic, partition: held.partition, to: { offset } });
  }

  /**
   * Returns false if the partition's assignment is not complete, in which case the seek is applied later. Throws
   * UNKNOWN_MEMBER_ID if the partition is not assigned.
   */
  seek(partition: TopicPartition, to: StartingPoint): boolean {
    const held = this.#held.get(partition);
    if (held?.isAnnounced) {
      held.seek();
      return true;
    }
    const name = partitionName(partition);
    if (held === undefined && !this.#options.partitions.some((own) => partitionName(own) === name))
      throw notHeld(partition, 'call seek() in onAssigned, or after a poll has returned records');
    this.#pendingSeeks.set(name, to);
    return false;
  }

  /**
   * Called when a position has been looked up. Triggers an automatic commit if the group has no offset yet, because a
   * restarted consumer would otherwise apply `auto.offset.reset` again and could skip records.
   */
  located(partition: TopicPartition): void {
    if (this.#held.get(partition)?.committed === -1) void this.automatic.commit();
  }

  /** Commits these offsets, or else all processed records and those of the last poll. */
  async commit(offsets?: readonly NamedOffset[]): Promise<void> {
    if (offsets === undefined) {
      for (const partition of this.#lastPoll) if (partition.state === 'gone') throw notHeld(partition);
      for (const { delivered } of this.#lastPoll) delivered.clearImplicitFailures();
      this.#finishAll();
      return this.#commitExplicitly(this.#dirty(true));
    }
    const commits = offsets.map(({ offset, [commitDetails]: details, ...target }) => {
      const partition = this.#held.get(target);
      if (partition === undefined || (details && details.topicId !== uuidFromBytes(partition.topicId)))
        throw notHeld(target);
      checkOffset(target, offset);
      if (this.#isFromLostAssignment(partition, offset)) throw assignmentLost(target);
      return { ...this.#commitOf(partition, offset), ...(details && { details }) };
    });
    return this.#commitExplicitly(commits);
  }

  /**
   * Whether the offset seems to date from before this member lost and regained the partition. Committing it could undo
   * another member's progress. This is a heuristic for plain offsets and copied records, which have no `RecordOrigin`.
   */
  #isFromLostAssignment(held: HeldPartition, offset: number): boolean {
    if (!held.isAnnounced) return this.#everHeld.has(partitionName(held));
    const isBehind = offset < held.regainedAt;
    if (this.#lastPoll.has(held)) return isBehind;
    const hasPredecessor = this.#lastPoll.values().some((old) => old.state === 'gone' && this.#held.get(old) === held);
    // `onAssigned` may commit while the partition is still in the state `taking`.
    return held.state === 'taking' ? isBehind && hasPredecessor : isBehind || hasPredecessor;
  }

  #commitOf(partition: HeldPartition, offset: number): Commit {
    return { partition, offset, leaderEpoch: this.#consumer.leaderEpochBefore(partition, offset) };
  }

  #commitExplicitly(commits: readonly Commit[]): Promise<void> {
    for (const commit of commits) this.#protectCommit(commit);
    return this.#commits.commit(commits);
  }

  /** Prevents an automatic commit from undoing the application's commit of records that were already delivered. */
  #protectCommit({ partition, offset }: Commit): void {
    const doneBelow = Math.min(offset, this.#consumer.position(partition) ?? -1);
    partition.records.doneBelow(doneBelow);
    partition.delivered.committed(doneBelow);
    if (partition.doneTo >= 0) partition.doneTo = offset;
  }

  /**
   * Returns the offsets for a transaction to commit, and the callback for its outcome. After an unknown outcome the
   * member leaves its group, and the next poll throws unless `rejoinsSilently` is set.
   */
  handOver(records?: readonly ConsumerRecord[], { rejoinsSilently = false } = {}): HandedOver {
    return this.#asMember(this.input.handOver(records), rejoinsSilently);
  }

  /** Like `handOver`, for offsets that the application has named. */
  handOverOffsets(offsets: readonly NamedOffset[]): HandedOver {
    return this.#asMember(this.input.handOverOffsets(offsets), false);
  }

  #asMember(input: InputOffsets, rejoinsSilently: boolean): HandedOver {
    const { group } = this.#options;
    const ended: HandedOver['ended'] = (how) => {
      input.ended(how);
      if (how !== 'unknown') return;
      if (rejoinsSilently) this.leaveSilently();
      else this.#leave(unknownOutcome(group));
    };
    return { ...input, group, ...this.#member.committer, after: this.#commits.settled, ended };
  }

  /** Gives up the partitions, because their committed offsets are in doubt. The next poll rejoins and fetches them. */
  leaveSilently(): void {
    this.#lose();
    void this.#member.leave();
    this.#consumer.wake();
  }

  /** Ignores a record from before its partition was lost, because another member may have committed beyond it. */
  commitLater(record: ConsumerRecord): void {
    const held = this.#held.get(record);
    const assignment = RecordOrigin.of(record)?.delivered.assignment;
    if (held === undefined || assignment?.state === 'gone') return;
    if (assignment === undefined && this.#isFromLostAssignment(held, record.offset)) return;
    this.automatic.resume();
    held.doneTo = Math.max(held.doneTo, record.offset + 1);
    if (held.doneTo > (held.delivered.uncommitted?.from ?? held.doneTo)) held.delivered.committed(held.doneTo);
  }

  committed(partitions: readonly TopicPartition[], isWanted: () => boolean): Promise<CommittedOffsets> {
    // The coordinator rejects a request that repeats a partition.
    const unique = new Map(partitions.map((each) => [partitionName(each), each])).values();
    const queried = Array.from(unique, ({ topic, partition }) => ({ topic, partition, topicId: NO_TOPIC_ID }));
    const query = { partitions: queried, member: { id: '', epoch: -1 } };
    return committedOffsets(this.#parts, this.#coordinator, () => query, isWanted);
  }

  /** Commits the processed records, and leaves the group. */
  async close(): Promise<void> {
    const held = [...this.#held].filter(({ state }) => state === 'held');
    if (this.#member.isActive) await this.#revoke(held);
    this.#forget();
    await this.#member.leave();
  }

  /** Stops at once, without committing or calling the rebalance callbacks. */
  abandon(): void {
    this.#forget();
    this.#member.abandon();
  }

  #forget(): void {
    this.#isClosed = true;
    this.#pollTimer.stop();
    this.automatic.stop();
    this.#held.lose();
    this.#wake();
  }

  #join(): void {
    this.#member.join();
    this.automatic.schedule();
    if (this.#options.partitions.length > 0) this.#held.assign(this.#named.all);
  }

  async #takeOver(partitions: readonly HeldPartition[]): Promise<void> {
    const taking = () => partitions.filter(({ state }) => state === 'taking');
    const member = () => ({ id: this.#member.id, epoch: this.#member.epoch });
    const query = () => ({ partitions: taking(), member: member() });
    let offsets: CommittedOffsets;
    try {
      offsets = await committedOffsets(this.#parts, this.#coordinator, query, () => taking().length > 0);
    } catch (error) {
      if (taking().length > 0) this.#leave(error);
      return;
    }
    const taken = taking();
    for (const held of taken) {
      const name = partitionName(held);
      held.committed = offsets.get(name)?.offset ?? -1;
      if (this.#everHeld.has(name) && !this.#pendingSeeks.has(name)) held.regainedAt = held.committed;
      this.#everHeld.add(name);
      held.isAnnounced = true;
    }
    const assigned = taken.map(({ topic, topicId, partition, committed }) => {
      const name = partitionName({ topic, partition });
      const sought = this.#pendingSeeks.get(name);
      const from = sought ?? (committed >= 0 ? { offset: committed } : this.#named.startOf({ topic, partition }));
      const checksEpoch = sought === undefined && offsets.get(name)?.hasExactEpoch === true;
      this.#pendingSeeks.delete(name);
      const committedEpoch = offsets.get(name)?.leaderEpoch ?? -1;
      return { topic, topicId, partition, committedEpoch, checksEpoch, ...(from !== undefined && { from }) };
    });
    this.#consumer.handle({ type: 'assign', partitions: assigned });
    await this.#hooks.callUntilSuccess(this.#options.onAssigned, taking);
    const ready = taking().filter(({ isAnnounced }) => isAnnounced);
    for (const held of ready) held.state = 'held';
    this.#consumer.reporter.rebalanced('assigned', ready);
    this.#consumer.handle({ type: 'give', partitions: ready });
  }

  async #release(partitions: readonly HeldPartition[]): Promise<void> {
    this.#consumer.handle({ type: 'withhold', partitions });
    let timer: Timer | undefined;
    const timeIsUp = new Promise<void>((resolve) => {
      timer = runAfter(this.#parts.ports, this.#pollTimer.intervalMs, resolve);
    });
    const streamsReleased = this.streamed.releasing(partitions);
    await Promise.race([timeIsUp, this.#finished(partitions).then(() => this.#revoke(partitions))]);
    timer?.cancel();
    streamsReleased();
    this.#unassign(partitions.filter(({ state }) => state === 'releasing'));
  }

  /** A pending seek ends with an assignment by the group, because another member may commit before the next. */
  #unassign(partitions: readonly HeldPartition[]): void {
    if (this.#options.partitions.length === 0)
      for (const partition of partitions) this.#pendingSeeks.delete(partitionName(partition));
    this.input.leaving(partitions);
    this.#consumer.handle({ type: 'unassign', partitions });
  }

  /** Resolves when the application has finished the records that it has started in these partitions. */
  async #finished(partitions: readonly HeldPartition[]): Promise<void> {
    while (partitions.some(({ records, state }) => records.isInProgress && state !== 'gone'))
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  async #revoke(partitions: readonly HeldPartition[]): Promise<void> {
    const known = partitions.filter(({ isAnnounced, state }) => isAnnounced && state !== 'gone');
    await this.#hooks.call(this.#options.onRevoked, known);
    await this.automatic.commit(known); // Uncommitted records are delivered again.
    this.#consumer.reporter.rebalanced('revoked', known);
  }

  #lose(): void {
    const lost = this.#held.lose();
    this.#wake();
    if (lost.length === 0) return;
    this.#consumer.reporter.rebalanced('lost', lost);
    this.#unassign(lost);
    void this.#hooks.call(
      this.#options.onLost,
      lost.filter(({ isAnnounced }) => isAnnounced),
    );
  }

  /** The offsets that changed since the last commit. With `all`, processed records count even without auto-commit. */
  #dirty(all: boolean): Commit[] {
    const isAllDone = all || this.#parts.configuration['enable.auto.commit'];
    return [...this.#held].flatMap((partition) => {
      if (!partition.isAnnounced || (partition.transactions > 0 && !all)) return [];
      const isDone = isAllDone || (partition.committed === -1 && this.#consumer.commitsStart());
      const done = isDone ? (partition.records.first ?? this.#consumer.position(partition) ?? -1) : -1;
      const offset = Math.max(Math.min(done, partition.delivered.commitLimit(!all)), partition.doneTo);
      return offset < 0 || offset === partition.committed ? [] : this.#commitOf(partition, offset);
    });
  }

  /** Leaves the group because the application has exceeded `max.poll.interval.ms`, so that other members can take over. */
  #onPollTimeout(isRun: boolean): void {
    const reader = isRun ? 'run' : this.streamed.isLatestReader ? 'stream' : 'poll';
    const error = pollTimedOut(this.#options.group, this.#pollTimer.intervalMs, reader);
    this.#leave(error);
    this.#consumer.timedOut(error);
  }

  /** Leaves the group. The next poll throws the error, and the one after it rejoins. */
  #leave(error: unknown): void {
    this.#lose();
    void this.#member.leave();
    this.#consumer.reportError(error);
  }

  #wake(): void {
    const waiting = this.#waiting;
    if (waiting.length === 0) return;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }
}
