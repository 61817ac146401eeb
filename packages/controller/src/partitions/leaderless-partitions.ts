import {
  type BrokerEpoch,
  type Instant,
  instantAfter,
  NO_LEADER,
  type NodeId,
  type Offset,
  type TopicId,
} from '@moldau/core';
import {
  type BrokerRegistration,
  type Changed,
  type ClusterImage,
  hasOperations,
  type PartitionRegistration,
} from '@moldau/metadata';

/** The end of a replica's flushed log, and the broker epoch of the incarnation that reported it. */
export interface ReplicaEnd {
  readonly brokerEpoch: BrokerEpoch;
  readonly lastEpoch: number;
  readonly flushedOffset: number;
}

interface Leaderless {
  partition: PartitionRegistration;
  /** When this controller first saw that every ELR member had shut down uncleanly (see `allInDoubt`). */
  inDoubtSince: Instant | undefined;
  /**
   * A reported log end counts only if its broker has applied the metadata up to this offset. The broker then knows that
   * the partition has no leader and has stopped fetching, so its log end is final.
   */
  asOf: Offset;
  readonly ends: Map<NodeId, ReplicaEnd>;
  isExpired: boolean;
}

/**
 * Tracks partitions without a leader. If all ELR members of one are in doubt (they shut down uncleanly), it collects
 * their log ends, so that the longest log can be elected (P14). The log ends are kept in memory only, and each new
 * controller requests them again. At level 1 of `operations.version` it collects those of the other replicas too, for
 * an unclean election.
 */
export class LeaderlessPartitions {
  readonly #partitions = new Map<string, Leaderless>();
  readonly #recoveryTimeoutMs: number;
  readonly #image: Pick<ClusterImage, 'features'>;

  /** `recoveryTimeoutMs` is `unclean.recovery.timeout.ms`. */
  constructor(recoveryTimeoutMs: number, image: Pick<ClusterImage, 'features'>) {
    this.#image = image;
    this.#recoveryTimeoutMs = recoveryTimeoutMs;
  }

  get size(): number {
    return this.#partitions.size;
  }

  *[Symbol.iterator](): Generator<PartitionRegistration> {
    for (const { partition } of this.#partitions.values()) yield partition;
  }

  /** Applies a partition change. `asOf` is the end offset of the image after that change. */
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

  /** The partitions for which this broker has yet to report its log end. */
  wantedFrom({ id, epoch, fenced }: BrokerRegistration): PartitionRegistration[] {
    // A fenced broker may not have replaced its lost replicas yet.
    const wantsAll = !fenced && hasOperations(this.#image);
    const wanted: PartitionRegistration[] = [];
    for (const { partition, inDoubtSince, ends } of this.#partitions.values()) {
      const isInDoubt = inDoubtSince !== undefined && partition.elr.includes(id);
      if (!isInDoubt && !(wantsAll && partition.replicas.includes(id))) continue;
      if (ends.get(id)?.brokerEpoch !== epoch && !partition.offline.includes(id)) wanted.push(partition);
    }
    return wanted;
  }

  /**
   * Stores a reported log end and returns its partition. Returns undefined if the report is too early or not needed.
   */
  recordLogEnd(
    id: NodeId,
    topicId: TopicId,
    partition: number,
    applied: Offset,
    end: ReplicaEnd,
  ): PartitionRegistration | undefined {
    const entry = this.#partitions.get(keyOf({ topicId, partition }));
    if (entry === undefined || applied < entry.asOf) return undefined;
    if (entry.inDoubtSince === undefined && !hasOperations(this.#image)) return undefined;
    entry.ends.set(id, end);
    return entry.partition;
  }

  /** The log ends reported in the partition's current leader epoch. */
  endsOf(partition: PartitionRegistration): ReadonlyMap<NodeId, ReplicaEnd> {
    const entry = this.#partitions.get(keyOf(partition));
    return entry?.partition.leaderEpoch === partition.leaderEpoch ? entry.ends : new Map();
  }

  /** Whether the wait for the missing ELR members of this partition has timed out. */
  hasTimedOut(partition: PartitionRegistration, now: Instant): boolean {
    const since = this.#partitions.get(keyOf(partition))?.inDoubtSince;
    return since !== undefined && now - since >= this.#recoveryTimeoutMs;
  }

  /** When the next recovery timeout expires. Those that `takeExpired` has returned are skipped. */
  nextDeadline(): Instant | undefined {
    let next: Instant | undefined;
    for (const { inDoubtSince, isExpired } of this.#partitions.values()) {
      if (inDoubtSince === undefined || isExpired) continue;
      const deadline = instantAfter(inDoubtSince, this.#recoveryTimeoutMs);
      if (next === undefined || deadline < next) next = deadline;
    }
    return next;
  }

  takeExpired(now: Instant): PartitionRegistration[] {
    const expired = [...this.#partitions.values()].filter(
      ({ partition, isExpired }) => !isExpired && this.hasTimedOut(partition, now),
    );
    for (const entry of expired) entry.isExpired = true;
    return expired.map(({ partition }) => partition);
  }
}

/** Whether the ISR is empty and every ELR member shut down uncleanly, so that no log is known to be complete. */
export function allInDoubt({ isr, elr, inDoubt }: PartitionRegistration): boolean {
  return isr.length === 0 && elr.length > 0 && elr.every((id) => inDoubt.includes(id));
}

export function keyOf({ topicId, partition }: Pick<PartitionRegistration, 'topicId' | 'partition'>): string {
  return `${topicId}-${partition}`;
}
