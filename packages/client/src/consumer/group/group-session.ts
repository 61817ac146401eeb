import { type MoldauError, partitionName, runAfter } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { ClientParts } from '../../client-parts.ts';
import type { ClusterView } from '../../cluster/cluster-view.ts';
import { Coordinator } from '../../cluster/coordinator.ts';
import type { HandedOver, Transact } from '../../producer/transaction.ts';
import type { ConsumerRecord, StartingPoint, TopicPartition } from '../../record.ts';
import type { ConsumerReporter } from '../consumer-reporter.ts';
import { notHeld, pollTimedOut, unknownOutcome } from './assignment-errors.ts';
import { AutomaticCommits } from './automatic-commits.ts';
import { checkOffset, type NamedOffset } from './commit-details.ts';
import { committedOffsets } from './committed-offsets.ts';
import { GroupMember, type GroupPartition, NO_TOPIC_ID } from './group-member.ts';
import { type Fetcher, HeldPartitions } from './held-partitions.ts';
import { NamedPartitions } from './named-partitions.ts';
import { OffsetCommits } from './offset-commits.ts';
import { OffsetRenewal } from './offset-renewal.ts';
import type { PartitionProgress } from './partition-progress.ts';
import { PollTimer } from './poll-timer.ts';
import { type GroupHooks, RebalanceHooks } from './rebalance-hooks.ts';
import { StreamedRecords } from './streamed-records.ts';
import { type InputOffsets, TransactionInput } from './transaction-input.ts';

type CommittedOffsets = ReadonlyMap<string, messages.client.CommittedOffset>;

export interface GroupOptions extends GroupHooks {
  readonly group: string;
  readonly topics: readonly string[];
  readonly pattern: string;
  /** Manually assigned partitions. If there are any, the consumer does not join the group, and only commits offsets. */
  readonly partitions: readonly (TopicPartition & { readonly from?: StartingPoint | undefined })[];
}

/** What the session needs of the consumer it belongs to. */
export interface SessionConsumer extends Fetcher {
  readonly reporter: ConsumerReporter;
  /** Queues an error for the next poll to throw. */
  reportError(error: unknown): void;
  /** Called when the member has left its group because the application exceeded `max.poll.interval.ms`. */
  timedOut(error: MoldauError): void;
  /** Called after a revocation has ended. */
  released(): void;
  /**
   * Whether a stream or a transactional run is reading. They promise to lose no record, so the position at which they
   * begin in a partition without an offset is committed even without `enable.auto.commit`.
   */
  commitsStart(): boolean;
}

/**
 * A consumer's membership in its group: it joins and leaves, and takes over and gives up partitions as the coordinator
 * assigns them. It has no offsets of its own. Those are in the `PartitionProgress` of each held partition.
 */
export class GroupSession {
  readonly held: HeldPartitions;
  readonly input: TransactionInput;
  readonly streamed: StreamedRecords;
  readonly automatic: AutomaticCommits;
  readonly renewal: OffsetRenewal;
  readonly #parts: ClientParts;
  readonly #options: GroupOptions;
  readonly #consumer: SessionConsumer;
  readonly #coordinator: Coordinator;
  readonly #member: GroupMember;
  readonly #commits: OffsetCommits;
  readonly #named: NamedPartitions;
  readonly #hooks: RebalanceHooks;
  readonly #pollTimer: PollTimer;
  /** The partitions that the member should own, by name. */
  #target: ReadonlyMap<string, GroupPartition> = new Map();
  /** Seeks by partition name, for partitions whose assignment is not complete yet. */
  readonly #pendingSeeks = new Map<string, StartingPoint>();
  /** Each ends the wait of a revocation, whose timer would keep the process alive after `close`. */
  readonly #revocations = new Set<() => void>();
  #isClosed = false;

