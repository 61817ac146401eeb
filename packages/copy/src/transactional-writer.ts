import { byTopic, Errors, type ProducerId, partitionName, type TopicPartition } from '@moldau/core';
import { brokerError, byLeader, type KafkaClient, KafkaClientError } from '@moldau/kafka-client';
import type { ResponseOf } from '@moldau/kafka-protocol';
import { recordCountOf, stampTransactional } from '@moldau/records';
import { SessionLost } from './copy-error.ts';
import { TRANSACTION_TIMEOUT_MS } from './transaction-size.ts';

export interface OutgoingBatch extends TopicPartition {
  readonly bytes: Buffer;
}

/** The target will never accept this batch. The transaction cannot continue, because later batches may be missing. */
export class BatchRejected extends Error {
  readonly batch: OutgoingBatch;

  constructor(batch: OutgoingBatch, cause: KafkaClientError) {
    super(cause.message);
    this.batch = batch;
  }
}

/** The unacknowledged batches of one partition, in order. */
interface Queue extends TopicPartition {
  readonly batches: OutgoingBatch[];
}

const RETRY_MS = 20_000;
const PRODUCE_TIMEOUT_MS = 20_000;
/** A broker recognizes a retry of a producer's last five batches. */
const BATCHES_IN_FLIGHT = 5;
const BYTES_IN_FLIGHT = 32 * 1024 * 1024;
/** The last versions in which the client adds partitions itself. Every broker from Kafka 0.11 on supports that. */
const newest = { initProducerId: 4, addPartitionsToTxn: 3, produce: 11, endTxn: 4 };

const batchErrors: ReadonlySet<number> = new Set([
  Errors.MESSAGE_TOO_LARGE,
  Errors.RECORD_LIST_TOO_LARGE,
  Errors.INVALID_RECORD,
  Errors.INVALID_TIMESTAMP,
  Errors.UNSUPPORTED_COMPRESSION_TYPE,
  Errors.UNSUPPORTED_FOR_MESSAGE_FORMAT,
  Errors.POLICY_VIOLATION,
  Errors.TOPIC_AUTHORIZATION_FAILED,
]);

/** One epoch of a transactional producer. After any error it must be replaced. */
export class TransactionalWriter {
  readonly producerId: ProducerId;
  readonly #client: KafkaClient;
  readonly #id: string;
  readonly #epoch: number;
  readonly #sequences = new Map<string, number>();
  /** The partitions of the open transaction. */
  readonly #added = new Set<string>();

  private constructor(client: KafkaClient, id: string, producerId: number, epoch: number) {
    this.#client = client;
    this.#id = id;
    this.producerId = producerId as ProducerId;
    this.#epoch = epoch;
  }

  /** Fences every earlier producer with this transactional id, and aborts its open transaction. */
  static async open(client: KafkaClient, id: string): Promise<TransactionalWriter> {
    const request = { transactionalId: id, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS };
    const { producerId, producerEpoch } = await client.retrying(RETRY_MS, () =>
      client.toCoordinator('transaction', id, 'initProducerId', request, errorCodeOf, {
        maxVersion: newest.initProducerId,
      }),
    );
    return new TransactionalWriter(client, id, producerId, producerEpoch);
  }

