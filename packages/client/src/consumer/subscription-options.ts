import { checkIsList, invalidConfig } from '@moldau/core';
import { objectOf, partitionNumber } from '../argument-rules.ts';
import type { StartingPoint, TopicPartition } from '../record.ts';
import { isTopic, type Topic } from '../topic/topic.ts';
import { type OrTopic, withNames } from '../topic/topic-names.ts';
import type { PartitionSelection } from './pauses.ts';

const withPartition = objectOf({ partition: partitionNumber });

/** The partitions that a consumer reads, and the position at which it starts. */
export interface SubscriptionOptions {
  /**
   * The consumer group, an alias of `groupId`. Its members share the partitions, and resume at the group's committed
   * offsets. Without a group, the consumer commits no offsets.
   */
  readonly group?: string | undefined;
  /**
   * The topics to read, including partitions that are added later. In a group, each member reads the partitions
   * assigned to it.
   */
  readonly topics?: readonly string[] | undefined;
  /**
   * Subscribes to all topics whose whole name matches this regular expression in RE2 syntax. It requires a group.
   *
   * A topic that is created while the consumer runs is read from its beginning. Internal topics never match. In a
   * classic group the client matches the pattern, and finds a new topic within `metadata.max.age.ms`.
   */
  readonly pattern?: string | undefined;
  /**
   * How the group divides the partitions, an alias of `groupRemoteAssignor`. With `copartitioned`, which only Moldau has,
   * one member reads the partitions with the same number in all topics. Give all members the same value.
   *
   * The group uses the assignor that most members request. With `copartitioned`, no member reads a partition while the
   * owner of its number does not subscribe to its topic, as in a rolling deployment that adds a topic. The partitions
   * of one number may arrive in separate calls of `onAssigned`.
   *
   * The consumer fails with UNSUPPORTED_ASSIGNOR if the brokers' `group.consumer.assignors` lacks the assignor, or if a
   * classic group gets another one than `range`. It fails with UNSUPPORTED_VERSION if its coordinator is too old.
   */
  readonly assignor?: 'copartitioned' | 'range' | 'uniform' | undefined;
  /**
   * Individual partitions to read. A `from` here overrides the consumer's `from`. With a group, the consumer commits
   * offsets there but does not join it, and cannot also have `topics` or a `pattern`.
   *
   * It keeps its offsets from expiring only on brokers that are as new as the SDK, and with limits on Apache Kafka.
   */
  readonly assignments?: readonly (TopicPartition & { readonly from?: StartingPoint | undefined })[] | undefined;
  /**
   * The position at which to start. By default `auto.offset.reset` decides, which starts at the log end. In a group it
   * applies only to partitions without a committed offset.
   *
   * If a position is outside the log, as after retention, the consumer jumps to the log end and skips the records before
   * it. With `'beginning'` or `auto.offset.reset=earliest` it jumps to the log start, and with `auto.offset.reset=none`
   * it throws.
   */
  readonly from?: StartingPoint | undefined;
}

/** Throws INVALID_CONFIG if the options are malformed or contradict each other. */
export function checkSubscription(options: SubscriptionOptions, group: string): void {
  const { topics = [], pattern = '', assignments = [], from } = options;
  if (options.group === '') throw invalidConfig("group ''", 'name a group, or omit the option to read without one');
  if (!Array.isArray(topics) || topics.some((topic) => typeof topic !== 'string' || topic === ''))
    throw invalidConfig(`topics ${JSON.stringify(topics)}`, "write a list of names: ['orders']");
  if (typeof pattern !== 'string')
    throw invalidConfig(`pattern ${pattern}`, "write a string that matches whole topic names: 'orders-.*'");
  if (!Array.isArray(assignments))
    throw invalidConfig(
      `assignments ${JSON.stringify(assignments)}`,
      "write a list: [{ topic: 'orders', partition: 0 }]",
    );
  checkTopicNames(assignments, '`assignments`');
  for (const [index, each] of assignments.entries())
    withPartition(each, { path: `assignments[${index}]`, method: 'consumer' });
  for (const start of [from, ...assignments.map((assignment) => assignment.from)])
    if (start !== undefined) checkStart(start);
  if (options.assignor !== undefined && (group === '' || assignments.length > 0))
    throw invalidConfig(
      `assignor '${options.assignor}' for a consumer that joins no group`,
      'name a group and its topics, or omit the option',
    );
  if (group === '') {
    if (pattern !== '') throw invalidConfig(`pattern '${pattern}' without a group`, 'name a group, or list the topics');
    return;
  }
  const isSubscribed = topics.length > 0 || pattern !== '';
  if (!isSubscribed && assignments.length === 0)
    throw invalidConfig(`group '${group}' without topics`, "list the topics to read: topics: ['orders']");
  if (isSubscribed && assignments.length > 0)
    throw invalidConfig(
      `group '${group}' with topics and assignments`,
      'remove one of them: a member either subscribes to topics or reads fixed partitions',
    );
}

