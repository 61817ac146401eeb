import { type Instant, instantAfter } from '@moldau/core';
import type { RequestScheduler, Runnable } from './request-scheduler.ts';

/** The limit on one client's concurrent requests. Further requests wait in its socket. */
const IN_FLIGHT_MAX = 64;
/** No further request starts while those in progress keep this many bytes that the memory budget does not count. */
export const RETAINED_BYTES_MAX = 32 * 1024;

type Step = () => void;

/**
 * The requests of one connection or gRPC stream, in arrival order. All queues share the event loop, and a queue pauses
 * while its client does not read the responses.
 */
export class RequestQueue implements Runnable {
  /** The number of requests received. */
  requests = 0;
  /** Receives the duration of each step if a request quota applies. */
  meter: ((ms: number) => void) | undefined;
  readonly #requestScheduler: RequestScheduler;
  readonly #stream: { pause(): void; resume(): void };
  readonly #inFlight: () => number;
  readonly #steps: Step[] = [];
  /** The remaining steps of started requests. They run before any new request. */
  readonly #continuations: Step[] = [];
  #closeListeners: Set<() => void> | undefined;
  #retainedBytes = 0;
  #isBackpressured = false;
  #paused = false;
  #closed = false;
  #working = false;
  /** Set while a quota throttles the client. */
  #throttle: { readonly until: Instant; readonly cancel: () => void } | undefined;

  /** `inFlight` returns the number of started requests whose responses have not been sent. */
  constructor(requestScheduler: RequestScheduler, stream: { pause(): void; resume(): void }, inFlight: () => number) {
    this.#requestScheduler = requestScheduler;
    this.#stream = stream;
    this.#inFlight = inFlight;
  }

  get isEmpty(): boolean {
    return this.#steps.length + this.#continuations.length === 0;
  }

  /**
   * Whether the queue is running a step. Its duration is then reported to `meter`, so callers must not report it too.
   */
  get isWorking(): boolean {
    return this.#working;
  }

  /** Appends a request. Call `work` to start processing. */
  add(step: Step): void {
    this.requests++;
    if (!this.#closed) this.#steps.push(step);
  }

  /** Queues the next step of a started request, ahead of new requests, and makes sure that the queue will run it. */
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

  /** Called when a response has been sent. If `isWritable` is false, no step runs until `drained`. */
  responseSent(isWritable: boolean): void {
    if (!isWritable) this.#isBackpressured = true;
    if (!this.isEmpty) this.#requestScheduler.schedule(this);
    this.#updateFlowControl();
  }

  /** Counts the bytes that a started request keeps in memory, or with a negative number, that it has freed. */
  retain(bytes: number): void {
    const wasFull = this.#retainedBytes >= RETAINED_BYTES_MAX;
    this.#retainedBytes += bytes;
    if (wasFull && !this.#working && !this.#closed) this.#requestScheduler.schedule(this);
  }

  /** Stops reading and starting requests for `ms`. Started requests still complete. */
  throttle(ms: number): void {
    if (ms <= 0 || this.#closed) return;
    const until = instantAfter(this.#requestScheduler.now(), ms);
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

  /** Discards all queued steps. */
  close(): void {
    this.#closed = true;
    this.#throttle?.cancel();
    this.#steps.length = 0;
    this.#continuations.length = 0;
    this.#requestScheduler.unschedule(this);
    const listeners = this.#closeListeners ?? [];
    this.#closeListeners = undefined;
    for (const closed of listeners) closed();
  }

  /** Returns a function that removes the listener. */
  whenClosed(closed: () => void): () => void {
    this.#closeListeners ??= new Set();
    this.#closeListeners.add(closed);
    return () => void this.#closeListeners?.delete(closed);
  }

  get #canRun(): boolean {
    if (this.#isBackpressured) return false;
    return this.#continuations.length > 0 || (this.#steps.length > 0 && this.#canStartRequest);
  }

  get #canStartRequest(): boolean {
    return this.#throttle === undefined && this.#inFlight() < IN_FLIGHT_MAX && this.#retainedBytes < RETAINED_BYTES_MAX;
  }

  #updateFlowControl(): void {
    const pause = this.#isBackpressured || !this.isEmpty || !this.#canStartRequest;
    if (pause === this.#paused || this.#closed) return;
    this.#paused = pause;
    if (pause) this.#stream.pause();
    else this.#stream.resume();
  }
}
