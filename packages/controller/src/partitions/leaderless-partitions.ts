import { type BrokerEpoch, type Instant, NO_LEADER, type NodeId, type Offset, type TopicId } from '@moldau/core';
import type { Changed, PartitionRegistration } from '@moldau/metadata';

/** The end of a replica's flushed log, told by the incarnation that holds it. */
export interface ReplicaEnd {
  readonly brokerEpoch: BrokerEpoch;
  readonly lastEpoch: number;
  readonly flushedOffset: number;
}

interface Leaderless {
  partition: PartitionRegistration;
  /** Since when every seat holder is in doubt, as this controller saw it. */
  inDoubtSince: Instant | undefined;
  /** Metadata a replica must have applied before its answer counts: then it follows no former leader any more. */
  asOf: Offset;
  readonly ends: Map<NodeId, ReplicaEnd>;
  isExpired: boolean;
}

/**
 * Partitions without a leader, and what their replicas say of their logs when all of them are in doubt (P14).
 * The list follows from the image; the answers are soft state, asked for anew by each controller.
 */
export class LeaderlessPartitions {
  readonly #partitions = new Map<string, Leaderless>();
  readonly #patienceMs: number;

  /** `unclean.recovery.timeout.ms` */
  constructor(patienceMs: number) {
    this.#patienceMs = patienceMs;
  }

  get size(): number {
    return this.#partitions.size;
  }

  *[Symbol.iterator](): Generator<PartitionRegistration> {
    for (const { partition } of this.#partitions.values()) yield partition;
  }

  /** Follows a change of the image, which then ends at `asOf`. */
  observe({ before, after }: Changed<PartitionRegistration>, asOf: Offset, now: Instant): void {
    const key = keyOf((after ?? before)!);
    if (after?.leader !== NO_LEADER) {
      this.#partitions.delete(key);
      return;
    }
    const known = this.#partitions.get(key);
    const same = known?.partition.leaderEpoch === after.leaderEpoch ? known : undefined;
    const entry = same ?? { partition: after, inDoubtSince: undefined, asOf, ends: new Map(), isExpired: false };
    entry.partition = after;
    entry.inDoubtSince = allInDoubt(after) ? (entry.inDoubtSince ?? now) : undefined;
    this.#partitions.set(key, entry);
  }

  /** Partitions whose log this broker shall describe. */
  wantedFrom(id: NodeId, epoch: BrokerEpoch): PartitionRegistration[] {
    const wanted: PartitionRegistration[] = [];
    for (const { partition, inDoubtSince, ends } of this.#partitions.values()) {
      if (inDoubtSince === undefined || !partition.elr.includes(id)) continue;
      if (ends.get(id)?.brokerEpoch !== epoch) wanted.push(partition);
    }
    return wanted;
  }

  /** Notes an answer; the partition it may decide, or undefined when it came too early or nobody asked. */
  answer(
    id: NodeId,
    topicId: TopicId,
    partition: number,
    applied: Offset,
    end: ReplicaEnd,
  ): PartitionRegistration | undefined {
    const entry = this.#partitions.get(keyOf({ topicId, partition }));
    if (entry?.inDoubtSince === undefined || applied < entry.asOf) return undefined;
    entry.ends.set(id, end);
    return entry.partition;
  }

  /** Answers for the present state of the partition. */
  endsOf(partition: PartitionRegistration): ReadonlyMap<NodeId, ReplicaEnd> {
    const entry = this.#partitions.get(keyOf(partition));
    return entry?.partition.leaderEpoch === partition.leaderEpoch ? entry.ends : new Map();
  }

  /** Whether the seat holders in doubt that have not come back were given their time. */
  waitedEnough(partition: PartitionRegistration, now: Instant): boolean {
    const since = this.#partitions.get(keyOf(partition))?.inDoubtSince;
    return since !== undefined && now - since >= this.#patienceMs;
  }

  /** When that time is over for the next partition; each is told once. */
  nextDeadline(): Instant | undefined {
    let next: Instant | undefined;
    for (const { inDoubtSince, isExpired } of this.#partitions.values()) {
      if (inDoubtSince === undefined || isExpired) continue;
      const deadline = (inDoubtSince + this.#patienceMs) as Instant;
      if (next === undefined || deadline < next) next = deadline;
    }
    return next;
  }

  takeExpired(now: Instant): PartitionRegistration[] {
    const expired = [...this.#partitions.values()].filter(
      ({ partition, isExpired }) => !isExpired && this.waitedEnough(partition, now),
    );
    for (const entry of expired) entry.isExpired = true;
    return expired.map(({ partition }) => partition);
  }
}

/** Every seat holder came back from an unclean stop: no log is known to be whole. */
export function allInDoubt({ isr, elr, inDoubt }: PartitionRegistration): boolean {
  return isr.length === 0 && elr.length > 0 && elr.every((id) => inDoubt.includes(id));
}

function keyOf({ topicId, partition }: Pick<PartitionRegistration, 'topicId' | 'partition'>): string {
  return `${topicId}-${partition}`;
}
