import { type Clock, type ErrorCode, Errors, type LeaderEpoch, type TopicId } from '@moldau/core';
import type { ReplicaManager, TransactionMarker } from '@moldau/replication';
import { type GroupCoordinator, OFFSETS_TOPIC } from '../groups/group-coordinator.ts';
import type { TransactionVerifier } from './transaction-verifier.ts';

/** The end of a transaction in one partition. */
export interface PartitionMarker extends TransactionMarker {
  readonly topicId: TopicId;
  readonly partition: number;
  /** Of the leader that it was sent to: what is left at a former one would end a later transaction. */
  readonly leaderEpoch: LeaderEpoch;
}

/** Ends transactions in the partitions that this broker leads, whoever asks for it. */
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

  /** `done` hears NONE when the marker is committed. */
  write(marker: PartitionMarker, done: (error: ErrorCode) => void): void {
    const { topicId, partition: index, leaderEpoch, producerId } = marker;
    const partition = this.#replicas.partition(topicId, index);
    if (partition === undefined) return done(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    this.#verifier.onMarker(partition, producerId);
    const append = partition.appendMarker(marker, leaderEpoch, this.#clock.wall(), done);
    // In the same turn, so that offsets count as soon as the records next to them do.
    if (partition.topicName === OFFSETS_TOPIC && append.error === Errors.NONE && !append.duplicate)
      this.#groups.transactionEnded(index, { ...marker, offset: append.baseOffset });
  }
}
