import { type Instant, invalidCall, MoldauError, type Timer } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { ClientParts } from '../../client-parts.ts';
import { Coordinator } from '../../cluster/coordinator.ts';
import type { HandedOver } from '../../producer/transaction.ts';
import type { ConsumerRecord, StartingPoint, TopicPartition } from '../../record.ts';
import type { ConsumerInput } from '../consumer-contract.ts';
import { assignmentLost, notHeld } from './assignment-errors.ts';
import { committedOffsets } from './committed-offsets.ts';
import { GroupMember } from './group-member.ts';
import { type HeldPartition, partitionName } from './held-partition.ts';
import { HeldPartitions } from './held-partitions.ts';
import { type Commit, OffsetCommits } from './offset-commits.ts';
import { type GroupHooks, RebalanceHooks } from './rebalance-hooks.ts';
import { RecordOrigin } from './record-origin.ts';
import { TransactionInput } from './transaction-input.ts';
import type { TrackedRecord } from './unfinished-records.ts';

export interface GroupOptions extends GroupHooks {
  readonly group: string;
  readonly topics: readonly string[];
  readonly pattern: string;
  /** With these it is no member, and only keeps its offsets in the group. */
  readonly partitions: readonly (TopicPartition & { readonly from?: StartingPoint })[];
}

/** What the session needs of the consumer it belongs to. */
export interface Reading {
  handle(input: ConsumerInput): void;
  position(partition: TopicPartition): number | undefined;
  leaderEpochBefore(partition: TopicPartition, offset: number): number;
  /** For the next `poll` to throw. */
  reportError(error: unknown): void;
  /** A poll that waits for records should look again. */
  wake(): void;
  /** The member has left its group because the application took too long. */
  timedOut(error: MoldauError): void;
}

type CommittedOffsets = ReadonlyMap<string, messages.client.CommittedOffset>;

const COMMIT_INTERVAL_MIN_MS = 10;
const NO_ID = Buffer.alloc(0);

/** The part of a consumer that belongs to a group: what it has, what of that is done, and what is committed. */
export class GroupSession {
  readonly input: TransactionInput;
  readonly #parts: ClientParts;
  readonly #options: GroupOptions;
  readonly #reading: Reading;
  readonly #coordinator: Coordinator;
  readonly #member: GroupMember;
  readonly #held: HeldPartitions;
  readonly #commits: OffsetCommits;
  /** Those whose records the last `poll` gave. */
  readonly #inHand = new Set<HeldPartition>();
  /** By partition name, for those that have not come yet. */
  readonly #starts = new Map<string, StartingPoint>();
  /** Where to begin without a committed offset, if not as usual. */
  readonly #origins = new Map<string, StartingPoint>();
  /** The names of all partitions that this member has had. */
  readonly #everHeld = new Set<string>();
  readonly #hooks: RebalanceHooks;
  /** Since then the user has records, and has neither asked for more nor come back from a handler. */
  #busySince: Instant | undefined;
  /** Handlers of `run` that have not come back, but for those that the member has left its group for. */
  #calls = { open: 0 };
  #patience: Timer | undefined;
  #commitTimer: Timer | undefined;
  #waiting: (() => void)[] = [];
  #isOver = false;

