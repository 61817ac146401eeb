import type { Effect, Victims } from './victims.ts';

const SAMPLE_MS = 100;

/** Counts `effect` once, as soon as a sample finds `holds` true. Returns a function that ends the sampling. */
export function watchFor(victims: Victims, effect: Effect, holds: () => boolean): () => void {
  const { scheduler } = victims;
  const sampleLater = () =>
    scheduler.after(SAMPLE_MS, scheduler.world, `look for a ${effect}`, () => {
      if (holds()) victims.observed(effect);
      else next = sampleLater();
    });
  let next = sampleLater();
  return () => next.cancel();
}
