// Warns of arguments that look like options but have no effect. They cannot be rejected, because
// `Array.from(records, send)` passes a number, and `readable.forEach(sendMany)` passes a signal.
import { isSignal } from '../check-signal.ts';
import type { ClientPorts } from '../client-ports.ts';
import { warnOnce } from '../warn-once.ts';

const DEADLINE = 'for a deadline, call send() for each record';

/** The options of a job in BullMQ, pg-boss and similar libraries, each with what applies here. */
const jobOptions: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'a record is available as soon as it is written, so use scheduler() of moldau/processing':
      'delay delayMs delaySeconds DelaySeconds startAfter runAt repeat cron',
    'the retries are set by admin.createQueue(), or by the `retries` and `backoff` of run()':
      'attempts maxAttempts retries backoff retryLimit retryDelay retryDelayMax retryBackoff',
    'records are delivered in the order of their partition, so give urgent ones a topic of their own': 'priority lifo',
    'records are not deduplicated by an id, so make the handler idempotent':
      'jobId jobKey deduplication debounce singletonKey singletonSeconds singletonMinutes singletonNextSlot',
    "the topic's retention.ms decides how long a record stays":
      'removeOnComplete removeOnFail retentionSeconds retentionMinutes retentionDays deleteAfterSeconds keepUntil ttl',
    'the `timeoutMs` of run() limits a handler': 'expireInSeconds expireInMinutes expireInHours',
    'pass deadLetterTopic to admin.createQueue() or to run()': 'deadLetter',
    'a record has no job options': 'opts',
  }).flatMap(([advice, names]) => names.split(' ').map((name) => [name, advice] as const)),
);

/** Returns what applies in place of another library's job option, or undefined for any other name. */
export function jobOptionAdvice(name: string): string | undefined {
  return jobOptions.get(name);
}

/** `list` is the third argument, which shows that the number is an index from `records.map(send)`. */
export function warnOfNumber(warn: ClientPorts['warn'], given: unknown, list: unknown): void {
  if ((typeof given === 'number' || typeof given === 'string') && list === undefined)
    warnOnce(warn, `send() ignores a ${typeof given} as its second argument; for a deadline, write { timeoutMs }`);
}

/** Warns once of each option in the second argument of a call that takes none. */
export function warnOfOptions(warn: ClientPorts['warn'], call: string, given: unknown): void {
  if (typeof given !== 'object' || given === null) return;
  for (const [name, value] of Object.entries(isSignal(given) ? { signal: given } : given)) {
    if (value === undefined) continue;
    const advice = jobOptionAdvice(name) ?? 'it takes no options';
    if (name !== 'signal' && name !== 'timeoutMs') warnOnce(warn, `${call} ignores the option '${name}'; ${advice}`);
    else warnOnce(warn, `${call} ignores signal and timeoutMs; ${call === 'tx.send()' ? advice : DEADLINE}`);
  }
}
