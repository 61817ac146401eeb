import type { MoldauError } from '@moldau/core';
import type { ActiveJob } from './active-job.ts';

/** A `run` or a `for await` loop, as the queue sees it. A queue has at most one at a time. */
export interface QueueLoop {
  /** Called for each job that the loop has wanted. */
  start(job: ActiveJob): void;
  /** Takes no more records. With `failure`, the loop throws its error. */
  end(failure?: { readonly error: unknown }): void;
  /** Resolves when `close` need not wait for the loop's jobs any longer. It never rejects. */
  readonly finished: Promise<void>;
  /** Called when `close` gives up on the jobs that are left. */
  interrupt(reason: MoldauError): void;
}

/** Calls `end` when one of the signals aborts, or at once if one has. Returns the function that stops listening. */
export function onAbort(signals: readonly (AbortSignal | undefined)[], end: () => void): () => void {
  for (const signal of signals) signal?.addEventListener('abort', end);
  if (signals.some((signal) => signal?.aborted)) end();
  return () => {
    for (const signal of signals) signal?.removeEventListener('abort', end);
  };
}
