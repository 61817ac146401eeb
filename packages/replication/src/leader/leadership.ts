import type { BrokerEpoch, ErrorCode, Instant, LeaderEpoch, NodeId, Offset, PartitionEpoch } from '@moldau/core';
import { Errors, minOf, NO_OFFSET } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import { advanceHighWatermark } from './high-watermark.ts';
import {
  attempted,
  committedIsr,
  expandIsr,
  handOver,
  type IsrMember,
  type IsrState,
  learned,
  proposedIsr,
  rejected,
  shrinkIsr,
} from './isr-state.ts';
import { type LogPositions, ReplicaProgress, UNSEEN } from './replica-progress.ts';

/** What a leader has to know about the other brokers. */
export interface ReplicaPeers {
  /**
   * Whether the broker may join an ISR: it is alive, registered with this epoch, and neither fenced nor shutting down
   * (KIP-841, KIP-903).
   */
  eligible(id: NodeId, epoch: BrokerEpoch, now: Instant): boolean;
  /** The broker's registered epoch, or -1 if it is not registered. */
  epochOf(id: NodeId): BrokerEpoch;
  /** When the broker last sent a request on its fetch stream. */
  lastContact(id: NodeId): Instant;
  /** Whether the broker's registration shows a version that can read compacted logs. */
  takesGaps(id: NodeId): boolean;
}

export interface IsrProposal {
  readonly leaderEpoch: LeaderEpoch;
  /** The partition epoch on which the proposal is based. */
  readonly partitionEpoch: PartitionEpoch;
  readonly isr: readonly IsrMember[];
  /** The change in ISR size, which is negative for a shrink. */
  readonly growth: number;
  /** The replica that should lead instead of this one. */
  readonly successor?: IsrMember;
}

/** The controller's response to one proposal. */
export interface IsrResult {
  readonly error: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly isr: readonly number[];
}

/** The leader's state for one partition in one leader epoch: the ISR and the progress of each replica. */
export class Leadership {
  readonly kind = 'leader';
  /** When this broker began to lead in this epoch. */
  readonly since: Instant;
  readonly leaderEpoch: LeaderEpoch;
  /**
   * The log end offset when the epoch began. A replica below it may lack records that the previous leader acknowledged.
   */
  readonly epochStart: Offset;
  readonly #self: NodeId;
  /** The progress of each replica, in assignment order. For so few, an array is faster and smaller than a map. */
  #replicas: readonly ReplicaProgress[];
  #registration: PartitionRegistration;
  #isr: IsrState;
  #holdUntil: Instant;
  /**
   * Which offset of a replica advances the high watermark: `writtenOffset` only with `log.durability=page-cache` (P2).
   */
  commitPosition: 'writtenOffset' | 'flushedOffset' = 'flushedOffset';

  constructor(self: NodeId, registration: PartitionRegistration, epochStart: Offset, now: Instant) {
    this.#self = self;
    this.leaderEpoch = registration.leaderEpoch;
    this.epochStart = epochStart;
    this.since = now;
    this.#holdUntil = now;
    const isr = committedIsr(registration.isr, registration.partitionEpoch);
    this.#isr = registration.leaderRecoveryState === 'recovering' ? expandIsr(isr, []) : isr;
    this.#registration = registration;
    this.#replicas = registration.replicas.map((id) => new ReplicaProgress(id, epochStart, now));
  }

  get isr(): IsrState {
    return this.#isr;
  }

  get replicas(): readonly ReplicaProgress[] {
    return this.#replicas;
  }

  /** The number of replicas, without those that a reassignment is adding. */
  get replicationFactor(): number {
    return this.#registration.replicas.length - this.#registration.adding.length;
  }

  /** Whether a move of the balancer is adding this replica. */
  isBalancerCopy(id: NodeId): boolean {
    return this.#registration.moveReason !== 'none' && this.#registration.adding.includes(id);
  }

  /** Returns undefined if the partition has no replica on that broker. */
  replica(id: NodeId): ReplicaProgress | undefined {
    return this.#replicas.find((replica) => replica.id === id);
  }

