import { setTimeout as sleep } from 'node:timers/promises';
import { WAIT } from '@moldau/test-kit';

const POLL_MS = 50;

/** Polls `condition`, and resolves to its first truthy result. An exception is retried, and is reported on timeout. */
export async function until<Result>(
  what: string,
  condition: () => Result | Promise<Result>,
  timeoutMs: number = WAIT.timeout,
  pollMs = POLL_MS,
): Promise<Exclude<Result, false | null | undefined>> {
  const end = performance.now() + timeoutMs;
  let last: unknown;
  while (performance.now() < end) {
    try {
      last = await condition();
      if (last) return last as Exclude<Result, false | null | undefined>;
    } catch (error) {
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
