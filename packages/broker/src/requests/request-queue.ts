import type { Instant } from '@moldau/core';
import type { RequestScheduler, Runnable } from './request-scheduler.ts';

/** Requests of one client in work at once. What it sends beyond them waits in its socket. */
const IN_FLIGHT_MAX = 64;

type Step = () => void;

/**
 * What one client asks, in the order it came. All lines share the loop of this node, and none goes faster than its client
 * reads the answers.
 */
export class RequestQueue implements Runnable {
  /** So many have come. */
  requests = 0;
  /** Takes the time of each step, where a quota counts it. */
  meter: ((ms: number) => void) | undefined;
  readonly #requestScheduler: RequestScheduler;
  readonly #stream: { pause(): void; resume(): void };
  readonly #inFlight: () => number;
  readonly #steps: Step[] = [];
  /** What is left to do of requests that were begun. It comes first. */
  readonly #continuations: Step[] = [];
  #isBackpressured = false;
  #paused = false;
  #closed = false;
  #working = false;
  /** A quota keeps the client waiting. */
  #throttle: { readonly until: Instant; readonly cancel: () => void } | undefined;

  /** `inWork`: requests that were begun and whose answers have not left. */
  constructor(requestScheduler: RequestScheduler, stream: { pause(): void; resume(): void }, inFlight: () => number) {
    this.#requestScheduler = requestScheduler;
    this.#stream = stream;
    this.#inFlight = inFlight;
  }

  get isEmpty(): boolean {
    return this.#steps.length + this.#continuations.length === 0;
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
  addContinuation(continuation: Step): void {
    if (this.#closed) return;
    this.#continuations.push(continuation);
    if (!this.#working) this.#requestScheduler.schedule(this);
  }

  work(): void {
    this.#working = true;
    while (this.#canRun) {
      const began = this.#requestScheduler.now();
      if (!this.#requestScheduler.hasTime(began)) {
        this.#requestScheduler.schedule(this);
        break;
      }
      const step = this.#continuations.shift() ?? this.#steps.shift()!;
      step();
      this.meter?.(this.#requestScheduler.now() - began);
    }
    this.#working = false;
    this.#updateFlowControl();
  }

  /** An answer has left. `taken`: the client reads on; else nothing is begun until `drained`. */
  responseSent(isWritable: boolean): void {
    if (!isWritable) this.#isBackpressured = true;
    if (!this.isEmpty) this.#requestScheduler.schedule(this);
    this.#updateFlowControl();
  }

  /** No request is begun for so long, and none is read. Those that were begun go on, and are answered. */
  throttle(ms: number): void {
    if (ms <= 0 || this.#closed) return;
    const until = (this.#requestScheduler.now() + ms) as Instant;
    if (this.#throttle !== undefined && this.#throttle.until >= until) return;
    this.#throttle?.cancel();
    const cancel = this.#requestScheduler.at(until, () => {
      this.#throttle = undefined;
      this.work();
    });
    this.#throttle = { until, cancel };
    if (!this.#working) this.#updateFlowControl();
  }

  drained(): void {
    this.#isBackpressured = false;
    this.work();
  }

  /** Nothing that waits is done any more. */
  close(): void {
    this.#closed = true;
    this.#throttle?.cancel();
    this.#steps.length = 0;
    this.#continuations.length = 0;
    this.#requestScheduler.unschedule(this);
  }

  get #canRun(): boolean {
    if (this.#isBackpressured) return false;
    return this.#continuations.length > 0 || (this.#steps.length > 0 && this.#canStartRequest);
  }

  get #canStartRequest(): boolean {
    return this.#throttle === undefined && this.#inFlight() < IN_FLIGHT_MAX;
  }

  #updateFlowControl(): void {
    const pause = this.#isBackpressured || !this.isEmpty || !this.#canStartRequest;
    if (pause === this.#paused || this.#closed) return;
    this.#paused = pause;
    if (pause) this.#stream.pause();
    else this.#stream.resume();
  }
}
