import { type Clock, type ErrorCode, Errors, type LeaderEpoch, type TopicId } from '@moldau/core';
import type { ReplicaManager, TransactionMarker } from '@moldau/replication';
import { type GroupCoordinator, OFFSETS_TOPIC } from '../groups/group-coordinator.ts';
import type { TransactionVerifier } from './transaction-verifier.ts';

/** The commit or abort marker of a transaction for one partition. */
export interface PartitionMarker extends TransactionMarker {
  readonly topicId: TopicId;
  readonly partition: number;
  /**
   * The leader epoch that the sender expects. A marker for another epoch is rejected, because a delayed one could end
   * the producer's next transaction.
   */
  readonly leaderEpoch: LeaderEpoch;
}

/** Appends transaction markers to the partitions that this broker leads, for coordinators and for WriteTxnMarkers. */
export class MarkerWriter {
  readonly #replicas: Pick<ReplicaManager, 'partition'>;
  readonly #groups: Pick<GroupCoordinator, 'transactionEnded'>;
  readonly #verifier: Pick<TransactionVerifier, 'onMarker'>;
  readonly #clock: Clock;

  constructor(ports: {
    readonly replicas: Pick<ReplicaManager, 'partition'>;
    readonly groups: Pick<GroupCoordinator, 'transactionEnded'>;
    readonly verifier: Pick<TransactionVerifier, 'onMarker'>;
    readonly clock: Clock;
  }) {
    this.#replicas = ports.replicas;
    this.#groups = ports.groups;
    this.#verifier = ports.verifier;
    this.#clock = ports.clock;
  }

  /** Calls `done` with NONE when the marker is committed. */
  write(marker: PartitionMarker, done: (error: ErrorCode) => void): void {
    const { topicId, partition: index, leaderEpoch, producerId } = marker;
    const partition = this.#replicas.partition(topicId, index);
    if (partition === undefined) return done(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    this.#verifier.onMarker(partition, producerId);
    const append = partition.appendMarker(marker, leaderEpoch, this.#clock.wall(), done);
    // Notify the group coordinator synchronously, so that the transaction's offset commits take effect no later than
    // its records become visible.
    if (partition.topicName === OFFSETS_TOPIC && append.error === Errors.NONE && !append.duplicate)
      this.#groups.transactionEnded(index, { ...marker, offset: append.baseOffset });
  }
}
