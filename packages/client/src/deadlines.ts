import type { Instant, Timer } from '@moldau/core';
import type { ClientPorts } from './client-ports.ts';

type Time = Pick<ClientPorts, 'clock' | 'timers'>;

/** How long `close` waits by default, and how long a run waits for the brokers after its signal. */
export const CLOSE_TIMEOUT_MS = 30_000;

/** Resolves when the work has ended or the deadline has passed. */
export function waitUntil({ timers }: Time, at: number, work: Promise<void>): Promise<void> {
  return new Promise((resolve) => {
    const timer = timers.at(at as Instant, resolve);
    void work.finally(() => {
      timer.cancel();
      resolve();
    });
  });
}

/** Waits for the brokers' part of a run. Once the signal has aborted, it resolves to `late` after the close timeout. */
export async function withinShutdown<Value>(
  { clock, timers }: Time,
  signal: AbortSignal,
  work: Promise<Value>,
): Promise<Value | 'late'> {
  const late = Promise.withResolvers<'late'>();
  let timer: Timer | undefined;
  const start = () => {
    timer = timers.at((clock.now() + CLOSE_TIMEOUT_MS) as Instant, () => late.resolve('late'));
  };
  if (signal.aborted) start();
  else signal.addEventListener('abort', start);
  try {
    return await Promise.race([work, late.promise]);
  } finally {
    signal.removeEventListener('abort', start);
    timer?.cancel();
  }
}
