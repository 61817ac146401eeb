import { setTimeout as sleep } from 'node:timers/promises';

const POLL_MS = 50;
/** Far beyond what any of it takes: a loaded machine is slow, and only a hang should fail here. */
const PATIENCE_MS = 90_000;

/** Resolves to the first truthy answer. What `condition` throws means "not yet", and is told if it stays so. */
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
  throw new Error(`waited ${patienceMs / 1000} s in vain until ${what}${why}`);
}

/** Throws when `work` is not done in time: nothing in these tests may wait for ever. */
export async function within<Result>(what: string, work: Promise<Result>, patienceMs = PATIENCE_MS): Promise<Result> {
  const over = new AbortController();
  const late = sleep(patienceMs, undefined, { signal: over.signal }).then(() => {
    throw new Error(`${what}: not done after ${patienceMs / 1000} s`);
  });
  late.catch(() => {}); // aborted, when the work was in time
  try {
    return await Promise.race([work, late]);
  } finally {
    over.abort();
  }
}
