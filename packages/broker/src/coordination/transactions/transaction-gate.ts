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
export interface Entrant {
  readonly transactionalId: string;
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
  readonly version: TransactionVersion;
}

/** The id distinguishes a topic from a deleted one of the same name. */
export interface JoiningTopic extends TopicPartitions {
  readonly topicId: TopicId;
}

export interface TransactionGatePorts {
  readonly image: Pick<ClusterImage, 'configs'>;
  readonly configuration: Configuration;
  readonly clock: Clock;
  readonly timers: Timers;
  /** Asks the coordinator to take the partitions into the transaction, or of version 1 whether they are in it. */
  join(entrant: Entrant, partitions: readonly JoiningTopic[], done: (error: ErrorCode) => void): void;
}

interface Waiting {
  readonly entrant: Entrant;
  readonly partitions: readonly Partition[];
  readonly until: Instant;
  readonly done: (error: ErrorCode) => void;
  /** A marker came while the coordinator was asked: its answer may be about the transaction before. */
  isOvertaken: boolean;
}

interface Joined extends Pick<Entrant, 'producerEpoch' | 'version'> {
  readonly leaderEpoch: LeaderEpoch;
}

/** The coordinator is moving, or still ends the last transaction: soon over, and producers try again. */
const passing: ReadonlySet<ErrorCode> = new Set([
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
export class TransactionGate {
  readonly #ports: TransactionGatePorts;
  readonly #joined = new Map<Partition, Map<ProducerId, Joined>>();
  /** Never empty. The first of each is with the coordinator. */
  readonly #queues = new Map<ProducerId, Waiting[]>();

  constructor(ports: TransactionGatePorts) {
    this.#ports = ports;
  }

  /**
   * `done` comes once, perhaps before this returns. With NONE the records have to be appended in that very turn.
   * NOT_ENOUGH_REPLICAS: all clients send them again.
   */
  enter(entrant: Entrant, partitions: readonly Partition[], done: (error: ErrorCode) => void): void {
    const { configuration, clock } = this.#ports;
    const until = (clock.now() + configuration['add.partitions.to.txn.retry.backoff.max.ms']) as Instant;
    const waiting = { entrant, partitions, until, done, isOvertaken: false };
    const queue = this.#queues.get(entrant.producerId);
    if (queue !== undefined) queue.push(waiting);
    else if (this.#missing(waiting).length === 0) done(Errors.NONE);
    else {
      this.#queues.set(entrant.producerId, [waiting]);
      this.#ask(waiting);
    }
  }

  /** The end of a transaction has come, be it written or refused: what follows belongs to another one. */
  markerCame(partition: Partition, producerId: ProducerId): void {
    this.#joined.get(partition)?.delete(producerId);
    for (const waiting of this.#queues.get(producerId) ?? []) waiting.isOvertaken = true;
  }

  onLeadershipChange(partition: Partition): void {
    this.#joined.delete(partition);
  }

  #missing({ entrant, partitions }: Waiting): readonly Partition[] {
    const { producerId, producerEpoch, version } = entrant;
    if (version === 1 && !this.#verifies) return [];
    return partitions.filter((partition) => {
      const joined = this.#joined.get(partition)?.get(producerId);
      // With another version it is another transaction, though perhaps of the same epoch.
      const isSame = joined?.producerEpoch === producerEpoch && joined.version === version;
      return !isSame || joined.leaderEpoch !== partition.leaderEpoch;
    });
  }

  get #verifies(): boolean {
    const { image, configuration } = this.#ports;
    return nodeSetting(image.configs, configuration, 'transaction.partition.verification.enable');
  }

  #ask(waiting: Waiting): void {
    const missing = this.#missing(waiting).map((partition) => ({ partition, leaderEpoch: partition.leaderEpoch }));
    waiting.isOvertaken = false;
    this.#ports.join(waiting.entrant, topicsOf(missing.map(({ partition }) => partition)), (error) => {
      const isSame = missing.every(({ partition, leaderEpoch }) => partition.leaderEpoch === leaderEpoch);
      if (error !== Errors.NONE && !passing.has(error)) return this.#leave(waiting, error);
      if (error !== Errors.NONE || waiting.isOvertaken || !isSame) return this.#askAgain(waiting, error);
      const { producerId, producerEpoch, version } = waiting.entrant;
      for (const { partition, leaderEpoch } of missing)
        this.#join(partition, producerId, { producerEpoch, version, leaderEpoch });
      this.#leave(waiting, Errors.NONE);
    });
  }

  /** Only a refusal needs time to pass. */
  #askAgain(waiting: Waiting, error: ErrorCode): void {
    const { configuration, clock, timers } = this.#ports;
    const backoffMs = error === Errors.NONE ? 0 : configuration['add.partitions.to.txn.retry.backoff.ms'];
    const next = (clock.now() + backoffMs) as Instant;
    if (next > waiting.until) this.#leave(waiting, Errors.NOT_ENOUGH_REPLICAS);
    else timers.at(next, () => this.#ask(waiting));
  }

  #join(partition: Partition, producerId: ProducerId, joined: Joined): void {
    const producers = this.#joined.get(partition) ?? new Map<ProducerId, Joined>();
    this.#joined.set(partition, producers.set(producerId, joined));
  }

  /** The next one goes on behind it. */
  #leave({ entrant: { producerId }, done }: Waiting, error: ErrorCode): void {
    const queue = this.#queues.get(producerId)!;
    done(error);
    queue.shift();
    for (let next = queue[0]; next !== undefined; next = queue[0]) {
      if (this.#missing(next).length > 0) return this.#ask(next);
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
