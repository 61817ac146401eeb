import { type Ports, type TopicId, uuidToBytes } from '@moldau/core';
import { type messages, methods, openStream, type TypedStream } from '@moldau/rpc';
import type { NodeFrame } from '../shapes/glass.ts';

export const FRAME_MS = 100;
/** A node counts as silent after this long without a message, which is four missed heartbeats of `Broker.Watch`. */
const SILENT_MS = 1000;
const RETRY_MS = { gone: 250, older: 5000 } as const;

export interface WatchTarget {
  readonly address: string;
  readonly partitions: readonly { readonly topicId: TopicId; readonly partition: number }[];
}

/** A `Broker.Watch` stream to one node. It has no timer: calls to `state` open and reopen the stream. */
export class NodeWatch {
  /** The latest response. It is kept after the stream ends. */
  report: messages.peer.WatchResponse | undefined;
  readonly #ports: Pick<Ports, 'clock' | 'transport'>;
  #stream: TypedStream<messages.peer.WatchRequest> | undefined;
  #watched = '';
  #state: Exclude<NodeFrame['state'], 'silent'> = 'awaited';
  #since = 0;

  constructor(ports: Pick<Ports, 'clock' | 'transport'>) {
    this.#ports = ports;
  }

  state(watched: WatchTarget): NodeFrame['state'] {
    const state = this.#state;
    const isLost = state === 'gone' || state === 'older';
    const quietMs = this.#ports.clock.now() - this.#since;
    if (JSON.stringify(watched) !== this.#watched) this.#open(watched);
    else if (isLost && this.#stream === undefined && quietMs >= RETRY_MS[state]) this.#open(watched);
    else if (!isLost && quietMs > SILENT_MS) return 'silent';
    return state;
  }

  close(): void {
    const stream = this.#stream;
    this.#stream = undefined;
    stream?.cancel();
  }

  #open(watched: WatchTarget): void {
    const { clock, transport } = this.#ports;
    this.close();
    this.#watched = JSON.stringify(watched);
    this.#since = clock.now();
    const become = (state: 'heard' | 'gone' | 'older', report = this.report) => {
      if (this.#stream !== stream) return;
      [this.#state, this.#since, this.report] = [state, clock.now(), report];
      if (state !== 'heard') this.#stream = undefined;
    };
    const stream: TypedStream<messages.peer.WatchRequest> = openStream(
      transport,
      watched.address,
      methods.Broker.Watch,
      'control',
      {
        message: (report) => become('heard', report),
        closed: ({ kind }) => become(kind === 'unimplemented' ? 'older' : 'gone'),
      },
    );
    this.#stream = stream;
    const partitions = watched.partitions.map(({ topicId, partition }) => ({
      topicId: uuidToBytes(topicId),
      partition,
    }));
    stream.send({ partitions, pauseMs: FRAME_MS });
  }
}
