import { checkOptions, invalidConfig } from '@moldau/core';
import { checkSignal } from '../check-signal.ts';
import { checkBackoff } from '../consumer/run-options.ts';
import type { QueueOptions, QueueRunOptions, RateLimit } from './queue-contract.ts';

/** The brokers delay no record for longer. */
const DELAY_MAX_MS = 12 * 3_600_000;

const queueOptions: Record<keyof QueueOptions, true | 'number'> = {
  group: true,
  topics: true,
  prefetch: 'number',
  rateLimit: true,
  timeoutMs: 'number',
  signal: true,
  clientId: true,
  defaultApiTimeoutMs: true,
  fetchBufferBytes: true,
  requestTimeoutMs: true,
  retryBackoffMs: true,
  retryBackoffMaxMs: true,
  reconnectBackoffMs: true,
  reconnectBackoffMaxMs: true,
};

const IN_GROUP = 'it is a setting of the group, so pass it to admin.createQueue()';

/** The options of a consumer that a reader may expect here, each with what to do instead. */
const misplaced: Readonly<Record<string, string>> = {
  from: IN_GROUP,
  isolation: IN_GROUP,
  deadLetterTopic: IN_GROUP,
  maxAttempts: IN_GROUP,
  retries: 'the group counts the attempts, so pass maxAttempts to admin.createQueue()',
  limiter: 'pass rateLimit: { max, durationMs } to client.queue(); it limits each worker by itself',
  by: 'a queue keeps no order; use consumer.run() for order by key',
  transactionalId: 'a transaction cannot acknowledge the records of a queue; use consumer.run()',
};

/** Throws INVALID_CONFIG if an option is unknown or has an invalid value. `topics` must already be names. */
export function checkQueueOptions(options: QueueOptions): void {
  checkPlaces(options, 'queue()');
  checkOptions(options, queueOptions);
  checkGroupAndTopics(options, 'queue()');
  const { prefetch = 0 } = options;
  if (!Number.isSafeInteger(prefetch) || prefetch < 0)
    throw invalidConfig(`queue() with prefetch=${prefetch}`, 'use an integer of at least 0');
  checkRateLimit(options);
  checkTimeout(options, 'queue()');
  checkSignal(options, 'queue()');
}

export function checkGroupAndTopics({ group, topics }: Pick<QueueOptions, 'group' | 'topics'>, call: string): void {
  if (typeof group !== 'string' || group === '')
    throw invalidConfig(`${call} without a group`, "name one: group: 'mail'");
  if (!Array.isArray(topics) || topics.length === 0 || topics.some((name) => typeof name !== 'string' || name === ''))
    throw invalidConfig(`${call} with topics=${JSON.stringify(topics)}`, "write a list of names: topics: ['orders']");
}

/** Throws INVALID_CONFIG if an option is unknown or has an invalid value. */
export function checkQueueRunOptions(options: QueueRunOptions<never>): void {
  checkPlaces(options, 'run()');
  if (Object(options).rateLimit !== undefined)
    throw invalidConfig("the `rateLimit` option of a queue's run()", 'pass it to client.queue()');
  const known = {
    handle: true,
    concurrency: 'number',
    timeoutMs: 'number',
    backoff: true,
    discardFailed: true,
  } as const;
  checkOptions(options, { ...known, signal: true });
  const { handle, concurrency = 1, backoff = {}, discardFailed = false } = options;
  if (typeof handle !== 'function')
    throw invalidConfig('the `handle` option of run()', 'pass a function that takes a record');
  if (!Number.isSafeInteger(concurrency) || concurrency < 1)
    throw invalidConfig(`run() with concurrency=${concurrency}`, 'use an integer of at least 1');
  if (typeof discardFailed !== 'boolean')
    throw invalidConfig(`run() with discardFailed=${JSON.stringify(discardFailed)}`, 'use true or false');
  checkTimeout(options, 'run()');
  checkBackoff(backoff);
  checkDelay(backoff.initialMs, 'run() with backoff.initialMs');
  checkDelay(backoff.maxMs, 'run() with backoff.maxMs');
  checkSignal(options, 'run()');
}

/** Throws INVALID_CONFIG unless the delay is absent, or one that the brokers can apply. */
export function checkDelay(ms: number | undefined, what: string): void {
  if (ms !== undefined && !(Number.isFinite(ms) && ms >= 0 && ms <= DELAY_MAX_MS))
    throw invalidConfig(`${what}=${ms}`, `use a number from 0 to ${DELAY_MAX_MS}, which is 12 hours`);
}

function checkRateLimit({ rateLimit }: QueueOptions): void {
  if (rateLimit === undefined) return;
  if (typeof rateLimit !== 'object' || rateLimit === null)
    throw invalidConfig(`queue() with rateLimit=${String(rateLimit)}`, 'pass { max, durationMs }, or omit it');
  checkOptions(rateLimit, { max: 'number', durationMs: 'number' });
  const invalid = (name: keyof RateLimit, hint: string) => {
    const value: unknown = rateLimit[name];
    const shown = typeof value === 'bigint' ? `${value}n, which is a bigint` : String(value);
    return invalidConfig(`queue() with rateLimit.${name}=${shown}`, hint);
  };
  if (!Number.isSafeInteger(rateLimit.max) || rateLimit.max < 1)
    throw invalid('max', 'use an integer of at least 1; pause() stops a worker');
  if (!Number.isFinite(rateLimit.durationMs) || rateLimit.durationMs <= 0)
    throw invalid('durationMs', 'use a finite number above 0');
}

function checkTimeout({ timeoutMs = 1 }: { readonly timeoutMs?: number | undefined }, call: string): void {
  if (!Number.isFinite(timeoutMs) || timeoutMs <= 0)
    throw invalidConfig(`${call} with timeoutMs=${timeoutMs}`, 'use a finite number above 0');
}

function checkPlaces(options: object, call: string): void {
  for (const [name, hint] of Object.entries(misplaced))
    if (Object(options)[name] !== undefined) throw invalidConfig(`the \`${name}\` option of a queue's ${call}`, hint);
}