/** Returns the typed topics of a subscription, if it has any. Throws INVALID_CONFIG if a record could lack its codec. */
export function typedTopicsOf(options: {
  readonly topics?: unknown;
  readonly pattern?: string | undefined;
  readonly assignments?: unknown;
}): Topic[] | undefined {
  const { topics, pattern = '', assignments } = options;
  if (isTopic(topics)) throw invalidConfig(`topics: ${topics.name}`, 'write a list: topics: [orders]');
  const assigned = Array.isArray(assignments) ? assignments.map((assignment) => assignment?.topic) : [];
  const all: unknown[] = [...new Set([...(Array.isArray(topics) ? topics : []), ...assigned])];
  if (!all.some(isTopic)) return undefined;
  if (!all.every(isTopic))
    throw invalidConfig('typed topics together with names', "write topic('name') for a topic without codecs");
  if (pattern !== '') throw invalidConfig('typed topics together with a pattern', 'use a separate consumer for it');
  const twice = all.find((one) => all.some((other) => other !== one && other.name === one.name));
  if (twice !== undefined) throw invalidConfig(`two definitions of topic '${twice.name}'`, 'list only one of them');
  return all;
}

/** Returns the partitions that were passed to a method, with names for typed topics. Throws if they are malformed. */
export function namedPartitions<Partition extends TopicPartition>(
  given: readonly OrTopic<Partition>[],
  method: string,
  otherFields = '',
): readonly Partition[] {
  checkIsList(given, `${method}([{ topic, partition${otherFields} }])`);
  const named = Array.from(given, (partition) => withNames<Partition>(partition));
  checkTopicNames(named, `${method}()`);
  return named.map((each, index) => withPartition(each, { path: `partitions[${index}]`, method }) as Partition);
}

/** Like `namedPartitions` for `pause` and `resume`, which also take whole topics and lists of partitions. */
export function selectedPartitions(
  given: readonly OrTopic<PartitionSelection>[],
  method: string,
): readonly PartitionSelection[] {
  checkIsList(given, `${method}([{ topic, partition }])`);
  const named = Array.from(given, (selection) => withNames<PartitionSelection>(selection));
  checkTopicNames(named, `${method}()`);
  for (const { topic, partition, partitions } of named) {
    const numbers: unknown = partition === undefined ? (partitions ?? []) : partitions === undefined && [partition];
    if (!Array.isArray(numbers) || !numbers.every((each) => Number.isInteger(each) && each >= 0))
      throw invalidConfig(
        `the partitions of topic '${topic}' in ${method}()`,
        'write either partition: 0 or partitions: [0, 1], with numbers, or neither for the whole topic',
      );
  }
  return named;
}

function checkTopicNames(partitions: readonly { readonly topic: string }[], where: string): void {
  if (partitions.some((each) => typeof each?.topic !== 'string'))
    throw invalidConfig(`a topic in ${where} that is not a name`, "write { topic: 'orders', partition: 0 }");
}

/** Throws INVALID_CONFIG if the value is not a starting point. */
export function checkStart(start: StartingPoint): void {
  if (start === 'beginning' || start === 'end') return;
  const { offset, timestamp, lastEpoch = -1 } = Object(start) as Readonly<Record<string, unknown>>;
  // A lookup that has found no record returns -1 for both. A fraction is rounded down.
  const isValid =
    'offset' in Object(start)
      ? Number.isFinite(offset) && (offset as number) >= 0
      : Number.isFinite(timestamp) && timestamp !== -1;
  if (isValid && Number.isInteger(lastEpoch)) return;
  throw invalidConfig(
    `the position ${JSON.stringify(start)} in seek() or the \`from\` option`,
    "write 'beginning', 'end', { offset: 5 } or { timestamp: Date.now() }",
  );
}
