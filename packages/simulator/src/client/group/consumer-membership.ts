import { Errors, type TopicId } from '@moldau/core';
import type { Assignment, Membership, MembershipOptions } from './membership.ts';

const JOIN_EPOCH = 0;
const LEAVE_EPOCH = -1;
const REBALANCE_MS = 8_000;

/** The consumer group protocol (KIP-848): the coordinator assigns the partitions through heartbeat responses. */
export class ConsumerMembership implements Membership {
  readonly #options: MembershipOptions;
  #incarnations = 0;
  #epoch = JOIN_EPOCH;
  #partitions: readonly number[] = [];
  #topicId: TopicId | undefined;

  constructor(options: MembershipOptions) {
    this.#options = options;
  }

  get memberId(): string {
    return `${this.#options.name}-${this.#incarnations}`;
  }

  /** Joins with an ordinary heartbeat, so a member that only missed a response keeps its id and epoch. */
  join(): Promise<Assignment | undefined> {
    return this.heartbeat();
  }

  async leave(): Promise<void> {
    const { group: groupId, link } = this.#options;
    await link.send('consumerGroupHeartbeat', { groupId, memberId: this.memberId, memberEpoch: LEAVE_EPOCH });
  }

  forget(): void {
    this.#incarnations++;
    this.#resetForJoin();
  }

  async heartbeat(): Promise<Assignment | undefined> {
    const { group: groupId, topic, link } = this.#options;
    const owned = this.#topicId === undefined ? [] : [{ topicId: this.#topicId, partitions: this.#partitions }];
    const response = await link.send('consumerGroupHeartbeat', {
      groupId,
      memberId: this.memberId,
      memberEpoch: this.#epoch,
      rebalanceTimeoutMs: REBALANCE_MS,
      subscribedTopicNames: [topic.name],
      topicPartitions: this.#epoch === JOIN_EPOCH ? [] : owned,
    });
    if (response === undefined) return undefined;
    const isGone = [Errors.UNKNOWN_MEMBER_ID, Errors.FENCED_MEMBER_EPOCH].some((code) => code === response.errorCode);
    if (isGone) this.#resetForJoin();
    if (!link.handleErrorCode(response.errorCode)) return undefined;
    this.#epoch = response.memberEpoch;
    if (response.assignment !== null) {
      const [assigned] = response.assignment.topicPartitions;
      this.#topicId = assigned?.topicId ?? this.#topicId;
      const partitions = assigned?.partitions ?? [];
      if (String(partitions) !== String(this.#partitions)) this.#partitions = partitions;
    }
    return { generation: this.#epoch, partitions: this.#partitions };
  }

  #resetForJoin(): void {
    this.#epoch = JOIN_EPOCH;
    this.#partitions = [];
  }
}
