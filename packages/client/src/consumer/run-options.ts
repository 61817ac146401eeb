import { checkOptions, invalidConfig } from '@moldau/core';
import { checkSignal } from '../check-signal.ts';
import type { ProducerOptions } from '../producer.ts';
import type { ConsumerRecord } from '../record.ts';
import { isTopic, type OutgoingRecord, type Topic } from '../topic/topic.ts';

/** The second argument of a handler. */
export interface HandlerContext {
  /**
   * Aborts when `timeoutMs` expires, when the consumer has lost the record's partition, and when `close` runs out of
   * time. From then on the attempt cannot succeed, even if the handler returns normally.
   */
  readonly signal: AbortSignal;
  /** The number of this attempt at the record, starting at 1. It starts again when the record is redelivered. */
  readonly attempt: number;
  /** Whether the handler is not called again if this attempt fails. */
  readonly isLastAttempt: boolean;
}

/**
 * The delays between the attempts at a record. Each is twice as long as the one before.
 *
 * A shutdown or a rebalance ends a consumer's delay at once, and the record is delivered again.
 */
export interface Backoff {
  /** The first delay. Defaults to `retry.backoff.ms` (100). */
  readonly initialMs?: number | undefined;
  /** The longest delay. Defaults to 60,000, or to `initialMs` if that is more. */
  readonly maxMs?: number | undefined;
  /** The fraction by which a delay is lengthened or shortened at random, from 0 to 1. Defaults to 0.2. */
  readonly jitter?: number | undefined;
}

/** The options of {@link Consumer.run} that apply with and without transactions. */
export interface FailureOptions {
  /**
   * How often the handler is called again for a record after it has failed. Defaults to 0. A {@link NonRetriableError}
   * and a record that cannot be decoded are not retried.
   */
  readonly retries?: number | undefined;
  /** The delays before retries. Without it, they double from `retry.backoff.ms` to `retry.backoff.max.ms`, without jitter. */
  readonly backoff?: Backoff | undefined;
  /**
   * Limits each attempt. When it expires, the handler's signal aborts, and the attempt fails with REQUEST_TIMED_OUT.
   * The run waits for the handler to end for as long again, but at most 5 seconds, and then continues without it.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * The topic that receives a record after its last retry has failed. It must exist. Without it, `run` rejects with the
   * handler's error, whose `record` property gives the topic, partition and offset, and the record is delivered again.
   * The run first finishes the earlier records of that partition, so that a seek past `record` skips nothing else. If a
   * pause, a signal, a rebalance, a pending retry or a failed commit prevents that, the error has no `record`.
   * Of a typed topic only the name is used, because a dead letter has the bytes of its record.
   *
   * Letters are written with `acks=all`. If one is too large, the SDK cuts its error message to 1,000 characters, then
   * compresses it (except in a transaction), then omits the value, and finally the key and the headers.
   *
   * `run` still rejects if the topic rejects the letter, if the handler misuses the SDK, as with `commitLater` on the
   * running consumer, or if the consumer reads its own dead-letter topic and a letter fails again.
   */
  readonly deadLetterTopic?: string | Topic | undefined;
  /** Ends the run. Running handlers may finish. A record whose handler fails from then on is delivered again. */
  readonly signal?: AbortSignal | undefined;
}

/** Options for {@link Consumer.run}. */
export interface RunOptions<Received = ConsumerRecord> extends FailureOptions {
  /** Processes one record. The record counts as processed when the function returns, or when its promise resolves. */
  readonly handle: (record: Received, context: HandlerContext) => unknown;
  /** The maximum number of records that are handled at the same time. Defaults to 1. */
  readonly concurrency?: number | undefined;
  /**
   * The unit within which records are handled one after another: each partition, or each key of a partition. With
   * `'key'`, records without a key have no order. Defaults to `'partition'`.
   *
   * The run buffers about `max.poll.records` records or `max.partition.fetch.bytes` for each partition, and then stops
   * fetching it. With `'key'` it buffers up to 20 times as much while all buffered records wait for running handlers.
   */
  readonly by?: 'partition' | 'key' | undefined;
}

/** Collects the output of one attempt of a handler in a transactional run. */
export interface RunTransaction {
  /**
   * Adds a record to the output. It is written after the handler has succeeded, in the transaction that commits the
   * handler's input, so there is nothing to await. The output of a failed attempt is discarded.
   *
   * @throws INVALID_RECORD, as a {@link CodecError}, if a typed topic rejects the key or value. With an async codec the
   *   attempt fails after the handler has returned.
   * @throws INVALID_TXN_STATE if the attempt has ended.
   */
  send<To extends Topic>(record: OutgoingRecord<To>): void;
}

/** The options of {@link Consumer.run} that both kinds of transactional handler have. */
export interface TransactionalOptions extends FailureOptions {
  /** The id of the producer that the run creates. Each process needs its own, and should keep it over restarts. */
  readonly transactionalId: string;
  /**
   * Further options of that producer, such as `compressionType` or `transactionTimeoutMs`.
   *
   * It also writes the dead letters. If the input has large compressed records, give it a `compressionType` and enough
   * `maxRequestSize`, or their letters lose their values.
   */
  readonly producer?: Omit<ProducerOptions, 'transactionalId'> | undefined;
}

