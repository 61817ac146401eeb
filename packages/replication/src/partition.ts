import {
  type BrokerEpoch,
  type ErrorCode,
  Errors,
  type Instant,
  invariant,
  type LeaderEpoch,
  minOf,
  NO_EPOCH,
  NO_OFFSET,
  type NodeId,
  type Offset,
  type Timestamp,
  type TopicConfiguration,
  type TopicId,
} from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { BatchInspection } from '@moldau/storage';
import { divergence } from './divergence.ts';
import type { Durability } from './durability-codes.ts';
import { Audience } from './leader/audience.ts';
import { type IsrProposal, type IsrVerdict, Leadership, type ReplicaPeers } from './leader/leadership.ts';
import { type Acks, type AppendWaiter, ParkedAppends } from './leader/parked-appends.ts';
import {
  isOutOfRange,
  type OtherReplicas,
  type PartitionFetch,
  type PartitionRead,
  readPartition,
} from './leader/read-partition.ts';
import type { RejectedBatches } from './leader/rejected-batches.ts';
import type { FollowerReport } from './leader/replica-progress.ts';
import type { EpochEnd, LeaderAppend, LogRead, ReplicaLog } from './replica-log.ts';
import type { ReplicaRole } from './replica-role.ts';
import { isThrottled } from './replication-throttle.ts';
import { encodeMarker, type TransactionMarker } from './transaction-marker.ts';

/** `log-start`: what the leader or a follower has deleted, or who counts among them. */
export type PartitionEvent = 'log-start' | 'log-end' | 'high-watermark' | 'role';

export interface PartitionWatcher {
  partitionChanged(partition: Partition, change: PartitionEvent): void;
}

/** The broker around a partition. */
export interface PartitionHost extends OtherReplicas {
  readonly peers: ReplicaPeers;
  readonly nodeId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  /** `replica.lag.time.max.ms` */
  readonly lagMaxMs: number;
  /** Of idempotent producers, by all partitions. */
  readonly rejectedBatches: RejectedBatches;
  /** The partition has a change of its ISR to propose. */
  scheduleIsrProposal(partition: Partition): void;
  /** A leadership of this broker began or ended. */
  onLeadershipChange(partition: Partition): void;
}

/**
 * One replica of a partition on this broker: its role, its HighWatermark and who waits for it. All time comes as an
 * argument; a completion of the log finds the role of now, not the one it was asked in (N13).
 */
export class Partition {
  readonly log: ReplicaLog;
  readonly audience = new Audience();
  readonly #host: PartitionHost;
  #role: ReplicaRole = { kind: 'offline', leaderEpoch: NO_EPOCH };
  #minInsyncReplicas = 1;
  #failed = false;
  /** The end of the last append with acks=1 in this leadership. */
  #acksOneEnd = NO_OFFSET;
  /** Which position of a replica counts, by the topic's durability (P2). */
  counts: Leadership['counts'] = 'flushedOffset';
  /** By the topic's settings: the copies of others while this broker leads. */
  throttlesCopies = false;
  /** By the topic's settings: its own copying while it follows. */
  isThrottled = false;
  /** By the topic's settings: the compression of all its records. */
  isZstd = false;
  #settings: TopicConfiguration | undefined;
  /** This replica follows a leader that has `log.durability=fsync`, which overrides its own setting. */
  #leaderNeedsFlush = false;
  readonly #parked = new ParkedAppends();
  /** No Set: an old one would keep every request that ever watched from the collector of young objects (see TimingWheel). */
  readonly #watchers: PartitionWatcher[] = [];

  constructor(log: ReplicaLog, host: PartitionHost) {
    this.log = log;
    this.#host = host;
  }

  get topicId(): TopicId {
    return this.log.topicId;
  }
  get topicName(): string {
    return this.log.topicName;
  }
  get partition(): number {
    return this.log.partition;
  }
  get role(): ReplicaRole {
    return this.#role;
  }
  get leaderEpoch(): LeaderEpoch {
    return this.#role.leaderEpoch;
  }
  /** Everything below it is on all in-sync replicas and may be read by anyone. */
  get highWatermark(): Offset {
    return this.log.highWatermark;
  }
  get minInsyncReplicas(): number {
    return this.#minInsyncReplicas;
  }

  /** According to this broker's own settings. */
  get durability(): Durability {
    return this.#settings?.['log.durability'] ?? 'fsync';
  }

