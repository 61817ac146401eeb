import type { Instant } from '@moldau/core';
import type { RequestQueue, RequestTurns } from './request-turns.ts';

/** Requests of one client in work at once. What it sends beyond them waits in its socket. */
const IN_WORK_MAX = 64;

type Step = () => void;

/**
 * What one client asks, in the order it came. All lines share the loop of this node, and none goes faster than its client
 * reads the answers.
 */
export class RequestLine implements RequestQueue {
  /** So many have come. */
  requests = 0;
  /** Takes the time of each step, where a quota counts it. */
  meter: ((ms: number) => void) | undefined;
  readonly #turns: RequestTurns;
  readonly #stream: { pause(): void; resume(): void };
  readonly #inWork: () => number;
  readonly #steps: Step[] = [];
  /** What is left to do of requests that were begun. It comes first. */
  readonly #rest: Step[] = [];
  #clogged = false;
  #paused = false;
  #closed = false;
  #working = false;
  /** A quota keeps the client waiting. */
  #held: { readonly until: Instant; readonly cancel: () => void } | undefined;

  /** `inWork`: requests that were begun and whose answers have not left. */
  constructor(turns: RequestTurns, stream: { pause(): void; resume(): void }, inWork: () => number) {
    this.#turns = turns;
    this.#stream = stream;
    this.#inWork = inWork;
  }

  get isEmpty(): boolean {
    return this.#steps.length + this.#rest.length === 0;
  }

  /** A step is running, and is measured as such. */
  get isWorking(): boolean {
    return this.#working;
  }

  /** At the end of the line. `work` begins with it. */
  add(step: Step): void {
    this.requests++;
    if (!this.#closed) this.#steps.push(step);
  }

  /** What is left to do of a request that was begun: at once from within a step, in a turn of its own from elsewhere. */
  goOn(rest: Step): void {
    if (this.#closed) return;
    this.#rest.push(rest);
    if (!this.#working) this.#turns.goOnLater(this);
  }

  work(): void {
    this.#working = true;
    while (this.#mayGoOn) {
      const began = this.#turns.now();
      if (!this.#turns.hasTime(began)) {
        this.#turns.goOnLater(this);
        break;
      }
      const step = this.#rest.shift() ?? this.#steps.shift()!;
      step();
      this.meter?.(this.#turns.now() - began);
    }
    this.#working = false;
    this.#balance();
  }

  /** An answer has left. `taken`: the client reads on; else nothing is begun until `drained`. */
  answered(taken: boolean): void {
    if (!taken) this.#clogged = true;
    if (!this.isEmpty) this.#turns.goOnLater(this);
    this.#balance();
  }

  /** No request is begun for so long, and none is read. Those that were begun go on, and are answered. */
  hold(ms: number): void {
    if (ms <= 0 || this.#closed) return;
    const until = (this.#turns.now() + ms) as Instant;
    if (this.#held !== undefined && this.#held.until >= until) return;
    this.#held?.cancel();
    const cancel = this.#turns.at(until, () => {
      this.#held = undefined;
      this.work();
    });
    this.#held = { until, cancel };
    if (!this.#working) this.#balance();
  }

  drained(): void {
    this.#clogged = false;
    this.work();
  }

  /** Nothing that waits is done any more. */
  close(): void {
    this.#closed = true;
    this.#held?.cancel();
    this.#steps.length = 0;
    this.#rest.length = 0;
    this.#turns.forget(this);
  }

  get #mayGoOn(): boolean {
    if (this.#clogged) return false;
    return this.#rest.length > 0 || (this.#steps.length > 0 && this.#takesMore);
  }

  get #takesMore(): boolean {
    return this.#held === undefined && this.#inWork() < IN_WORK_MAX;
  }

  #balance(): void {
    const pause = this.#clogged || !this.isEmpty || !this.#takesMore;
    if (pause === this.#paused || this.#closed) return;
    this.#paused = pause;
    if (pause) this.#stream.pause();
    else this.#stream.resume();
  }
}
