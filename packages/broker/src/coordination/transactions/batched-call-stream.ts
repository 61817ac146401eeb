import { type ErrorCode, type Instant, instantAfter, type StreamEnd, type Timer, type Transport } from '@moldau/core';
import { type Method, openStream, type Sendable, type TypedHandler, type TypedStream } from '@moldau/rpc';
import { MessageBatcher, type MessageBatcherPorts } from './message-batcher.ts';

/** The number matches a result to its call within one stream. */
interface Numbered {
  readonly number: number;
}

export interface Result extends Numbered {
  readonly error: number;
}

interface Results {
  readonly results: readonly Result[];
}

/** Receives the peer's error code, or a `StreamEnd` if the stream closed and the outcome is unknown. */
export type CallDone = (result: ErrorCode | StreamEnd) => void;

export interface BatchedCallStreamOptions<Call, Request> extends MessageBatcherPorts {
  readonly transport: Transport;
  readonly address: string;
  readonly method: Method<Request, Results>;
  /** The stream is closed when a call has waited this long. By default, calls wait as long as the connection lives. */
  readonly timeoutMs?: number;
  request(calls: (Call & Numbered)[]): Sendable<Request>;
  /** Called when the stream closes, before the pending calls fail. */
  ended(): void;
}

/**
 * Sends batched calls to one broker over one stream. Each call gets an error code, in any order. The stream does not
 * reconnect: its owner opens a new one.
 */
export class BatchedCallStream<Call, Request> implements TypedHandler<Results> {
  readonly #options: BatchedCallStreamOptions<Call, Request>;
  readonly #stream: TypedStream<Request>;
  readonly #unsent: MessageBatcher<Call & Numbered>;
  /** The pending calls by number, oldest first. */
  readonly #waiting = new Map<number, { readonly since: Instant; readonly done: CallDone }>();
  #timeoutTimer: Timer | undefined;
  #number = 0;

  constructor(options: BatchedCallStreamOptions<Call, Request>) {
    this.#options = options;
    this.#stream = openStream(options.transport, options.address, options.method, 'control', this);
    this.#unsent = new MessageBatcher(options, (calls) => this.#stream.send(options.request(calls)));
  }

  send(call: Call, done: CallDone): void {
    const number = ++this.#number;
    this.#waiting.set(number, { since: this.#options.clock.now(), done });
    this.#unsent.add({ ...call, number });
    if (this.#timeoutTimer === undefined) this.#checkTimeout();
  }

  message({ results }: Results): void {
    for (const { number, error } of results) {
      const waiting = this.#waiting.get(number);
      this.#waiting.delete(number);
      waiting?.done(error as ErrorCode);
    }
  }

  closed(end: StreamEnd): void {
    this.#unsent.drop();
    this.#timeoutTimer?.cancel();
    this.#options.ended();
    const waiting = [...this.#waiting.values()];
    this.#waiting.clear();
    for (const { done } of waiting) done(end);
  }

  close(): void {
    this.#unsent.drop();
    this.#stream.cancel();
  }

  /** Uses a single timer, for the oldest pending call. */
  #checkTimeout(): void {
    const { clock, timers, timeoutMs } = this.#options;
    const [oldest] = this.#waiting.values();
    this.#timeoutTimer = undefined;
    if (oldest === undefined || timeoutMs === undefined) return;
    const until = instantAfter(oldest.since, timeoutMs);
    if (until <= clock.now()) this.close();
    else this.#timeoutTimer = timers.at(until, () => this.#checkTimeout());
  }
}
