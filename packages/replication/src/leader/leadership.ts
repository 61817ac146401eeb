import type { BrokerEpoch, ErrorCode, Instant, LeaderEpoch, NodeId, Offset, PartitionEpoch } from '@moldau/core';
import { Errors } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import { advanceHighWatermark } from './high-watermark.ts';
import {
  attempted,
  committedIsr,
  expandIsr,
  type IsrMember,
  type IsrState,
  learned,
  proposedIsr,
  refused,
  shrinkIsr,
} from './isr-state.ts';
import { type LogPositions, ReplicaProgress, UNSEEN } from './replica-progress.ts';

/** What a leader has to know about the other brokers. */
export interface ReplicaPeers {
  /** May join an ISR: alive, and registered in this incarnation, not fenced, not shutting down (KIP-841, 903). */
  eligible(id: NodeId, epoch: BrokerEpoch, now: Instant): boolean;
  /** Its registered incarnation; -1 for none. */
  epochOf(id: NodeId): BrokerEpoch;
  /** When its fetch stream last showed a sign of life. */
  heardFrom(id: NodeId): Instant;
  /** Its version reads compacted logs, by its registration. */
  takesGaps(id: NodeId): boolean;
}

export interface IsrProposal {
  readonly leaderEpoch: LeaderEpoch;
  /** The state that it is made on. */
  readonly partitionEpoch: PartitionEpoch;
  readonly isr: readonly IsrMember[];
  /** Members more than before, or fewer. */
  readonly growth: number;
}

/** The controller's answer to one proposal. */
export interface IsrVerdict {
  readonly error: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly isr: readonly number[];
}

/** One broker's leadership of a partition in one leader epoch: who is in sync, and how far everybody is. */
export class Leadership {
  readonly kind = 'leader';
  readonly leaderEpoch: LeaderEpoch;
  /** Log end when the epoch began. A replica below it may lack what the former leader acknowledged. */
  readonly epochStart: Offset;
  readonly #self: NodeId;
  /** In assignment order. So few that looking through them is quicker than any index, and far smaller. */
  #replicas: readonly ReplicaProgress[];
  #isr: IsrState;
  #holdUntil: Instant;
  /** Which of the positions counts; `written` for page-cache topics (P2). */
  counts: 'writtenOffset' | 'flushedOffset' = 'flushedOffset';

  constructor(self: NodeId, registration: PartitionRegistration, epochStart: Offset, now: Instant) {
    this.#self = self;
    this.leaderEpoch = registration.leaderEpoch;
    this.epochStart = epochStart;
    this.#holdUntil = now;
    const isr = committedIsr(registration.isr, registration.partitionEpoch);
    this.#isr = registration.leaderRecoveryState === 'recovering' ? expandIsr(isr, []) : isr;
    this.#replicas = registration.replicas.map((id) => new ReplicaProgress(id, epochStart, now));
  }

  get isr(): IsrState {
    return this.#isr;
  }

  get replicas(): readonly ReplicaProgress[] {
    return this.#replicas;
  }

  /** Undefined when the partition has none on that broker. */
  replica(id: NodeId): ReplicaProgress | undefined {
    return this.#replicas.find((replica) => replica.id === id);
  }

