import { createHash } from 'node:crypto';
import { maxOf, type Timestamp, type TopicId } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { IdMap } from '../../runtime/id-map.ts';
import type { Assignment, Assignor, AssignorMember } from './assignor.ts';
import { assignCopartitioned } from './copartitioned-assignor.ts';
import { type GroupState, type MemberMetadata, type ResolvedPatterns, topicNamesOf } from './group-state.ts';
import { areSame, listed, NO_PARTITIONS } from './partitions.ts';
import { assignRanges } from './range-assignor.ts';
import { assignUniformly } from './uniform-assignor.ts';

const assignors: Readonly<Record<string, Assignor>> = {
  uniform: assignUniformly,
  range: assignRanges,
  copartitioned: assignCopartitioned,
};

/** The input of a target assignment: the group as it will be once the current decision is replayed. */
export interface Assignees {
  readonly members: ReadonlyMap<string, MemberMetadata>;
  readonly patterns: ResolvedPatterns;
  readonly epoch: number;
}

export interface TargetAssignment {
  readonly records: readonly GroupRecord[];
  readonly targets: ReadonlyMap<string, Assignment>;
}

/**
 * Computes a new target assignment. Only members whose target changes get a record. The assignment epoch is written
 * last, because it puts the targets into effect.
 */
export function assignTargets(
  group: GroupState,
  { members, patterns, epoch }: Assignees,
  image: ClusterImage,
  known: readonly string[],
  wall: Timestamp,
): TargetAssignment {
  const groupId = group.id;
  const names = topicNamesOf(members.values(), patterns);
  const metadataHash = hashTopics(names, image);
  const subscriptions = new Subscriptions(image, patterns);
  const assigned = Array.from(members, ([id, metadata]): AssignorMember => {
    const target = group.targets.get(id) ?? NO_PARTITIONS;
    return { id, instanceId: metadata.instanceId, target, topics: subscriptions.of(metadata, target.keys()) };
  });
  const topics = new Map<TopicId, number>();
  for (const subscribed of new Set(assigned.map((member) => member.topics)))
    for (const topicId of subscribed) topics.set(topicId, image.topics.get(topicId)?.partitions.length ?? 0);
  const targets = assignors[preferredAssignor(members.values(), known)]!(assigned, topics);

  const records: GroupRecord[] = [];
  if (epoch !== group.epoch || metadataHash !== group.metadataHash)
    records.push(groupRecords.make('ConsumerGroupMetadata', { groupId }, { epoch, metadataHash }));
  for (const [memberId, target] of targets)
    if (!areSame(target, group.targets.get(memberId) ?? NO_PARTITIONS))
      records.push(targetRecord(groupId, memberId, target));
  records.push(targetEpochRecord(groupId, epoch, wall));
  return { records, targets };
}

export function targetRecord(groupId: string, memberId: string, target: Parameters<typeof listed>[0]): GroupRecord {
  const value = { topicPartitions: listed(target) };
  return groupRecords.make('ConsumerGroupTargetAssignmentMember', { groupId, memberId }, value);
}

export function targetEpochRecord(groupId: string, assignmentEpoch: number, wall: Timestamp): GroupRecord {
  const value = { assignmentEpoch, assignmentTimestamp: wall };
  return groupRecords.make('ConsumerGroupTargetAssignmentMetadata', { groupId }, value);
}

/** The assignor that most members request. Ties go to the first one in the broker's list. */
export function preferredAssignor(members: Iterable<MemberMetadata>, known: readonly string[]): string {
  const offered = known.filter((name) => name in assignors);
  const votes = offered.map(() => 0);
  for (const { serverAssignor } of members) {
    const index = offered.indexOf(serverAssignor ?? '');
    if (index >= 0) votes[index]!++;
  }
  return offered[votes.indexOf(maxOf(votes))] ?? 'uniform';
}

/**
 * Hashes topic ids and partition counts to detect an outdated target. Racks are left out, because no assignor uses
 * them.
 */
export function hashTopics(names: ReadonlySet<string>, image: ClusterImage): number {
  const topics = [...names].sort().flatMap((name) => image.topicNamed(name) ?? []);
  if (topics.length === 0) return 0;
  const text = topics.map(({ id, partitions }) => `${id} ${partitions.length}`).join();
  return createHash('sha256').update(text).digest().readUIntBE(0, 6);
}

/** Resolves subscriptions to existing topics. Members with equal subscriptions share one set. */
class Subscriptions {
  readonly #image: ClusterImage;
  readonly #patterns: ResolvedPatterns;
  readonly #known = new IdMap<ReadonlySet<TopicId>>();

  constructor(image: ClusterImage, patterns: ResolvedPatterns) {
    this.#image = image;
    this.#patterns = patterns;
  }

  /** The member's subscribed topics. Until the matches of its pattern are known, it also keeps the `present` topics. */
  of(metadata: MemberMetadata, present: Iterable<TopicId>): ReadonlySet<TopicId> {
    const { subscribedTopicNames: names, subscribedTopicRegex: pattern } = metadata;
    const isOpen = pattern !== null && !this.#patterns.has(pattern);
    const key = JSON.stringify([names, pattern]);
    const known = isOpen ? undefined : this.#known.get(key);
    if (known !== undefined) return known;
    const ids = Array.from(topicNamesOf([metadata], this.#patterns), (name) => this.#image.topicNamed(name)?.id);
    const topics = new Set(ids.filter((id) => id !== undefined));
    if (isOpen) for (const topicId of present) if (this.#image.topics.has(topicId)) topics.add(topicId);
    if (!isOpen) this.#known.set(key, topics);
    return topics;
  }
}
