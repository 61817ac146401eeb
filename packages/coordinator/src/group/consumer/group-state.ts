import { type ErrorCode, Errors, type Timestamp, type TopicId } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import { IdMap } from '../../runtime/id-map.ts';
import { PartitionOwners } from './partition-owners.ts';
import { type Partitions, partitionsOf } from './partitions.ts';
import type { AssignedPartitions, CurrentAssignment, MemberState } from './reconcile.ts';

export type MemberMetadata = NonNullable<GroupRecord<'ConsumerGroupMemberMetadata'>['value']>;
type AssignmentValue = NonNullable<GroupRecord<'ConsumerGroupCurrentMemberAssignment'>['value']>;

/** Topics by the pattern that they match. */
export type ResolvedPatterns = ReadonlyMap<string, readonly string[]>;

/** The epoch of a static member that has left for a while (KIP-345): its partitions wait for it. */
export const AWAY = -2;

/**
 * A consumer group as its records say: of each key the last value, in whatever order they came. Owners and holders follow
 * from these values. `replay` is the only writer.
 */
export class GroupState {
  readonly id: string;
  epoch = 0;
  metadataHash = 0;
  assignmentEpoch = 0;
  assignedWhen: Timestamp | undefined;
  readonly members = new Map<string, MemberMetadata>();
  /** How many of them speak the classic protocol. */
  classicMembers = 0;
  readonly targets = new Map<string, Partitions>();
  readonly assignments = new Map<string, CurrentAssignment>();
  readonly patterns = new IdMap<readonly string[]>();
  /** Static members by instance id. */
  readonly holders = new Map<string, string>();
  readonly owners = new PartitionOwners();
  /** Older releases have stored what this one computes. */
  hasPartitionMetadata = false;
  #topicNames: ReadonlySet<string> | undefined;
  readonly #wantedPatterns = new IdMap<number>();

  constructor(id: string) {
    this.id = id;
  }

  /** Nothing is stored of it any more. */
  get isGone(): boolean {
    const { members, targets, assignments, patterns } = this;
    const stored = members.size + targets.size + assignments.size + patterns.size + this.epoch + this.assignmentEpoch;
    return stored === 0 && !this.hasPartitionMetadata;
  }

  /** Patterns to which members subscribe, resolved or not, with the number of those members. */
  get wantedPatterns(): ReadonlyMap<string, number> {
    return this.#wantedPatterns;
  }

  /** Those that any member subscribes to, whether they exist or not. */
  get topicNames(): ReadonlySet<string> {
    this.#topicNames ??= topicNamesOf(this.members.values(), this.patterns);
    return this.#topicNames;
  }

  /** Whether a request may speak for the member that it names. */
  checkMember(memberId: string, instanceId: string | null): ErrorCode {
    const holder = instanceId === null ? memberId : this.holders.get(instanceId);
    if (holder === undefined || !this.members.has(holder)) return Errors.UNKNOWN_MEMBER_ID;
    return holder === memberId ? Errors.NONE : Errors.FENCED_INSTANCE_ID;
  }

  replay({ type, key, value }: GroupRecord): void {
    switch (type) {
      case 'ConsumerGroupMetadata':
        this.epoch = value?.epoch ?? 0;
        this.metadataHash = value?.metadataHash ?? 0;
        break;
      case 'ConsumerGroupPartitionMetadata':
        this.hasPartitionMetadata = value !== null;
        break;
      case 'ConsumerGroupMemberMetadata':
        this.#replayMember(key.memberId, value);
        break;
      case 'ConsumerGroupTargetAssignmentMetadata':
        this.assignmentEpoch = value?.assignmentEpoch ?? 0;
        this.assignedWhen = value?.assignmentTimestamp ? (value.assignmentTimestamp as Timestamp) : undefined;
        break;
      case 'ConsumerGroupTargetAssignmentMember':
        if (value === null) this.targets.delete(key.memberId);
        else this.targets.set(key.memberId, partitionsOf(value.topicPartitions));
        break;
      case 'ConsumerGroupCurrentMemberAssignment':
        this.#replayAssignment(key.memberId, value);
        break;
      case 'ConsumerGroupRegularExpression':
        this.#topicNames = undefined;
        if (value === null) this.patterns.delete(key.regularExpression);
        else this.patterns.set(key.regularExpression, value.topics);
    }
  }

  #replayMember(memberId: string, metadata: MemberMetadata | null): void {
    this.#topicNames = undefined;
    const former = this.members.get(memberId);
    this.#countPattern(metadata?.subscribedTopicRegex ?? null, 1);
    this.#countPattern(former?.subscribedTopicRegex ?? null, -1);
    if (former?.classicMemberMetadata) this.classicMembers--;
    if (metadata?.classicMemberMetadata) this.classicMembers++;
    const formerInstance = former?.instanceId ?? null;
    if (formerInstance !== null && this.holders.get(formerInstance) === memberId) this.holders.delete(formerInstance);
    if (metadata === null) {
      this.members.delete(memberId);
      return;
    }
    this.members.set(memberId, metadata);
    if (metadata.instanceId !== null) this.holders.set(metadata.instanceId, memberId);
  }

  #countPattern(pattern: string | null, change: 1 | -1): void {
    if (pattern === null) return;
    const count = (this.#wantedPatterns.get(pattern) ?? 0) + change;
    if (count === 0) this.#wantedPatterns.delete(pattern);
    else this.#wantedPatterns.set(pattern, count);
  }

  #replayAssignment(memberId: string, value: AssignmentValue | null): void {
    const former = this.assignments.get(memberId);
    for (const partitions of former === undefined ? [] : [former.assigned, former.pendingRevocation])
      this.owners.remove(memberId, partitions);
    this.assignments.delete(memberId);
    if (value === null) return;
    const { memberEpoch: epoch, previousMemberEpoch: previousEpoch } = value;
    const assigned = withEpochs(value.assignedPartitions, epoch);
    const pendingRevocation = withEpochs(value.partitionsPendingRevocation, epoch);
    const state = value.state as MemberState;
    this.assignments.set(memberId, { epoch, previousEpoch, state, assigned, pendingRevocation });
    this.owners.add(memberId, assigned);
    this.owners.add(memberId, pendingRevocation);
  }
}

/** A static member that comes back has a new id, and its old place. */
export function placeOf({ members, holders }: GroupState, memberId: string, instanceId: string | null): string {
  return members.has(memberId) ? memberId : (holders.get(instanceId ?? '') ?? memberId);
}

export function topicNamesOf(members: Iterable<MemberMetadata>, patterns: ResolvedPatterns): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { subscribedTopicNames, subscribedTopicRegex } of members) {
    for (const name of subscribedTopicNames) names.add(name);
    for (const name of patterns.get(subscribedTopicRegex ?? '') ?? []) names.add(name);
  }
  return names;
}

/** Records of older releases do not say the epochs of partitions. */
function withEpochs(list: AssignmentValue['assignedPartitions'], memberEpoch: number): AssignedPartitions {
  const partitions = new Map<TopicId, Map<number, number>>();
  for (const { topicId, partitions: numbers, assignmentEpochs } of list) {
    if (numbers.length === 0) continue;
    const topic = partitions.get(topicId) ?? new Map<number, number>();
    partitions.set(topicId, topic);
    for (const [index, number] of numbers.entries()) topic.set(number, assignmentEpochs?.[index] ?? memberEpoch);
  }
  return partitions;
}
