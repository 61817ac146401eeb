import { Errors, type TopicId } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import type { KafkaClient } from './kafka-client.ts';

/**
 * The versions of Produce, EndTxn and TxnOffsetCommit for current clients, and for those that send AddPartitionsToTxn.
 */
const VERSIONS = { today: [13, 5, 6], before: [11, 4, 4] } as const;

/** A transactional producer that sends one request at a time. */
export class TransactionalClient {
  readonly transactionalId: string;
  readonly #coordinator: KafkaClient;
  readonly #versions: readonly [produce: number, endTxn: number, txnOffsetCommit: number];
  producerId = -1;
  /** The error message of the last Produce response. */
  produceErrorMessage: string | null = null;
  producerEpoch = -1;
  readonly #sequences = new Map<number, number>();

  constructor(coordinator: KafkaClient, transactionalId: string, kind: keyof typeof VERSIONS = 'today') {
    this.#coordinator = coordinator;
    this.transactionalId = transactionalId;
    this.#versions = VERSIONS[kind];
  }

  /** Sends InitProducerId, and retries until the previous producer's transaction has ended. */
  init(): number {
    for (;;) {
      const request = { transactionalId: this.transactionalId, transactionTimeoutMs: 60_000 };
      const response = this.#coordinator.call('initProducerId', request, 5);
      if (response.errorCode === Errors.CONCURRENT_TRANSACTIONS) continue;
      this.#updateProducer(response);
      return response.errorCode;
    }
  }

  /** Sends AddPartitionsToTxn, as clients of transaction version 1 do. */
  addPartitions(topic: string, partitions: readonly number[]): number {
    const { resultsByTopicV3AndBelow } = this.#coordinator.call(
      'addPartitionsToTxn',
      {
        v3AndBelowTransactionalId: this.transactionalId,
        v3AndBelowProducerId: this.producerId,
        v3AndBelowProducerEpoch: this.producerEpoch,
        v3AndBelowTopics: [{ name: topic, partitions }],
      },
      3,
    );
    return resultsByTopicV3AndBelow[0]!.resultsByPartition[0]!.partitionErrorCode;
  }

  produce(leader: KafkaClient, topicId: TopicId, name: string, value: string, partition = 0, inFlight = 0): number {
    const sequence = (this.#sequences.get(partition) ?? 0) + inFlight;
    const request = this.#produceRequest(topicId, name, value, partition, sequence);
    const [response] = leader.call('produce', request, this.#versions[0]).responses;
    const { errorCode, errorMessage } = response!.partitionResponses[0]!;
    this.produceErrorMessage = errorMessage;
    if (errorCode === 0) this.#sequences.set(partition, sequence + 1);
    return errorCode;
  }

  /** Sends the first batches of partition 0, one for each value, without waiting for a response. */
  pipeline(leader: KafkaClient, topicId: TopicId, name: string, values: readonly string[]): void {
    for (const [sequence, value] of values.entries())
      leader.send('produce', this.#produceRequest(topicId, name, value, 0, sequence), this.#versions[0]);
  }

  #produceRequest(topicId: TopicId, name: string, value: string, partition: number, baseSequence: number) {
    const records = encodeBatch({
      records: [{ timestamp: 0 as never, value: Buffer.from(value) }],
      producerId: this.producerId as never,
      producerEpoch: this.producerEpoch,
      baseSequence,
      transactional: true,
    });
    const topicData = [{ topicId, name, partitionData: [{ index: partition, records }] }];
    return { transactionalId: this.transactionalId, acks: -1, timeoutMs: 5_000, topicData };
  }

  commitOffset(coordinator: KafkaClient, groupId: string, topicId: TopicId, name: string, offset: number): number {
    const partitions = [{ partitionIndex: 0, committedOffset: offset, committedMetadata: '' }];
    const { transactionalId, producerId, producerEpoch } = this;
    const request = { transactionalId, groupId, producerId, producerEpoch, topics: [{ name, topicId, partitions }] };
    const { topics } = coordinator.call('txnOffsetCommit', request, this.#versions[2]);
    return topics[0]!.partitions[0]!.errorCode;
  }

  end(committed: boolean): number {
    const { transactionalId, producerId, producerEpoch } = this;
    const request = { transactionalId, producerId, producerEpoch, committed };
    const response = this.#coordinator.call('endTxn', request, this.#versions[1]);
    if (response.errorCode === 0 && response.producerId !== -1) this.#updateProducer(response);
    return response.errorCode;
  }

  #updateProducer({
    producerId,
    producerEpoch,
  }: {
    readonly producerId: number;
    readonly producerEpoch: number;
  }): void {
    if (producerEpoch !== this.producerEpoch) this.#sequences.clear();
    this.producerId = producerId;
    this.producerEpoch = producerEpoch;
  }
}
