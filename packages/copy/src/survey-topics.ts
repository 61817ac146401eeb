// Decides, without changing anything, where the copy of each partition begins or continues.
import {
  Errors,
  mapConcurrently,
  type NameFilter,
  partitionName,
  SCHEMAS_TOPIC,
  type TopicPartition,
  ZERO_UUID,
} from '@moldau/core';
import {
  brokerError,
  EARLIEST,
  type KafkaClient,
  KafkaClientError,
  LATEST,
  listOffsets,
  type TopicMetadata,
  topicConfigs,
} from '@moldau/kafka-client';
import { isControl, producerIdOf, recordCountOf } from '@moldau/records';
import { CHECKPOINT_TOPIC, type Position, type StoredCopy } from './checkpoints.ts';
import {
  harmfulConfigs,
  harmfulConfigsMessage,
  hasAppendTime,
  shorterCompactionDelays,
  TIMESTAMP_TYPE,
} from './compare-configs.ts';
import { startOverRemedy } from './copy-error.ts';
import type { CopyOptions, PromotedTopic } from './copy-options.ts';
import { configsOfCopy, type MissingTopic } from './create-topics.ts';
import type { PartitionPlan } from './partition-copy.ts';
import { scanLog } from './scan-log.ts';

const SCANS_IN_FLIGHT = 8;

/** The outcome for one topic of the source. `rejected` needs other options or permissions, and `broken` a repair. */
export type TopicSurvey = { readonly topic: string } & (
  | {
      readonly kind: 'ready';
      readonly plans: readonly PartitionPlan[];
      /** Why the copy cannot succeed, although it continues. */
      readonly fault: string | undefined;
      readonly warnings: readonly string[];
    }
  | { readonly kind: 'missing'; readonly missing: MissingTopic }
  | { readonly kind: 'rejected' | 'broken'; readonly message: string }
);

export interface SurveyOptions extends CopyOptions {
  readonly promoted: ReadonlyMap<string, PromotedTopic>;
}

interface LogRange {
  readonly start: number;
  readonly end: number;
}

/** What one cluster reports about a topic. */
interface TopicState {
  readonly metadata: TopicMetadata;
  readonly configs: ReadonlyMap<string, string>;
  readonly ranges: readonly LogRange[];
  /** A time before the ranges were read. */
  readonly readAt: number;
}

/** Returns the topics of the source that the copy selects. */
export async function selectedTopics({ source, topics: filter }: CopyOptions): Promise<TopicMetadata[]> {
  return [...(await source.metadata(null)).topics.values()].filter((topic) => isSelected(topic, filter));
}

export function isSelected({ name, isInternal }: TopicMetadata, filter: NameFilter): boolean {
  return !isInternal && name !== CHECKPOINT_TOPIC && name !== SCHEMAS_TOPIC && filter.accepts(name);
}

function targetTopicOf({ promoted, prefix }: SurveyOptions, topic: string): string {
  return promoted.get(topic)?.targetTopic ?? prefix + topic;
}

export function recreatedMessage(sourceTopic: string, targetTopic: string): string {
  return `topic '${sourceTopic}' was deleted and created again on the source; ${startOverRemedy(targetTopic)}`;
}

export async function surveyTopics(
  options: SurveyOptions,
  topics: readonly TopicMetadata[],
  stored: StoredCopy,
): Promise<TopicSurvey[]> {
  const names = topics.map(({ name }) => targetTopicOf(options, name));
  const described = [...(await options.target.metadata(names)).topics.values()];
  const existing = described.filter(({ errorCode }) => errorCode !== Errors.UNKNOWN_TOPIC_OR_PARTITION);
  const now = options.clock.wall();
  const [sources, targets] = await Promise.all([
    statesOf(options.source, topics, now),
    statesOf(options.target, existing, now),
  ]);
  const readable = [...targets.values()].flatMap((state) => (state instanceof KafkaClientError ? [] : state));
  const overwritten = await overwrittenPositions(options.target, readable, stored);
  const users = Map.groupBy(names, (name) => name);
  return topics.map(({ name: topic }, index): TopicSurvey => {
    const name = names[index]!;
    const [source, target] = [sources.get(topic)!, targets.get(name)];
    const rejected = (message: string) => ({ topic, kind: 'rejected', message }) as const;
    if (source instanceof KafkaClientError) return rejected(`on the source, ${source.message}`);
    if (target instanceof KafkaClientError) return rejected(`on the target, ${target.message}`);
    if (name === CHECKPOINT_TOPIC || users.get(name)!.length > 1)
      return rejected(`topic '${topic}' would be copied to '${name}', which is already in use; exclude it`);
    if (options.promoted.has(topic) && options.promoted.get(topic)!.offsets === undefined)
      return rejected(`topic '${topic}' still mirrors the target; promote it first, or exclude it`);
    const partitions = source.ranges.length;
    if (target === undefined && options.promoted.has(topic))
      return rejected(`the target no longer has topic '${name}'; copy it whole, without --after-promotion`);
    if (target === undefined)
      return { topic, kind: 'missing', missing: { name, partitions, configs: configsOfCopy(source.configs) } };
    return surveyExisting(options, source, target, stored, overwritten);
  });
}

