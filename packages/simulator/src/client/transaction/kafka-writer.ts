import { type ErrorCode, Errors, errorInfo, type ProducerId, sleep } from '@moldau/core';
import type { ApiName, RequestInputOf, ResponseOf } from '@moldau/kafka-protocol';
import { encodeBatch } from '@moldau/records';
import type { ClusterClient, SimulatedTopic } from '../cluster-client.ts';
import { CoordinatorLink } from '../group/coordinator-link.ts';
import { KafkaConnection } from '../kafka-connection.ts';
import { ApplicationAbort } from './application-abort.ts';
import type { Outcome, Parts, Result, TransactionalWriter, WriterOptions } from './transactional-writer.ts';

/** The last API versions before each transaction got its own producer epoch (KIP-890). */
const VERSIONS = {
  initProducerId: 4,
  addPartitionsToTxn: 3,
  addOffsetsToTxn: 3,
  txnOffsetCommit: 3,
  endTxn: 3,
  produce: 11,
} as const;
const RETRY_MS = 50;
const PRODUCE_MS = 3000;

/** These errors mean that another producer has the transactional id, or that the coordinator has fenced this one. */
const fencing: readonly ErrorCode[] = [
  Errors.PRODUCER_FENCED,
  Errors.INVALID_PRODUCER_EPOCH,
  Errors.INVALID_PRODUCER_ID_MAPPING,
];

class RequestRejected extends Error {
  readonly code: ErrorCode;

  constructor(what: string, code: ErrorCode) {
    super(`${what}: ${errorInfo(code).name}`);
    this.code = code;
  }
}

/**
 * Writes transactions like clients before Kafka 4, which send AddPartitionsToTxn themselves. Consecutive transactions
 * share a producer epoch, so a late request could affect the next one. This writer therefore bumps the epoch before a
 * transaction if an earlier request may still be in flight.
 */
export class KafkaWriter implements TransactionalWriter {
  readonly #client: ClusterClient;
  readonly #topic: SimulatedTopic;
  readonly #options: WriterOptions;
  readonly #coordinator: CoordinatorLink;
  readonly #groupCoordinator: CoordinatorLink;
  readonly #leaders = new Map<number, KafkaConnection>();
  #producerId = -1;
  #producerEpoch = -1;
  /** The next sequence number of each partition. */
  #sequences: number[] = [];
  /** The partitions that were added to the open transaction, and `offsets` once AddOffsetsToTxn was sent. */
  readonly #added = new Set<number | 'offsets'>();
  #isInDoubt = true;
  isFenced = false;
  lastError: string | undefined;

  constructor(client: ClusterClient, topic: SimulatedTopic, options: WriterOptions) {
    const { brokers, transactionalId, group } = options;
    this.#client = client;
    this.#topic = topic;
    this.#options = options;
    this.#coordinator = new CoordinatorLink(client.ports, { brokers, transactionalId });
    this.#groupCoordinator = new CoordinatorLink(client.ports, { brokers, group });
  }

