import type { Effect, FaultContext } from './fault-context.ts';

const SAMPLE_MS = 100;

/**
 * Polls `holds`, and counts `effect` the first time that it returns true. Returns a function that stops the polling.
 */
export function watchFor(context: FaultContext, effect: Effect, holds: () => boolean): () => void {
  const { scheduler } = context;
  const sampleLater = () =>
    scheduler.after(SAMPLE_MS, scheduler.world, `look for a ${effect}`, () => {
      if (holds()) context.observed(effect);
      else next = sampleLater();
    });
  let next = sampleLater();
  return () => next.cancel();
}
