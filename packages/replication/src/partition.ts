import {
  type BrokerEpoch,
  type ErrorCode,
  Errors,
  type Instant,
  invariant,
  type LeaderEpoch,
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
import type { EmptyRanges } from './leader/empty-batches.ts';
import { FanOutDetector } from './leader/fan-out-detector.ts';
import { type IsrProposal, type IsrResult, Leadership, type ReplicaPeers } from './leader/leadership.ts';
import { type Acks, type AppendWaiter, ParkedAppends } from './leader/parked-appends.ts';
import {
  isOutOfRange,
  type OtherReplicas,
  type PartitionFetch,
  type PartitionRead,
  readPartition,
} from './leader/read-partition.ts';
import { rejectedAppend } from './leader/rejected-append.ts';
import type { RejectedBatches } from './leader/rejected-batches.ts';
import type { FollowerReport } from './leader/replica-progress.ts';
import type { WriteHold } from './leader/write-hold.ts';
import type { MirrorReplica } from './mirror/mirror-replica.ts';
import { type PartitionEvent, PartitionWatchers, type Watcher } from './partition-watchers.ts';
import type { RemoteLog } from './remote/remote-log.ts';
import type { EpochEnd, LeaderAppend, ReplicaLog } from './replica-log.ts';
import type { ReplicaRole } from './replica-role.ts';
import { isThrottled } from './replication-throttle.ts';
import { encodeMarker, type TransactionMarker } from './transaction-marker.ts';

/** The backlog that a coordinator's partition may always have, as a fraction of the memory pool `writes`. */
const COORDINATOR_BACKLOG_SHARE = 1 / 512;

/** What a partition needs from its broker. */
export interface PartitionHost extends OtherReplicas {
  readonly peers: ReplicaPeers;
  readonly nodeId: NodeId;
  readonly brokerEpoch: BrokerEpoch;
  /** The value of `replica.lag.time.max.ms`. */
  readonly lagMaxMs: number;
  /** The rejected batches of idempotent producers, shared by all partitions. */
  readonly rejectedBatches: RejectedBatches;
  /** Queues the partition's pending ISR change for the next AlterPartition request. */
  scheduleIsrProposal(partition: Partition): void;
  /** Called when this broker gains or loses the leadership of the partition. */
  onLeadershipChange(partition: Partition): void;
}

export type PartitionWatcher = Watcher<Partition>;

/**
 * A partition's replica on this broker: its role, its high watermark and the requests that wait for it. The time is
 * always passed in. When log I/O completes, the current role applies, not the role that started the I/O (N13).
 */
export class Partition {
  readonly log: ReplicaLog;
  readonly fanOut = new FanOutDetector();
  readonly #host: PartitionHost;
  #role: ReplicaRole = { kind: 'offline', leaderEpoch: NO_EPOCH };
  #minInsyncReplicas = 1;
  #failed = false;
  /** Whether a DeleteRecords request may wait until the log start offset is durable. */
  #awaitsStartFlush = false;
  /** The offset after the last append with acks=1 since this broker became the leader. */
  #acksOneEnd = NO_OFFSET;
  /** Which offset of a replica advances the high watermark: flushed or written, depending on `log.durability` (P2). */
  commitPosition: Leadership['commitPosition'] = 'flushedOffset';
  /** Whether `leader.replication.throttled.replicas` lists this replica. */
  isLeaderThrottled = false;
  /** Whether `follower.replication.throttled.replicas` lists this replica. */
  isThrottled = false;
  /** The bytes that producers and coordinators have appended through this broker. */
  producedBytes = 0;
  /** Whether the topic has `compression.type=zstd`. */
  isZstd = false;
  isCompacted = false;
  /** Set if the partition is, or once was, a copy of one in another cluster. */
  mirror: MirrorReplica | undefined;
  /** Set if the topic has tiered storage. */
  remote: RemoteLog | undefined;
  /** Set once a consumer's read has passed empty batches. */
  emptyRanges: EmptyRanges | undefined;
  /** Set while this broker hands the leadership over. */
  handover: WriteHold | undefined;
  #settings: TopicConfiguration | undefined;
  /** This replica follows a leader that has `log.durability=fsync`, which overrides its own setting. */
  #leaderNeedsFlush = false;
  readonly #parked = new ParkedAppends();
  readonly #watchers = new PartitionWatchers<Partition>();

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
  /** Records below the high watermark are on all in-sync replicas and visible to consumers. */
  get highWatermark(): Offset {
    return this.log.highWatermark;
  }
  /** The first offset that clients can read. With tiered storage it may be below the log's own start. */
  get logStartOffset(): Offset {
    return (this.remote ?? this.log).startOffset;
  }
  get minInsyncReplicas(): number {
    return this.#minInsyncReplicas;
  }

  /** The topic's `log.durability` as configured on this broker. */
  get durability(): Durability {
    return this.#settings?.['log.durability'] ?? 'fsync';
  }

  /** Whether this broker leads and has appended records that its own disk has not yet stored. */
  get waitsForFlush(): boolean {
    return this.#role.kind === 'leader' && this.log[this.commitPosition] < this.log.endOffset;
  }

  /**
   * The end offset of the records acknowledged under acks=1, if only this broker's flush is needed to commit them.
   * Otherwise NO_OFFSET.
   */
  get acknowledgedEnd(): Offset {
    if (this.#acksOneEnd === NO_OFFSET || this.#role.kind !== 'leader') return NO_OFFSET;
    if (this.#role.isr.maximalIsr.length > 1 || this.#minInsyncReplicas > 1) return NO_OFFSET;
    return Math.min(this.#acksOneEnd, this.log.writtenOffset) as Offset;
  }

  watch(watcher: PartitionWatcher): void {
    this.#watchers.add(watcher);
  }
  unwatch(watcher: PartitionWatcher): void {
    this.#watchers.remove(watcher);
  }

  /** Called after a mirror or tiered storage has appended to the log, or has changed what can be read. */
  changed(change: PartitionEvent): void {
    this.#notifyWatchers(change);
  }

  // --- producers and consumers

  /**
   * Appends to the log immediately. `waiter` is notified when `acks` is satisfied or can no longer be. A duplicate
   * waits like the original (I4). If the result has an error, nothing was written and `waiter` is not notified.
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
    if (this.#role.kind === 'leader' && rejectedBatches.demandRetry(batches, this, this.log.producers, this.#role))
      return rejectedAppend(Errors.NOT_LEADER_OR_FOLLOWER);
    const append = this.#appendIfAllowed(batches, acks, wall, transactionVersion, inspection);
    if (append.error !== Errors.NONE) {
      rejectedBatches.add(batches, this);
      return append;
    }
    rejectedBatches.accepted(batches, this);
    if (!append.duplicate) this.producedBytes += batches.length;
    if (acks === 1 && append.nextOffset > this.#acksOneEnd) this.#acksOneEnd = append.nextOffset;
    if (acks === 1) this.log.expediteWrite?.();
    const awaited = acks === 1 && this.handover?.guardsAcknowledgments ? -1 : acks;
    if (awaited !== 0 && waiter !== undefined)
      this.#parked.park(append.nextOffset, awaited, waiter, slot, append.error);
    if (append.duplicate) this.#completeAppends();
    else this.#notifyWatchers('log-end');
    return append;
  }

  #appendIfAllowed(
    batches: Buffer,
    acks: Acks,
    wall: Timestamp,
    transactionVersion: number,
    inspection: BatchInspection | undefined,
  ): LeaderAppend {
    const role = this.#role;
    if (role.kind !== 'leader') return rejectedAppend(Errors.NOT_LEADER_OR_FOLLOWER);
    const rejection = this.mirror?.checkAppend();
    if (rejection !== undefined) return rejection;
    if (this.#host.rejectedBatches.isBlocked(batches, this, this.log.producers))
      return rejectedAppend(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    if (acks === -1 && role.isr.isr.length < this.#minInsyncReplicas) {
      const isInLog = typeof this.log.producers.check(batches, 0) === 'object'; // The batch is a duplicate.
      return rejectedAppend(isInLog ? Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND : Errors.NOT_ENOUGH_REPLICAS);
    }
    return this.log.appendAsLeader(batches, role.leaderEpoch, wall, 'client', transactionVersion, inspection);
  }

  /** Appends records of the partition's coordinator, provided that this broker still leads in `leaderEpoch`. */
  appendFromCoordinator(batches: Buffer, leaderEpoch: LeaderEpoch, wall: Timestamp): ErrorCode {
    const role = this.#role;
    if (role.kind !== 'leader' || role.leaderEpoch !== leaderEpoch) return Errors.NOT_LEADER_OR_FOLLOWER;
    if (role.isr.isr.length < this.#minInsyncReplicas) return Errors.NOT_ENOUGH_REPLICAS;
    if (!admitsCoordinator(this.log)) return Errors.NOT_ENOUGH_REPLICAS;
    const { error } = this.log.appendAsLeader(batches, leaderEpoch, wall, 'coordinator');
    if (error !== Errors.NONE) return error;
    this.producedBytes += batches.length;
    this.#notifyWatchers('log-end');
    return error;
  }

  /**
   * Appends a transaction marker, provided that this broker leads in `leaderEpoch`. `done` receives NONE when the
   * marker, or an identical earlier one, is committed. After an error that follows a successful append, the marker may
   * still be committed. Returns the result of the append, for callers that must act on it synchronously.
   */
  appendMarker(
    marker: TransactionMarker,
    leaderEpoch: LeaderEpoch,
    wall: Timestamp,
    done: (error: ErrorCode) => void,
  ): LeaderAppend {
    if (this.mirror?.isReadOnly && leaderEpoch === this.leaderEpoch) return this.mirror.skipMarker(done);
    const append = this.#appendMarkerIfAllowed(marker, leaderEpoch, wall);
    if (append.error !== Errors.NONE) {
      done(append.error);
      return append;
    }
    const waiter: AppendWaiter = { isCompleted: false, settled: (_slot, error) => done(error) };
    this.#parked.park(append.nextOffset, -1, waiter, 0, Errors.NONE);
    if (append.duplicate) this.#completeAppends();
    else this.#notifyWatchers('log-end');
    return append;
  }

  #appendMarkerIfAllowed(marker: TransactionMarker, leaderEpoch: LeaderEpoch, wall: Timestamp): LeaderAppend {
    const role = this.#role;
    if (role.kind !== 'leader' || role.leaderEpoch !== leaderEpoch)
      return rejectedAppend(Errors.NOT_LEADER_OR_FOLLOWER);
    if (role.isr.isr.length < this.#minInsyncReplicas) return rejectedAppend(Errors.NOT_ENOUGH_REPLICAS);
    const rejection = this.mirror?.checkAppend();
    if (rejection !== undefined) return rejection;
    const { transactionVersion } = marker;
    return this.log.appendAsLeader(encodeMarker(marker, wall), leaderEpoch, wall, 'marker', transactionVersion);
  }

  /** Reads for a consumer. Never returns records at or above the high watermark. */
  read(fetch: PartitionFetch): PartitionRead {
    return readPartition(this, fetch, this.#host);
  }

  /**
   * Checks that this broker leads in the epoch that the request names (KIP-320). NO_EPOCH matches any epoch. With
   * `orFollows`, a follower passes too.
   */
  checkLeader(leaderEpoch: LeaderEpoch, orFollows = false): ErrorCode {
    if (leaderEpoch !== NO_EPOCH && leaderEpoch < this.leaderEpoch) return Errors.FENCED_LEADER_EPOCH;
    if (leaderEpoch > this.leaderEpoch) return Errors.UNKNOWN_LEADER_EPOCH;
    const { kind } = this.#role;
    return kind === 'leader' || (orFollows && kind === 'follower') ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER;
  }

  /**
   * The latest offset that consumers may see. A new leader returns OFFSET_NOT_AVAILABLE until its high watermark
   * reaches the start of its epoch, because it might otherwise report less than the previous leader did (KIP-207).
   */
  latestOffset(readCommitted = false): { readonly error: ErrorCode; readonly offset: Offset } {
    const role = this.#role;
    const offset = readCommitted ? this.log.lastStableOffset : this.highWatermark;
    if (role.kind !== 'leader') return { error: Errors.NOT_LEADER_OR_FOLLOWER, offset };
    return { error: this.highWatermark < role.epochStart ? Errors.OFFSET_NOT_AVAILABLE : Errors.NONE, offset };
  }

  /** Deletes the committed records below `offset`. `lowWatermark` shows when all in-sync replicas have followed. */
  deleteRecords(offset: Offset): ErrorCode {
    if (this.#role.kind !== 'leader') return Errors.NOT_LEADER_OR_FOLLOWER;
    if (offset < 0 || offset > this.highWatermark) return Errors.OFFSET_OUT_OF_RANGE;
    this.#awaitsStartFlush = true;
    if (offset > this.logStartOffset) {
      (this.remote ?? this.log).raiseStartOffset(offset);
      this.#notifyWatchers('log-start');
    }
    return Errors.NONE;
  }

  /** The smallest log start offset in the ISR. The leader's own counts once it is durable. */
  get lowWatermark(): Offset {
    const own = this.remote?.startOffset ?? this.log.flushedStartOffset ?? this.log.startOffset;
    return this.#role.kind === 'leader' ? this.#role.lowWatermark(own) : NO_OFFSET;
  }

  // --- followers of this leader

  /**
   * Records a follower's offsets, but only if its log is a prefix of the leader's. The offsets of a diverged follower
   * refer to records that the leader does not have.
   */
  followerReported(report: FollowerReport, now: Instant): ErrorCode | EpochEnd {
    if (report.leaderEpoch > this.leaderEpoch) this.#resign(report.leaderEpoch);
    const error = this.checkLeader(report.leaderEpoch);
    if (error !== Errors.NONE) return error;
    const role = this.#role as Leadership;
    // The metadata image of the leader or of the follower is behind.
    if (role.replica(report.replicaId) === undefined) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
    const { logEndOffset } = report;
    if (this.remote?.hasLeftBehind(report)) return Errors.OFFSET_MOVED_TO_TIERED_STORAGE;
    if (logEndOffset < this.log.startOffset) return Errors.OFFSET_OUT_OF_RANGE;
    // No epoch can prove records below the log start offset, so only an ISR member may keep them and their producers.
    const hasOnlyDeleted = logEndOffset === this.logStartOffset && report.logStartOffset < logEndOffset;
    if (hasOnlyDeleted && !role.isr.maximalIsr.includes(report.replicaId)) return Errors.OFFSET_OUT_OF_RANGE;
    const end = divergence(this.log, logEndOffset, report.lastFetchedEpoch);
    if (end !== undefined) return end;
    if (isOutOfRange(this.log, logEndOffset)) return Errors.OFFSET_OUT_OF_RANGE;
    const previousStart = role.replica(report.replicaId)!.logStartOffset;
    role.report(report.replicaId, report.brokerEpoch, report, this.log.endOffset, now);
    role.replica(report.replicaId)!.takesGaps = report.takesGaps ?? true;
    if (report.logStartOffset > previousStart) this.#notifyWatchers('log-start');
    this.#updateHighWatermark();
    this.#expandIsr(now);
    this.handover?.partitionChanged();
    return Errors.NONE;
  }

  // --- the log and the cluster

  /** Adopts the leader's high watermark on a follower, as far as the local log reaches. */
  leaderCommitted(highWatermark: Offset): void {
    this.#raiseHighWatermark(Math.min(highWatermark, this.log.endOffset) as Offset);
  }

  /** Called when the log's start offset, written offset or flushed offset has advanced. */
  logAdvanced(now: Instant): void {
    const role = this.#role;
    if (role.kind !== 'leader') return;
    if (this.#awaitsStartFlush) {
      this.#awaitsStartFlush = (this.log.flushedStartOffset ?? this.log.startOffset) < this.log.startOffset;
      this.#notifyWatchers('log-start');
    }
    const before = role.position(this.#host.nodeId);
    this.#reportSelf(role, now);
    // A write that must still be flushed cannot move the high watermark.
    if (this.commitPosition === 'flushedOffset' && before === this.log.flushedOffset)
      this.#parked.written(this.log.writtenOffset);
    else this.#updateHighWatermark();
  }

  /**
   * Fails the waiting appends, so that producers learn of the full disk before their timeout. The batches stay in the
   * log, and an idempotent producer's retry is recognized as a duplicate.
   */
  onDiskFull(): void {
    this.#parked.fail(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND, `the disk of broker ${this.#host.nodeId} is full`);
  }

  configure(settings: TopicConfiguration): void {
    const { commitPosition, isCompacted } = this;
    const isOverridden = this.#leaderNeedsFlush && settings['log.durability'] !== 'fsync';
    this.#settings = settings;
    this.log.configure(isOverridden ? { ...settings, 'log.durability': 'fsync' } : settings);
    this.isLeaderThrottled = isThrottled(settings, 'leader', this.partition, this.#host.nodeId);
    this.isThrottled = isThrottled(settings, 'follower', this.partition, this.#host.nodeId);
    this.commitPosition = isOverridden || settings['log.durability'] === 'fsync' ? 'flushedOffset' : 'writtenOffset';
    this.isZstd = settings['compression.type'] === 'zstd';
    this.isCompacted = settings['cleanup.policy'].includes('compact');
    if (this.#role.kind === 'leader') this.#role.commitPosition = this.commitPosition;
    this.#updateHighWatermark();
    if (this.commitPosition !== commitPosition) this.#notifyWatchers('role'); // The followers must learn of the new durability.
    if (this.isCompacted && !isCompacted) this.#notifyWatchers('log-end');
  }

  /** Records whether the leader has `log.durability=fsync`. If so, this replica flushes whatever its own setting is. */
  setLeaderNeedsFlush(needsFlush: boolean): void {
    if (needsFlush === this.#leaderNeedsFlush) return;
    this.#leaderNeedsFlush = needsFlush;
    if (this.durability !== 'fsync') this.configure(this.#settings!);
  }

  /** Becomes the leader in a new leader epoch, or applies a metadata change within the current one. */
  lead(registration: PartitionRegistration, minInsyncReplicas: number, now: Instant): void {
    const previous = this.#role;
    if (registration.leaderEpoch < previous.leaderEpoch || this.#failed) return;
    this.#minInsyncReplicas = minInsyncReplicas;
    if (previous.kind === 'leader' && registration.leaderEpoch === previous.leaderEpoch) {
      previous.update(registration, now);
    } else {
      this.setLeaderNeedsFlush(false);
      const role = new Leadership(this.#host.nodeId, registration, this.log.endOffset, now);
      role.commitPosition = this.commitPosition;
      this.#role = role;
      // Consumers may send the new epoch before it has a record. An empty log cannot diverge, so it needs no entry.
      if (this.log.endOffset > 0) this.log.beginEpoch(role.leaderEpoch);
      this.#reportSelf(role, now);
      this.mirror?.endSourceTransactions();
      if (role.isr.kind !== 'committed') this.#host.scheduleIsrProposal(this);
      this.#notifyWatchers('role');
      this.#host.onLeadershipChange(this);
    }
    this.#isrChanged();
    this.#expandIsr(now);
  }

  follow(leader: NodeId, leaderEpoch: LeaderEpoch): void {
    if (leaderEpoch < this.leaderEpoch || this.#failed) return;
    this.#stopLeading({ kind: 'follower', leaderEpoch, leader }, Errors.NOT_LEADER_OR_FOLLOWER);
  }

  /** Takes the replica offline, because the partition has no leader or the replica is leaving this broker. */
  stop(leaderEpoch: LeaderEpoch, error: ErrorCode = Errors.NOT_LEADER_OR_FOLLOWER): void {
    if (leaderEpoch >= this.leaderEpoch) this.#stopLeading({ kind: 'offline', leaderEpoch }, error);
  }

  /**
   * Takes the replica offline for good after a storage failure (S2). Waiting appends fail with an error that leaves
   * their outcome open, because followers may already have them.
   */
  fail(): void {
    this.#failed = true;
    this.stop(this.leaderEpoch, Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
  }

  /** Called when a newer incarnation of another broker becomes known. */
  onPeerEpochChange(id: NodeId, epoch: BrokerEpoch): void {
    if (this.#role.kind === 'leader') this.#role.onPeerEpochChange(id, epoch);
  }

  // --- changes of the ISR

  /** Shrinks or expands the ISR if replicas lag or have caught up. */
  reviewIsr(now: Instant): void {
    this.mirror?.endSourceTransactions();
    const role = this.#role;
    if (role.kind !== 'leader') return;
    role.shrink(this.log.endOffset, this.#host.lagMaxMs, this.#host.peers, now);
    this.#expandIsr(now);
    if (this.handover === undefined) role.remindOfRemoval(now);
    if (role.isr.kind !== 'committed') this.#host.scheduleIsrProposal(this);
  }

  /** Returns the pending ISR proposal and counts it as sent. */
  proposal(): IsrProposal | undefined {
    return this.#role.kind === 'leader' ? this.#role.propose(this.#host.peers) : undefined;
  }

  /** Applies the controller's response to the proposal. */
  proposalDecided(proposal: IsrProposal, result: IsrResult, holdUntil: Instant): void {
    const role = this.#role;
    if (role.kind !== 'leader' || role.leaderEpoch !== proposal.leaderEpoch) return;
    if (result.leaderEpoch > role.leaderEpoch) {
      this.#resign(result.leaderEpoch as LeaderEpoch);
    } else {
      role.decided(result, proposal.partitionEpoch, holdUntil);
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
    this.#updateHighWatermark();
    this.#notifyWatchers('log-start');
    if (role.isr.isr.length < this.#minInsyncReplicas) this.#parked.notEnoughReplicas();
  }

  #updateHighWatermark(): void {
    if (this.#role.kind !== 'leader') return;
    const { allHave } = this.log;
    this.log.allHave = this.#role.allHave(this.#host.peers);
    if (this.isCompacted && this.log.allHave !== allHave) this.#notifyWatchers('log-end');
    this.#raiseHighWatermark(this.#role.highWatermark(this.highWatermark, this.#minInsyncReplicas));
    this.#completeAppends();
  }

  /** Acknowledges the appends whose `acks` is now satisfied. */
  #completeAppends(): void {
    this.#parked.written(this.log.writtenOffset);
    this.#parked.committed(this.highWatermark);
  }

  #raiseHighWatermark(offset: Offset): void {
    if (offset <= this.highWatermark) return;
    invariant(
      offset <= this.log.endOffset,
      `high watermark ${offset} is beyond the log end of ${this.topicName}-${this.partition}`,
    );
    this.log.setHighWatermark(offset);
    this.#notifyWatchers('high-watermark');
  }

  /** Resigns when a peer reveals a newer leader epoch before the metadata image does (P6). */
  #resign(leaderEpoch: LeaderEpoch): void {
    if (this.#role.kind === 'leader') this.stop(leaderEpoch);
  }

  #stopLeading(role: ReplicaRole, error: ErrorCode): void {
    const hasLed = this.#role.kind === 'leader';
    this.#role = role;
    this.#acksOneEnd = NO_OFFSET;
    this.#parked.fail(error);
    this.#notifyWatchers('role');
    if (hasLed) this.#host.onLeadershipChange(this);
  }

  #notifyWatchers(change: PartitionEvent): void {
    this.#watchers.notify(this, change);
  }
}

/**
 * Whether a coordinator may append. It never waits for producers, which leave a part of the pool to it. If it has used
 * that up too, as on a disk that hangs, its clients get a retriable error.
 */
function admitsCoordinator({ backlog }: ReplicaLog): boolean {
  if (backlog === undefined) return true;
  const share = backlog.directory.writes;
  if (backlog.bytes <= COORDINATOR_BACKLOG_SHARE * share.limitBytes || share.room(1) > 0) return true;
  share.countWait();
  return false;
}
