import { type ClientPorts, MoldauError } from '@moldau/client';
import { isTransient, isUsageError } from '@moldau/client/internal';
import { type ClientConfiguration, retryDelayMs, runAfter, type TimePorts, unlessAborted } from '@moldau/core';

/** Failures that last this long are reported as a stall, as a consumer's are. */
const STALL_MS = 3000;
/** A lagging broker, or a task that has already moved on, can show a mismatch that the next attempt does not. */
export const MISMATCHES_MAX = 3;

export interface Retrying {
  readonly ports: ClientPorts;
  readonly configuration: ClientConfiguration;
  readonly reporter?: {
    readonly stalls: Map<object, MoldauError>;
    stalled(error: MoldauError, partitions: []): void;
    recovered(durationMs: number): void;
  };
}

/** Whether the error is an outage of the cluster or a temporary failure of a codec. */
export function mayPass(error: unknown): boolean {
  return error instanceof MoldauError && isTransient(error) && !isUsageError(error);
}

/** Spaces out the attempts of one activity, and reports a stall if they keep failing. */
export class Backoff {
  readonly #retrying: Retrying;
  #failures = 0;
  #failingSince = 0;
  #isStalled = false;

  constructor(retrying: Retrying) {
    this.#retrying = retrying;
  }

  /** Resolves when the next attempt is due. */
  failed(error: MoldauError, signal: AbortSignal): Promise<void> {
    const { ports, configuration, reporter } = this.#retrying;
    if (this.#failures++ === 0) this.#failingSince = ports.clock.now();
    if (!this.#isStalled && ports.clock.now() - this.#failingSince >= STALL_MS) {
      this.#isStalled = true;
      reporter?.stalled(error, []);
    }
    if (this.#isStalled) reporter?.stalls.set(this, error);
    return sleepUnlessAborted(ports, retryDelayMs(configuration, this.#failures), signal);
  }

  succeeded(): void {
    const { ports, reporter } = this.#retrying;
    if (this.#isStalled) reporter?.recovered(ports.clock.now() - this.#failingSince);
    reporter?.stalls.delete(this);
    this.#failures = 0;
    this.#isStalled = false;
  }
}

/** Repeats `work` for as long as its error may pass. Once the signal has aborted, it rejects with the signal's reason. */
export async function retry<Result>(
  retrying: Retrying,
  signal: AbortSignal,
  work: (attempt: number) => Result | PromiseLike<Result>,
): Promise<Result> {
  const backoff = new Backoff(retrying);
  try {
    for (let attempts = 1; ; attempts++)
      try {
        const result = await work(attempts);
        backoff.succeeded();
        return result;
      } catch (error) {
        if (!mayPass(error)) throw error;
        await backoff.failed(error as MoldauError, signal);
      }
  } finally {
    retrying.reporter?.stalls.delete(backoff);
  }
}

/** Like `sleep`, but it rejects when the signal aborts, and leaves no timer behind. */
export async function sleepUnlessAborted(ports: TimePorts, ms: number, signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const timer = runAfter(ports, ms, resolve);
  await unlessAborted(promise, signal).finally(() => timer.cancel());
}