  async transact(work: (parts: Parts) => Promise<void>): Promise<Outcome> {
    try {
      if (this.#isInDoubt) await this.#initProducerId();
      await work({
        send: async (results) => {
          const byPartition = Map.groupBy(results, ({ partition }) => partition);
          await this.#addPartitions([...byPartition.keys()]);
          await Promise.all(Array.from(byPartition, ([partition, some]) => this.#send(partition, some)));
        },
        commitOffset: (offset) => this.#commitOffset(offset),
      });
      return await this.#end(true);
    } catch (error) {
      if (!(error instanceof RequestRejected || error instanceof ApplicationAbort)) throw error;
      this.lastError = error.message;
      if (!this.isFenced && this.#added.size > 0) await this.#end(false);
      return 'aborted';
    }
  }

  /** Gets a producer id on the first call, and bumps its epoch on later calls. */
  async #initProducerId(): Promise<void> {
    const { transactionalId, timeoutMs: transactionTimeoutMs } = this.#options;
    const request = { transactionalId, transactionTimeoutMs, producerId: this.#producerId };
    const { producerId, producerEpoch } = await this.#sendUntilDone('initProducerId', {
      ...request,
      producerEpoch: this.#producerEpoch,
    });
    this.#producerId = producerId;
    this.#producerEpoch = producerEpoch;
    this.#sequences = [];
    this.#isInDoubt = false;
  }

  async #addPartitions(all: readonly number[]): Promise<void> {
    const partitions = all.filter((partition) => !this.#added.has(partition));
    if (partitions.length === 0) return;
    for (const partition of partitions) this.#added.add(partition);
    await this.#sendUntilDone('addPartitionsToTxn', {
      v3AndBelowTransactionalId: this.#options.transactionalId,
      v3AndBelowProducerId: this.#producerId,
      v3AndBelowProducerEpoch: this.#producerEpoch,
      v3AndBelowTopics: [{ name: this.#topic.name, partitions }],
    });
  }

  /**
   * Sends a batch for each result, all of them in flight together. Like librdkafka, it takes the success of a batch as proof
   * that the earlier ones are in the log.
   */
  async #send(partition: number, results: readonly Result[]): Promise<void> {
    let pending = results.map((result) => this.#nextBatch(result));
    const deadline = this.#client.ports.clock.now() + PRODUCE_MS;
    for (;;) {
      const codes = await this.#produce(partition, pending);
      const written = codes.lastIndexOf(Errors.NONE) + 1;
      pending = pending.slice(written);
      if (pending.length === 0) return;
      const code = codes[written];
      const isOver = this.#client.ports.clock.now() >= deadline;
      if (isOver || (code !== undefined && !errorInfo(code).retriable)) {
        this.#isInDoubt = true;
        throw new RequestRejected('produce', code ?? Errors.REQUEST_TIMED_OUT);
      }
      this.#leaders.get(partition)?.close();
      await sleep(this.#client.ports, RETRY_MS);
    }
  }

  #nextBatch({ partition, value }: Result): Buffer {
    const baseSequence = this.#sequences[partition] ?? 0;
    this.#sequences[partition] = baseSequence + 1;
    return encodeBatch({
      records: [{ timestamp: this.#client.ports.clock.wall(), value }],
      producerId: this.#producerId as ProducerId,
      producerEpoch: this.#producerEpoch,
      baseSequence,
      transactional: true,
    });
  }

  /** Resolves to the error code of each batch, or to undefined for a batch without a response. */
  async #produce(partition: number, batches: readonly Buffer[]): Promise<(ErrorCode | undefined)[]> {
    const known = this.#leaders.get(partition);
    const leader = known?.isOpen ? known : await this.#findLeader(partition);
    const responses = batches.map((records) => {
      const topicData = [{ name: this.#topic.name, partitionData: [{ index: partition, records }] }];
      const request = { transactionalId: this.#options.transactionalId, acks: -1, timeoutMs: PRODUCE_MS, topicData };
      return leader.request('produce', request, VERSIONS.produce);
    });
    return (await Promise.all(responses)).map((response) => response && errorIn(response));
  }

  #findLeader(partition: number): Promise<KafkaConnection> {
    return new Promise((resolve) =>
      this.#client.findLeader(this.#topic, partition, (address) => {
        const leader = new KafkaConnection(this.#client.ports, address);
        this.#leaders.set(partition, leader);
        resolve(leader);
      }),
    );
  }

  async #commitOffset(committedOffset: number): Promise<void> {
    const { transactionalId, group: groupId } = this.#options;
    const producer = { transactionalId, producerId: this.#producerId, producerEpoch: this.#producerEpoch };
    this.#added.add('offsets');
    await this.#sendUntilDone('addOffsetsToTxn', { ...producer, groupId });
    const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: null }];
    const request = { ...producer, groupId, topics: [{ name: this.#topic.name, partitions }] };
    await this.#sendUntilDone('txnOffsetCommit', request, this.#groupCoordinator);
  }

  /** Sends EndTxn until it succeeds or is rejected. A failed commit is never followed by an abort. */
  async #end(committed: boolean): Promise<Outcome> {
    const { transactionalId } = this.#options;
    const request = { transactionalId, producerId: this.#producerId, producerEpoch: this.#producerEpoch, committed };
    const wasInDoubt = this.#isInDoubt;
    this.#isInDoubt = false;
    try {
      await this.#sendUntilDone('endTxn', request);
      return committed ? 'committed' : 'aborted';
    } catch (error) {
      if (!(error instanceof RequestRejected)) throw error;
      this.lastError = error.message;
      // An earlier attempt may have succeeded before the producer was fenced.
      return committed && this.#isInDoubt ? 'unknown' : 'aborted';
    } finally {
      this.#added.clear();
      this.#isInDoubt ||= wasInDoubt;
    }
  }

  /**
   * Retries until the request succeeds or fails with a non-retriable error. Earlier attempts may still arrive later.
   */
  async #sendUntilDone<Name extends keyof typeof VERSIONS & ApiName>(
    name: Name,
    request: RequestInputOf<Name>,
    coordinator = this.#coordinator,
  ): Promise<ResponseOf<Name>> {
    for (;;) {
      const response = await coordinator.send(name, request, VERSIONS[name]);
      const code = response === undefined ? undefined : errorIn(response);
      if (code === Errors.NONE) return response!;
      if (code !== undefined) coordinator.handleErrorCode(code);
      if (code !== undefined && !errorInfo(code).retriable) {
        if (fencing.includes(code)) this.isFenced = true;
        throw new RequestRejected(name, code);
      }
      if (code !== Errors.CONCURRENT_TRANSACTIONS) this.#isInDoubt = true;
      await sleep(this.#client.ports, RETRY_MS);
    }
  }
}

/** Returns the first error code at any depth of the response. */
function errorIn(response: object): ErrorCode {
  for (const [name, value] of Object.entries(response)) {
    if (/errorCode$/i.test(name) && value !== Errors.NONE) return value as ErrorCode;
    if (!Array.isArray(value)) continue;
    const found = value.map(errorIn).find((code) => code !== Errors.NONE);
    if (found !== undefined) return found;
  }
  return Errors.NONE;
}
