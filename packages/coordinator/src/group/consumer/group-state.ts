import { type ErrorCode, Errors, getOrCreate, type Timestamp, type TopicId } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import { IdMap } from '../../runtime/id-map.ts';
import { PartitionOwners } from './partition-owners.ts';
import { type Partitions, partitionsOf } from './partitions.ts';
import type { AssignedPartitions, CurrentAssignment, MemberState } from './reconcile.ts';

export type MemberMetadata = NonNullable<GroupRecord<'ConsumerGroupMemberMetadata'>['value']>;
type AssignmentValue = NonNullable<GroupRecord<'ConsumerGroupCurrentMemberAssignment'>['value']>;

/** The matching topic names for each pattern. */
export type ResolvedPatterns = ReadonlyMap<string, readonly string[]>;

/** The epoch of a static member that has left temporarily (KIP-345). It keeps its partitions. */
export const STATIC_LEAVE_EPOCH = -2;

/**
 * The replicated state of a consumer group: the latest value of each record key. Keys may be replayed in any order, as
 * after compaction. The indexes of partition owners and static members are derived from these values. `replay` is the
 * only writer.
 */
export class GroupState {
  readonly id: string;
  epoch = 0;
  metadataHash = 0;
  assignmentEpoch = 0;
  assignmentTimestamp: Timestamp | undefined;
  readonly members = new Map<string, MemberMetadata>();
  /** How many members use the classic protocol. */
  classicMembers = 0;
  readonly targets = new Map<string, Partitions>();
  readonly assignments = new Map<string, CurrentAssignment>();
  readonly patterns = new IdMap<readonly string[]>();
  /** The member ids of static members, by instance id. */
  readonly staticMembers = new Map<string, string>();
  readonly owners = new PartitionOwners();
  /** Whether the log has a ConsumerGroupPartitionMetadata record. Only older releases write it. */
  hasPartitionMetadata = false;
  #topicNames: ReadonlySet<string> | undefined;
  readonly #wantedPatterns = new IdMap<number>();

  constructor(id: string) {
    this.id = id;
  }

  /** Whether all records of the group have been deleted. */
  get isGone(): boolean {
    const { members, targets, assignments, patterns } = this;
    const stored = members.size + targets.size + assignments.size + patterns.size + this.epoch + this.assignmentEpoch;
    return stored === 0 && !this.hasPartitionMetadata;
  }

  /** The number of subscribers of each pattern, including patterns whose matching topics are not known yet. */
  get subscribedPatterns(): ReadonlyMap<string, number> {
    return this.#wantedPatterns;
  }

  /** The names of all subscribed topics, whether they exist or not. */
  get topicNames(): ReadonlySet<string> {
    this.#topicNames ??= topicNamesOf(this.members.values(), this.patterns);
    return this.#topicNames;
  }

  /** Validates the member id and instance id of a request. */
  checkMember(memberId: string, instanceId: string | null): ErrorCode {
    const holder = instanceId === null ? memberId : this.staticMembers.get(instanceId);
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
        this.assignmentTimestamp = value?.assignmentTimestamp ? (value.assignmentTimestamp as Timestamp) : undefined;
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
    const previous = this.members.get(memberId);
    this.#countPattern(metadata?.subscribedTopicRegex ?? null, 1);
    this.#countPattern(previous?.subscribedTopicRegex ?? null, -1);
    if (previous?.classicMemberMetadata) this.classicMembers--;
    if (metadata?.classicMemberMetadata) this.classicMembers++;
    const previousInstance = previous?.instanceId ?? null;
    if (previousInstance !== null && this.staticMembers.get(previousInstance) === memberId)
      this.staticMembers.delete(previousInstance);
    if (metadata === null) {
      this.members.delete(memberId);
      return;
    }
    this.members.set(memberId, metadata);
    if (metadata.instanceId !== null) this.staticMembers.set(metadata.instanceId, memberId);
  }

  #countPattern(pattern: string | null, change: 1 | -1): void {
    if (pattern === null) return;
    const count = (this.#wantedPatterns.get(pattern) ?? 0) + change;
    if (count === 0) this.#wantedPatterns.delete(pattern);
    else this.#wantedPatterns.set(pattern, count);
  }

  #replayAssignment(memberId: string, value: AssignmentValue | null): void {
    const previous = this.assignments.get(memberId);
    for (const partitions of previous === undefined ? [] : [previous.assigned, previous.pendingRevocation])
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

/** The id under which the member's state is stored. For a restarted static member it is the previous member id. */
export function storedMemberId(
  { members, staticMembers }: GroupState,
  memberId: string,
  instanceId: string | null,
): string {
  return members.has(memberId) ? memberId : (staticMembers.get(instanceId ?? '') ?? memberId);
}

export function topicNamesOf(members: Iterable<MemberMetadata>, patterns: ResolvedPatterns): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { subscribedTopicNames, subscribedTopicRegex } of members) {
    for (const name of subscribedTopicNames) names.add(name);
    for (const name of patterns.get(subscribedTopicRegex ?? '') ?? []) names.add(name);
  }
  return names;
}

/** Records of older releases have no assignment epochs, so the member epoch is the fallback. */
function withEpochs(list: AssignmentValue['assignedPartitions'], memberEpoch: number): AssignedPartitions {
  const partitions = new Map<TopicId, Map<number, number>>();
  for (const { topicId, partitions: numbers, assignmentEpochs } of list) {
    if (numbers.length === 0) continue;
    const topic = getOrCreate(partitions, topicId, () => new Map());
    for (const [index, number] of numbers.entries()) topic.set(number, assignmentEpochs?.[index] ?? memberEpoch);
  }
  return partitions;
}
