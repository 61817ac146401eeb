import { checkOptions, invalidConfig } from '@moldau/core';
import { checkDelay } from '../queue/queue-options.ts';
import type { NewQueue } from './queue-contract.ts';

export const DEAD_LETTER_TOPIC = 'errors.deadletterqueue.topic.name';
export const OFFSET_RESET = 'share.auto.offset.reset';

/** Throws INVALID_CONFIG if an option is unknown or malformed. The brokers check their own bounds. */
export function checkNewQueue(queue: NewQueue): void {
  const settings = { from: true, maxAttempts: true, lockMs: true, backoff: true, isolation: true } as const;
  checkOptions(queue, { group: true, topics: true, deadLetterTopic: true, ...settings });
  const { from = 'end', isolation = 'read_committed', deadLetterTopic = null, backoff = {} } = queue;
  const invalid = (option: keyof NewQueue, hint: string) =>
    invalidConfig(`createQueue() with ${option}=${JSON.stringify(queue[option])}`, hint);
  if (from !== 'beginning' && from !== 'end')
    throw invalid('from', "use 'beginning' or 'end'; admin.resetQueue() sets other offsets");
  if (isolation !== 'read_committed' && isolation !== 'read_uncommitted')
    throw invalid('isolation', "use 'read_committed' or 'read_uncommitted'");
  if (deadLetterTopic !== null && (typeof deadLetterTopic !== 'string' || deadLetterTopic === ''))
    throw invalid('deadLetterTopic', "pass a name such as 'dlq.mail', or null to discard failed records");
  for (const option of ['maxAttempts', 'lockMs'] as const)
    if (queue[option] !== undefined && !Number.isSafeInteger(queue[option])) throw invalid(option, 'use an integer');
  checkOptions(backoff, { initialMs: 'number', maxMs: 'number', jitter: 'number' }, 'createQueue() with backoff.');
  const { jitter = 0 } = backoff;
  if (!(Number.isFinite(jitter) && jitter >= 0 && jitter <= 1))
    throw invalidConfig(`createQueue() with backoff.jitter=${jitter}`, 'use a number from 0 to 1');
  checkDelay(backoff.initialMs, 'createQueue() with backoff.initialMs');
  checkDelay(backoff.maxMs, 'createQueue() with backoff.maxMs');
}

/** Returns the group configs of a queue: its options, else the `own` configs that the group has, else the defaults. */
export function queueConfigs(queue: NewQueue, own: ReadonlyMap<string, string>): Record<string, string> {
  const { from, isolation, deadLetterTopic, maxAttempts, lockMs, backoff } = queue;
  const defaults = {
    [OFFSET_RESET]: 'earliest',
    'share.isolation.level': 'read_committed',
    'errors.deadletterqueue.copy.record.enable': 'true',
  };
  const given = {
    [OFFSET_RESET]: from && (from === 'end' ? 'latest' : 'earliest'),
    'share.isolation.level': isolation,
    [DEAD_LETTER_TOPIC]: deadLetterTopic === null ? '' : deadLetterTopic,
    'share.delivery.count.limit': maxAttempts,
    'share.record.lock.duration.ms': lockMs,
    'share.retry.backoff.ms': backoff?.initialMs,
    'share.retry.backoff.max.ms': backoff?.maxMs,
    'share.retry.backoff.jitter': backoff?.jitter,
  };
  return Object.fromEntries([
    ...Object.entries(defaults).map(([name, value]) => [name, own.get(name) ?? value]),
    ...Object.entries(given).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]])),
  ]);
}
