import {
  type ErrorCode,
  type LeaderEpoch,
  type NodeId,
  type ProducerId,
  type StreamAcceptor,
  uuidFromBytes,
} from '@moldau/core';
import { type messages, methods, serveStream, type TypedHandler, type TypedStream } from '@moldau/rpc';
import type { Result } from './batched-call-stream.ts';
import type { MarkerWriter } from './marker-writer.ts';
import { MessageBatcher, type MessageBatcherPorts } from './message-batcher.ts';

type Request = messages.peer.WriteMarkersRequest;
type Response = messages.peer.WriteMarkersResponse;

interface Sender {
  readonly brokerEpoch: number;
  readonly stream: number;
  readonly session: MarkerSession;
}

/** Receives transaction markers from coordinators on other brokers. Only each broker's newest stream is accepted. */
export class MarkerReceiver {
  readonly #senders = new Map<NodeId, Sender>();
  /** Serves `/moldau.peer.v1.Participants/WriteMarkers` on the peer port. */
  readonly accept: StreamAcceptor;

  constructor(writer: Pick<MarkerWriter, 'write'>, ports: MessageBatcherPorts) {
    this.accept = serveStream(
      methods.Participants.WriteMarkers,
      (stream) => new MarkerSession(stream, writer, ports, (session, request) => this.#isNewest(session, request)),
    );
  }

  #isNewest(session: MarkerSession, { brokerId, brokerEpoch, stream }: Request): boolean {
    const known = this.#senders.get(brokerId as NodeId);
    const isOlder =
      known !== undefined &&
      (brokerEpoch < known.brokerEpoch || (brokerEpoch === known.brokerEpoch && stream < known.stream));
    if (isOlder) return false;
    known?.session.fence();
    this.#senders.set(brokerId as NodeId, { brokerEpoch, stream, session });
    return true;
  }
}

class MarkerSession implements TypedHandler<Request> {
  /** Undefined once closed. The last session of a removed broker stays, and must not retain its connection. */
  #stream: TypedStream<Response> | undefined;
  readonly #writer: Pick<MarkerWriter, 'write'>;
  readonly #isNewest: (session: MarkerSession, first: Request) => boolean;
  readonly #results: MessageBatcher<Result>;
  #state: 'new' | 'heard' | 'over' = 'new';

  constructor(
    stream: TypedStream<Response>,
    writer: Pick<MarkerWriter, 'write'>,
    ports: MessageBatcherPorts,
    isNewest: (session: MarkerSession, first: Request) => boolean,
  ) {
    this.#stream = stream;
    this.#writer = writer;
    this.#isNewest = isNewest;
    this.#results = new MessageBatcher(ports, (results) => {
      if (this.#state === 'heard') this.#stream?.send({ results });
    });
  }

  message(request: Request): void {
    if (this.#state === 'new') {
      if (!this.#isNewest(this, request)) return this.fence();
      this.#state = 'heard';
    }
    if (this.#state === 'over') return;
    for (const { number, topicId, leaderEpoch, producerId, ...marker } of request.markers)
      this.#writer.write(
        {
          ...marker,
          topicId: uuidFromBytes(topicId),
          leaderEpoch: leaderEpoch as LeaderEpoch,
          producerId: producerId as ProducerId,
        },
        (error: ErrorCode) => this.#results.add({ number, error }),
      );
  }

  fence(): void {
    if (this.#state === 'over') return;
    this.#state = 'over';
    this.#stream?.cancel('a newer marker stream from the same broker has replaced this one');
  }

  ended(): void {
    this.#stream?.end();
  }

  closed(): void {
    this.#state = 'over';
    this.#stream = undefined;
  }
}
