import type { ErrorCode, Instant, StreamEnd, Timer, Transport } from '@moldau/core';
import { type Method, openStream, type Sendable, type TypedHandler, type TypedStream } from '@moldau/rpc';
import { Gathered, type GatheredPorts } from './gathered.ts';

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
export type Answer = (verdict: ErrorCode | StreamEnd) => void;

export interface QuestionStreamOptions<Question, Request> extends GatheredPorts {
  readonly transport: Transport;
  readonly address: string;
  readonly method: Method<Request, Results>;
  /** The stream ends when a question has waited this long. Left out, it waits as long as the connection lives. */
  readonly timeoutMs?: number;
  request(questions: (Question & Numbered)[]): Sendable<Request>;
  /** Before those who wait are told. */
  ended(): void;
}

/** Questions to one broker, each answered by an error code, in any order. Ends with the connection; another one begins afresh. */
export class QuestionStream<Question, Request> implements TypedHandler<Results> {
  readonly #options: QuestionStreamOptions<Question, Request>;
  readonly #stream: TypedStream<Request>;
  readonly #unsent: Gathered<Question & Numbered>;
  /** Oldest first. */
  readonly #waiting = new Map<number, { readonly since: Instant; readonly answered: Answer }>();
  #patience: Timer | undefined;
  #number = 0;

  constructor(options: QuestionStreamOptions<Question, Request>) {
    this.#options = options;
    this.#stream = openStream(options.transport, options.address, options.method, 'control', this);
    this.#unsent = new Gathered(options, (questions) => this.#stream.send(options.request(questions)));
  }

  ask(question: Question, answered: Answer): void {
    const number = ++this.#number;
    this.#waiting.set(number, { since: this.#options.clock.now(), answered });
    this.#unsent.add({ ...question, number });
    if (this.#patience === undefined) this.#watch();
  }

  message({ results }: Results): void {
    for (const { number, error } of results) {
      const waiting = this.#waiting.get(number);
      this.#waiting.delete(number);
      waiting?.answered(error as ErrorCode);
    }
  }

  closed(end: StreamEnd): void {
    this.#unsent.drop();
    this.#patience?.cancel();
    this.#options.ended();
    const waiting = [...this.#waiting.values()];
    this.#waiting.clear();
    for (const { answered } of waiting) answered(end);
  }

  close(): void {
    this.#unsent.drop();
    this.#stream.cancel();
  }

  /** One timer, however many wait. */
  #watch(): void {
    const { clock, timers, timeoutMs } = this.#options;
    const [oldest] = this.#waiting.values();
    this.#patience = undefined;
    if (oldest === undefined || timeoutMs === undefined) return;
    const until = (oldest.since + timeoutMs) as Instant;
    if (until <= clock.now()) this.close();
    else this.#patience = timers.at(until, () => this.#watch());
  }
}
