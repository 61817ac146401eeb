import type { Instant } from '@moldau/core';
import type { ClientParts } from '../client-parts.ts';
import type { ConsumerRecord } from '../record.ts';
import { isUsageError } from '../usage-error.ts';
import { type DeadLetters, isDeadLetter } from './dead-letters.ts';
import type { RunOptions } from './parallel-run.ts';

export interface FailureOptions
  extends Pick<RunOptions, 'retries' | 'deadLetterTopic'>,
    Pick<ClientParts, 'configuration' | 'ports'> {
  readonly deadLetters: DeadLetters;
  /** Whether the consumer is closing or a signal has aborted. */
  readonly isEnding: () => boolean;
}

/**
 * Wraps `handle` so that it retries a failed record, and then writes a dead letter. The wrapper resolves to false when
 * the run is ending: the shutdown may have caused the failure, so the record stays uncommitted.
 */
export function withFailureHandling(
  handle: RunOptions['handle'],
  { retries = 0, deadLetterTopic, configuration, ports, deadLetters, isEnding }: FailureOptions,
): (record: ConsumerRecord) => Promise<boolean> {
  const backOff = (failures: number) => {
    const ms = Math.min(configuration['retry.backoff.ms'] * 2 ** failures, configuration['retry.backoff.max.ms']);
    return new Promise<void>((resolve) => ports.timers.at((ports.clock.now() + ms) as Instant, resolve));
  };
  return async (record) => {
    for (let failures = 0; ; failures++)
      try {
        await handle(record);
        return true;
      } catch (error) {
        const mayRetry = failures < retries;
        if (!mayRetry && deadLetterTopic === undefined) throw error;
        if (isEnding()) return false;
        if (isUsageError(error)) throw error;
        if (mayRetry) {
          await backOff(failures);
          continue;
        }
        // The record is itself a dead letter from that topic. Writing it there again would create an endless loop.
        if (record.topic === deadLetterTopic && isDeadLetter(record)) throw error;
        await deadLetters.send(record, deadLetterTopic!, error);
        return true;
      }
  };
}
