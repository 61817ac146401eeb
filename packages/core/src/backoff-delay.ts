import type { Random } from './ports.ts';

const JITTER = 0.2;
/** Keeps the factor of a delay finite. */
const DOUBLINGS_MAX = 60;

/** Returns the delay after this many failed attempts: `initialMs` after the first, and twice as long after each further one. */
export function exponentialBackoffMs(initialMs: number, maxMs: number, attempts: number): number {
  return Math.min(initialMs * 2 ** Math.min(attempts - 1, DOUBLINGS_MAX), maxMs);
}

export type RetrySettings = Readonly<Record<'retry.backoff.ms' | 'retry.backoff.max.ms', number>>;

/** Returns the delay that a client's settings prescribe after this many failed attempts. */
export function retryDelayMs(settings: RetrySettings, attempts: number): number {
  return exponentialBackoffMs(settings['retry.backoff.ms'], settings['retry.backoff.max.ms'], attempts);
}

/** Like `exponentialBackoffMs`, but the delay varies by the fraction `jitter`. */
export function backoffDelay(
  {
    initialMs,
    maxMs,
    jitter = JITTER,
  }: { readonly initialMs: number; readonly maxMs: number; readonly jitter?: number | undefined },
  attempts: number,
  random: Pick<Random, 'next'>,
): number {
  const ms = exponentialBackoffMs(initialMs, maxMs, attempts);
  if (jitter === 0) return ms;
  const [least, most] = [ms * (1 - jitter), Math.min(ms * (1 + jitter), maxMs)];
  return Math.round(least + random.next() * (most - least));
}
