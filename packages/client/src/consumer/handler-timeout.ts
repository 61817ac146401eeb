import type { MoldauError } from '@moldau/core';

/** The longest wait for a handler to end after its timeout. */
const TIMEOUT_GRACE_MAX_MS = 5000;

/** The time limit of one call of a handler, in the run of a consumer or of a queue. */
export interface HandlerTimeout {
  readonly timeoutMs: number;
  /** Sets the call's only timer. The run cancels it when the call has ended, or when it no longer waits for it. */
  after(ms: number, work: () => void): void;
  /** Returns the error of a call that has timed out. */
  error(): MoldauError;
  /** Aborts the handler's signal. */
  abort(error: MoldauError): void;
  /** Reports that the handler is still running after the grace period. */
  abandoned(): void;
}

/**
 * Calls a handler, and rejects if it does not finish in time, whatever it returns or throws later. After the timeout it
 * still waits for a grace period, so that a handler that obeys its signal never overlaps the next call.
 */
export function callWithTimeout<Result>(
  timeout: HandlerTimeout,
  call: (hasTimedOut: () => boolean) => Result | Promise<Result>,
): Promise<Result> {
  return new Promise((resolve, reject) => {
    let timedOut: MoldauError | undefined;
    timeout.after(timeout.timeoutMs, () => {
      timedOut = timeout.error();
      timeout.after(Math.min(timeout.timeoutMs, TIMEOUT_GRACE_MAX_MS), () => {
        timeout.abandoned();
        reject(timedOut);
      });
      timeout.abort(timedOut);
    });
    const handled = async () => call(() => timedOut !== undefined);
    handled().then(
      (result) => (timedOut === undefined ? resolve(result) : reject(timedOut)),
      (error) => reject(timedOut ?? error),
    );
  });
}