  constructor(parts: ClientParts, options: GroupOptions, consumer: SessionConsumer) {
    const { group, topics, pattern, partitions } = options;
    const joins = partitions.length === 0;
    this.#parts = parts;
    this.#options = options;
    this.#consumer = consumer;
    this.#coordinator = new Coordinator('group', group, parts);
    this.held = new HeldPartitions(consumer);
    this.#member = new GroupMember(parts, this.#coordinator, {
      subscription: joins ? { topics, pattern } : undefined,
      held: () => this.held,
      assigned: (assigned, rejoins) => {
        if (!rejoins) consumer.handle({ type: 'rebalanced', partitions: assigned });
        this.#assign(assigned);
      },
      lost: () => this.#lose(),
      failed: (error) => {
        this.#lose();
        consumer.reportError(error);
      },
    });
    this.#named = new NamedPartitions(partitions);
    this.#named.update(parts.metadata.view);
    this.#commits = new OffsetCommits(parts, this.#member);
    this.#hooks = new RebalanceHooks(parts, consumer.reportError);
    this.#pollTimer = new PollTimer(parts, {
      isMember: () => this.#member.isActive && joins,
      expired: (isRun) => this.#onPollTimeout(isRun),
    });
    this.input = new TransactionInput(this.held, consumer, parts.configuration['enable.auto.commit']);
    this.streamed = new StreamedRecords(parts.ports, this.held, this.#pollTimer);
    const { reporter, commitsStart } = consumer;
    const committing = { group, joins, member: this.#member, held: this.held, commits: this.#commits, commitsStart };
    this.automatic = new AutomaticCommits(parts, { ...committing, reporter });
    this.renewal = new OffsetRenewal(parts, { ...committing, coordinator: this.#coordinator });
  }

  /** Whether the member has joined the group and has no partitions. */
  get isIdle(): boolean {
    return this.#member.isActive && this.#member.epoch > 0 && this.held[Symbol.iterator]().next().done === true;
  }

  /** Whether the member is trying to join the group. */
  get isJoining(): boolean {
    return this.#member.isActive && this.#member.epoch === 0;
  }

  /** A named partition whose topic was created again is revoked and assigned again, as that of a member is. */
  metadataChanged(view: ClusterView): void {
    if (!this.#named.update(view) || !this.#member.isActive || this.#isClosed) return;
    for (const held of this.held) held.identify(this.#named.idOf(held.topic));
    this.#assign(this.#named.all);
  }

  /** The application waits for records, so `max.poll.interval.ms` does not apply until `pollEnded`. */
  pollStarted(options?: { readonly joins: false }): void {
    this.#pollTimer.pollStarted();
    this.automatic.resume();
    this.renewal.resume();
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
    this.held.deliverPoll(records);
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
      this.held.finishPoll();
    } else this.held.abandonPoll();
    this.input.rewindFailed();
  }

  /** Called just before a poll takes records, when no error is left for it to throw. */
  beforeTake(): void {
    this.#hooks.polled();
    this.input.rewindFailed();
  }

  /** Where the next poll rewinds this partition to, because a transaction has failed. */
  rewindOffset(partition: TopicPartition): number | undefined {
    return this.held.get(partition)?.rewindOffset;
  }

  /**
   * Returns false if the partition's assignment is not complete, in which case the seek is applied later. Throws
   * UNKNOWN_MEMBER_ID if the partition is not assigned.
   */
  seek(partition: TopicPartition, to: StartingPoint): boolean {
    const held = this.held.get(partition);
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
    if (this.held.get(partition)?.committed === -1) void this.automatic.commit();
  }

  /** Commits these offsets, or else all processed records and those of the last poll. */
  async commit(offsets?: readonly NamedOffset[]): Promise<void> {
    const commits = offsets === undefined ? this.held.commitsOfAll() : this.held.commitsOf(offsets);
    for (const commit of commits) this.held.acceptCommit(commit);
    this.renewal.usePlainCommits();
    return this.#commits.commit(commits);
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
    const takenBy = (transact: Transact) => {
      if (this.#options.partitions.length > 0) this.renewal.useTransactions(transact);
    };
    return { ...input, group, ...this.#member.committer, after: this.#commits.settled, takenBy, ended };
  }

  /** Gives up the partitions, because their committed offsets are in doubt. The next poll rejoins and fetches them. */
  leaveSilently(): void {
    this.#lose();
    void this.#member.leave();
    this.#consumer.wake();
  }

  commitLater(record: ConsumerRecord): void {
    checkOffset(record, record.offset);
    if (!this.held.mark(record)) return;
    this.automatic.resume();
    this.renewal.usePlainCommits();
  }

  committed(partitions: readonly TopicPartition[], isWanted: () => boolean): Promise<CommittedOffsets> {
    // The coordinator rejects a request that repeats a partition.
    const unique = new Map(partitions.map((each) => [partitionName(each), each])).values();
    const queried = Array.from(unique, ({ topic, partition }) => ({ topic, partition, topicId: NO_TOPIC_ID }));
    const query = { partitions: queried, member: { id: '', epoch: -1 } };
    return committedOffsets(this.#parts, this.#coordinator, () => query, isWanted);
  }

  /** Commits the processed records, renews the offsets, and leaves the group. */
  async close(): Promise<void> {
    const held = [...this.held].filter(({ state }) => state === 'held');
    if (this.#member.isActive) await this.#revoke(held);
    await this.renewal.renewAll();
    await this.closeAtOnce();
  }

  /** Leaves the group without committing or calling the rebalance callbacks. */
  closeAtOnce(): Promise<void> {
    this.#forget();
    return this.#member.leave();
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
    this.renewal.stop();
    this.#dropAll();
    for (const end of this.#revocations) end();
  }

  #join(): void {
    this.#member.join();
    this.automatic.schedule();
    this.renewal.schedule();
    if (this.#options.partitions.length > 0) this.#assign(this.#named.all);
  }

  #assign(partitions: readonly GroupPartition[]): void {
    this.#target = new Map(partitions.map((partition) => [partitionName(partition), partition]));
    this.#reconcile();
  }

  /** Moves the held partitions toward the target assignment, one step at a time per partition. */
  #reconcile(): void {
    const surplus = [...this.held].filter((held) => {
      const isWanted = this.#target.get(partitionName(held))?.topicId.equals(held.topicId) === true;
      return !isWanted && (held.isTaking || held.state === 'held');
    });
    const missing = [...this.#target.values()]
      .filter((target) => this.held.get(target) === undefined)
      .map((target) => this.held.add(target));
    for (const held of surplus) held.release();
    if (missing.length > 0) void this.#takeOver(missing);
    if (surplus.length > 0) void this.#release(surplus).then(() => this.#released(surplus));
  }

  /** Fetches the committed offsets, calls `onAssigned`, and starts to deliver records. */
  async #takeOver(partitions: readonly PartitionProgress[]): Promise<void> {
    const taking = () => partitions.filter(({ isTaking }) => isTaking);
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
      this.held.initialize(held, offsets.get(name)?.offset ?? -1, this.#pendingSeeks.has(name));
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
    const ready = taking();
    for (const held of ready) held.hold();
    this.#consumer.reporter.rebalanced('assigned', ready);
    this.#consumer.handle({ type: 'give', partitions: ready });
    void this.renewal.renew(ready);
  }

  /** Stops delivering records, and revokes the partitions. It takes at most `max.poll.interval.ms`. */
  async #release(partitions: readonly PartitionProgress[]): Promise<void> {
    this.#consumer.handle({ type: 'withhold', partitions });
    const { promise: timeIsUp, resolve } = Promise.withResolvers<void>();
    const timer = runAfter(this.#parts.ports, this.#pollTimer.intervalMs, resolve);
    this.#revocations.add(resolve);
    const streamsReleased = this.streamed.releasing(partitions);
    await Promise.race([timeIsUp, this.held.finished(partitions).then(() => this.#revoke(partitions))]);
    this.#revocations.delete(resolve);
    timer.cancel();
    streamsReleased();
    this.#unassign(partitions.filter(({ state }) => state !== 'gone'));
  }

  #released(partitions: readonly PartitionProgress[]): void {
    for (const held of partitions) this.held.remove(held);
    this.#reconcile(); // A released partition may have been assigned to this member again meanwhile.
    this.#member.changed();
    this.#consumer.released();
  }

  /** A pending seek ends with an assignment by the group, because another member may commit before the next. */
  #unassign(partitions: readonly PartitionProgress[]): void {
    if (this.#options.partitions.length === 0)
      for (const partition of partitions) this.#pendingSeeks.delete(partitionName(partition));
    this.input.leaving(partitions);
    this.#consumer.handle({ type: 'unassign', partitions });
  }

  async #revoke(partitions: readonly PartitionProgress[]): Promise<void> {
    const known = partitions.filter(({ isAnnounced }) => isAnnounced);
    await this.#hooks.call(this.#options.onRevoked, known);
    await this.automatic.commit(known); // Uncommitted records are delivered again.
    this.#consumer.reporter.rebalanced('revoked', known);
  }

  #lose(): void {
    const known = [...this.held].filter(({ isAnnounced }) => isAnnounced);
    const lost = this.#dropAll();
    if (lost.length === 0) return;
    this.#consumer.reporter.rebalanced('lost', lost);
    if (this.#options.partitions.length === 0) this.#consumer.handle({ type: 'rebalanced', partitions: [] });
    this.#unassign(lost);
    void this.#hooks.call(this.#options.onLost, known);
  }

  /** Drops all partitions without revoking them, and returns them. */
  #dropAll(): PartitionProgress[] {
    this.#target = new Map();
    return this.held.clear();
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
}
