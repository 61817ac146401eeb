import type { ClientConfiguration, Instant, MoldauError } from '@moldau/core';
import type { ClientPorts } from '../client-ports.ts';
import type { Producer } from '../producer.ts';
import type { ConsumerRecord, ProducerRecord } from '../record.ts';
import type { RunOptions } from './parallel-run.ts';

export interface Care extends Pick<RunOptions, 'retries' | 'deadLetterTopic'> {
  readonly configuration: ClientConfiguration;
  readonly ports: ClientPorts;
  readonly producer: () => Producer;
  /** No more tries. */
  readonly signal: AbortSignal;
}

/**
 * Calls `handle` again for a record that it failed for, and sends away what it fails for each time. Answers false when the
 * consumer closes before all tries: the record is for the next one.
 */
export function handleCarefully(
  handle: RunOptions['handle'],
  { retries = 0, deadLetterTopic, configuration, ports, producer, signal }: Care,
): (record: ConsumerRecord) => Promise<boolean> {
  const pause = (failures: number) => {
    const ms = Math.min(configuration['retry.backoff.ms'] * 2 ** failures, configuration['retry.backoff.max.ms']);
    return new Promise<void>((resolve) => ports.timers.at((ports.clock.now() + ms) as Instant, resolve));
  };
  return async (record) => {
    for (let failures = 0; ; failures++)
      try {
        await handle(record);
        return true;
      } catch (error) {
        if (failures < retries) {
          if (signal.aborted) return false;
          await pause(failures);
          continue;
        }
        if (deadLetterTopic === undefined) throw error;
        await sendAway(producer(), record, deadLetterTopic, error);
        return true;
      }
  };
}

/** Characters of a message that is too long for its dead letter. */
const SHORT_MESSAGE = 1000;

/** An error may quote its record, or a whole answer of another service. That must not stop the queue. */
async function sendAway(producer: Producer, record: ConsumerRecord, topic: string, error: unknown): Promise<void> {
  try {
    await producer.send(deadLetter(record, topic, error));
  } catch (refusal) {
    const message = messageOf(error);
    if ((refusal as MoldauError).error !== 'MESSAGE_TOO_LARGE' || message.length <= SHORT_MESSAGE) throw refusal;
    await producer.send(deadLetter(record, topic, message.slice(0, SHORT_MESSAGE)));
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

const headerNames = {
  topic: 'x-original-topic',
  partition: 'x-original-partition',
  offset: 'x-original-offset',
  message: 'x-exception-message',
} as const;

/**
 * The copy that goes to a dead-letter topic, with the reason and the place it came from. It keeps all other headers, among
 * them `moldau.redriven`, which counts how often it has been sent back.
 */
export function deadLetter(record: ConsumerRecord, topic: string, error: unknown): ProducerRecord {
  const own: readonly string[] = Object.values(headerNames);
  return {
    topic,
    key: record.key,
    value: record.value,
    headers: [
      ...record.headers.filter(([name]) => !own.includes(name)),
      [headerNames.topic, record.topic],
      [headerNames.partition, String(record.partition)],
      [headerNames.offset, String(record.offset)],
      [headerNames.message, messageOf(error)],
    ],
  };
}
