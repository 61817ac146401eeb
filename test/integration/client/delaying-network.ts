import type { Cluster } from '@moldau/client';
import { errorInfo, type MessageStream, type StreamHandler } from '@moldau/core';
import { decodeBatch } from '../../../packages/records/src/index.ts';
import { messages } from '../../../packages/rpc/src/index.ts';
import { clientOnNetwork } from '../../kit/load/client-network.ts';

const { ProduceRequest, ProduceResponse } = messages.client;

/** Selects a Produce request by the first characters of its records' values, such as `abc`. */
type Selector = (initials: string) => boolean;

/** A Produce stream that can stall. Like a TCP connection, it delivers what was sent even after the client gave up. */
export class DelayedStream {
  /** The initials of each request that is waiting. */
  readonly waiting: string[] = [];
  readonly #broker: MessageStream;
  readonly #queue: Uint8Array[] = [];
  readonly #errors = new Map<number, (names: string[]) => void>();
  #client: StreamHandler | undefined;

  constructor(broker: MessageStream) {
    this.#broker = broker;
  }

  /** The client's end of the stream. It stalls at the first request for which `stalls` returns true. */
  clientEnd(stalls: Selector): MessageStream {
    const close = () => (this.#queue.length === 0 ? this.#broker.cancel() : queueMicrotask(() => this.disconnect()));
    return {
      receive: (handler) => this.#receive(handler),
      send: (bytes) => {
        const { partitions } = ProduceRequest.decode(Buffer.from(bytes));
        const records = partitions.flatMap(({ records }) => decodeBatch(records));
        const initials = records.map(({ value }) => String(value)[0]).join('');
        if (this.#queue.length === 0 && !stalls(initials)) return this.#broker.send(bytes);
        this.#queue.push(Buffer.from(bytes));
        this.waiting.push(initials);
        return true;
      },
      end: close,
      cancel: close,
      pause: () => this.#broker.pause(),
      resume: () => this.#broker.resume(),
    };
  }

  /** Whether the client still waits for a stalled request. */
  get isAwaited(): boolean {
    return this.#client !== undefined && this.#queue.length > 0;
  }

  /** Breaks the connection on the client's side only. */
  disconnect(): void {
    this.#client?.closed({ kind: 'unavailable', message: 'the connection was reset' });
    this.#client = undefined;
  }

  /** Delivers the waiting requests, and resolves to the name of the broker's error code for each batch. */
  async deliver(): Promise<string[]> {
    this.waiting.length = 0;
    const responses = this.#queue.splice(0).map((bytes) => {
      const { correlation } = ProduceRequest.decode(Buffer.from(bytes));
      this.#broker.send(bytes);
      return new Promise<string[]>((resolve) => this.#errors.set(correlation, resolve));
    });
    return (await Promise.all(responses)).flat();
  }

  #receive(client: StreamHandler): void {
    this.#client = client;
    this.#broker.receive({
      message: (bytes, hold) => {
        const { correlation, partitions } = ProduceResponse.decode(bytes);
        this.#errors.get(correlation)?.(partitions.map(({ error }) => errorInfo(error).name));
        this.#client?.message(bytes, hold);
      },
      drained: () => this.#client?.drained?.(),
      closed: (end) => this.#client?.closed(end),
    });
  }
}

/** An SDK client whose Produce requests can be delayed on their way to the brokers. */
export class DelayingNetwork {
  readonly client: Cluster;
  readonly #rules: { readonly selects: Selector; readonly stalled: (stream: DelayedStream) => void }[] = [];
  readonly #stalled: DelayedStream[] = [];

  constructor(bootstrap: string) {
    this.client = clientOnNetwork(bootstrap, (network) => (address, method, traffic) => {
      // Otherwise a slow test would let the producer find a new leader, and send the stalled batch there.
      if (method.endsWith('/Metadata') && this.#stalled.some(({ isAwaited }) => isAwaited)) return unreachable();
      const broker = network.open(address, method, traffic);
      if (!method.endsWith('/Produce')) return broker;
      const stream = new DelayedStream(broker);
      return stream.clientEnd((initials) => {
        if (!this.#rules[0]?.selects(initials)) return false;
        this.#stalled.push(stream);
        this.#rules.shift()!.stalled(stream);
        return true;
      });
    });
  }

  /** Stalls the stream of the next selected request, and resolves to it. Several calls take effect in their order. */
  delay(selects: Selector = () => true): Promise<DelayedStream> {
    return new Promise((stalled) => this.#rules.push({ selects, stalled }));
  }
}

function unreachable(): MessageStream {
  const receive = ({ closed }: StreamHandler) =>
    void setImmediate(closed, { kind: 'unreachable', message: 'the test withholds the metadata' });
  return { receive, send: () => true, end() {}, cancel() {}, pause() {}, resume() {} };
}