  /** Writes the batches in the open transaction, or in a new one. Returns the base offset of each. */
  async send(batches: readonly OutgoingBatch[]): Promise<Map<OutgoingBatch, number>> {
    const queues = [...Map.groupBy(batches, partitionName).values()].map(
      (list): Queue => ({ topic: list[0]!.topic, partition: list[0]!.partition, batches: list }),
    );
    await this.#addPartitions(queues.filter((queue) => !this.#added.has(partitionName(queue))));
    for (const batch of batches) {
      const sequence = this.#sequences.get(partitionName(batch)) ?? 0;
      stampTransactional(batch.bytes, this.producerId, this.#epoch, sequence);
      this.#sequences.set(partitionName(batch), (sequence + recordCountOf(batch.bytes)) % 2 ** 31);
    }
    const offsets = new Map<OutgoingBatch, number>();
    let attempts = 0;
    await this.#client.retrying(RETRY_MS, async () => {
      const left = queues.filter((queue) => queue.batches.length > 0);
      if (attempts++ > 0) await this.#client.metadata(byTopic(left).map(([topic]) => topic));
      const sends = [...byLeader(this.#client, left)].map(([address, led]) => this.#drain(address, led, offsets));
      throwWorst((await Promise.allSettled(sends)).flatMap((sent) => (sent.status === 'rejected' ? sent.reason : [])));
    });
    return offsets;
  }

  async commit(): Promise<void> {
    await this.#client.retrying(RETRY_MS, () =>
      this.#end(true).catch((error) => {
        // A request without a response could still arrive later, and would then commit half of the next transaction.
        const mayArrive = error instanceof KafkaClientError && error.retriable && error.kind !== 'broker';
        throw mayArrive ? new SessionLost(error.message) : error;
      }),
    );
    this.#added.clear();
  }

  /** Tries once to abort the open transaction, so that readers need not wait for its timeout. */
  async abort(): Promise<void> {
    if (this.#added.size > 0) await this.#end(false).catch(() => {});
    this.#added.clear();
  }

  async #end(committed: boolean): Promise<void> {
    const request = { transactionalId: this.#id, producerId: this.producerId, producerEpoch: this.#epoch, committed };
    await this.#client.toCoordinator('transaction', this.#id, 'endTxn', request, errorCodeOf, {
      maxVersion: newest.endTxn,
    });
  }

  async #addPartitions(queues: readonly Queue[]): Promise<void> {
    if (queues.length === 0) return;
    const request = {
      v3AndBelowTransactionalId: this.#id,
      v3AndBelowProducerId: this.producerId,
      v3AndBelowProducerEpoch: this.#epoch,
      v3AndBelowTopics: byTopic(queues).map(([name, own]) => ({ name, partitions: own.map((q) => q.partition) })),
    };
    const firstError = ({ resultsByTopicV3AndBelow }: ResponseOf<'addPartitionsToTxn'>): number => {
      for (const { name, resultsByPartition } of resultsByTopicV3AndBelow)
        for (const { partitionIndex, partitionErrorCode: code } of resultsByPartition) {
          if (code === Errors.NONE || code === Errors.OPERATION_NOT_ATTEMPTED) continue;
          const queue = queues.find(({ topic, partition }) => topic === name && partition === partitionIndex);
          if (queue !== undefined && batchErrors.has(code)) throw produceError(queue.batches[0]!, code, null);
          return code;
        }
      return Errors.NONE;
    };
    await this.#client.retrying(RETRY_MS, () =>
      this.#client.toCoordinator('transaction', this.#id, 'addPartitionsToTxn', request, firstError, {
        maxVersion: newest.addPartitionsToTxn,
      }),
    );
    for (const queue of queues) this.#added.add(partitionName(queue));
  }

  /** Sends the batches of one leader, several requests at a time. A batch leaves its queue when it is acknowledged. */
  async #drain(address: string | undefined, queues: readonly Queue[], offsets: Map<OutgoingBatch, number>) {
    if (address === undefined) throw produceError(queues[0]!.batches[0]!, Errors.LEADER_NOT_AVAILABLE, null);
    const connection = await this.#client.shared(address);
    for (let requests = nextRequests(queues); requests.length > 0; requests = nextRequests(queues)) {
      const responses = await Promise.all(
        requests.map((batches) =>
          connection.request('produce', this.#produceRequest(batches), { maxVersion: newest.produce }),
        ),
      );
      const errors = new Map<string, Error>();
      for (const [index, batches] of requests.entries()) {
        const results = resultsOf(responses[index]!);
        // After a partition's first error, its later batches are out of sequence.
        for (const batch of batches.filter((sent) => !errors.has(partitionName(sent)))) {
          const result = results.get(partitionName(batch));
          const code = result?.errorCode ?? Errors.UNKNOWN_SERVER_ERROR;
          if (code === Errors.NONE) offsets.set(batch, result!.baseOffset);
          else errors.set(partitionName(batch), produceError(batch, code, result?.errorMessage ?? null));
        }
      }
      for (const { batches } of queues) while (batches.length > 0 && offsets.has(batches[0]!)) batches.shift();
      throwWorst([...errors.values()]);
    }
  }

  #produceRequest(batches: readonly OutgoingBatch[]) {
    const topicData = byTopic(batches).map(([name, own]) => ({
      name,
      partitionData: own.map(({ partition, bytes }) => ({ index: partition, records: bytes })),
    }));
    return { transactionalId: this.#id, acks: -1, timeoutMs: PRODUCE_TIMEOUT_MS, topicData };
  }
}

/** Spreads the oldest batches of the queues over requests. A request takes one batch per partition. */
function nextRequests(queues: readonly Queue[]): OutgoingBatch[][] {
  const requests: OutgoingBatch[][] = [];
  let bytes = 0;
  for (const { batches } of queues)
    for (const [index, batch] of batches.slice(0, BATCHES_IN_FLIGHT).entries()) {
      if (bytes >= BYTES_IN_FLIGHT) return requests;
      bytes += batch.bytes.length;
      requests[index] ??= [];
      requests[index].push(batch);
    }
  return requests;
}

function resultsOf({ responses }: ResponseOf<'produce'>) {
  return new Map(
    responses.flatMap(({ name, partitionResponses }) =>
      partitionResponses.map((result) => [partitionName({ topic: name, partition: result.index }), result] as const),
    ),
  );
}

function produceError(batch: OutgoingBatch, code: number, detail: string | null): Error {
  const error = brokerError(code, `cannot write to ${partitionName(batch)} on the target`, detail);
  return batchErrors.has(code) ? new BatchRejected(batch, error) : error;
}

/** Throws an error that a retry cannot fix if there is one, and otherwise the first. */
function throwWorst(errors: readonly unknown[]): void {
  if (errors.length > 0) throw errors.find((error) => !(error as KafkaClientError).retriable) ?? errors[0];
}

function errorCodeOf({ errorCode }: { readonly errorCode: number }): number {
  return errorCode;
}
