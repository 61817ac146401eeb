import { type Instant, instantAfter } from '@moldau/core';
import { type ClusterView, EMPTY_VIEW } from '../cluster/cluster-view.ts';
import type { GroupPartition } from '../consumer/group/group-member.ts';
import { partitionKey, QueuePartition } from './queue-partition.ts';

const BACKOFF_STEP_MS = 20;
/** An error this long after the last back-off counts as the first one again. */
const FAILURES_RESET_MS = 1000;
/** An error that persists recurs within this time after a back-off. It must be far too short to be reported as a stall. */
const NEXT_ERROR_MS = 500;

/** The partitions of a worker and their leaders. */
export class QueueRoutes {
  view = EMPTY_VIEW;
  readonly #partitions = new Map<string, QueuePartition>();
  readonly #backoffMaxMs: number;
  readonly #moved: (partition: QueuePartition) => void;
  #byLeader: Map<number, QueuePartition[]> | undefined;
  #listings = new Map<number, string>();
  /** When the first back-off ends, which changes the routes. */
  #changesAt = Infinity;

  /** `moved` is called when a partition has a new leader epoch. */
  constructor(backoffMaxMs: number, moved: (partition: QueuePartition) => void) {
    this.#backoffMaxMs = backoffMaxMs;
    this.#moved = moved;
  }

  [Symbol.iterator](): IterableIterator<QueuePartition> {
    return this.#partitions.values();
  }

  get(partition: Pick<GroupPartition, 'topicId' | 'partition'>): QueuePartition | undefined {
    return this.#partitions.get(partitionKey(partition));
  }

  get changesAt(): Instant {
    return this.#changesAt as Instant;
  }

  assign(assigned: readonly GroupPartition[]): void {
    for (const partition of this) partition.isAssigned = false;
    for (const each of assigned) {
      const partition = this.get(each) ?? new QueuePartition(each);
      partition.isAssigned = true;
      this.#partitions.set(partitionKey(each), partition);
    }
    this.update(this.view);
  }

  update(view: ClusterView): void {
    // A recovery of the quorum may lower leader epochs.
    const isOtherHistory = view.recoveredAt !== this.view.recoveredAt;
    this.view = view;
    this.#byLeader = undefined;
    for (const [key, partition] of this.#partitions) {
      if (isOtherHistory) partition.leaderEpoch = -1;
      const topic = view.topics.get(partition.topic);
      const known = topic?.id.equals(partition.topicId) ? topic.partitions[partition.partition] : undefined;
      if (known !== undefined) this.setLeader(partition, known);
      else if (!partition.isAssigned && !partition.isInUse) this.#partitions.delete(key);
    }
  }

  /** Whether both the group and the metadata have lost the partition, which means that its topic was deleted. */
  isDeleted({ isAssigned, topic, topicId }: QueuePartition): boolean {
    return !isAssigned && this.view.topics.get(topic)?.id.equals(topicId) !== true;
  }

  setLeader(partition: QueuePartition, { leader, leaderEpoch }: { leader: number; leaderEpoch: number }): void {
    if (leaderEpoch < partition.leaderEpoch) return;
    if (leaderEpoch === partition.leaderEpoch && (leader === partition.leader || leader < 0)) return;
    partition.leader = leader;
    partition.leaderEpoch = leaderEpoch;
    partition.backoffUntil = 0 as Instant;
    this.#byLeader = undefined;
    this.#moved(partition);
  }

  /** Leaves a partition alone for a time that grows with its failures. */
  backOff(partition: QueuePartition, now: Instant): void {
    if (now < partition.backoffUntil) return;
    if (now > partition.failedAt + this.#backoffMaxMs + FAILURES_RESET_MS) partition.failures = 0;
    partition.failedAt = now;
    partition.backoffUntil = instantAfter(now, Math.min(BACKOFF_STEP_MS * ++partition.failures, this.#backoffMaxMs));
    this.#byLeader = undefined;
  }

  /** Whether a partition backs off, or its next attempt may still fail. A new leader ends that. */
  isFailing({ backoffUntil }: QueuePartition, now: Instant): boolean {
    return backoffUntil > 0 && now <= backoffUntil + NEXT_ERROR_MS;
  }

  /** The assigned partitions that do not back off, by leader. The key -1 has those without one. */
  byLeader(now: Instant): ReadonlyMap<number, readonly QueuePartition[]> {
    if (this.#byLeader !== undefined && now < this.#changesAt) return this.#byLeader;
    this.#changesAt = Infinity;
    for (const { backoffUntil } of this)
      if (backoffUntil > now) this.#changesAt = Math.min(this.#changesAt, backoffUntil);
    const usable = [...this].filter(({ isAssigned, backoffUntil }) => isAssigned && backoffUntil <= now);
    this.#byLeader = Map.groupBy(usable, ({ leader }) => leader);
    const listingOf = (partitions: QueuePartition[]) =>
      partitions.map((partition) => `${partitionKey(partition)}@${partition.leaderEpoch}`).join();
    this.#listings = new Map(Array.from(this.#byLeader, ([leader, partitions]) => [leader, listingOf(partitions)]));
    return this.#byLeader;
  }

  /** A text that changes whenever a leader's entry in `byLeader`, or one of its leader epochs, does. */
  listingOf(leader: number): string {
    return this.#listings.get(leader) ?? '';
  }
}
