import { type Clock, exponentialBackoffMs, type IoError, type PartStatus, type StoppedParts } from '@moldau/core';
import { isRetriable } from './is-retriable.ts';
import type { Log } from './log.ts';

interface Failure {
  readonly status: PartStatus;
  attempts: number;
  retryAt: number;
}

const RETRY_INITIAL_MS = 5000;
/** The longest backoffs while disk space or file descriptors are scarce, and after other errors. */
const SCARCE_RETRY_MAX_MS = 30_000;
const RETRY_MAX_MS = 600_000;
/** These errors mean that the log was truncated, closed or deleted, or that retention deleted segments. */
const LOG_CHANGED_CODES = ['ECANCELED', 'ENOENT'];

export function hasLogChanged({ code }: IoError): boolean {
  return LOG_CHANGED_CODES.includes(code);
}

/** The logs on which a background task has failed. Each is reported as a stopped part, and has a backoff. */
export class FailingLogs {
  readonly #part: string;
  readonly #ports: { readonly clock: Clock; readonly stoppedParts: StoppedParts };
  readonly #failures = new Map<Log, Failure>();

  constructor(part: string, ports: { readonly clock: Clock; readonly stoppedParts: StoppedParts }) {
    this.#part = part;
    this.#ports = ports;
  }

  /** Returns the time until the next attempt. */
  failed(log: Log, error: IoError): number {
    const { clock, stoppedParts } = this.#ports;
    const failure = this.#failures.get(log) ?? {
      status: stoppedParts.track(this.#part, `${log.topicName}-${log.partition}`),
      attempts: 0,
      retryAt: 0,
    };
    this.#failures.set(log, failure);
    const maxMs = isRetriable(error) ? SCARCE_RETRY_MAX_MS : RETRY_MAX_MS;
    const delayMs = exponentialBackoffMs(RETRY_INITIAL_MS, maxMs, ++failure.attempts);
    failure.retryAt = clock.now() + delayMs;
    failure.status.stopped(error);
    return delayMs;
  }

  succeeded(log: Log): void {
    this.#failures.get(log)?.status.resumed();
    this.#failures.delete(log);
  }

  isBackingOff(log: Log): boolean {
    return (this.#failures.get(log)?.retryAt ?? Number.NEGATIVE_INFINITY) > this.#ports.clock.now();
  }

  /** Forgets the logs that have left the node, and those that no longer need the task. */
  keepOnly(logs: Iterable<Log>, needsTask: (log: Log) => boolean): void {
    if (this.#failures.size === 0) return;
    const present = new Set(logs);
    for (const [log, { status }] of this.#failures) {
      if (present.has(log) && log.failure === undefined && needsTask(log)) continue;
      status.clear();
      this.#failures.delete(log);
    }
  }
}
