import { Errors, type Uuid, uuidFromBytes } from '@moldau/core';
import { KafkaClientError, type KafkaConnection } from '@moldau/kafka-client';
import { messages } from '@moldau/rpc';
import { partitionAck, throttleOf } from '@moldau/translation';
import type { Lease } from './connection-pool.ts';
import { distinctRounds } from './distinct-rounds.ts';
import type { LocalStream, StreamServer } from './local-stream.ts';
import type { TransportParts } from './transport-parts.ts';

type ProduceRequest = messages.client.ProduceRequest;
type ProduceResponse = messages.client.ProduceResponse;

interface Batch {
  readonly topicId: Uuid;
  /** Undefined if the topic was deleted. */
  readonly name: string | undefined;
  readonly index: number;
  readonly records: Buffer;
  ack: messages.client.PartitionAck;
}

const TOPIC_IDS_FROM = 13;
/** The broker needs a moment beyond a request's timeout to report that timeout. */
const TIMEOUT_MARGIN_MS = 5000;
/** With `acks=0`, the SDK waits when the socket has not taken this many requests. */
const UNWRITTEN_MAX = 5;
const failedAck = (error: number) =>
  messages.client.PartitionAck.create({ error, baseOffset: -1, leader: -1, leaderEpoch: -1 });
/** A missing result is an unknown outcome (KT2). */
const MISSING_ACK = failedAck(Errors.NETWORK_EXCEPTION);
const DELETED_ACK = failedAck(Errors.UNKNOWN_TOPIC_ID);

/** Serves `Data.Produce` on a connection of its own. It never sends a request twice (KT4). */
export class ProduceStream implements StreamServer<ProduceRequest> {
  readonly #parts: TransportParts;
  readonly #stream: LocalStream<ProduceResponse>;
  readonly #lease: Lease;
  #pending = 0;
  #hasEnded = false;
  /** Whether it has sent a request with `acks=0`. */
  #hasUnconfirmed = false;

  constructor(parts: TransportParts, address: string, stream: LocalStream<ProduceResponse>) {
    this.#parts = parts;
    this.#stream = stream;
    this.#lease = parts.pool.lease(address, 'exclusive');
    this.#lease.connection.then(({ closed }) => closed).then(stream.fail, stream.fail);
  }

  message(request: ProduceRequest): boolean {
    this.#pending++;
    this.#hasUnconfirmed ||= request.acks === 0;
    this.#lease.connection
      .then((connection) => this.#produce(connection, request))
      .then((response) => {
        this.#pending--;
        if (request.acks !== 0) this.#stream.send(response);
        else if (this.#pending === UNWRITTEN_MAX - 1) this.#stream.drained();
        this.#endWhenDone();
      }, this.#stream.fail);
    return request.acks !== 0 || this.#pending < UNWRITTEN_MAX;
  }

  ended(): void {
    this.#hasEnded = true;
    this.#endWhenDone();
  }

  closed(): void {
    this.#lease.discard();
  }

  #endWhenDone(): void {
    if (!this.#hasEnded || this.#pending > 0) return;
    const end = () => this.#stream.close({ kind: 'ok' });
    if (!this.#hasUnconfirmed) return end();
    // The response to a later request shows that the broker has read all earlier ones.
    this.#lease.connection.then((opened) => opened.request('metadata', { topics: [] })).then(end, this.#stream.fail);
  }

  async #produce(connection: KafkaConnection, request: ProduceRequest): Promise<ProduceResponse> {
    if (!this.#stream.isOpen) throw new KafkaClientError('closed', 'the stream is closed');
    const hasIds = (connection.versionOf('produce') ?? 0) >= TOPIC_IDS_FROM;
    const batches = request.partitions.map(({ topicId: bytes, partition: index, records }): Batch => {
      const topicId = uuidFromBytes(bytes);
      const name = hasIds ? '' : this.#parts.topics.nameOf(topicId);
      return { topicId, name, index, records, ack: name === undefined ? DELETED_ACK : MISSING_ACK };
    });
    const sendable = batches.filter(({ name }) => name !== undefined);
    // Without a response, only the end of the stream makes the producer refresh its metadata.
    if (request.acks === 0 && sendable.length < batches.length)
      throw new KafkaClientError('disconnected', 'a topic was deleted');
    // Kafka would drop all but one batch of a partition, and acknowledge that one (KT1).
    const rounds = distinctRounds(sendable, ({ topicId, index }) => `${topicId}${index}`);
    const throttles = await Promise.all(rounds.map((round) => this.#send(connection, request, round, hasIds)));
    return {
      correlation: request.correlation,
      partitions: batches.map(({ ack }) => ack),
      throttle: throttleOf(throttles.at(-1)),
      newestBroker: undefined,
    };
  }

  /** Sends one Produce request, and stores each batch's result. Returns the throttle time. */
  async #send(
    connection: KafkaConnection,
    { acks, timeoutMs, transactionalId, client }: ProduceRequest,
    batches: readonly Batch[],
    hasIds: boolean,
  ): Promise<number> {
    const topics = Map.groupBy(batches, ({ topicId, name }) => (hasIds ? topicId : name));
    const topicData = Array.from(topics.values(), (partitionData) => {
      const { name, topicId } = partitionData[0]!;
      return { name: name!, topicId, partitionData };
    });
    const request = { transactionalId: transactionalId || null, acks, timeoutMs, topicData };
    const options = {
      timeoutMs: timeoutMs + TIMEOUT_MARGIN_MS,
      clientId: client?.id,
      hasNoResponse: acks === 0,
      sharesRecords: true,
    };
    const response = await connection.request('produce', request, options);
    if (acks === 0) return 0;
    // Kafka lists the results in any order (KT2).
    for (const { topicId, name, partitionResponses } of response.responses) {
      const results = new Map(partitionResponses.map((result) => [result.index, result]));
      for (const batch of topics.get(hasIds ? topicId : name) ?? []) {
        const result = results.get(batch.index);
        if (result !== undefined) batch.ack = partitionAck(result);
      }
    }
    return response.throttleTimeMs;
  }
}
