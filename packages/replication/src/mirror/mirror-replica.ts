import { type ErrorCode, Errors, type LeaderEpoch, type Offset } from '@moldau/core';
import { isReadOnly, type MirrorPartition } from '@moldau/metadata';
import { baseOffset, batchBytes, stampBatch } from '@moldau/records';
import { FAILOVER_COORDINATOR_EPOCH, type LogMirroring } from '@moldau/storage';
import { rejectedAppend } from '../leader/rejected-append.ts';
import type { LeaderAppend, ReplicaLog } from '../replica-log.ts';
import type { ReplicaRole } from '../replica-role.ts';
import { encodeMarker } from '../transaction-marker.ts';

/** The parts of `Partition` that mirroring uses. */
interface MirroredPartition {
  readonly log: ReplicaLog;
  readonly role: ReplicaRole;
  readonly logStartOffset: Offset;
  changed(change: 'log-end' | 'stable-offset'): void;
}

export interface MirrorReplicaHost {
  /** The error message for a write, or undefined if the metadata already shows the topic as promoted. */
  readOnlyReason(): string | undefined;
  confirmLeadership(done: (leads: boolean) => void): void;
}

/** The rules for a replica whose partition is, or once was, a copy of a partition in another cluster. */
export class MirrorReplica {
  /** The partition's state in the leader epoch of the replica's role. */
  state: MirrorPartition;
  readonly log: LogMirroring;
  /** The source's transactions that this replica has aborted. */
  abortedTransactions = 0;
  readonly #partition: MirroredPartition;
  readonly #host: MirrorReplicaHost;

  constructor(partition: MirroredPartition, state: MirrorPartition, host: MirrorReplicaHost) {
    this.#partition = partition;
    this.log = partition.log.mirroring!;
    this.state = state;
    this.#host = host;
  }

  get isReadOnly(): boolean {
    return isReadOnly(this.state);
  }

  /** Returns the rejection of a producer's batch or of a marker, or undefined if the leader may append it (MI2, MI5). */
  checkAppend(): LeaderAppend | undefined {
    if (!this.isReadOnly) return this.abortSourceTransactions();
    const message = this.#host.readOnlyReason();
    if (message === undefined) return rejectedAppend(Errors.NOT_LEADER_OR_FOLLOWER);
    return { ...rejectedAppend(Errors.POLICY_VIOLATION), message };
  }

  /**
   * Acknowledges a local transaction's marker without writing it, because it would take one of the source's offsets.
   * The leadership must be confirmed: a later leader may have been promoted, and have records of that transaction.
   */
  skipMarker(done: (error: ErrorCode) => void): LeaderAppend {
    this.#host.confirmLeadership((leads) => done(leads ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER));
    return { ...rejectedAppend(Errors.NONE), duplicate: true };
  }

  /**
   * Called when the replica becomes leader, and periodically in every role. A transaction whose records are deleted may
   * never get a marker, because a promoted leader, here or on the source, does not know it if its log began after them.
   * So each replica forgets it (MI5).
   */
  endSourceTransactions(): void {
    if (this.abortSourceTransactions() !== undefined) return;
    if (this.log.forgetDeletedTransactions(this.#partition.logStartOffset, this.isReadOnly ? 'all' : 'source'))
      this.#partition.changed('stable-offset');
  }

  /**
   * Aborts the transactions that the source left open, because their coordinator will never write here. Every leader
   * of a promoted partition does this before any other append (MI5). Returns the rejection if the log cannot be written.
   */
  abortSourceTransactions(): LeaderAppend | undefined {
    const { log, role } = this.#partition;
    if (this.isReadOnly || role.kind !== 'leader') return undefined;
    for (const [producerId, { epoch, timestamp }] of this.log.sourceTransactions()) {
      const coordinatorEpoch = FAILOVER_COORDINATOR_EPOCH;
      const marker = { producerId, producerEpoch: epoch, coordinatorEpoch, transactionVersion: 0, committed: false };
      const append = log.appendAsLeader(encodeMarker(marker, timestamp), role.leaderEpoch, timestamp, 'node');
      if (append.error !== Errors.NONE) return append;
      this.abortedTransactions++;
      this.#partition.changed('log-end');
    }
    return undefined;
  }

  /**
   * Appends the source's batches at their own offsets, provided that this broker still leads in `leaderEpoch` and that
   * the log still ends at `endOffset`. Only their leader epoch changes, which the checksum does not cover (MI1).
   */
  append(batches: Buffer, leaderEpoch: LeaderEpoch, endOffset: Offset): ReturnType<ReplicaLog['appendAsFollower']> {
    const { log, role } = this.#partition;
    const isCurrent = role.kind === 'leader' && role.leaderEpoch === leaderEpoch && log.endOffset === endOffset;
    if (!isCurrent || !this.isReadOnly) return { error: Errors.NOT_LEADER_OR_FOLLOWER };
    for (let at = 0; at < batches.length; at += batchBytes(batches, at))
      stampBatch(batches, at, baseOffset(batches, at), leaderEpoch);
    const result = log.appendAsFollower(batches);
    if (result.error === Errors.NONE) this.#partition.changed('log-end');
    return result;
  }
}
