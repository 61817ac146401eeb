// Reads and writes what another cluster needs to continue a share group (KIP-932): its start offsets and its configs.
import { byTopic, Errors, partitionName, type TopicPartition } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import type { KafkaClient } from './kafka-client.ts';
import { brokerError, KafkaClientError } from './kafka-client-error.ts';
import { EARLIEST, LATEST, listOffsets } from './list-offsets.ts';

export interface ShareStart extends TopicPartition {
  /** All records below it are finished. It is -1 if the group has stored none. */
  readonly offset: number;
}

interface ShareProgress extends ShareStart {
  /** The number of unfinished records, or -1 if the cluster does not report it. */
  readonly lag: number;
}

export interface ShareGroupConfigs {
  /** The value of each config, including the defaults. */
  readonly effective: ReadonlyMap<string, string>;
  /** The configs that the group should have in another cluster too. */
  readonly portable: ReadonlyMap<string, string>;
}

export interface GroupConfig {
  readonly group: string;
  readonly name: string;
  readonly value: string | null;
}

export interface ShareGroupState {
  readonly starts: readonly ShareStart[];
  /** The partitions with records in which the cluster does not reveal where the group stands. */
  readonly unknown: readonly TopicPartition[];
  /** An error that a retry cannot fix, if the configs cannot be read. */
  readonly configs: ShareGroupConfigs | KafkaClientError;
}

export const DEAD_LETTER_TOPIC = 'errors.deadletterqueue.topic.name';

const GROUP_RESOURCE = 32;
const ConfigSource = { DEFAULT: 5, GROUP: 8 } as const;
const SET = 0;
/** These decide when a record fails, so the group also takes them along if they are set on the broker. */
const inherited: ReadonlySet<string> = new Set(['share.delivery.count.limit', 'share.record.lock.duration.ms']);

/** Returns the state of a share group in the wanted topics, or undefined if it reads none of them. */
export async function readShareGroup(
  client: KafkaClient,
  group: string,
  isWanted: (topic: string) => boolean,
): Promise<ShareGroupState | undefined> {
  const reported = (await shareStarts(client, group)).filter(({ topic }) => isWanted(topic));
  if (reported.length === 0) return undefined;
  const all = await withDrainedAtEnd(client, group, reported);
  const configs = await shareGroupConfigs(client, group).catch((error) => {
    if (!(error instanceof KafkaClientError) || error.retriable || error.kind === 'closed') throw error;
    return error;
  });
  // A leader stores the start with the first acknowledgement. Until then, only `earliest` shows where the group began.
  const reset = configs instanceof KafkaClientError ? undefined : configs.effective.get('share.auto.offset.reset');
  const unset = all.filter(({ offset }) => offset < 0);
  const logStarts = await listOffsets(client, unset, EARLIEST);
  const logEnds = reset?.toLowerCase() === 'earliest' ? logStarts : await listOffsets(client, unset, LATEST);
  const resolved = unset.map((each, at) =>
    logStarts[at] === logEnds[at] ? { ...each, offset: logStarts[at]! } : each,
  );
  const starts = [...all, ...resolved].filter(({ offset }) => offset >= 0);
  return { starts, unknown: resolved.filter(({ offset }) => offset < 0), configs };
}

/**
 * Kafka's start offset trails the last acknowledgement, while its lag includes it. So a partition that still has no lag
 * after its end was read is finished up to that end.
 */
async function withDrainedAtEnd(
  client: KafkaClient,
  group: string,
  reported: readonly ShareProgress[],
): Promise<ShareStart[]> {
  const drained = reported.filter(({ offset, lag }) => offset >= 0 && lag === 0);
  const offsets = await listOffsets(client, drained, LATEST);
  const ends = new Map(
    drained.flatMap((each, at) => (offsets[at]! > each.offset ? [[partitionName(each), offsets[at]!]] : [])),
  );
  const again = ends.size === 0 ? [] : await shareStarts(client, group);
  const confirmed = new Set(again.filter(({ lag }) => lag === 0).map(partitionName));
  return reported.map(({ lag: _, ...each }) =>
    confirmed.has(partitionName(each)) ? { ...each, offset: ends.get(partitionName(each)) ?? each.offset } : each,
  );
}

