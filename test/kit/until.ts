import { setTimeout as sleep } from 'node:timers/promises';
import { WAIT } from '@moldau/test-kit';

const POLL_MS = 50;

type Truthy<Result> = Exclude<Result, false | null | undefined>;

/** Polls `condition`, and resolves to its first truthy result. An exception is retried, and is reported on timeout. */
export function until<Result>(
  what: string,
  condition: () => Result | Promise<Result>,
  timeoutMs: number = WAIT.timeout,
  pollMs = POLL_MS,
): Promise<Truthy<Result>> {
  return poll(what, condition, () => true, timeoutMs, pollMs);
}

/** Says what a condition of `untilReady` still lacks. */
export class NotReady extends Error {}

/** Like `until`, but the only exception that it retries is `NotReady`. Any other rejects at once. */
export function untilReady<Result>(what: string, condition: () => Result | Promise<Result>): Promise<Truthy<Result>> {
  return poll(what, condition, (error) => error instanceof NotReady, WAIT.timeout, POLL_MS);
}

async function poll<Result>(
  what: string,
  condition: () => Result | Promise<Result>,
  isExpected: (error: unknown) => boolean,
  timeoutMs: number,
  pollMs: number,
): Promise<Truthy<Result>> {
  const end = performance.now() + timeoutMs;
  let last: unknown;
  while (performance.now() < end) {
    try {
      last = await condition();
      if (last) return last as Truthy<Result>;
    } catch (error) {
      if (!isExpected(error)) throw error;
      last = error;
    }
    await sleep(pollMs);
  }
  const why = last instanceof Error ? `: ${last.message}` : '';
  throw new Error(`timed out after ${timeoutMs / 1000} s waiting until ${what}${why}`);
}

/** Throws if `work` does not finish in time, so that no test waits forever. */
export async function within<Result>(
  what: string,
  work: Promise<Result>,
  timeoutMs: number = WAIT.timeout,
): Promise<Result> {
  const over = new AbortController();
  const late = sleep(timeoutMs, undefined, { signal: over.signal }).then(() => {
    throw new Error(`${what}: not done after ${timeoutMs / 1000} s`);
  });
  late.catch(() => {}); // the timer is aborted when the work finishes in time
  try {
    return await Promise.race([work, late]);
  } finally {
    over.abort();
  }
}