  constructor(parts: ClientParts, options: GroupOptions, reading: Reading) {
    const { group, topics, pattern, partitions } = options;
    this.#parts = parts;
    this.#options = options;
    this.#reading = reading;
    this.#coordinator = new Coordinator('group', group, parts);
    this.#held = new HeldPartitions({
      take: (taken) => this.#take(taken),
      release: (surplus) => this.#release(surplus),
      released: () => this.#member.changed(),
    });
    this.#member = new GroupMember(parts, this.#coordinator, {
      subscription: partitions.length > 0 ? undefined : { topics, pattern },
      held: () => this.#held,
      assigned: (assigned) => this.#held.assign(assigned),
      lost: () => this.#lose(),
      failed: (error) => {
        this.#lose();
        reading.reportError(error);
      },
    });
    for (const place of partitions) if (place.from !== undefined) this.#origins.set(partitionName(place), place.from);
    this.#commits = new OffsetCommits(parts, this.#member, ({ partition, offset }) => {
      partition.committed = offset;
    });
    this.#hooks = new RebalanceHooks(parts, reading.reportError);
    this.input = new TransactionInput({
      ...reading,
      held: this.#held,
      commitsAutomatically: parts.configuration['enable.auto.commit'],
      inHand: this.#inHand,
      isFromLostAssignment: (held, offset) => this.#isFromLostAssignment(held, offset),
      rewind: (held, offset) => this.#rewind(held, offset),
      committed: (commit) => {
        commit.partition.committed = commit.offset;
        this.#keep(commit);
      },
    });
  }

  /** It has its place in the group, and no partitions. */
  get isIdle(): boolean {
    return this.#member.isIn && this.#member.epoch > 0 && this.#held[Symbol.iterator]().next().done === true;
  }

  /** The user waits for records, until `answered`. */
  pollStarted(): void {
    this.#busySince = undefined;
    this.ensureJoined();
  }

  ensureJoined(): void {
    if (!this.#member.isIn && !this.#isOver) this.#join();
  }

  /** From now on the user is at work, and shall come back in time. */
  pollEnded(): void {
    if (this.#isOver) return;
    this.#busySince = this.#parts.ports.clock.now();
    this.#patience ??= this.#wakeAt(this.#busySince + this.#pollIntervalMs, () => this.#checkPatience());
  }

  /** Calls a handler of `run`. While any is at work, one of them shall come back in time. */
  async call(handler: () => unknown): Promise<void> {
    const calls = this.#calls;
    calls.open++;
    if (this.#busySince === undefined) this.pollEnded();
    try {
      await handler();
    } finally {
      calls.open--;
      if (calls === this.#calls) this.#busySince = calls.open > 0 ? this.#parts.ports.clock.now() : undefined;
    }
  }

  /** The user has these until `finishAll`. Called in the turn in which they were taken, as `track` is. */
  markDelivered(records: readonly ConsumerRecord[]): void {
    for (let next = 0; next < records.length; ) {
      const first = records[next]!;
      const held = this.#held.get(first);
      for (; records[next]?.partition === first.partition && records[next]!.topic === first.topic; next++)
        if (held !== undefined) RecordOrigin.set(records[next]!, held.delivered.generation);
      if (held === undefined) continue;
      held.deliver(first.offset, records[next - 1]!.offset);
      held.records.give(first.offset); // they are done together, so the first stands for all
      if (this.#inHand.has(held)) continue;
      this.#inHand.add(held);
      held.records.begin();
    }
    this.input.polled();
  }

  /** The application polls again. `isDone`: it has finished the records in hand, and did not leave its loop with them. */
  settleLastPoll(isDone: boolean): void {
    if (isDone) {
      this.input.movingOn();
      this.#finishAll();
    } else this.#takeBack();
    this.input.rewindFailed();
  }

  /** A poll has thrown all errors, and is about to take records. */
  beforeTake(): void {
    this.#hooks.polled();
    this.input.rewindFailed();
  }

  /** Where the next poll rewinds this partition to, because a transaction has failed. */
  rewindOffset(partition: TopicPartition): number | undefined {
    return this.#held.get(partition)?.delivered.rewindOffset;
  }

  /** All records that were put in hand are done. */
  #finishAll(): void {
    if (this.#inHand.size === 0) return;
    for (const { records } of this.#inHand) records.endAll();
    this.#inHand.clear();
    this.#wake();
  }

  /** The user has left off, and is not done with what it has in hand: that comes again. */
  #takeBack(): void {
    for (const held of this.#inHand) {
      const offset = held.records.first;
      if (offset === undefined) continue; // the user went elsewhere meanwhile
      held.records.end(offset, false);
      if (held.state === 'held') this.#rewind(held, offset);
    }
    this.#inHand.clear();
    this.#wake();
  }

  #rewind(held: HeldPartition, offset: number): void {
    held.rewind(offset);
    this.#reading.handle({ type: 'seek', topic: held.topic, partition: held.partition, to: { offset } });
  }

  /** Nothing is committed beyond it until it has begun and ended. */
  track(record: ConsumerRecord): TrackedRecord {
    const given = this.#held.get(record)?.records;
    given?.give(record.offset);
    return { record, given };
  }

  /** Answers how to end it. Undefined: its partition was given up, or the user has gone elsewhere in it. */
  begin(tracked: TrackedRecord): ((isDone: boolean) => void) | undefined {
    const { record, given } = tracked;
    if (given === undefined || !this.has(tracked)) return undefined;
    given.begin();
    return (isDone) => {
      given.end(record.offset, isDone);
      this.#wake();
    };
  }

  /** Whether a tracked record is still this member's. */
  has({ record, given }: TrackedRecord): boolean {
    const held = this.#held.get(record);
    return held?.state === 'held' && held.records === given;
  }

  /** False: the partition is not there yet, and will begin so when it comes. Throws where it will not come. */
  seek(partition: TopicPartition, to: StartingPoint): boolean {
    const held = this.#held.get(partition);
    if (held?.isAnnounced) {
      held.seek();
      return true;
    }
    const name = partitionName(partition);
    if (held === undefined && !this.#options.partitions.some((own) => partitionName(own) === name))
      throw notHeld(partition, 'seek in onAssigned, or when a poll has given records');
    this.#starts.set(name, to);
    return false;
  }

  /** Where the group has committed nothing it would begin somewhere else after a crash, and miss what came meanwhile. */
  located(partition: TopicPartition): void {
    if (this.#held.get(partition)?.committed === -1) this.#commitByItself();
  }

  /** All that is done, or these. */
  async commit(offsets?: readonly (TopicPartition & { readonly offset: number })[]): Promise<void> {
    if (offsets === undefined) {
      for (const partition of this.#inHand) if (partition.state === 'gone') throw notHeld(partition);
      for (const { delivered } of this.#inHand) delivered.forgiveImplicitFailures();
      this.#finishAll();
      return this.#commitAsTold(this.#dirty(true));
    }
    const commits = offsets.map(({ offset, ...place }) => {
      const partition = this.#held.get(place);
      if (partition === undefined) throw notHeld(place);
      if (!Number.isSafeInteger(offset) || offset < 0)
        throw invalidCall(`offset ${offset} of ${partitionName(place)} is not valid`, {
          hint: 'commit that of the next record to read',
        });
      if (this.#isFromLostAssignment(partition, offset)) throw assignmentLost(place);
      return this.#commitOf(partition, offset);
    });
    return this.#commitAsTold(commits);
  }

  /** Offsets and copies of records do not show their assignment. This detects those that could undo another member's progress. */
  #isFromLostAssignment(held: HeldPartition, offset: number): boolean {
    if (!held.isAnnounced) return this.#everHeld.has(partitionName(held));
    const isBehind = offset < held.regainedAt;
    if (this.#inHand.has(held)) return isBehind;
    const hasPredecessor = this.#inHand.values().some((old) => old.state === 'gone' && this.#held.get(old) === held);
    return held.state === 'taking' ? isBehind && hasPredecessor : isBehind || hasPredecessor; // onAssigned may commit
  }

  #commitOf(partition: HeldPartition, offset: number): Commit {
    return { partition, offset, leaderEpoch: this.#reading.leaderEpochBefore(partition, offset) };
  }

  #commitAsTold(commits: readonly Commit[]): Promise<void> {
    for (const commit of commits) this.#keep(commit);
    return this.#commits.commit(commits);
  }

  /** No commit that comes by itself takes back what the user has committed of the records given so far. */
  #keep({ partition, offset }: Commit): void {
    const doneBelow = Math.min(offset, this.#reading.position(partition) ?? -1);
    partition.records.doneBelow(doneBelow);
    partition.delivered.committed(doneBelow);
    if (partition.doneTo >= 0) partition.doneTo = offset;
  }

  /** What a transaction shall commit, and how to go on when that has ended. */
  handOver(records?: readonly ConsumerRecord[]): HandedOver {
    const { group } = this.#options;
    const input = this.input.handOver(records);
    const ended: HandedOver['ended'] = (how) => {
      input.ended(how);
      if (how === 'unknown') this.#leave(undecided(group));
    };
    const { id: memberId, epoch: memberEpoch } = this.#member;
    return { ...input, group, memberId, memberEpoch, after: this.#commits.settled, ended };
  }

  /** Ignores a record of an earlier assignment: another member may have committed beyond it. */
  commitLater(record: ConsumerRecord): void {
    const held = this.#held.get(record);
    const assignment = RecordOrigin.of(record)?.delivered.assignment;
    if (held === undefined || assignment?.state === 'gone') return;
    if (assignment === undefined && this.#isFromLostAssignment(held, record.offset)) return;
    held.doneTo = Math.max(held.doneTo, record.offset + 1);
    if (held.doneTo > (held.delivered.uncommitted?.from ?? held.doneTo)) held.delivered.committed(held.doneTo);
  }

  committed(partitions: readonly TopicPartition[], isWanted: () => boolean): Promise<CommittedOffsets> {
    const asked = partitions.map(({ topic, partition }) => ({ topic, partition, topicId: NO_ID }));
    const question = { partitions: asked, member: { id: '', epoch: -1 } };
    return committedOffsets(this.#parts, this.#coordinator, () => question, isWanted);
  }

  /** Commits what is done, and leaves. */
  async close(): Promise<void> {
    const held = [...this.#held].filter(({ state }) => state === 'held');
    if (this.#member.isIn) await this.#giveUp(held);
    this.#forget();
    await this.#member.leave();
  }

  /** Whatever is under way ends here, and nobody is told. */
  abandon(): void {
    this.#forget();
    this.#member.abandon();
  }

  #forget(): void {
    this.#isOver = true;
    this.#patience?.cancel();
    this.#commitTimer?.cancel();
    this.#held.lose();
    this.#wake();
  }

  get #pollIntervalMs(): number {
    return this.#parts.configuration['max.poll.interval.ms'];
  }

  #join(): void {
    this.#member.join();
    this.#commitOften();
    const { partitions } = this.#options;
    if (partitions.length > 0) this.#held.assign(partitions.map((place) => ({ ...place, topicId: NO_ID })));
  }

  async #take(partitions: readonly HeldPartition[]): Promise<void> {
    const taking = () => partitions.filter(({ state }) => state === 'taking');
    const member = () => ({ id: this.#member.id, epoch: this.#member.epoch });
    const question = () => ({ partitions: taking(), member: member() });
    let offsets: CommittedOffsets;
    try {
      offsets = await committedOffsets(this.#parts, this.#coordinator, question, () => taking().length > 0);
    } catch (error) {
      if (taking().length > 0) this.#leave(error);
      return;
    }
    const taken = taking();
    for (const held of taken) {
      const name = partitionName(held);
      held.committed = offsets.get(name)?.offset ?? -1;
      if (this.#everHeld.has(name) && !this.#starts.has(name)) held.regainedAt = held.committed;
      this.#everHeld.add(name);
      held.isAnnounced = true;
    }
    const places = taken.map(({ topic, topicId, partition, committed }) => {
      const name = partitionName({ topic, partition });
      const from = this.#starts.get(name) ?? (committed >= 0 ? { offset: committed } : this.#origins.get(name));
      this.#starts.delete(name);
      const committedEpoch = offsets.get(name)?.leaderEpoch ?? -1;
      return { topic, topicId, partition, committedEpoch, ...(from !== undefined && { from }) };
    });
    this.#reading.handle({ type: 'assign', partitions: places });
    await this.#hooks.callUntilSuccess(this.#options.onAssigned, taking);
    const ready = taking().filter(({ isAnnounced }) => isAnnounced);
    for (const held of ready) held.state = 'held';
    this.#reading.handle({ type: 'give', partitions: ready });
  }

  async #release(partitions: readonly HeldPartition[]): Promise<void> {
    this.#reading.handle({ type: 'withhold', partitions });
    let timer: Timer | undefined;
    const timeIsUp = new Promise<void>((resolve) => {
      timer = this.#wakeAt(this.#parts.ports.clock.now() + this.#pollIntervalMs, resolve);
    });
    await Promise.race([timeIsUp, this.#finished(partitions).then(() => this.#giveUp(partitions))]);
    timer?.cancel();
    const released = partitions.filter(({ state }) => state === 'releasing');
    this.input.leaving(released);
    this.#reading.handle({ type: 'unassign', partitions: released });
  }

  /** Resolves when no code has records of them in hand. */
  async #finished(partitions: readonly HeldPartition[]): Promise<void> {
    while (partitions.some(({ records, state }) => records.areInWork && state !== 'gone'))
      await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  async #giveUp(partitions: readonly HeldPartition[]): Promise<void> {
    const known = partitions.filter(({ isAnnounced, state }) => isAnnounced && state !== 'gone');
    await this.#hooks.call(this.#options.onRevoked, known);
    const commits = this.#dirty(false).filter(({ partition }) => known.includes(partition));
    await this.#commits.commit(commits).catch(() => {}); // what is not committed comes again
  }

  #lose(): void {
    const lost = this.#held.lose();
    this.#wake();
    if (lost.length === 0) return;
    this.input.leaving(lost);
    this.#reading.handle({ type: 'unassign', partitions: lost });
    void this.#hooks.call(
      this.#options.onLost,
      lost.filter(({ isAnnounced }) => isAnnounced),
    );
  }

  /** What has been done since the last commit. `all`: also where commits do not come by themselves. */
  #dirty(all: boolean): Commit[] {
    const isDone = all || this.#parts.configuration['enable.auto.commit'];
    return [...this.#held].flatMap((partition) => {
      if (!partition.isAnnounced || (partition.transactions > 0 && !all)) return [];
      const done = isDone ? (partition.records.first ?? this.#reading.position(partition) ?? -1) : -1;
      const offset = Math.max(Math.min(done, partition.delivered.commitLimit(!all)), partition.doneTo);
      return offset < 0 || offset === partition.committed ? [] : this.#commitOf(partition, offset);
    });
  }

  #commitOften(): void {
    const interval = Math.max(this.#parts.configuration['auto.commit.interval.ms'], COMMIT_INTERVAL_MIN_MS);
    this.#commitTimer?.cancel();
    this.#commitTimer = this.#wakeAt(this.#parts.ports.clock.now() + interval, () => {
      if (!this.#member.isIn) return;
      this.#commitByItself();
      this.#commitOften();
    });
  }

  #commitByItself(): void {
    void this.#commits.commit(this.#dirty(false)).catch(() => {}); // tried again the next time
  }

  /** A consumer that takes nothing makes room for others. */
  #checkPatience(): void {
    this.#patience = undefined;
    if (this.#busySince === undefined || !this.#member.isIn || this.#options.partitions.length > 0) return;
    const deadline = this.#busySince + this.#pollIntervalMs;
    if (this.#parts.ports.clock.now() < deadline) {
      this.#patience = this.#wakeAt(deadline, () => this.#checkPatience());
      return;
    }
    const isRun = this.#calls.open > 0;
    const why = isRun ? 'no handler came back' : 'it took no records';
    const what = `${why} for ${this.#pollIntervalMs} ms, so the consumer left group ${this.#options.group}`;
    const advice = isRun ? 'give what the handler waits for a time limit' : 'take fewer at a time (maxPollRecords)';
    this.#calls = { open: 0 };
    this.#busySince = undefined;
    const error = new MoldauError('UNKNOWN_MEMBER_ID', what, { hint: `${advice}, or set maxPollIntervalMs higher` });
    this.#leave(error);
    this.#reading.timedOut(error);
  }

  /** Until the next `poll`, which says why, and the one after it. */
  #leave(problem: unknown): void {
    this.#lose();
    void this.#member.leave();
    this.#reading.reportError(problem);
  }

  #wake(): void {
    const waiting = this.#waiting;
    if (waiting.length === 0) return;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }

  #wakeAt(at: number, work: () => void): Timer {
    return this.#parts.ports.timers.at(at as Instant, work);
  }
}

function undecided(group: string): MoldauError {
  const what = `nobody answers whether the last transaction counts, so the consumer left group ${group}`;
  return new MoldauError('REQUEST_TIMED_OUT', what, { hint: 'ask for records again: it goes on where the group is' });
}
