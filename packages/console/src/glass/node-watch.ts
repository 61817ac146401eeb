import { type Ports, type TopicId, uuidToBytes } from '@moldau/core';
import { type messages, methods, openStream, type TypedStream } from '@moldau/rpc';
import type { NodeFrame } from '../shapes/glass.ts';

export const FRAME_MS = 100;
/** Four signs of life. */
const SILENT_MS = 1000;
const AGAIN_MS = { gone: 250, older: 5000 } as const;

export interface Observations {
  readonly address: string;
  readonly partitions: readonly { readonly topicId: TopicId; readonly partition: number }[];
}

/** `Broker.Watch` at one node. Who asks for its state keeps it going: it has no timer. */
export class NodeWatch {
  /** The last answer, also of a stream that has ended. */
  told: messages.peer.WatchResponse | undefined;
  readonly #ports: Pick<Ports, 'clock' | 'transport'>;
  #stream: TypedStream<messages.peer.WatchRequest> | undefined;
  #watched = '';
  #state: Exclude<NodeFrame['state'], 'silent'> = 'awaited';
  #since = 0;

  constructor(ports: Pick<Ports, 'clock' | 'transport'>) {
    this.#ports = ports;
  }

  state(watched: Observations): NodeFrame['state'] {
    const state = this.#state;
    const isLost = state === 'gone' || state === 'older';
    const quietMs = this.#ports.clock.now() - this.#since;
    if (JSON.stringify(watched) !== this.#watched) this.#open(watched);
    else if (isLost && this.#stream === undefined && quietMs >= AGAIN_MS[state]) this.#open(watched);
    else if (!isLost && quietMs > SILENT_MS) return 'silent';
    return state;
  }

  close(): void {
    const stream = this.#stream;
    this.#stream = undefined;
    stream?.cancel();
  }

  #open(watched: Observations): void {
    const { clock, transport } = this.#ports;
    this.close();
    this.#watched = JSON.stringify(watched);
    this.#since = clock.now();
    const become = (state: 'heard' | 'gone' | 'older', told = this.told) => {
      if (this.#stream !== stream) return;
      [this.#state, this.#since, this.told] = [state, clock.now(), told];
      if (state !== 'heard') this.#stream = undefined;
    };
    const stream: TypedStream<messages.peer.WatchRequest> = openStream(
      transport,
      watched.address,
      methods.Broker.Watch,
      'control',
      {
        message: (told) => become('heard', told),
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