  /** The image has a version of the partition in the same leader epoch; an answer may have told its ISR before. */
  update(registration: PartitionRegistration, now: Instant): void {
    if (registration.partitionEpoch < this.#isr.partitionEpoch) return;
    this.#isr = learned(this.#isr, registration.isr, registration.partitionEpoch);
    const known = (id: NodeId) => this.replica(id) ?? new ReplicaProgress(id, this.epochStart, now);
    this.#replicas = registration.replicas.map(known);
  }

  position(id: NodeId): Offset {
    return this.replica(id)?.[this.counts] ?? (-1 as Offset);
  }

  highWatermark(current: Offset, minInsyncReplicas: number): Offset {
    return advanceHighWatermark(current, this.#isr, minInsyncReplicas, (id) => this.position(id));
  }

  /** What the log's `allHave` is about. */
  allHave(peers: Pick<ReplicaPeers, 'takesGaps'>): Offset | undefined {
    let least = Number.POSITIVE_INFINITY;
    for (const { id, flushedOffset, takesGaps } of this.#replicas) {
      if (id !== this.#self && !(takesGaps ?? peers.takesGaps(id))) return undefined;
      if (flushedOffset < least) least = flushedOffset;
    }
    return Math.max(least, 0) as Offset;
  }

  /** A replica told its positions, its log being a prefix of the leader's. */
  report(id: NodeId, epoch: BrokerEpoch, positions: LogPositions, leaderEnd: Offset, now: Instant): void {
    const replica = this.replica(id);
    replica?.report(epoch, positions);
    replica?.follow(this.position(id), leaderEnd, now);
  }

  /** Another incarnation of the broker is known: the positions of the former one go. */
  incarnated(id: NodeId, epoch: BrokerEpoch): void {
    const replica = this.replica(id);
    if (replica !== undefined && replica.brokerEpoch < epoch) replica.forget();
  }

  /**
   * Proposes those who have what is committed and all that was there when the epoch began. True: there is a proposal. Who
   * lags stays out, though a HighWatermark that stands still below the minimum would let it in.
   */
  expand(highWatermark: Offset, lagMs: number, peers: ReplicaPeers, now: Instant): boolean {
    const state = this.#isr;
    if (state.kind !== 'committed' || now < this.#holdUntil) return false;
    const added: IsrMember[] = [];
    for (const replica of this.#replicas) {
      const { id: brokerId } = replica;
      if (state.isr.includes(brokerId) || replica.brokerEpoch === UNSEEN) continue;
      if (replica[this.counts] < Math.max(highWatermark, this.epochStart) || this.#lag(brokerId, now) > lagMs) continue;
      if (!peers.eligible(brokerId, replica.brokerEpoch, now)) continue;
      added.push({ brokerId, brokerEpoch: replica.brokerEpoch });
    }
    if (added.length > 0) this.#isr = expandIsr(state, added);
    return added.length > 0;
  }

  /** Proposes to go on without those who were silent or behind for longer than `lagMs`. True: there is a proposal. */
  shrink(leaderEnd: Offset, lagMs: number, peers: ReplicaPeers, now: Instant): boolean {
    for (const replica of this.#replicas) {
      const { id } = replica;
      const asOf = id === this.#self ? now : (Math.min(now, peers.heardFrom(id)) as Instant);
      replica.follow(this.position(id), leaderEnd, asOf);
    }
    const state = this.#isr;
    if (state.kind !== 'committed' || now < this.#holdUntil) return false;
    const removed = state.isr.filter((id) => id !== this.#self && this.#lag(id, now) > lagMs);
    if (removed.length > 0) this.#isr = shrinkIsr(state, removed);
    return removed.length > 0;
  }

  /** The open proposal, counted as sent by this call. */
  propose(peers: ReplicaPeers): IsrProposal | undefined {
    if (this.#isr.kind === 'committed') return undefined;
    const isr = proposedIsr(this.#isr, (id) => peers.epochOf(id));
    this.#isr = attempted(this.#isr);
    const { leaderEpoch } = this;
    const { partitionEpoch } = this.#isr;
    return { leaderEpoch, partitionEpoch, isr, growth: isr.length - this.#isr.isr.length };
  }

  /**
   * The answer to a proposal made on `partitionEpoch`. After a refusal nothing is proposed before `holdUntil`: the image
   * that explains it may be under way.
   */
  decided(verdict: IsrVerdict, partitionEpoch: PartitionEpoch, holdUntil: Instant): void {
    if (verdict.error === (Errors.NONE satisfies ErrorCode)) {
      this.#isr = learned(this.#isr, verdict.isr as NodeId[], verdict.partitionEpoch as PartitionEpoch);
    } else if (this.#isr.kind !== 'committed' && this.#isr.partitionEpoch === partitionEpoch) {
      this.#isr = refused(this.#isr);
      this.#holdUntil = holdUntil;
    }
  }

  #lag(id: NodeId, now: Instant): number {
    const replica = this.replica(id);
    return replica === undefined ? 0 : now - replica.caughtUpAt;
  }
}
