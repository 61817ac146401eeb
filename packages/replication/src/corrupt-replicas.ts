import { type Instant, instantAfter, type Logger, type NodeId } from '@moldau/core';
import { type ClusterImage, hasOtherCopy, type PartitionRegistration } from '@moldau/metadata';
import type { Partition } from './partition.ts';

type PartitionId = Pick<PartitionRegistration, 'topicId' | 'partition'>;

export interface CorruptReplicasOptions {
  readonly nodeId: NodeId;
  readonly image: ClusterImage;
  readonly logger: Logger;
  /** Reports the replica to the controller, with a new registration of the broker. */
  readonly corrupt: (replica: PartitionId) => void;
}

/** Each report ends all leaderships of the broker, so one that an older controller has ignored is seldom repeated. */
const REPEAT_MS = 600_000;

/**
 * Sets a corrupt replica aside only after the controller has removed it from the ISR and ELR. By their own metadata, two
 * corrupt replicas could each rely on the other. The controller decides one after the other, and keeps the last (S3).
 */
export class CorruptReplicas {
  readonly #options: CorruptReplicasOptions;
  /** The replicas that wait for the controller. `isRegistered` is set once a registration has named one. */
  readonly #reported = new Map<Partition, { readonly quarantine: () => void; isRegistered: boolean }>();
  readonly #repeatAt = new WeakMap<Partition, Instant>();

  constructor(options: CorruptReplicasOptions) {
    this.#options = options;
  }

  /** Called for each read that meets the corruption. The replica serves its valid batches meanwhile. */
  report(partition: Partition, quarantine: () => void, now: Instant): void {
    if (this.#reported.has(partition) || now < (this.#repeatAt.get(partition) ?? now)) return;
    this.#reported.set(partition, { quarantine, isRegistered: false });
    this.#options.corrupt(partition);
  }

  registered(named: readonly PartitionId[]): void {
    for (const [partition, report] of this.#reported) report.isRegistered ||= named.includes(partition);
  }

  /** Called when the replica has left this broker. */
  forget(partition: Partition): void {
    this.#reported.delete(partition);
  }

  /**
   * Called when the image has the broker's new registration. The broker is still fenced then, so no leader can have
   * added a replica to the ISR again. `stop` must keep it out from now on.
   */
  settle(now: Instant, stop: (partition: Partition) => void): void {
    const { image, nodeId, logger } = this.#options;
    for (const [partition, { quarantine, isRegistered }] of this.#reported) {
      if (!isRegistered) continue;
      this.#reported.delete(partition);
      const state = image.partition(partition.topicId, partition.partition);
      if (state === undefined) continue;
      const isSpare = hasOtherCopy(state, nodeId);
      if (isSpare && !state.isr.includes(nodeId) && !state.elr.includes(nodeId)) {
        this.#repeatAt.set(partition, Number.POSITIVE_INFINITY as Instant);
        stop(partition);
        quarantine();
        continue;
      }
      if (isSpare) this.#repeatAt.set(partition, instantAfter(now, REPEAT_MS));
      const cause = isSpare ? 'the controller still counts on it' : 'no other replica has its records';
      logger.error(`a corrupt replica is kept, because ${cause}`, {
        topic: partition.topicName,
        partition: partition.partition,
      });
    }
  }
}
