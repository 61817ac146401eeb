import { exponentialBackoffMs, type Ports, runAfter } from '@moldau/core';
import { Ended } from './remote-error.ts';

type TimePorts = Pick<Ports, 'clock' | 'timers' | 'random'>;

const BACKOFF_FIRST_MS = 500;
const BACKOFF_MAX_MS = 30_000;

/** The span of some background work. When it ends, everything that waits in it rejects with `Ended`. */
export class Lifetime {
  readonly #ports: TimePorts;
  readonly #waiting = new Set<() => void>();
  #isOver = false;

  constructor(ports: TimePorts) {
    this.#ports = ports;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  check(): void {
    if (this.#isOver) throw new Ended();
  }

  /** Waits for a callback, which must be asynchronous. `start` returns how to stop waiting. */
  wait<Result>(start: (done: (result: Result) => void) => { cancel(): void }): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.check();
      const abort = () => {
        started.cancel();
        reject(new Ended());
      };
      const started = start((result) => {
        this.#waiting.delete(abort);
        resolve(result);
      });
      this.#waiting.add(abort);
    });
  }

  sleep(ms: number): Promise<void> {
    return this.wait((done) => runAfter(this.#ports, ms, done));
  }

  backOff(failures: number): Promise<void> {
    return this.sleep(this.backoffMs(failures));
  }

  /** The pause after this many failures in a row. Its jitter keeps the partitions from retrying together. */
  backoffMs(failures: number, firstMs = BACKOFF_FIRST_MS): number {
    const longestMs = exponentialBackoffMs(firstMs, BACKOFF_MAX_MS, failures);
    return longestMs * (1 - this.#ports.random.next() / 4);
  }

  end(): void {
    this.#isOver = true;
    for (const abort of this.#waiting) abort();
    this.#waiting.clear();
  }
}
