import { setTimeout as sleep } from 'node:timers/promises';

const POLL_MS = 50;
/** Much longer than any wait needs, so that only a hang fails, even on a loaded machine. */
const PATIENCE_MS = 90_000;

/** Polls `condition`, and resolves to its first truthy result. An exception is retried, and is reported on timeout. */
export async function until<Answer>(
  what: string,
  condition: () => Answer | Promise<Answer>,
  patienceMs = PATIENCE_MS,
  pollMs = POLL_MS,
): Promise<Exclude<Answer, false | null | undefined>> {
  const end = performance.now() + patienceMs;
  let last: unknown;
  while (performance.now() < end) {
    try {
      last = await condition();
      if (last) return last as Exclude<Answer, false | null | undefined>;
    } catch (error) {
      last = error;
    }
    await sleep(pollMs);
  }
  const why = last instanceof Error ? `: ${last.message}` : '';
  throw new Error(`timed out after ${patienceMs / 1000} s waiting until ${what}${why}`);
}

/** Throws if `work` does not finish in time, so that no test waits forever. */
export async function within<Result>(what: string, work: Promise<Result>, patienceMs = PATIENCE_MS): Promise<Result> {
  const over = new AbortController();
  const late = sleep(patienceMs, undefined, { signal: over.signal }).then(() => {
    throw new Error(`${what}: not done after ${patienceMs / 1000} s`);
  });
  late.catch(() => {}); // the timer is aborted when the work finishes in time
  try {
    return await Promise.race([work, late]);
  } finally {
    over.abort();
  }
}
