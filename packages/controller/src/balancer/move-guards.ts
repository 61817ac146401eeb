import { NO_LEADER, type NodeId } from '@moldau/core';
import type { ClusterImage, PartitionRegistration } from '@moldau/metadata';
import type { Conditions } from './conditions.ts';
import type { CopyProgress } from './copy-progress.ts';
import { type Disk, type Sizes, spaceBelow } from './size-reports.ts';
import type { Wait } from './wait-list.ts';

/**
 * The part of a partition's size by which its copy may exceed the limit of a disk. A report omits the indexes, so without
 * it a move that barely fits would be canceled and started again and again.
 */
const OVERHEAD = 0.01;

/** Decides in one round which copies must not start, and which must stop, whatever their priority (O5, O8). */
export class MoveGuards {
  readonly #image: ClusterImage;
  readonly #conditions: Conditions;
  readonly #sizes: Sizes;
  readonly #progress: CopyProgress;
  /** The bytes that the balancer's continuing copies have yet to write to each broker, or to one of its log directories. */
  readonly #copyingBytes = new Map<number | Disk, number>();
  /** The bytes that all copies, including those that start in this round, add to each broker's last report. */
  readonly #expectedBytes = new Map<number, number>();
  /** For each broker, the leaders from which it copies partitions of unknown size. */
  readonly #unsizedSources = new Map<number, Set<NodeId>>();

  constructor(image: ClusterImage, conditions: Conditions, sizes: Sizes, progress: CopyProgress) {
    this.#image = image;
    this.#conditions = conditions;
    this.#sizes = sizes;
    this.#progress = progress;
  }

  canHost(id: number, { topicId }: PartitionRegistration): boolean {
    return this.#conditions.is(id, 'hasObjectStore') || !this.#image.remote.topics.has(topicId);
  }

  /** Whether `holdOf` would block a move to this broker for long. */
  isLastResort(id: number, state: PartitionRegistration): boolean {
    const isUnreported = this.#conditions.settings.requiresSizes && this.#sizes.failsToReport(id);
    return isUnreported || this.#progress.wasGivenUp(state, id);
  }

  hasStalledBefore(state: PartitionRegistration): boolean {
    return this.#progress.wasGivenUp(state);
  }

  /**
   * Returns the copies of the partition that cannot finish. Call it once for each partition. An operator's copy fails only
   * by a stall, and the balancer does not give it up.
   */
  failingCopies(state: PartitionRegistration): NodeId[] {
    const { leader, replicas, isr, adding, moveReason } = state;
    if (leader === NO_LEADER || isr.length === replicas.length) return [];
    const sizes = this.#sizes;
    const behind = replicas.filter((id) => !isr.includes(id) && this.#conditions.isUp(id));
    if (sizes.awaitsLeader(state))
      for (const id of behind) this.#unsizedSources.set(id, (this.#unsizedSources.get(id) ?? new Set()).add(leader));
    return behind.filter((id) => {
      if (!adding.includes(id)) return false;
      const hasStalled = sizes.hasReported(id) && this.#progress.hasStalled(state, id, sizes.ofReplica(id, state));
      if (moveReason === 'none') return hasStalled;
      if (hasStalled) this.#progress.giveUp(state, id, sizes);
      return hasStalled || !this.canHost(id, state) || !this.#reserve(id, state);
    });
  }

  /** Why the copies of the partition to these brokers must wait, if they must. */
  holdOf(state: PartitionRegistration, targets: readonly NodeId[]): Omit<Wait, 'reason'> | undefined {
    const stalled = targets.filter((id) => this.#progress.wasGivenUp(state, id));
    if (stalled.length > 0) return { cause: 'stalled', awaited: stalled };
    const sizes = this.#sizes;
    const fresh = targets.filter((id) => !state.adding.includes(id));
    if (fresh.length === 0 || !this.#conditions.settings.requiresSizes) return undefined;
    const unknown = fresh.flatMap((id) => (sizes.knowsDisk(id) ? [...(this.#unsizedSources.get(id) ?? [])] : id));
    const awaited = [...new Set(sizes.awaitsLeader(state) ? [...unknown, state.leader] : unknown)];
    if (awaited.length === 0) return undefined;
    return { cause: 'sizes', awaited, isBlocked: awaited.some((id) => sizes.failsToReport(id)) };
  }

  /** Whether the log directory that the broker chooses next can take these bytes, even if all its other copies go there. */
  hasSpaceNow(id: number, bytes = 0): boolean {
    const expectedBytes = this.#expectedBytes.get(id) ?? 0;
    if (expectedBytes === 0) return true; // the plan has checked a single replica
    return expectedBytes + bytes <= this.#sizes.nextMoveBytes(id, this.#conditions.settings.diskMaxPercent);
  }

  expectBytes(id: number, bytes = 0): void {
    this.#expectedBytes.set(id, (this.#expectedBytes.get(id) ?? 0) + bytes);
  }

  /** Returns false if the rest of the copy would fill the broker's disk beyond the limit. */
  #reserve(id: NodeId, state: PartitionRegistration): boolean {
    const { diskMaxPercent } = this.#conditions.settings;
    const disk = this.#sizes.diskOfCopy(id, state);
    const freeBytes = disk ? spaceBelow(diskMaxPercent, disk) : this.#sizes.freeBytes(id, diskMaxPercent);
    const bytes = this.#sizes.ofPartition(state) ?? 0;
    const copyingBytes =
      (this.#copyingBytes.get(disk ?? id) ?? 0) + Math.max(0, bytes - this.#sizes.ofReplica(id, state));
    if (freeBytes !== undefined && copyingBytes - bytes * OVERHEAD > freeBytes) return false;
    this.#copyingBytes.set(disk ?? id, copyingBytes);
    return true;
  }
}