export function unknownStartMessage(group: string, { topic, partition }: TopicPartition): string {
  return `share group '${group}' has no start offset for ${topic}-${partition} on the source, so its unfinished records are unknown; reset its offsets there`;
}

/** Returns the start offset in each partition of the topics that the group has subscribed to. */
export async function shareStarts(client: KafkaClient, group: string): Promise<ShareProgress[]> {
  const errorCodeOf = ({ groups: [found] }: ResponseOf<'describeShareGroupOffsets'>) => {
    if (found === undefined) return Errors.UNKNOWN_SERVER_ERROR;
    return found.errorCode === Errors.GROUP_ID_NOT_FOUND ? Errors.NONE : found.errorCode || firstError(found.topics);
  };
  const request = { groups: [{ groupId: group, topics: null }] };
  const { groups } = await client.toGroup(group, 'describeShareGroupOffsets', request, errorCodeOf);
  return groups[0]!.topics.flatMap(({ topicName: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, startOffset: offset, lag }) => ({ topic, partition, offset, lag })),
  );
}

/** Creates the group if necessary. It fails with NON_EMPTY_GROUP if the group has members. */
export async function setShareStarts(client: KafkaClient, group: string, starts: readonly ShareStart[]): Promise<void> {
  const topics = byTopic(starts).map(([topicName, own]) => ({
    topicName,
    partitions: own.map(({ partition, offset }) => ({ partitionIndex: partition, startOffset: offset })),
  }));
  await client.toGroup(
    group,
    'alterShareGroupOffsets',
    { groupId: group, topics },
    ({ errorCode, responses }) => errorCode || firstError(responses),
  );
}

export async function shareGroupConfigs(client: KafkaClient, group: string): Promise<ShareGroupConfigs> {
  const resources = [{ resourceType: GROUP_RESOURCE, resourceName: group, configurationKeys: null }];
  const [result] = (await client.request('describeConfigs', { resources })).results;
  const code = result?.errorCode ?? Errors.UNKNOWN_SERVER_ERROR;
  if (code !== Errors.NONE) throw brokerError(code, `DescribeConfigs for group '${group}'`);
  const [effective, portable] = [new Map<string, string>(), new Map<string, string>()];
  for (const { name, value, configSource } of result!.configs) {
    if (value === null || !/^(?:share|errors\.deadletterqueue)\./.test(name)) continue;
    effective.set(name, value);
    if (configSource === ConfigSource.GROUP || (inherited.has(name) && configSource !== ConfigSource.DEFAULT))
      portable.set(name, value);
  }
  return { effective, portable };
}

/** Returns the configs that are set for these groups themselves. It omits a group whose configs the cluster denies. */
export async function ownGroupConfigs(client: KafkaClient, groups: readonly string[]): Promise<GroupConfig[]> {
  // Kafka before 4.0 has no group configs, and a broker before 3.7 lacks this API too.
  if (
    groups.length === 0 ||
    (await client.coordinator('group', groups[0]!)).versionOf('consumerGroupDescribe') === undefined
  )
    return [];
  const resources = groups.map((resourceName) => ({
    resourceType: GROUP_RESOURCE,
    resourceName,
    configurationKeys: null,
  }));
  return (await client.request('describeConfigs', { resources })).results.flatMap(({ resourceName: group, configs }) =>
    configs
      .filter(({ configSource }) => configSource === ConfigSource.GROUP)
      .map(({ name, value }) => ({ group, name, value })),
  );
}

/** Sets one config of a group. It throws the broker's reason if that rejects the value. */
export async function setGroupConfig(client: KafkaClient, group: string, name: string, value: string): Promise<void> {
  const configs = [{ name, configOperation: SET, value }];
  const resources = [{ resourceType: GROUP_RESOURCE, resourceName: group, configs }];
  const [result] = (await client.request('incrementalAlterConfigs', { resources, validateOnly: false })).responses;
  const code = result?.errorCode ?? Errors.UNKNOWN_SERVER_ERROR;
  if (code !== Errors.NONE) throw brokerError(code, `cannot set ${name}=${value}`, result?.errorMessage);
}

function firstError(topics: readonly { readonly partitions: readonly { readonly errorCode: number }[] }[]): number {
  return topics.flatMap(({ partitions }) => partitions.map(({ errorCode }) => errorCode)).find(Boolean) ?? Errors.NONE;
}
