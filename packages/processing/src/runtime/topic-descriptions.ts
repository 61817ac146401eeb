import { MoldauError, type ProducerOptions } from '@moldau/client';
import { type LibraryClient, usageError } from '@moldau/client/internal';
import { HEADER_BYTES } from '@moldau/records';
import type { TopicLimits } from './record-limits.ts';
import { mayPass, sleepUnlessAborted } from './retry.ts';

/** What the library needs to know about a topic. */
export interface TopicFacts extends TopicLimits {
  readonly clusterId: string;
  readonly id: string;
  readonly partitions: number;
  readonly replicas: number;
  /** Undefined if the client may not read the topic's settings. The other settings then have Kafka's defaults. */
  readonly cleanupPolicy: string | undefined;
  readonly deleteRetentionMs: number;
}

/** Metadata reaches brokers with a delay, so a topic counts as missing only after this long. */
const MISSING_TOPIC_GRACE_MS = 2000;
const QUERY_PAUSE_MS = 100;
const DEFAULTS = { 'max.message.bytes': 1_048_588, 'delete.retention.ms': 86_400_000 } as const;
/** The batch header, and a margin for the lengths that `sizeOf` only estimates. */
const BATCH_OVERHEAD_BYTES: number = HEADER_BYTES + 64;
/** The SDK's producer builds no larger batch. */
export const RECORD_BYTES_MAX: number = 60 * 1024 * 1024;
export const DEFAULT_LIMITS: TopicLimits = {
  recordBytes: DEFAULTS['max.message.bytes'] - BATCH_OVERHEAD_BYTES,
  needsKey: false,
};

/** The size of the largest record that the producer of a run sends. */
export function recordBytesOf(producer: ProducerOptions | undefined): number {
  return Number(producer?.maxRequestSize ?? RECORD_BYTES_MAX) - BATCH_OVERHEAD_BYTES;
}

/** Describes those of the topics that exist, once all do or `graceMs` has passed. */
export async function describeTopics(
  { admin, ports }: LibraryClient,
  names: readonly string[],
  signal: AbortSignal,
  graceMs: number = MISSING_TOPIC_GRACE_MS,
): Promise<Map<string, TopicFacts>> {
  for (let waitedMs = 0; ; waitedMs += QUERY_PAUSE_MS) {
    const { clusterId, topics } = await admin.metadata({ topics: [...new Set(names)], signal });
    const found = topics.filter(({ error }) => error?.error !== 'UNKNOWN_TOPIC_OR_PARTITION');
    for (const { error } of found) if (error !== undefined) throw error;
    if (found.length < topics.length && waitedMs < graceMs) {
      await sleepUnlessAborted(ports, QUERY_PAUSE_MS, signal);
      continue;
    }
    const resources = found.map(({ name }) => ({ type: 'topic', name }) as const);
    const configs = await admin.describeConfigs(resources, { signal });
    const described = found.map(({ name, id, partitions }, index): [string, TopicFacts] => {
      const { entries, error } = configs[index]!;
      if (error !== undefined && error.error !== 'TOPIC_AUTHORIZATION_FAILED') throw error;
      const setting = (wanted: string) => entries.find((entry) => entry.name === wanted)?.value;
      const number = (wanted: keyof typeof DEFAULTS) => Number(setting(wanted) ?? DEFAULTS[wanted]);
      const bound = (side: string) => Number(setting(`message.timestamp.${side}.max.ms`) ?? Number.POSITIVE_INFINITY);
      const isAppendTime = setting('message.timestamp.type') === 'LogAppendTime';
      const facts = {
        timestampMs: isAppendTime ? undefined : { before: bound('before'), after: bound('after') },
        isAppendTime,
        clusterId,
        id,
        partitions: partitions.length,
        replicas: partitions[0]!.replicas.length - partitions[0]!.removing.length,
        cleanupPolicy: setting('cleanup.policy'),
        deleteRetentionMs: number('delete.retention.ms'),
        recordBytes: Math.min(number('max.message.bytes'), RECORD_BYTES_MAX) - BATCH_OVERHEAD_BYTES,
        needsKey: setting('cleanup.policy')?.includes('compact') === true,
      };
      return [name, facts];
    });
    return new Map(described);
  }
}

/**
 * Throws a temporary error unless the controller agrees that the topics do not exist, because a broker that is cut off
 * lacks the newest ones. A client that may not create them has to rely on the broker.
 */
export async function confirmMissing(
  client: LibraryClient,
  names: readonly string[],
  signal: AbortSignal,
): Promise<void> {
  const topics = [...new Set(names)].map((name) => ({ name }));
  for (const { name, error } of await client.admin.createTopics(topics, { validateOnly: true, signal })) {
    // A denial may arrive only after the outage, when the description from before it is stale.
    const isDenied = error?.error.endsWith('_AUTHORIZATION_FAILED') === true;
    const exists = isDenied
      ? (await describeTopics(client, [name], signal, 0)).has(name)
      : error?.error === 'TOPIC_ALREADY_EXISTS';
    if (exists)
      throw new MoldauError('LEADER_NOT_AVAILABLE', `a broker does not know the topic ${name} yet`, { isLocal: true });
    if (mayPass(error)) throw error;
  }
}

/** Without a topic's limits, a task could not find the record that a broker rejects. */
export function checkSettingsAreKnown(name: string, { cleanupPolicy }: TopicFacts): void {
  const hint = `the client needs the permission DESCRIBE_CONFIGS on topic ${name}`;
  if (cleanupPolicy === undefined)
    throw new MoldauError('TOPIC_AUTHORIZATION_FAILED', `the settings of ${name}`, { hint });
}

export function missingTopics(names: readonly string[], user: string): MoldauError {
  const what = `${user} needs ${names.join(', ')}, which ${names.length === 1 ? 'does' : 'do'} not exist`;
  return usageError('UNKNOWN_TOPIC_OR_PARTITION', what, `create it: moldau topics create ${names[0]}`);
}

/** Throws INVALID_CONFIG if retention may delete the last value of a key. */
export function checkIsCompacted(name: string, facts: TopicFacts): void {
  checkSettingsAreKnown(name, facts);
  const { cleanupPolicy } = facts;
  if (cleanupPolicy === 'compact') return;
  const what = `${name} has cleanup.policy=${cleanupPolicy}, so retention would delete its values`;
  throw usageError('INVALID_CONFIG', what, "set the topic's cleanup.policy to compact");
}
