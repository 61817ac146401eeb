import type { Random } from './ports.ts';

const JITTER = 0.2;
/** Keeps the factor of a delay finite. */
const DOUBLINGS_MAX = 60;

/** Returns the delay after this many failed attempts. It doubles with each, and varies by the fraction `jitter`. */
export function backoffDelay(
  {
    initialMs,
    maxMs,
    jitter = JITTER,
  }: { readonly initialMs: number; readonly maxMs: number; readonly jitter?: number | undefined },
  attempts: number,
  random: Pick<Random, 'next'>,
): number {
  const ms = Math.min(initialMs * 2 ** Math.min(attempts - 1, DOUBLINGS_MAX), maxMs);
  if (jitter === 0) return ms;
  const [least, most] = [ms * (1 - jitter), Math.min(ms * (1 + jitter), maxMs)];
  return Math.round(least + random.next() * (most - least));
}
