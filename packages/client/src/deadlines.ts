import { type Instant, runAfter, type TimePorts, type Timer } from '@moldau/core';
import { numberOf } from './argument-rules.ts';
import type { ClientPorts } from './client-ports.ts';
import { warnOnce } from './warn-once.ts';

/** How long `close` waits by default, and how long a run waits for the brokers after its signal. */
export const CLOSE_TIMEOUT_MS = 30_000;

/** `close` never rejects, so it reads a string of digits as a number, and replaces any other value with the default. */
export function closeTimeoutOf(given: number | string, warn: ClientPorts['warn']): number {
  const ms = numberOf(given);
  if (typeof ms === 'number' && !Number.isNaN(ms)) return ms;
  const shown = typeof given === 'string' ? `${JSON.stringify(given)}, which is a string` : String(given);
  const what = `close() ignores timeoutMs=${shown}`;
  warnOnce(warn, `${what}, and waits up to ${CLOSE_TIMEOUT_MS} ms; pass a number of milliseconds`);
  return CLOSE_TIMEOUT_MS;
}

/** Resolves when the work has ended or the deadline has passed. */
export function waitUntil({ timers }: TimePorts, at: number, work: Promise<void>): Promise<void> {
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
  ports: TimePorts,
  signal: AbortSignal,
  work: Promise<Value>,
): Promise<Value | 'late'> {
  const late = Promise.withResolvers<'late'>();
  let timer: Timer | undefined;
  const start = () => {
    timer = runAfter(ports, CLOSE_TIMEOUT_MS, () => late.resolve('late'));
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
