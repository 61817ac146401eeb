import { maxOf, minOf, NO_LEADER, type NodeId } from '@moldau/core';
import type { ImageDelta, PartitionRegistration } from '@moldau/metadata';
import type { ClusterMember } from '../../cluster/cluster-member.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import { fail } from '../violation.ts';

interface Sample {
  readonly usedBytes: number;
  /** The size of each replica on each running broker. */
  readonly replicas: ReadonlyMap<string, number>;
}

/** The balancer plans with reports, whose age is limited. The check grants it the most favorable of this many samples. */
const SAMPLES = 60;
/** A size can be lower between two samples than in both. */
const TOLERANCE_BYTES = 50_000;
/** Files that are about to be removed. The journal is trimmed too often for the samples. */
const TRANSIENT = /-delete\/|\.(?:deleted|journal|cleaned|swap)$/;

const keyOf = (id: NodeId, { topicId, partition }: { topicId: string; partition: number }) =>
  `${id} ${topicId} ${partition}`;

/**
 * O5: the balancer starts no copy to a disk unless all its copies to that disk fit below `balancer.disk.max.percent`. A
 * partition without a leader is exempt, because no broker can report its size.
 */
export class FittingMoves {
  readonly #world: ClusterWorld;
  readonly #target: ClusterMember;
  readonly #limitBytes: number;
  #samples: Sample[] = [];

  constructor(world: ClusterWorld, target: ClusterMember, limitBytes: number) {
    this.#world = world;
    this.#target = target;
    this.#limitBytes = limitBytes;
  }

  /** Measures the disk and all replicas. Call it once a second. */
  sample(): void {
    const { disk } = this.#target.machine;
    let usedBytes = disk.foreignBytes;
    for (const [path, { size }] of disk.files()) if (!TRANSIENT.test(path)) usedBytes += size;
    const replicas = new Map<string, number>();
    for (const { id, machine } of this.#world.members)
      for (const log of this.#world.nodeOn(machine)?.logs.logs() ?? []) replicas.set(keyOf(id, log), log.bytes);
    this.#samples = [...this.#samples.slice(1 - SAMPLES), { usedBytes, replicas }];
  }

  changed(delta: ImageDelta): void {
    const { id } = this.#target;
    const { image } = this.#world;
    const isCopy = ({ moveReason, adding }: PartitionRegistration) => moveReason !== 'none' && adding.includes(id);
    for (const { before, after } of delta.partitions()) {
      if (!before || !after || !isCopy(after) || before.replicas.includes(id) || before.leader === NO_LEADER) continue;
      const usedBytes = minOf(this.#samples.map((sample) => sample.usedBytes));
      const copies = [...image.partitionsOn(id)].filter(isCopy);
      const copiedBytes = copies.reduce((sum, partition) => sum + this.#missingBytes(partition), 0);
      this.#world.observed('move to a small disk');
      if (usedBytes + copiedBytes <= this.#limitBytes + TOLERANCE_BYTES) continue;
      const name = `${image.topics.get(after.topicId)!.name}-${after.partition}`;
      fail(
        'O5 no move fills a disk beyond its limit',
        `the balancer moves ${name} to broker ${id} (${after.moveReason}), which uses ${usedBytes} of ${this.#limitBytes} allowed bytes, and has yet to copy ${copiedBytes}`,
      );
    }
  }

  #missingBytes(partition: PartitionRegistration): number {
    const sizesOn = (id: NodeId) => this.#samples.map(({ replicas }) => replicas.get(keyOf(id, partition)) ?? 0);
    if (partition.isr.length === 0) return 0;
    return Math.max(0, minOf(partition.isr.flatMap(sizesOn)) - maxOf(sizesOn(this.#target.id)));
  }
}
