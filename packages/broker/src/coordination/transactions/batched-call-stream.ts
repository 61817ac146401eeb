import type { ErrorCode, Instant, StreamEnd, Timer, Transport } from '@moldau/core';
import { type Method, openStream, type Sendable, type TypedHandler, type TypedStream } from '@moldau/rpc';
import { MessageBatcher, type MessageBatcherPorts } from './message-batcher.ts';

/** Names a question in its stream. */
interface Numbered {
  readonly number: number;
}

export interface Result extends Numbered {
  readonly error: number;
}

interface Results {
  readonly results: readonly Result[];
}

/** The end of the stream: it is not known what the peer has done. */
export type CallDone = (result: ErrorCode | StreamEnd) => void;

export interface BatchedCallStreamOptions<Call, Request> extends MessageBatcherPorts {
  readonly transport: Transport;
  readonly address: string;
  readonly method: Method<Request, Results>;
  /** The stream ends when a question has waited this long. Left out, it waits as long as the connection lives. */
  readonly timeoutMs?: number;
  request(calls: (Call & Numbered)[]): Sendable<Request>;
  /** Before those who wait are told. */
  ended(): void;
}

/** Questions to one broker, each answered by an error code, in any order. Ends with the connection; another one begins afresh. */
export class BatchedCallStream<Call, Request> implements TypedHandler<Results> {
  readonly #options: BatchedCallStreamOptions<Call, Request>;
  readonly #stream: TypedStream<Request>;
  readonly #unsent: MessageBatcher<Call & Numbered>;
  /** Oldest first. */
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

  /** One timer, however many wait. */
  #checkTimeout(): void {
    const { clock, timers, timeoutMs } = this.#options;
    const [oldest] = this.#waiting.values();
    this.#timeoutTimer = undefined;
    if (oldest === undefined || timeoutMs === undefined) return;
    const until = (oldest.since + timeoutMs) as Instant;
    if (until <= clock.now()) this.close();
    else this.#timeoutTimer = timers.at(until, () => this.#checkTimeout());
  }
}
