import {
  type MarkerRound,
  Shards,
  type TransactionCallName,
  type TransactionCalls,
  type TransactionInput,
  type TransactionReply,
  TransactionShard,
} from '@moldau/coordinator';
import {
  type Clock,
  type Configuration,
  type ErrorCode,
  Errors,
  type Logger,
  OWN_PRODUCER_IDS_FROM,
  runAfter,
  type Timers,
} from '@moldau/core';
import { type TransactionRecord, transactionRecords } from '@moldau/kafka-protocol';
import { type ClusterImage, MIRROR_VERSION } from '@moldau/metadata';
import type { Partition, ReplicaLogs, ReplicaManager } from '@moldau/replication';
import { ShardLeadership } from '../shard-leadership.ts';
import { EndingTransactions } from './ending-transactions.ts';
import type { MarkerSender } from './marker-sender.ts';
import type { ProducerIds } from './producer-ids.ts';

export const TRANSACTIONS_TOPIC = '__transaction_state';

export interface TransactionCoordinatorOptions {
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly logs: Pick<ReplicaLogs, 'retentionTime'>;
  readonly producerIds: ProducerIds;
  readonly markerSender: Pick<MarkerSender, 'begin' | 'cancel'>;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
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
    const { image, configuration, logs, producerIds, clock, timers, logger } = options;
    this.#options = options;
    this.#ending = new EndingTransactions(options, configuration['add.partitions.to.txn.retry.backoff.max.ms']);
    this.shards = new Shards<TransactionInput, TransactionRecord, TransactionReply>({
      topicName: TRANSACTIONS_TOPIC,
      image,
      environment: {
        format: transactionRecords,
        compression: 'none',
        bytesPerRead: configuration['transaction.state.log.load.buffer.size'],
        commitTimeoutMs: COMMIT_TIMEOUT_MS,
        retentionTime: () => logs.retentionTime,
        clock,
        timers,
        logger: logger.child({ coordinator: 'transactions' }),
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
            options.markerSender.begin(round, () => this.#complete(round));
          },
        }),
    });
    const { 'message.max.bytes': maxBytes } = configuration;
    this.#leadership = new ShardLeadership(this.shards, { clock, image, maxBytes, replicas: options.replicas });
  }

  /** Called when this broker gains or loses the leadership of a partition. */
  onLeadershipChange(partition: Partition): void {
    if (partition.topicName !== TRANSACTIONS_TOPIC) return;
    const isInPartition = (transactionalId: string) => this.shards.partitionOf(transactionalId) === partition.partition;
    // Stop sending this partition's markers. Its next leader sends them again with its own coordinator epoch.
    this.#options.markerSender.cancel(({ transactionalId }) => isInPartition(transactionalId));
    this.#ending.releaseWhere(isInPartition);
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

  /** Completes a transaction whose markers are written. Retries until the log accepts that or the coordinator moves. */
  #complete(round: MarkerRound): void {
    this.submit('completeTransaction', round, (reply) => {
      if (typeof reply !== 'number' || reply === Errors.NOT_COORDINATOR) return;
      runAfter(this.#options, RETRY_MS, () => this.#complete(round));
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