function surveyExisting(
  options: SurveyOptions,
  source: TopicState,
  target: TopicState,
  stored: StoredCopy,
  overwritten: ReadonlySet<Position>,
): TopicSurvey {
  const [topic, name, partitions] = [source.metadata.name, target.metadata.name, source.ranges.length];
  const plans: PartitionPlan[] = [];
  for (let partition = 0; partition < Math.min(partitions, target.ranges.length); partition++) {
    const plan = planPartition(options, source, target, partition, stored, overwritten);
    if ('message' in plan) return { topic, ...plan };
    plans.push(plan);
  }
  const harmful = options.acceptsTargetConfigs ? [] : harmfulConfigs(source.configs, target.configs);
  const message = harmfulConfigsMessage(name, harmful);
  // A copy that has begun continues, because the source's retention would go on while it is stopped.
  if (message !== undefined && !plans.some(({ isStored }) => isStored)) return { topic, kind: 'rejected', message };
  if (plans.length < partitions) return { topic, kind: 'missing', missing: { name, partitions, configs: undefined } };
  const fault = message && `${message}; check what was copied so far, because a new config does not repair it`;
  return { topic, kind: 'ready', plans, fault, warnings: warningsAbout(source, target) };
}

/** The differences that do not harm the copy, but matter once applications use the target. */
function warningsAbout(source: TopicState, target: TopicState): string[] {
  const topic = `topic '${target.metadata.name}'`;
  const warnings = shorterCompactionDelays(source.configs, target.configs).map(
    ({ name, value, needed }) =>
      `${topic} has ${name}=${value} on the target and ${needed} on the source, so compaction removes records sooner there`,
  );
  if (hasAppendTime(source.configs) && !hasAppendTime(target.configs))
    warnings.push(
      `${topic} has CreateTime on the target, which keeps the copied timestamps; after the last copy, set ${TIMESTAMP_TYPE}=LogAppendTime there, as on the source`,
    );
  if (target.ranges.length > source.ranges.length)
    warnings.push(
      `${topic} has ${target.ranges.length} partitions on the target and ${source.ranges.length} on the source, so producers there will send a key to another partition than its copied records`,
    );
  return warnings;
}

/**
 * Returns the positions whose last batch is no longer the copy's. After an unclean election, a pending transaction marker
 * or another producer can take the offsets of the lost records, so the end offset does not show the loss.
 */
async function overwrittenPositions(
  client: KafkaClient,
  targets: readonly TopicState[],
  stored: StoredCopy,
): Promise<Set<Position>> {
  const overwritten = new Set<Position>();
  const partitions = targets.flatMap(({ metadata, ranges }) =>
    ranges.map(({ end }, partition) => ({ topic: metadata.name, partition, end })),
  );
  await mapConcurrently(partitions, SCANS_IN_FLIGHT, async ({ end, ...where }) => {
    const position = stored.partitions.get(partitionName(where))?.position;
    if (!position?.hasRecords || position.targetOffset > end) return;
    const { targetOffset, producerId } = position;
    // Compaction can leave an empty batch without a producer id.
    for await (const { bytes } of scanLog(client, where, targetOffset - 1, targetOffset, 'read_uncommitted'))
      if (isControl(bytes) || (recordCountOf(bytes) > 0 && producerIdOf(bytes) !== producerId))
        overwritten.add(position);
  });
  return overwritten;
}

type Problem = { readonly kind: 'rejected' | 'broken'; readonly message: string };

