import {
  type ErrorCode,
  Errors,
  NO_LEADER,
  type NodeId,
  type ProducerId,
  type StreamAcceptor,
  type Transport,
  uuidToBytes,
} from '@moldau/core';
import { type ClusterImage, peerAddress } from '@moldau/metadata';
import { call, type messages, methods, serveStream, serveUnary } from '@moldau/rpc';
import { BatchedCallStream, type Result } from './batched-call-stream.ts';
import { MessageBatcher, type MessageBatcherPorts } from './message-batcher.ts';
import { TRANSACTIONS_TOPIC, type TransactionCoordinator } from './transaction-coordinator.ts';
import type { JoiningTopic, TransactionalProducer } from './transaction-verifier.ts';

type Request = messages.peer.JoinTransactionRequest;
type JoinStream = BatchedCallStream<{ readonly join: Request }, messages.peer.JoinManyRequest>;

export interface TransactionJoinsOptions extends MessageBatcherPorts {
  readonly nodeId: NodeId;
  readonly image: ClusterImage;
  readonly coordinator: Pick<TransactionCoordinator, 'submit' | 'shards'>;
  readonly transport: Transport;
}

const TIMEOUT_MS = 2_000;

/**
 * Sends a partition leader's requests to the transaction coordinator, on this or another broker. A "join" adds
 * partitions to a transaction or, in transaction version 1, only verifies that the producer has added them (KIP-890).
 */
export class TransactionJoins {
  readonly #options: TransactionJoinsOptions;
  /** The open streams by peer address. */
  readonly #streams = new Map<string, JoinStream>();

  constructor(options: TransactionJoinsOptions) {
    this.#options = options;
  }

  join(
    { version, ...producer }: TransactionalProducer,
    partitions: readonly JoiningTopic[],
    done: (error: ErrorCode) => void,
  ): void {
    const { nodeId, image, coordinator } = this.#options;
    const topics = partitions.map(({ topic, topicId, partitionIds }) => ({
      topic,
      topicId: uuidToBytes(topicId),
      partitions: [...partitionIds],
    }));
    const join = { ...producer, topics, verifyOnly: version === 1 };
    const partition = coordinator.shards.partitionOf(producer.transactionalId);
    const leader =
      partition === undefined ? NO_LEADER : image.topicNamed(TRANSACTIONS_TOPIC)!.partitions[partition]!.leader;
    if (leader === nodeId) return this.#joinLocally(join, done);
    const address = peerAddress(image.brokers.get(leader));
    if (address === undefined) return done(Errors.COORDINATOR_NOT_AVAILABLE);
    (this.#streams.get(address) ?? this.#open(address)).send({ join }, (result) => {
      if (typeof result === 'number') done(result);
      else if (result.kind === 'unimplemented') this.#joinWithUnaryCall(address, join, done);
      else done(Errors.COORDINATOR_NOT_AVAILABLE);
    });
  }

  /** The RPC methods that other brokers call on the peer port. */
  peerServices(): [path: string, acceptor: StreamAcceptor][] {
    const { Join, JoinMany } = methods.Participants;
    const acceptOne = serveUnary(Join, (join, _peer, reply) => this.#joinLocally(join, (error) => reply({ error })));
    const acceptMany = serveStream(JoinMany, (stream) => {
      const results = new MessageBatcher<Result>(this.#options, (results) => stream.send({ results }));
      return {
        message: ({ joins }) => {
          for (const { number, join } of joins)
            if (join !== undefined) this.#joinLocally(join, (error) => results.add({ number, error }));
        },
        ended: () => stream.end(),
        closed: () => results.drop(),
      };
    });
    return [
      [Join.path, acceptOne],
      [JoinMany.path, acceptMany],
    ];
  }

  close(): void {
    for (const stream of [...this.#streams.values()]) stream.close();
  }

  #open(address: string): JoinStream {
    const stream: JoinStream = new BatchedCallStream({
      ...this.#options,
      address,
      method: methods.Participants.JoinMany,
      timeoutMs: TIMEOUT_MS,
      request: (joins) => ({ joins }),
      ended: () => this.#streams.delete(address),
    });
    this.#streams.set(address, stream);
    return stream;
  }

  /** The fallback for older brokers, which do not implement JoinMany. */
  #joinWithUnaryCall(address: string, join: Request, done: (error: ErrorCode) => void): void {
    const { transport, clock, timers } = this.#options;
    call(
      transport,
      address,
      methods.Participants.Join,
      join,
      { timeoutMs: TIMEOUT_MS, clock, timers },
      (_error, response) => done((response?.error as ErrorCode | undefined) ?? Errors.COORDINATOR_NOT_AVAILABLE),
    );
  }

  #joinLocally({ topics, verifyOnly, producerId, ...rest }: Request, done: (error: ErrorCode) => void): void {
    const { coordinator, image } = this.#options;
    // Reject partitions that this broker does not know yet, because it would later take them for deleted and skip their
    // markers. Partition leaders of every release retry this error.
    if (!topics.every((topic) => isInImage(image, topic))) return done(Errors.COORDINATOR_NOT_AVAILABLE);
    const partitions = topics.map(({ topic, partitions: partitionIds }) => ({ topic, partitionIds }));
    const request = { ...rest, producerId: producerId as ProducerId, partitions };
    const onReply = (reply: { readonly errorCode: ErrorCode } | ErrorCode) =>
      done(typeof reply === 'number' ? reply : reply.errorCode);
    if (verifyOnly) coordinator.submit('verifyPartitions', request, onReply);
    else coordinator.submit('addPartitions', { ...request, version: 2 }, onReply);
  }
}

function isInImage(image: ClusterImage, { topic, topicId, partitions }: Request['topics'][number]): boolean {
  const known = image.topicNamed(topic);
  if (known === undefined || (topicId.length > 0 && !topicId.equals(uuidToBytes(known.id)))) return false;
  return partitions.every((partition) => known.partitions[partition] !== undefined);
}
