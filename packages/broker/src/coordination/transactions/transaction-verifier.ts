import type { TopicPartitions, TransactionVersion } from '@moldau/coordinator';
import {
  type Clock,
  type Configuration,
  type ErrorCode,
  Errors,
  type Instant,
  type LeaderEpoch,
  type ProducerId,
  type Timers,
  type TopicId,
} from '@moldau/core';
import { type ClusterImage, nodeSetting } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';

/** A producer that wants to write within a transaction. */
export interface TransactionalProducer {
  readonly transactionalId: string;
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
  readonly version: TransactionVersion;
}

/** The id distinguishes a topic from a deleted one of the same name. */
export interface JoiningTopic extends TopicPartitions {
  readonly topicId: TopicId;
}

export interface TransactionVerifierPorts {
  readonly image: Pick<ClusterImage, 'configs'>;
  readonly configuration: Configuration;
  readonly clock: Clock;
  readonly timers: Timers;
  /** Asks the coordinator to take the partitions into the transaction, or of version 1 whether they are in it. */
  join(producer: TransactionalProducer, partitions: readonly JoiningTopic[], done: (error: ErrorCode) => void): void;
}

interface PendingWrite {
  readonly producer: TransactionalProducer;
  readonly partitions: readonly Partition[];
  readonly deadline: Instant;
  readonly done: (error: ErrorCode) => void;
  /** A marker came while the coordinator was asked: its answer may be about the transaction before. */
  isStale: boolean;
}

interface Verification extends Pick<TransactionalProducer, 'producerEpoch' | 'version'> {
  readonly leaderEpoch: LeaderEpoch;
}

/** The coordinator is moving, or still ends the last transaction: soon over, and producers try again. */
const retriableErrors: ReadonlySet<ErrorCode> = new Set([
  Errors.NETWORK_EXCEPTION,
  Errors.COORDINATOR_LOAD_IN_PROGRESS,
  Errors.COORDINATOR_NOT_AVAILABLE,
  Errors.NOT_COORDINATOR,
  Errors.CONCURRENT_TRANSACTIONS,
]);

/**
 * Keeps the records of a transaction out of a partition until the coordinator knows that they are there: else nothing would end
 * them. What one producer sends passes in its order.
 */
export class TransactionVerifier {
  readonly #ports: TransactionVerifierPorts;
  readonly #verified = new Map<Partition, Map<ProducerId, Verification>>();
  /** Never empty. The first of each is with the coordinator. */
  readonly #queues = new Map<ProducerId, PendingWrite[]>();

  constructor(ports: TransactionVerifierPorts) {
    this.#ports = ports;
  }

  /**
   * `done` comes once, perhaps before this returns. With NONE the records have to be appended in that very turn.
   * NOT_ENOUGH_REPLICAS: all clients send them again.
   */
  verify(producer: TransactionalProducer, partitions: readonly Partition[], done: (error: ErrorCode) => void): void {
    const { configuration, clock } = this.#ports;
    const deadline = (clock.now() + configuration['add.partitions.to.txn.retry.backoff.max.ms']) as Instant;
    const write = { producer, partitions, deadline, done, isStale: false };
    const queue = this.#queues.get(producer.producerId);
    if (queue !== undefined) queue.push(write);
    else if (this.#unverified(write).length === 0) done(Errors.NONE);
    else {
      this.#queues.set(producer.producerId, [write]);
      this.#callCoordinator(write);
    }
  }

  /** The end of a transaction has come, be it written or refused: what follows belongs to another one. */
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
      // With another version it is another transaction, though perhaps of the same epoch.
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

  /** Only a refusal needs time to pass. */
  #retry(write: PendingWrite, error: ErrorCode): void {
    const { configuration, clock, timers } = this.#ports;
    const backoffMs = error === Errors.NONE ? 0 : configuration['add.partitions.to.txn.retry.backoff.ms'];
    const next = (clock.now() + backoffMs) as Instant;
    if (next > write.deadline) this.#complete(write, Errors.NOT_ENOUGH_REPLICAS);
    else timers.at(next, () => this.#callCoordinator(write));
  }

  #recordVerification(partition: Partition, producerId: ProducerId, verification: Verification): void {
    const producers = this.#verified.get(partition) ?? new Map<ProducerId, Verification>();
    this.#verified.set(partition, producers.set(producerId, verification));
  }

  /** The next one goes on behind it. */
  #complete({ producer: { producerId }, done }: PendingWrite, error: ErrorCode): void {
    const queue = this.#queues.get(producerId)!;
    done(error);
    queue.shift();
    for (let next = queue[0]; next !== undefined; next = queue[0]) {
      if (this.#unverified(next).length > 0) return this.#callCoordinator(next);
      next.done(Errors.NONE);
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
