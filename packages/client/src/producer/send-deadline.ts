import { checkOptions, invalidConfig, MoldauError, runAfter } from '@moldau/core';
import { checkSignal } from '../check-signal.ts';
import type { ClientPorts } from '../client-ports.ts';
import { jobOptionAdvice } from './ignored-options.ts';

/** Options for {@link Producer.send}. */
export interface SendOptions {
  /** Ends the wait for the acknowledgement when it aborts. */
  readonly signal?: AbortSignal | undefined;
  /** Ends the wait for the acknowledgement after this many milliseconds. */
  readonly timeoutMs?: number | undefined;
}

/**
 * The `signal` or `timeoutMs` of a `send` ended the wait for its acknowledgement. Its `error` is REQUEST_TIMED_OUT, and
 * its `cause` is the signal's reason.
 */
export class SendAbortedError extends MoldauError {
  /**
   * If false, the record was not sent and never will be. If true, it is already in a batch, which the producer keeps
   * sending until `delivery.timeout.ms`, so sending the record again may create a duplicate.
   */
  readonly mayBeWritten: boolean;

  /** @internal */
  constructor(what: string, mayBeWritten: boolean, cause: unknown) {
    const outcome = mayBeWritten ? 'it may have been written, or may still be' : 'it was not written, and will not be';
    super('REQUEST_TIMED_OUT', `${what}; ${outcome}`, { cause, isLocal: true });
    this.mayBeWritten = mayBeWritten;
  }
}

/** Throws INVALID_CONFIG if an option is unknown or invalid. */
export function checkSendOptions(options: SendOptions): void {
  for (const [name, value] of Object.entries(options)) {
    const advice = value === undefined ? undefined : jobOptionAdvice(name);
    if (advice !== undefined) throw invalidConfig(`unknown option '${name}' of send()`, advice);
  }
  checkOptions(options, { signal: true, timeoutMs: 'number' });
  const { timeoutMs = 0 } = options;
  if (typeof timeoutMs !== 'number' || !(timeoutMs >= 0))
    throw invalidConfig(`send() with timeoutMs=${timeoutMs}`, 'use a number of at least 0');
  checkSignal(options, 'send()');
}

/** Builds the error, once it is known whether the record could be withdrawn. */
export type AbortReason = (mayBeWritten: boolean) => SendAbortedError;

export function abortedBy(signal: AbortSignal, topic: string): AbortReason {
  return (mayBeWritten) =>
    new SendAbortedError(`sending a record for ${topic} was aborted`, mayBeWritten, signal.reason);
}

/** Calls `expired` when the signal aborts or the time is up. Returns the function that ends the watch. */
export function watchDeadline(
  { clock, timers }: ClientPorts,
  topic: string,
  { signal, timeoutMs }: SendOptions,
  expired: (reason: AbortReason) => void,
): () => void {
  const expire = (reason: AbortReason) => {
    stop();
    expired(reason);
  };
  const timedOut: AbortReason = (mayBeWritten) =>
    new SendAbortedError(`a record for ${topic} was not acknowledged within ${timeoutMs} ms`, mayBeWritten, undefined);
  const timer = timeoutMs === undefined ? undefined : runAfter({ clock, timers }, timeoutMs, () => expire(timedOut));
  // Each send listens to a signal of its own, because Node warns about more than ten listeners on a shared one.
  const own = signal && AbortSignal.any([signal]);
  const aborted = () => expire(abortedBy(signal!, topic));
  own?.addEventListener('abort', aborted);
  const stop = () => {
    timer?.cancel();
    own?.removeEventListener('abort', aborted);
  };
  return stop;
}
