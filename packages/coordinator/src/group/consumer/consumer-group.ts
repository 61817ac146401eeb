import { type ErrorCode, Errors, type Timestamp, type TopicId } from '@moldau/core';
import type { GroupRecord } from '@moldau/kafka-protocol';
import type { Group, OffsetClient } from '../group.ts';
import { groupTombstones } from './consumer-records.ts';
import { GroupState } from './group-state.ts';
import { MemberState } from './reconcile.ts';

/** The first OffsetCommit version that carries a member epoch. */
const EPOCHS_SINCE = 9;

/** The view of a consumer group (KIP-848) that the offset and admin APIs use. */
export class ConsumerGroup extends GroupState implements Group {
  readonly type = 'consumer';
  readonly protocolType = 'consumer';

  get state(): string {
    if (!this.hasMembers) return 'Empty';
    if (this.epoch > this.assignmentEpoch) return 'Assigning';
    for (const memberId of this.members.keys()) {
      const member = this.assignments.get(memberId);
      if (member?.epoch !== this.assignmentEpoch || member.state !== MemberState.STABLE) return 'Reconciling';
    }
    return 'Stable';
  }

  get hasMembers(): boolean {
    return this.members.size > 0;
  }

  /** When the group became empty. Removing the last member stores that time as the assignment timestamp. */
  get emptySince(): Timestamp | undefined {
    return this.hasMembers ? undefined : this.assignmentTimestamp;
  }

  /**
   * No offset may expire while the topics of a subscribed pattern are still unknown, because it might match any topic.
   */
  get keepsOffsets(): boolean {
    return this.subscribedPatterns.keys().some((pattern) => !this.patterns.has(pattern));
  }

  subscribesTo(topicName: string): boolean {
    return this.topicNames.has(topicName);
  }

  checkCommit({
    memberId,
    instanceId,
    epoch,
    version,
  }: OffsetClient): ErrorCode | ((topicId: TopicId, partition: number) => ErrorCode) {
    if (epoch < 0 && !this.hasMembers) return Errors.NONE;
    const error = this.checkMember(memberId, instanceId);
    const member = this.assignments.get(memberId);
    if (error !== Errors.NONE || member === undefined) return error || Errors.UNKNOWN_MEMBER_ID;
    if (this.members.get(memberId)?.classicMemberMetadata)
      return epoch === member.epoch ? Errors.NONE : Errors.ILLEGAL_GENERATION;
    if (version < EPOCHS_SINCE) return Errors.UNSUPPORTED_VERSION;
    if (epoch > member.epoch) return Errors.STALE_MEMBER_EPOCH;
    // A partition that another member owns gets UNKNOWN_MEMBER_ID. A client would retry STALE_MEMBER_EPOCH until it
    // times out.
    if (epoch === member.epoch)
      return (topicId, partition) =>
        this.owners.isFreeFor(memberId, topicId, partition) ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
    return (topicId, partition) => {
      const since = [member.assigned, member.pendingRevocation].map((held) => held.get(topicId)?.get(partition));
      return since.some((each) => each !== undefined && each <= epoch) ? Errors.NONE : Errors.STALE_MEMBER_EPOCH;
    };
  }

  checkFetch({ memberId, epoch }: OffsetClient): ErrorCode {
    if (memberId === '' && epoch < 0) return Errors.NONE;
    const member = this.assignments.get(memberId);
    if (member === undefined) return Errors.UNKNOWN_MEMBER_ID;
    if (epoch === member.epoch) return Errors.NONE;
    return this.members.get(memberId)?.classicMemberMetadata ? Errors.ILLEGAL_GENERATION : Errors.STALE_MEMBER_EPOCH;
  }

  tombstones(): GroupRecord[] {
    return groupTombstones(this);
  }
}
