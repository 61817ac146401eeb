import { Errors, MoldauError, NamePattern } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { ClientParts } from '../client-parts.ts';
import { callBroker } from '../cluster/call-broker.ts';

/** Metadata reaches brokers with a delay, so a topic counts as missing only after this long. */
const MISSING_TOPIC_GRACE_MS = 2000;

/** The topics that a consumer reads. */
export interface Subscription {
  readonly topics: readonly string[];
  readonly pattern: string;
}

/** Throws a MoldauError if the topic does not exist, and warns if it is unsuitable. It ignores unreachable brokers. */
export async function checkDeadLetterTopic(
  parts: ClientParts & { readonly subscription: Subscription },
  topic: string,
  signal: AbortSignal,
): Promise<void> {
  await checkExists(parts, topic, signal);
  if (includes(parts.subscription, topic))
    parts.ports.warn?.(
      `deadLetterTopic '${topic}' is one of the consumer's own topics: run() handles each dead letter again, and ends if it fails again`,
    );
  // This check is not awaited, because it can only lead to a warning.
  void isCompacted(parts, topic, signal).then((compacted) => {
    if (!compacted) return;
    parts.ports.warn?.(
      `deadLetterTopic '${topic}' is compacted: it rejects dead letters without a key, and keeps only the last one of each key; use a topic with cleanup.policy=delete`,
    );
  });
}

function includes({ topics, pattern }: Subscription, topic: string): boolean {
  if (topics.includes(topic)) return true;
  try {
    return pattern !== '' && new NamePattern(pattern).matches(topic);
  } catch {
    return false; // The coordinator rejects an invalid pattern.
  }
}

/** Whether `cleanup.policy` includes `compact`. False if the topic's settings cannot be read. */
async function isCompacted(
  { brokers, configuration }: ClientParts,
  name: string,
  signal: AbortSignal,
): Promise<boolean> {
  const request = { resources: [{ type: 'topic', name }] } as const;
  const options = { timeoutMs: configuration['default.api.timeout.ms'], signal };
  const described = await callBroker(brokers, methods.Admin.DescribeConfigs, request, options).catch(() => undefined);
  const policy = described?.response.results[0]?.entries.find((entry) => entry.name === 'cleanup.policy');
  return policy?.value.includes('compact') === true;
}

async function checkExists(
  { brokers, ports, configuration }: ClientParts,
  topic: string,
  signal: AbortSignal,
): Promise<void> {
  const { clock } = ports;
  const request = { topics: [topic], topicIds: [], allTopics: false, createMissing: false, internal: false };
  const options = { timeoutMs: configuration['default.api.timeout.ms'], signal };
  const begin = clock.now();
  while (!signal.aborted) {
    const result = await callBroker(brokers, methods.Admin.Metadata, request, options).catch(() => undefined);
    const error = result?.response.topics[0]?.error;
    if (error === Errors.INVALID_TOPIC_EXCEPTION)
      throw new MoldauError('INVALID_TOPIC_EXCEPTION', `deadLetterTopic '${topic}'`);
    if (error !== Errors.UNKNOWN_TOPIC_OR_PARTITION) return;
    if (clock.now() - begin >= MISSING_TOPIC_GRACE_MS) {
      const hint = `create it: moldau topics create ${topic}`;
      throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', `deadLetterTopic '${topic}'`, { hint });
    }
    await brokers.pause(brokers.lookupBackoffMs(clock.now() - begin), signal);
  }
}