  /** This broker leads, and its own disk keeps records from being acknowledged. */
  get waitsForFlush(): boolean {
    return this.#role.kind === 'leader' && this.log[this.counts] < this.log.endOffset;
  }

  /** The end of what was acknowledged under acks=1, if only this broker's flush is needed to commit it; otherwise NO_OFFSET. */
  get acknowledgedEnd(): Offset {
    const role = this.#role;
    if (role.kind !== 'leader' || role.isr.maximalIsr.length > 1 || this.#minInsyncReplicas > 1) return NO_OFFSET;
    return Math.min(this.#acksOneEnd, this.log.writtenOffset) as Offset;
  }

  watch(watcher: PartitionWatcher): void {
    this.#watchers.push(watcher);
  }
  unwatch(watcher: PartitionWatcher): void {
    const place = this.#watchers.indexOf(watcher);
    if (place >= 0) this.#watchers.splice(place, 1);
  }

  // --- producers and consumers

  /**
   * Appends to the log at once; `waiter` hears when `acks` is fulfilled or cannot be any more. A duplicate waits like the
   * original (I4). `error` other than NONE: nothing was written and nobody waits.
   */
  append(
    batches: Buffer,
    acks: Acks,
    wall: Timestamp,
    waiter?: AppendWaiter,
    slot = 0,
    transactionVersion = 0,
    inspection?: BatchInspection,
  ): LeaderAppend {
    const { rejectedBatches } = this.#host;
    const append = this.#take(batches, acks, wall, transactionVersion, inspection);
    if (append.error !== Errors.NONE) {
      rejectedBatches.add(batches, this);
      return append;
    }
    rejectedBatches.taken(batches, this);
    if (acks === 1 && append.nextOffset > this.#acksOneEnd) this.#acksOneEnd = append.nextOffset;
    if (acks !== 0 && waiter !== undefined) this.#parked.park(append.nextOffset, acks, waiter, slot, append.error);
    if (append.duplicate) this.#settle();
    else this.#tell('log-end');
    return append;
  }

  /** Into the log, unless something speaks against it. */
  #take(
    batches: Buffer,
    acks: Acks,
    wall: Timestamp,
    transactionVersion: number,
    inspection: BatchInspection | undefined,
  ): LeaderAppend {
    const role = this.#role;
    if (role.kind !== 'leader') return refusal(Errors.NOT_LEADER_OR_FOLLOWER);
    if (this.#host.rejectedBatches.holdsBack(batches, this, this.log.producers))
      return refusal(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    if (acks === -1 && role.isr.isr.length < this.#minInsyncReplicas) {
      const isInLog = typeof this.log.producers.check(batches, 0) === 'object'; // it was sent before
      return refusal(isInLog ? Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND : Errors.NOT_ENOUGH_REPLICAS);
    }
    return this.log.appendAsLeader(batches, role.leaderEpoch, wall, 'client', transactionVersion, inspection);
  }

  /** Records of the coordinator that lives on this partition, in the leadership that it was made for. */
  appendFromCoordinator(batches: Buffer, leaderEpoch: LeaderEpoch, wall: Timestamp): ErrorCode {
    const role = this.#role;
    if (role.kind !== 'leader' || role.leaderEpoch !== leaderEpoch) return Errors.NOT_LEADER_OR_FOLLOWER;
    if (role.isr.isr.length < this.#minInsyncReplicas) return Errors.NOT_ENOUGH_REPLICAS;
    const { error } = this.log.appendAsLeader(batches, leaderEpoch, wall, 'coordinator');
    if (error === Errors.NONE) this.#tell('log-end');
    return error;
  }

  /**
   * Ends a transaction, if this broker leads in that very epoch. `done` hears NONE when the marker is committed, or an equal one
   * that came before; else why it was refused, or what came between: then it may yet be committed. Answers what became of it in
   * the log, for whoever has to follow in the same turn.
   */
  appendMarker(
    marker: TransactionMarker,
    leaderEpoch: LeaderEpoch,
    wall: Timestamp,
    done: (error: ErrorCode) => void,
  ): LeaderAppend {
    const append = this.#takeMarker(marker, leaderEpoch, wall);
    if (append.error !== Errors.NONE) {
      done(append.error);
      return append;
    }
    const waiter: AppendWaiter = { isCompleted: false, settled: (_slot, error) => done(error) };
    this.#parked.park(append.nextOffset, -1, waiter, 0, Errors.NONE);
    if (append.duplicate) this.#settle();
    else this.#tell('log-end');
    return append;
  }

  #takeMarker(marker: TransactionMarker, leaderEpoch: LeaderEpoch, wall: Timestamp): LeaderAppend {
    const role = this.#role;
    if (role.kind !== 'leader' || role.leaderEpoch !== leaderEpoch) return refusal(Errors.NOT_LEADER_OR_FOLLOWER);
    if (role.isr.isr.length < this.#minInsyncReplicas) return refusal(Errors.NOT_ENOUGH_REPLICAS);
    const { transactionVersion } = marker;
    return this.log.appendAsLeader(encodeMarker(marker, wall), leaderEpoch, wall, 'marker', transactionVersion);
  }

  /** For consumers: nothing at or above the HighWatermark. */
  read(fetch: PartitionFetch): PartitionRead {
    return readPartition(this, fetch, this.#host);
  }

  /**
   * Whether this broker leads, in the epoch that the other side believes in (KIP-320); NO_EPOCH: any. `orFollows`: a
   * follower will do.
   */
  checkLeader(leaderEpoch: LeaderEpoch, orFollows = false): ErrorCode {
    if (leaderEpoch !== NO_EPOCH && leaderEpoch < this.leaderEpoch) return Errors.FENCED_LEADER_EPOCH;
    if (leaderEpoch > this.leaderEpoch) return Errors.UNKNOWN_LEADER_EPOCH;
    const { kind } = this.#role;
    return kind === 'leader' || (orFollows && kind === 'follower') ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER;
  }

  /**
   * The end that consumers may be told. A new leader does not know it before its HighWatermark has reached the start of its
   * epoch: until then a smaller one might be told than before (KIP-207).
   */
  latestOffset(readCommitted = false): { readonly error: ErrorCode; readonly offset: Offset } {
    const role = this.#role;
    const offset = readCommitted ? this.log.lastStableOffset : this.highWatermark;
    if (role.kind !== 'leader') return { error: Errors.NOT_LEADER_OR_FOLLOWER, offset };
    return { error: this.highWatermark < role.epochStart ? Errors.OFFSET_NOT_AVAILABLE : Errors.NONE, offset };
  }

  /**
   * Deletes the records below `offset`, here at once and on the followers as soon as they hear of it; see `lowWatermark`.
   * Only what is committed can go.
   */
  deleteRecords(offset: Offset): ErrorCode {
    if (this.#role.kind !== 'leader') return Errors.NOT_LEADER_OR_FOLLOWER;
    if (offset < 0 || offset > this.highWatermark) return Errors.OFFSET_OUT_OF_RANGE;
    if (offset > this.log.startOffset) {
      this.log.raiseStartOffset(offset);
      this.#tell('log-start');
    }
    return Errors.NONE;
  }

  /** No in-sync replica has records below it. */
  get lowWatermark(): Offset {
    const role = this.#role;
    if (role.kind !== 'leader') return NO_OFFSET;
    const others = role.isr.isr.filter((id) => id !== this.#host.nodeId);
    const starts = others.map((id) => role.replica(id)?.logStartOffset ?? NO_OFFSET);
    return minOf(starts, this.log.startOffset) as Offset;
  }

  // --- followers of this leader

  /**
   * Counts a follower's positions, but only when its log is a prefix of this one: before a needed truncation they speak of
   * records that are not ours.
   */
  followerReported(report: FollowerReport, now: Instant): ErrorCode | EpochEnd {
    if (report.leaderEpoch > this.leaderEpoch) this.#resign(report.leaderEpoch);
    const error = this.checkLeader(report.leaderEpoch);
    if (error !== Errors.NONE) return error;
    const role = this.#role as Leadership;
    if (role.replica(report.replicaId) === undefined) return Errors.UNKNOWN_TOPIC_OR_PARTITION; // the image will tell one of us
    const { logEndOffset } = report;
    if (logEndOffset < this.log.startOffset) return Errors.OFFSET_OUT_OF_RANGE;
    const end = divergence(this.log, logEndOffset, report.lastFetchedEpoch);
    if (end !== undefined) return end;
    if (isOutOfRange(this.log, logEndOffset)) return Errors.OFFSET_OUT_OF_RANGE;
    const formerStart = role.replica(report.replicaId)!.logStartOffset;
    role.report(report.replicaId, report.brokerEpoch, report, this.log.endOffset, now);
    role.replica(report.replicaId)!.takesGaps = report.takesGaps ?? true;
    if (report.logStartOffset > formerStart) this.#tell('log-start');
    this.#advance();
    this.#expandIsr(now);
    return Errors.NONE;
  }

  /** For followers: up to the end of the log. */
  readForFollower(fetchOffset: Offset, maxBytes: number, atLeastOne: boolean): LogRead {
    return this.log.read(fetchOffset, this.log.endOffset, maxBytes, atLeastOne);
  }

  // --- the log and the cluster

  /** A follower hears from its leader up to where everything is committed. */
  leaderCommitted(highWatermark: Offset): void {
    this.#raiseHighWatermark(Math.min(highWatermark, this.log.endOffset) as Offset);
  }

  /** The start of the log rose, or its written or flushed end. */
  logAdvanced(now: Instant): void {
    const role = this.#role;
    if (role.kind !== 'leader') return;
    this.#reportSelf(role, now);
    this.#advance();
  }

  /**
   * The disk is full. Producers should know now and not after their patience: what they sent stays in the log, and counts
   * once when they send it again.
   */
  logHeld(): void {
    this.#parked.fail(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND, `the disk of broker ${this.#host.nodeId} is full`);
  }

  configure(settings: TopicConfiguration): void {
    const { counts } = this;
    const isOverridden = this.#leaderNeedsFlush && settings['log.durability'] !== 'fsync';
    this.#settings = settings;
    this.log.configure(isOverridden ? { ...settings, 'log.durability': 'fsync' } : settings);
    this.throttlesCopies = isThrottled(settings, 'leader', this.partition, this.#host.nodeId);
    this.isThrottled = isThrottled(settings, 'follower', this.partition, this.#host.nodeId);
    this.counts = isOverridden || settings['log.durability'] === 'fsync' ? 'flushedOffset' : 'writtenOffset';
    this.isZstd = settings['compression.type'] === 'zstd';
    if (this.#role.kind === 'leader') this.#role.counts = this.counts;
    this.#advance();
    if (this.counts !== counts) this.#tell('role'); // the followers must learn of it
  }

  /** Whether the leader waits for this replica's flush before it commits records. */
  setLeaderNeedsFlush(needsFlush: boolean): void {
    if (needsFlush === this.#leaderNeedsFlush) return;
    this.#leaderNeedsFlush = needsFlush;
    if (this.durability !== 'fsync') this.configure(this.#settings!);
  }

  /** The image says that this broker leads, in this or a new leader epoch. */
  lead(registration: PartitionRegistration, minInsyncReplicas: number, now: Instant): void {
    const former = this.#role;
    if (registration.leaderEpoch < former.leaderEpoch || this.#failed) return;
    this.#minInsyncReplicas = minInsyncReplicas;
    if (former.kind === 'leader' && registration.leaderEpoch === former.leaderEpoch) {
      former.update(registration, now);
    } else {
      this.setLeaderNeedsFlush(false);
      const role = new Leadership(this.#host.nodeId, registration, this.log.endOffset, now);
      role.counts = this.counts;
      this.#role = role;
      // Readers may name it before its first record. Most partitions have no records at all, and nothing to tell apart.
      if (this.log.endOffset > 0) this.log.beginEpoch(role.leaderEpoch);
      this.#reportSelf(role, now);
      if (role.isr.kind !== 'committed') this.#host.scheduleIsrProposal(this);
      this.#tell('role');
      this.#host.onLeadershipChange(this);
    }
    this.#isrChanged();
    this.#expandIsr(now);
  }

  /** The image says that another broker leads. */
  follow(leader: NodeId, leaderEpoch: LeaderEpoch): void {
    if (leaderEpoch < this.leaderEpoch || this.#failed) return;
    this.#leave({ kind: 'follower', leaderEpoch, leader }, Errors.NOT_LEADER_OR_FOLLOWER);
  }

  /** Nobody leads, or the replica leaves this broker. */
  stop(leaderEpoch: LeaderEpoch, error: ErrorCode = Errors.NOT_LEADER_OR_FOLLOWER): void {
    if (leaderEpoch >= this.leaderEpoch) this.#leave({ kind: 'offline', leaderEpoch }, error);
  }

  /** The disk is lost: no role any more (S2). Followers may have what waits here. */
  fail(): void {
    this.#failed = true;
    this.stop(this.leaderEpoch, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
  }

  /** Another incarnation of a broker is known. */
  peerIncarnated(id: NodeId, epoch: BrokerEpoch): void {
    if (this.#role.kind === 'leader') this.#role.incarnated(id, epoch);
  }

  // --- changes of the ISR

  /** Looks for replicas that lag or have caught up. */
  reviewIsr(now: Instant): void {
    const role = this.#role;
    if (role.kind !== 'leader') return;
    role.shrink(this.log.endOffset, this.#host.lagMaxMs, this.#host.peers, now);
    this.#expandIsr(now);
    if (role.isr.kind !== 'committed') this.#host.scheduleIsrProposal(this);
  }

  /** What to ask the controller for; counted as asked. */
  proposal(): IsrProposal | undefined {
    return this.#role.kind === 'leader' ? this.#role.propose(this.#host.peers) : undefined;
  }

  /** The controller's answer to that proposal. */
  proposalDecided(proposal: IsrProposal, verdict: IsrVerdict, holdUntil: Instant): void {
    const role = this.#role;
    if (role.kind !== 'leader' || role.leaderEpoch !== proposal.leaderEpoch) return;
    if (verdict.leaderEpoch > role.leaderEpoch) {
      this.#resign(verdict.leaderEpoch as LeaderEpoch);
    } else {
      role.decided(verdict, proposal.partitionEpoch, holdUntil);
      this.#isrChanged();
    }
  }

  #expandIsr(now: Instant): void {
    const { peers, lagMaxMs } = this.#host;
    const hasProposal = this.#role.kind === 'leader' && this.#role.expand(this.highWatermark, lagMaxMs, peers, now);
    if (hasProposal) this.#host.scheduleIsrProposal(this);
  }

  #reportSelf(role: Leadership, now: Instant): void {
    const { startOffset, endOffset, writtenOffset, flushedOffset } = this.log;
    const positions = { logStartOffset: startOffset, logEndOffset: endOffset, writtenOffset, flushedOffset };
    role.report(this.#host.nodeId, this.#host.brokerEpoch, positions, endOffset, now);
  }

  #isrChanged(): void {
    const role = this.#role;
    if (role.kind !== 'leader') return;
    this.#advance();
    this.#tell('log-start');
    if (role.isr.isr.length < this.#minInsyncReplicas) this.#parked.notEnoughReplicas();
  }

  #advance(): void {
    if (this.#role.kind !== 'leader') return;
    this.log.allHave = this.#role.allHave(this.#host.peers);
    this.#raiseHighWatermark(this.#role.highWatermark(this.highWatermark, this.#minInsyncReplicas));
    this.#settle();
  }

  /** Acknowledges what has come far enough. */
  #settle(): void {
    this.#parked.written(this.log.writtenOffset);
    this.#parked.committed(this.highWatermark);
  }

  #raiseHighWatermark(offset: Offset): void {
    if (offset <= this.highWatermark) return;
    invariant(offset <= this.log.endOffset, `high watermark ${offset} beyond the log of ${this.topicName}`);
    this.log.setHighWatermark(offset);
    this.#tell('high-watermark');
  }

  /** A newer leader epoch is known from a peer before the image tells who leads in it (P6). */
  #resign(leaderEpoch: LeaderEpoch): void {
    if (this.#role.kind === 'leader') this.stop(leaderEpoch);
  }

  #leave(role: ReplicaRole, error: ErrorCode): void {
    const hasLed = this.#role.kind === 'leader';
    this.#role = role;
    this.#acksOneEnd = NO_OFFSET;
    this.#parked.fail(error);
    this.#tell('role');
    if (hasLed) this.#host.onLeadershipChange(this);
  }

  #tell(change: PartitionEvent): void {
    // Of a copy: who has seen enough leaves at once.
    for (const watcher of this.#watchers.slice()) watcher.partitionChanged(this, change);
  }
}

/** An append that did not take place. */
export function refusal(error: ErrorCode): LeaderAppend {
  const none = -1 as Offset;
  return { error, baseOffset: none, nextOffset: none, logAppendTime: -1 as Timestamp, duplicate: false };
}
