import { MoldauError } from '@moldau/core';
import { isTooLarge } from '../producer/produce-errors.ts';
import type { Producer, ProducerOptions } from '../producer.ts';
import type { ConsumerRecord, ProducerRecord } from '../record.ts';
import type { RecordFailure } from './consumer-reporter.ts';
import { describeFailure, failureClassOf } from './describe-failure.ts';

/** The length to which the error message is cut if the dead letter is too large with all of it. */
const SHORT_MESSAGE = 1000;
/** Consumers decompress batches of up to 64 MiB, so no record that they deliver is larger. */
const RECORD_BYTES_MAX = 64 * 1024 * 1024;

const headerNames = {
  topic: 'x-original-topic',
  partition: 'x-original-partition',
  offset: 'x-original-offset',
  timestamp: 'x-original-timestamp',
  group: 'x-original-group',
  attempts: 'x-attempts',
  errorClass: 'x-exception-class',
  message: 'x-exception-message',
  omitted: 'x-omitted',
} as const;

/**
 * A dead letter must not be lost, because the original record's offset is committed once it is acknowledged. So these
 * options override the client's.
 */
export const durable: ProducerOptions = { acks: 'all', enableIdempotence: true, maxInFlightRequestsPerConnection: 5 };
const compressed: ProducerOptions = { ...durable, compressionType: 'zstd', maxRequestSize: RECORD_BYTES_MAX };

/** A failed record on its way to a dead-letter topic. */
export interface DeadLetter extends RecordFailure {
  readonly topic: string;
  readonly group: string | null;
}

/** Writes the dead letters of all consumers of one client. */
export class DeadLetters {
  readonly #newProducer: (options: ProducerOptions) => Producer;
  readonly #producers = new Map<ProducerOptions, Producer>();

  constructor(newProducer: (options: ProducerOptions) => Producer) {
    this.#newProducer = newProducer;
  }

  /**
   * Writes the record to the dead-letter topic. On failure it rejects with the producer's error, whose `cause` is
   * the handler's.
   */
  async send(failed: DeadLetter): Promise<void> {
    let rejection: unknown;
    for (const [options, letter] of shrinkingLetters(failed))
      try {
        return void (await this.#producer(options).send(letter));
      } catch (failure) {
        rejection = failure;
        if (!(failure instanceof MoldauError) || !isTooLarge(failure)) break;
      }
    throw rejection instanceof MoldauError ? deadLetterRejected(failed, failed.topic, rejection) : rejection;
  }

  #producer(options: ProducerOptions): Producer {
    if (!this.#producers.has(options)) this.#producers.set(options, this.#newProducer(options));
    return this.#producers.get(options)!;
  }
}

/** The versions of a dead letter, largest first, that a producer can try without changing its compression. */
export function uncompressedLetters(failed: DeadLetter): ProducerRecord[] {
  return [...shrinkingLetters(failed)].flatMap(([options, letter]) => (options === durable ? [letter] : []));
}

/** Returns the error with which `run` ends if a dead letter cannot be written. */
export function deadLetterRejected(
  { record, error }: RecordFailure,
  topic: string,
  rejection: MoldauError,
): MoldauError {
  const what = `cannot write offset ${record.offset} of ${record.topic}-${record.partition} to deadLetterTopic '${topic}'`;
  const { what: subject, detail } = rejection.parts();
  const lacksKey = rejection.error === 'INVALID_RECORD' && record.key === null;
  const hint = lacksKey ? 'a record without a key needs a topic with cleanup.policy=delete' : rejection.hint;
  return new MoldauError(rejection.error, what, { detail: detail ?? subject, cause: error, ...(hint && { hint }) });
}

/** Whether the record is a dead letter that this SDK wrote. */
export function isDeadLetter({ headers }: ConsumerRecord): boolean {
  return headers.some(([name]) => name === headerNames.message);
}

/**
 * Yields ever smaller versions of the dead letter, to try in turn, so that a large record cannot block its partition.
 * All but the last keep the record's own headers, including the redrive counter `moldau.redriven`.
 */
function* shrinkingLetters({
  record,
  topic,
  group,
  error,
  attempts,
}: DeadLetter): Generator<[ProducerOptions, ProducerRecord]> {
  const message = describeFailure(error);
  const origin = (text: string): NonNullable<ProducerRecord['headers']> => [
    [headerNames.topic, record.topic],
    [headerNames.partition, String(record.partition)],
    [headerNames.offset, String(record.offset)],
    [headerNames.message, text],
    [headerNames.errorClass, failureClassOf(error)],
    [headerNames.timestamp, String(record.timestamp)],
    [headerNames.attempts, String(attempts)],
    ...(group ? [[headerNames.group, group] as const] : []),
  ];
  const { key, value } = record;
  const kept = withoutEarlierFailure(record.headers);
  yield [durable, { topic, key, value, headers: [...kept, ...origin(message)] }];
  const short = origin(message.slice(0, SHORT_MESSAGE));
  const whole = { topic, key, value, headers: [...kept, ...short] };
  if (message.length > SHORT_MESSAGE) yield [durable, whole];
  yield [compressed, whole];
  // The value is empty and not null, because null would be a tombstone.
  yield [durable, { topic, key, value: '', headers: [...kept, ...short, [headerNames.omitted, 'value']] }];
  const reference = `${record.topic}-${record.partition}@${record.offset}`;
  yield [
    durable,
    { topic, key: reference, value: '', headers: [...short, [headerNames.omitted, 'key,value,headers']] },
  ];
}

/** An application may have headers with names like `x-attempts`, so only those that an earlier letter added are removed. */
function withoutEarlierFailure(headers: ConsumerRecord['headers']): ConsumerRecord['headers'] {
  const { topic, partition, offset, message, errorClass, timestamp, attempts, group } = headerNames;
  const lastIndexOf = (wanted: string) => headers.findLastIndex(([name]) => name === wanted);
  const isLetter = lastIndexOf(message) >= 0 && lastIndexOf(errorClass) >= 0;
  const added = isLetter ? [errorClass, timestamp, attempts, group].map(lastIndexOf) : [];
  const origin: readonly string[] = [topic, partition, offset, message];
  return headers.filter(([name], index) => !origin.includes(name) && !added.includes(index));
}