function planPartition(
  options: SurveyOptions,
  source: TopicState,
  target: TopicState,
  partition: number,
  stored: StoredCopy,
  overwritten: ReadonlySet<Position>,
): PartitionPlan | Problem {
  const found = stored.partitions.get(partitionName({ topic: target.metadata.name, partition }));
  const isSame = (one: string, other: string) => one === other || one === ZERO_UUID || other === ZERO_UUID;
  // The checkpoints of a deleted target topic are obsolete.
  let last =
    found?.position && isSame(found.position.targetTopicId, target.metadata.topicId) ? found.position : undefined;
  // So are those from before another promotion, because the source has mirrored the target again since.
  const promotionOffset = options.promoted.get(source.metadata.name)?.offsets?.get(partition);
  const isCurrent = last?.promotionOffset === promotionOffset && last?.sourceTopicId === source.metadata.topicId;
  if (promotionOffset !== undefined && !isCurrent) last = undefined;
  if (last !== undefined && !isSame(last.sourceTopicId, source.metadata.topicId))
    return { kind: 'broken', message: recreatedMessage(source.metadata.name, target.metadata.name) };
  if (last !== undefined && (target.ranges[partition]!.end < last.targetOffset || overwritten.has(last)))
    return {
      kind: 'broken',
      message: lostRecordsMessage({ topic: target.metadata.name, partition }, last.targetOffset),
    };
  const position = last ?? firstPosition(options, source, target, partition);
  if ('message' in position) return position;
  return {
    source: { topic: source.metadata.name, partition },
    target: { topic: target.metadata.name, partition },
    isSourceCompacted: source.configs.get('cleanup.policy')?.includes('compact') ?? false,
    deleteRetentionMs: Number(source.configs.get('delete.retention.ms') ?? 0),
    maxBatchBytes: Number(target.configs.get('max.message.bytes') ?? Number.POSITIVE_INFINITY),
    position,
    isStored: last !== undefined,
    history: found?.history ?? new Map(),
    sourceEnd: source.ranges[partition]!.end,
    plannedAt: source.readAt,
  };
}

export function lostRecordsMessage({ topic, partition }: TopicPartition, copiedEnd: number): string {
  return `${topic}-${partition} on the target has lost records below offset ${copiedEnd} that were copied to it; ${startOverRemedy(topic)}`;
}

function firstPosition(
  options: SurveyOptions,
  source: TopicState,
  target: TopicState,
  partition: number,
): Position | Problem {
  const name = partitionName({ topic: target.metadata.name, partition });
  const { start, end } = target.ranges[partition]!;
  const promotionOffset = options.promoted.get(source.metadata.name)?.offsets?.get(partition);
  const isShared = promotionOffset === undefined ? end > start : end > promotionOffset;
  const rejected = (message: string) => ({ kind: 'rejected', message }) as const;
  if (promotionOffset !== undefined && end < promotionOffset)
    return rejected(
      `${name} ends at offset ${end} on the target, below its promotion offset ${promotionOffset}; delete the topic there if none of its records are needed, or use --prefix, and copy it without --after-promotion`,
    );
  if (isShared && !options.mayAppend)
    return rejected(
      promotionOffset === undefined
        ? `${name} on the target already holds records that this copy did not write; use --prefix for new topics, --append to add to them, or --after-promotion if the source was a mirror of it`
        : `${name} on the target has records at offsets ${promotionOffset} to ${end - 1} that the mirror never copied; use --append to keep them and copy behind them`,
    );
  return {
    sourceTopicId: source.metadata.topicId,
    targetTopicId: target.metadata.topicId,
    sourceOffset: promotionOffset ?? source.ranges[partition]!.start,
    sourceEpoch: -1,
    targetOffset: end,
    producerId: -1,
    hasRecords: false,
    isShared,
    promotionOffset: promotionOffset ?? 0,
    syncedAt: options.promoted.get(source.metadata.name)?.syncedAt.get(partition) ?? source.readAt,
  };
}

/** Returns the state of each topic, or the error that a retry cannot fix. Other errors are thrown. */
async function statesOf(client: KafkaClient, topics: readonly TopicMetadata[], readAt: number) {
  const states = new Map<string, TopicState | KafkaClientError>();
  const configs = await topicConfigs(
    client,
    topics.filter(({ errorCode }) => errorCode === Errors.NONE).map(({ name }) => name),
  );
  const usable = topics.filter(({ name, errorCode }) => {
    const found = configs.get(name) ?? brokerError(errorCode, `cannot describe topic '${name}'`);
    if (!(found instanceof KafkaClientError)) return true;
    if (found.retriable) throw found;
    states.set(name, found);
    return false;
  });
  const partitions = usable.flatMap(({ name, partitions }) =>
    partitions.map(({ partition }) => ({ topic: name, partition })),
  );
  const starts = await listOffsets(client, partitions, EARLIEST);
  const ends = await listOffsets(client, partitions, LATEST);
  let next = 0;
  for (const metadata of usable) {
    const ranges = metadata.partitions.map(() => ({ start: starts[next]!, end: ends[next++]! }));
    states.set(metadata.name, { metadata, configs: configs.get(metadata.name) as Map<string, string>, ranges, readAt });
  }
  return states;
}
