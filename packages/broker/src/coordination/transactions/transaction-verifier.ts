import type { TopicPartitions, TransactionVersion } from '@moldau/coordinator';
import {
  type Clock,
  type Configuration,
  type ErrorCode,
  Errors,
  getOrCreate,
  type Instant,
  instantAfter,
  type LeaderEpoch,
  type ProducerId,
  type Timers,
  type TopicId,
} from '@moldau/core';
import { type ClusterImage, nodeSetting } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';

/** A producer that writes within a transaction. */
export interface TransactionalProducer {
  readonly transactionalId: string;
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
  readonly version: TransactionVersion;
}

/**
 * The partitions of one topic to add to a transaction. `topicId` distinguishes it from a deleted topic of that name.
 */
export interface JoiningTopic extends TopicPartitions {
  readonly topicId: TopicId;
}

export interface TransactionVerifierPorts {
  readonly image: Pick<ClusterImage, 'configs'>;
  readonly configuration: Configuration;
  readonly clock: Clock;
  readonly timers: Timers;
  /** Adds the partitions to the transaction at its coordinator or, in transaction version 1, verifies them there. */
  join(producer: TransactionalProducer, partitions: readonly JoiningTopic[], done: (error: ErrorCode) => void): void;
}

interface PendingWrite {
  readonly producer: TransactionalProducer;
  readonly partitions: readonly Partition[];
  readonly deadline: Instant;
  readonly done: (error: ErrorCode) => void;
  /** A marker arrived during the call to the coordinator, so the response may refer to the previous transaction. */
  isStale: boolean;
}

interface Verification extends Pick<TransactionalProducer, 'producerEpoch' | 'version'> {
  readonly leaderEpoch: LeaderEpoch;
}

/**
 * These errors mean that the coordinator is moving or still ending the previous transaction, so the call is retried.
 */
const retriableErrors: ReadonlySet<ErrorCode> = new Set([
  Errors.NETWORK_EXCEPTION,
  Errors.COORDINATOR_LOAD_IN_PROGRESS,
  Errors.COORDINATOR_NOT_AVAILABLE,
  Errors.NOT_COORDINATOR,
  Errors.CONCURRENT_TRANSACTIONS,
]);

/**
 * Holds back transactional writes until the coordinator confirms that their partitions are in the transaction
 * (KIP-890). Otherwise no marker would be written for them, and the transaction would hang. The writes of a producer
 * keep their order.
 */
export class TransactionVerifier {
  readonly #ports: TransactionVerifierPorts;
  /** The keys are weak, because a write can reach a follower, whose removal is not a leadership change. */
  readonly #verified = new WeakMap<Partition, Map<ProducerId, Verification>>();
  /**
   * The pending writes of each producer. A queue is never empty, and its first write is waiting for the coordinator.
   */
  readonly #queues = new Map<ProducerId, PendingWrite[]>();

  constructor(ports: TransactionVerifierPorts) {
    this.#ports = ports;
  }

  /**
   * Calls `done` once, possibly synchronously. On NONE the caller must append the records synchronously. A timeout is
   * reported as NOT_ENOUGH_REPLICAS, which all clients retry.
   */
  verify(producer: TransactionalProducer, partitions: readonly Partition[], done: (error: ErrorCode) => void): void {
    const { configuration, clock } = this.#ports;
    const deadline = instantAfter(clock.now(), configuration['add.partitions.to.txn.retry.backoff.max.ms']);
    const write = { producer, partitions, deadline, done, isStale: false };
    const queue = this.#queues.get(producer.producerId);
    if (queue !== undefined) queue.push(write);
    else if (this.#unverified(write).length === 0) done(Errors.NONE);
    else {
      this.#queues.set(producer.producerId, [write]);
      this.#callCoordinator(write);
    }
  }

  /**
   * Forgets the producer's verification, because writes after a marker belong to a new transaction. Called for every
   * marker, even one that the log rejects.
   */
  onMarker(partition: Partition, producerId: ProducerId): void {
    this.#verified.get(partition)?.delete(producerId);
    for (const write of this.#queues.get(producerId) ?? []) write.isStale = true;
  }

  onLeadershipChange(partition: Partition): void {
    this.#verified.delete(partition);
  }

  #unverified({ producer, partitions }: PendingWrite): readonly Partition[] {
    const { producerId, producerEpoch, version } = producer;
    if (version === 1 && !this.#isVerificationEnabled) return [];
    return partitions.filter((partition) => {
      const verification = this.#verified.get(partition)?.get(producerId);
      // A different transaction version means a different transaction, even if the producer epoch is the same.
      const isSame = verification?.producerEpoch === producerEpoch && verification.version === version;
      return !isSame || verification.leaderEpoch !== partition.leaderEpoch;
    });
  }

  get #isVerificationEnabled(): boolean {
    const { image, configuration } = this.#ports;
    return nodeSetting(image.configs, configuration, 'transaction.partition.verification.enable');
  }

  #callCoordinator(write: PendingWrite): void {
    const unverified = this.#unverified(write).map((partition) => ({ partition, leaderEpoch: partition.leaderEpoch }));
    write.isStale = false;
    this.#ports.join(write.producer, topicsOf(unverified.map(({ partition }) => partition)), (error) => {
      const isSame = unverified.every(({ partition, leaderEpoch }) => partition.leaderEpoch === leaderEpoch);
      if (error !== Errors.NONE && !retriableErrors.has(error)) return this.#complete(write, error);
      if (error !== Errors.NONE || write.isStale || !isSame) return this.#retry(write, error);
      const { producerId, producerEpoch, version } = write.producer;
      for (const { partition, leaderEpoch } of unverified)
        this.#recordVerification(partition, producerId, { producerEpoch, version, leaderEpoch });
      this.#complete(write, Errors.NONE);
    });
  }

  /** Repeats the call to the coordinator: after a backoff if it failed, or at once if its response was stale. */
  #retry(write: PendingWrite, error: ErrorCode): void {
    const { configuration, clock, timers } = this.#ports;
    const backoffMs = error === Errors.NONE ? 0 : configuration['add.partitions.to.txn.retry.backoff.ms'];
    const next = instantAfter(clock.now(), backoffMs);
    if (next > write.deadline) this.#complete(write, Errors.NOT_ENOUGH_REPLICAS);
    else timers.at(next, () => this.#callCoordinator(write));
  }

  #recordVerification(partition: Partition, producerId: ProducerId, verification: Verification): void {
    getOrCreate(this.#verified, partition, () => new Map()).set(producerId, verification);
  }

  /**
   * Completes the first write in the producer's queue and continues with the next ones. After a timeout, those that need
   * the coordinator get the same error. They would be out of order, and librdkafka could then not commit the transaction.
   */
  #complete({ producer: { producerId }, done }: PendingWrite, error: ErrorCode): void {
    const queue = this.#queues.get(producerId)!;
    done(error);
    queue.shift();
    for (let next = queue[0]; next !== undefined; next = queue[0]) {
      const isVerified = this.#unverified(next).length === 0;
      if (!isVerified && error !== Errors.NOT_ENOUGH_REPLICAS) return this.#callCoordinator(next);
      next.done(isVerified ? Errors.NONE : error);
      queue.shift();
    }
    this.#queues.delete(producerId);
  }
}

function topicsOf(partitions: readonly Partition[]): JoiningTopic[] {
  const byTopic = Map.groupBy(partitions, ({ topicId }) => topicId);
  return Array.from(byTopic, ([topicId, some]) => ({
    topic: some[0]!.topicName,
    topicId,
    partitionIds: some.map(({ partition }) => partition),
  }));
}
