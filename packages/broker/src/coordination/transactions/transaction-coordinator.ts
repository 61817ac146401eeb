import {
  type MarkerRound,
  Shards,
  type TransactionCallName,
  type TransactionCalls,
  type TransactionInput,
  type TransactionReply,
  TransactionShard,
} from '@moldau/coordinator';
import { type Configuration, type ErrorCode, Errors, OWN_PRODUCER_IDS_FROM, runAfter } from '@moldau/core';
import { type TransactionRecord, transactionRecords } from '@moldau/kafka-protocol';
import { type ClusterImage, MIRROR_VERSION } from '@moldau/metadata';
import type { Partition, ReplicaLogs, ReplicaManager } from '@moldau/replication';
import { ShardLeadership } from '../shard-leadership.ts';
import { type ShardPorts, shardEnvironment } from '../shard-ports.ts';
import { EndingTransactions } from './ending-transactions.ts';
import type { MarkerSender } from './marker-sender.ts';
import type { ProducerIds } from './producer-ids.ts';

export const TRANSACTIONS_TOPIC = '__transaction_state';

export interface TransactionCoordinatorOptions extends ShardPorts {
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly logs: Pick<ReplicaLogs, 'retentionTime'>;
  readonly producerIds: ProducerIds;
  readonly markerSender: Pick<MarkerSender, 'begin' | 'cancel'>;
  readonly replicas: Pick<ReplicaManager, 'prove'>;
}

/** The backoff before the completion of a transaction is retried after the log has rejected it. */
const RETRY_MS = 100;
const COMMIT_TIMEOUT_MS = 5_000;

/**
 * Coordinates the transactional ids whose partition of `__transaction_state` this broker leads. A shard is the
 * coordinator state of one such partition.
 */
export class TransactionCoordinator {
  readonly shards: Shards<TransactionInput, TransactionRecord, TransactionReply>;
  readonly #options: TransactionCoordinatorOptions;
  readonly #leadership: ShardLeadership;
  readonly #ending: EndingTransactions;

  constructor(options: TransactionCoordinatorOptions) {
    const { image, configuration, logs, producerIds, clock, stoppedParts } = options;
    this.#options = options;
    this.#ending = new EndingTransactions(options, configuration['add.partitions.to.txn.retry.backoff.max.ms']);
    this.shards = new Shards<TransactionInput, TransactionRecord, TransactionReply>({
      topicName: TRANSACTIONS_TOPIC,
      part: 'transaction coordinator',
      stoppedParts,
      image,
      environment: {
        format: transactionRecords,
        compression: 'none',
        bytesPerRead: configuration['transaction.state.log.load.buffer.size'],
        commitTimeoutMs: COMMIT_TIMEOUT_MS,
        retentionTime: () => logs.retentionTime,
        ...shardEnvironment(options, 'transactions'),
      },
      makeShard: ({ leaderEpoch }) =>
        new TransactionShard({
          configuration,
          coordinatorEpoch: leaderEpoch,
          newProducerId: () => producerIds.tryTake(),
          get firstProducerId() {
            return firstProducerId(image);
          },
          writeMarkers: (round) => {
            this.#ending.add(round.transactionalId);
            const shard = this.shards.of(round.transactionalId);
            options.markerSender.begin(round, () => this.#complete(round, shard));
          },
        }),
      reloading: (partition) => this.#stopMarkers(partition),
    });
    const { 'message.max.bytes': maxBytes } = configuration;
    this.#leadership = new ShardLeadership(this.shards, { clock, image, maxBytes, replicas: options.replicas });
  }

  /** Called when this broker gains or loses the leadership of a partition. */
  onLeadershipChange(partition: Partition): void {
    if (partition.topicName !== TRANSACTIONS_TOPIC) return;
    this.#stopMarkers(partition.partition);
    this.#leadership.onLeadershipChange(partition);
  }

  /** Submits a request to the shard of its transactional id. Calls `done` once, possibly synchronously. */
  submit<Name extends Exclude<TransactionCallName, 'listTransactions'>>(
    type: Name,
    request: TransactionCalls[Name]['request'],
    done: (reply: TransactionCalls[Name]['response'] | ErrorCode) => void,
  ): void {
    const submitToShard = () => {
      const shard = this.shards.of(request.transactionalId);
      if (typeof shard === 'number') return done(shard);
      shard.submit((caller) => ({ type, request, caller }) as unknown as TransactionInput, done as never);
    };
    if (type === 'addPartitions') this.#ending.whenEnded(request.transactionalId, submitToShard);
    else submitToShard();
  }

  /** Lists the matching transactions of all shards on this broker. Fails while a shard is loading. */
  list(
    request: TransactionCalls['listTransactions']['request'],
    done: (transactions: TransactionCalls['listTransactions']['response'] | ErrorCode) => void,
  ): void {
    this.shards.submitToAll((caller) => ({ type: 'listTransactions', request, caller }), done);
  }

  close(): void {
    this.#options.markerSender.cancel(() => true);
    this.shards.close();
    this.#ending.releaseWhere(() => true);
  }

  /** Stops sending the markers of a partition's transactions. Its next shard sends them again. */
  #stopMarkers(partition: number): void {
    const isInPartition = (transactionalId: string) => this.shards.partitionOf(transactionalId) === partition;
    this.#options.markerSender.cancel(({ transactionalId }) => isInPartition(transactionalId));
    this.#ending.releaseWhere(isInPartition);
  }

  /**
   * Completes a transaction whose markers `shard` has written, and retries until the log accepts that. A later shard
   * must wait for its own markers instead, which could otherwise end the producer's next transaction.
   */
  #complete(round: MarkerRound, shard: unknown): void {
    if (this.shards.of(round.transactionalId) !== shard) return;
    this.submit('completeTransaction', round, (reply) => {
      if (typeof reply !== 'number' || reply === Errors.NOT_COORDINATOR) return;
      runAfter(this.#options, RETRY_MS, () => this.#complete(round, shard));
    });
    this.#ending.release(round.transactionalId); // The shard orders later requests behind the completion.
  }
}

/**
 * A transactional id with a lower producer id gets a new one with its next epoch. After a recovery the former history
 * may use the old one, and in a cluster that has had a mirror so may a producer of the source.
 */
function firstProducerId({ recovery, features, nextProducerId }: ClusterImage): number {
  const avoidsLowIds = features.has(MIRROR_VERSION) && nextProducerId > OWN_PRODUCER_IDS_FROM;
  return Math.max(recovery?.firstProducerId ?? 0, avoidsLowIds ? OWN_PRODUCER_IDS_FROM : 0);
}