/** Options for a transactional {@link Consumer.run} that handles one record at a time. */
export interface TransactionalRunOptions<Received = ConsumerRecord> extends TransactionalOptions {
  /** Processes one record, and passes its output to `tx.send`. Many records share one transaction. */
  readonly handle: (record: Received, context: HandlerContext & { readonly tx: RunTransaction }) => unknown;
}

/** Options for a transactional {@link Consumer.run} that handles one poll at a time. */
export interface BatchRunOptions<Received = ConsumerRecord> extends TransactionalOptions {
  /**
   * Processes records, and passes their output to `tx.send`. If it fails and there are `retries` or a
   * `deadLetterTopic`, it is called for each half of the records, until the failing record is alone.
   */
  readonly handleBatch: (records: Received[], tx: RunTransaction, context: HandlerContext) => unknown;
}

export type AnyRunOptions<Received> =
  RunOptions<Received> | TransactionalRunOptions<Received> | BatchRunOptions<Received>;

/** The options of a run after `checkRunOptions`, with the dead-letter topic's name in place of a typed topic. */
export type Checked<Options> = Options & { readonly deadLetterTopic?: string | undefined };

type EveryOption = Partial<RunOptions<never> & BatchRunOptions<never>>;

const known: Record<keyof EveryOption, true | 'number'> = {
  handle: true,
  concurrency: 'number',
  by: true,
  retries: 'number',
  backoff: true,
  timeoutMs: 'number',
  deadLetterTopic: true,
  signal: true,
  transactionalId: true,
  handleBatch: true,
  producer: true,
};

/** Throws INVALID_CONFIG if an option is unknown, has an invalid value, or conflicts with another. */
export function checkRunOptions<Options extends AnyRunOptions<never>>(given: Options): Checked<Options> {
  const options = given as EveryOption;
  checkOptions(options, known);
  const { handle, handleBatch, concurrency = 1, by = 'partition', retries = 0, timeoutMs = 1, backoff = {} } = options;
  checkTransactionOptions(options);
  if (typeof (handleBatch ?? handle) !== 'function')
    throw handleBatch === undefined
      ? invalidConfig('the `handle` option of run()', 'pass a function that takes a record')
      : invalidConfig('the `handleBatch` option of run()', 'pass a function that takes records and a transaction');
  if (!Number.isInteger(concurrency) || concurrency < 1)
    throw invalidConfig(`run() with concurrency=${concurrency}`, 'use an integer of at least 1');
  if (!Number.isInteger(retries) || retries < 0)
    throw invalidConfig(`run() with retries=${retries}`, 'use an integer of at least 0');
  if (by !== 'partition' && by !== 'key') throw invalidConfig(`run() with by=${by}`, "use 'partition' or 'key'");
  if (!Number.isFinite(timeoutMs) || timeoutMs <= 0)
    throw invalidConfig(`run() with timeoutMs=${timeoutMs}`, 'use a finite number above 0');
  const { deadLetterTopic = '' } = options;
  if (typeof deadLetterTopic !== 'string' && !isTopic(deadLetterTopic))
    throw invalidConfig('the `deadLetterTopic` option of run()', "pass a topic's name, or a typed topic");
  checkBackoff(backoff);
  checkSignal(options, 'run()');
  return (isTopic(deadLetterTopic) ? { ...given, deadLetterTopic: deadLetterTopic.name } : given) as Checked<Options>;
}

function checkTransactionOptions(options: EveryOption): void {
  const { transactionalId, handle, handleBatch, producer = {} } = options;
  const given = (...names: (keyof EveryOption)[]) => names.find((name) => options[name] !== undefined);
  if (transactionalId === undefined) {
    // A missing environment variable must not silently turn off the transactions.
    const needing = given('handleBatch', 'producer');
    if (needing === undefined && !('transactionalId' in options)) return;
    const what = needing === undefined ? 'transactionalId=undefined' : `\`${needing}\` but no transactionalId`;
    throw invalidConfig(`run() with ${what}`, "name one, such as transactionalId: 'billing-1', or remove the option");
  }
  if (typeof transactionalId !== 'string' || transactionalId === '')
    throw invalidConfig('the `transactionalId` option of run()', "pass a name, such as 'billing-1'");
  if (handle !== undefined && handleBatch !== undefined)
    throw invalidConfig('run() with `handle` and `handleBatch`', 'remove one of them');
  if (typeof producer !== 'object' || producer === null || Object.getPrototypeOf(producer)?.send !== undefined)
    throw invalidConfig('the `producer` option of run()', "pass options, such as { compressionType: 'lz4' }");
  const concurrent = given('concurrency', 'by');
  if (concurrent !== undefined)
    throw invalidConfig(
      `run() with a transactionalId and \`${concurrent}\``,
      'a transactional run calls one handler at a time: work concurrently inside handleBatch, or add consumers',
    );
}

export function checkBackoff(backoff: Backoff, call = 'run()'): void {
  checkOptions(backoff, { initialMs: 'number', maxMs: 'number', jitter: 'number' }, `${call} with backoff.`);
  for (const [name, value] of Object.entries(backoff)) {
    const isFraction = name === 'jitter';
    if (value === undefined || (Number.isFinite(value) && value >= 0 && (!isFraction || value <= 1))) continue;
    throw invalidConfig(
      `${call} with backoff.${name}=${value}`,
      `use a number ${isFraction ? 'from 0 to 1' : 'of at least 0'}`,
    );
  }
}