  /**
   * Applies a metadata change within this leader epoch. An AlterPartition response may already have delivered its ISR.
   */
  update(registration: PartitionRegistration, now: Instant): void {
    if (registration.partitionEpoch < this.#isr.partitionEpoch) return;
    this.#isr = learned(this.#isr, registration.isr, registration.partitionEpoch);
    const known = (id: NodeId) => this.replica(id) ?? new ReplicaProgress(id, this.epochStart, now);
    this.#registration = registration;
    this.#replicas = registration.replicas.map(known);
  }

  position(id: NodeId): Offset {
    return this.replica(id)?.[this.commitPosition] ?? (-1 as Offset);
  }

  highWatermark(current: Offset, minInsyncReplicas: number): Offset {
    return advanceHighWatermark(current, this.#isr, minInsyncReplicas, (id) => this.position(id));
  }

  /** The smallest log start offset in the ISR, given the leader's own. */
  lowWatermark(own: Offset): Offset {
    const others = this.#isr.isr.filter((id) => id !== this.#self);
    const starts = others.map((id) => this.replica(id)?.logStartOffset ?? NO_OFFSET);
    return minOf(starts, own) as Offset;
  }

  /**
   * Whether a replica that can be elected may still have a batch of an earlier epoch that this log lacks. That is so
   * while an ISR member has not reported matching offsets, which it does only after truncating such batches. It is also
   * so while the ISR is below `minInsyncReplicas`, because replicas outside it can then be elected.
   */
  mayHaveDivergentReplica(minInsyncReplicas: number): boolean {
    if (this.leaderEpoch === 0) return false;
    const { isr, maximalIsr } = this.#isr;
    return isr.length < minInsyncReplicas || maximalIsr.some((id) => id !== this.#self && this.position(id) < 0);
  }

  /**
   * The offset below which all replicas have flushed the log, so that compaction may remove tombstones. Undefined,
   * which forbids compaction, if a replica runs a version that cannot read compacted logs.
   */
  allHave(peers: Pick<ReplicaPeers, 'takesGaps'>): Offset | undefined {
    let least = Number.POSITIVE_INFINITY;
    for (const { id, flushedOffset, takesGaps } of this.#replicas) {
      if (id !== this.#self && !(takesGaps ?? peers.takesGaps(id))) return undefined;
      if (flushedOffset < least) least = flushedOffset;
    }
    return Math.max(least, 0) as Offset;
  }

  /** Records the offsets of a replica whose log is a prefix of the leader's. */
  report(id: NodeId, epoch: BrokerEpoch, positions: LogPositions, leaderEnd: Offset, now: Instant): void {
    const replica = this.replica(id);
    replica?.report(epoch, positions);
    replica?.follow(this.position(id), leaderEnd, now);
  }

  /** Discards a replica's offsets when a newer incarnation of its broker becomes known. */
  onPeerEpochChange(id: NodeId, epoch: BrokerEpoch): void {
    const replica = this.replica(id);
    if (replica !== undefined && replica.brokerEpoch < epoch) replica.forget();
  }

  /**
   * Proposes to add the replicas that have reached both the high watermark and the start of this epoch. A lagging
   * replica stays out even if it has reached a high watermark that is stuck because the ISR is too small. Returns true
   * if there is a new proposal.
   */
  expand(highWatermark: Offset, lagMs: number, peers: ReplicaPeers, now: Instant): boolean {
    const state = this.#isr;
    if (state.kind !== 'committed' || now < this.#holdUntil) return false;
    const added: IsrMember[] = [];
    for (const replica of this.#replicas) {
      const { id: brokerId } = replica;
      if (state.isr.includes(brokerId) || replica.brokerEpoch === UNSEEN) continue;
      if (replica[this.commitPosition] < Math.max(highWatermark, this.epochStart) || this.#lag(brokerId, now) > lagMs)
        continue;
      if (!peers.eligible(brokerId, replica.brokerEpoch, now)) continue;
      if (this.#registration.offline.includes(brokerId)) continue;
      added.push({ brokerId, brokerEpoch: replica.brokerEpoch });
    }
    if (added.length > 0) this.#isr = expandIsr(state, added);
    return added.length > 0;
  }

  /** Proposes to remove the replicas that have not caught up for `lagMs`. Returns true if there is a new proposal. */
  shrink(leaderEnd: Offset, lagMs: number, peers: ReplicaPeers, now: Instant): boolean {
    for (const replica of this.#replicas) {
      const { id } = replica;
      const asOf = id === this.#self ? now : (Math.min(now, peers.lastContact(id)) as Instant);
      replica.follow(this.position(id), leaderEnd, asOf);
    }
    const state = this.#isr;
    if (state.kind !== 'committed' || now < this.#holdUntil) return false;
    const removed = state.isr.filter((id) => id !== this.#self && this.#lag(id, now) > lagMs);
    if (removed.length > 0) this.#isr = shrinkIsr(state, removed);
    return removed.length > 0;
  }

  /** Proposes a new leader. Returns false while another proposal is pending. */
  handOver(brokerId: NodeId): boolean {
    if (this.#isr.kind !== 'committed') return false;
    this.#isr = handOver(this.#isr, { brokerId, brokerEpoch: this.replica(brokerId)!.brokerEpoch });
    return true;
  }

  /**
   * Proposes the unchanged ISR if a reassignment waits only for this leader to hand over. An older controller that has
   * taken over requests no handover, and completes a reassignment only when the partition changes.
   */
  remindOfRemoval(now: Instant): void {
    const state = this.#isr;
    const { replicas, removing, partitionEpoch } = this.#registration;
    if (state.kind !== 'committed' || now < this.#holdUntil || state.partitionEpoch !== partitionEpoch) return;
    if (removing.includes(this.#self) && replicas.every((id) => removing.includes(id) || state.isr.includes(id)))
      this.#isr = expandIsr(state, []);
  }

  /** Returns the pending proposal and counts it as sent. */
  propose(peers: ReplicaPeers): IsrProposal | undefined {
    if (this.#isr.kind === 'committed') return undefined;
    const isr = proposedIsr(this.#isr, (id) => peers.epochOf(id));
    this.#isr = attempted(this.#isr);
    const { leaderEpoch } = this;
    const { partitionEpoch } = this.#isr;
    const proposal = { leaderEpoch, partitionEpoch, isr, growth: isr.length - this.#isr.isr.length };
    const state = this.#isr;
    return state.kind === 'pending-handover' && !state.withdrawn
      ? { ...proposal, successor: state.successor }
      : proposal;
  }

  /**
   * Applies the response to a proposal that was based on `partitionEpoch`. After a rejection nothing is proposed before
   * `holdUntil`, because the metadata change that explains it may be on its way.
   */
  decided(result: IsrResult, partitionEpoch: PartitionEpoch, holdUntil: Instant): void {
    if (result.error === (Errors.NONE satisfies ErrorCode)) {
      this.#isr = learned(this.#isr, result.isr as NodeId[], result.partitionEpoch as PartitionEpoch);
    } else if (this.#isr.kind !== 'committed' && this.#isr.partitionEpoch === partitionEpoch) {
      this.#isr = rejected(this.#isr);
      this.#holdUntil = holdUntil;
    }
  }

  #lag(id: NodeId, now: Instant): number {
    const replica = this.replica(id);
    return replica === undefined ? 0 : now - replica.caughtUpAt;
  }
}
