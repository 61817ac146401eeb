import { Errors } from '@moldau/core';
import { readAssignment, writeAssignment, writeSubscription } from '@moldau/kafka-protocol';
import type { Assignment, Membership, MembershipOptions } from './membership.ts';

const SESSION_MS = 6_000;
const REBALANCE_MS = 8_000;

/** The classic group protocol: the group leader assigns the partitions, and all members rejoin in each rebalance. */
export class ClassicMembership implements Membership {
  readonly #options: MembershipOptions;
  memberId = '';

  constructor(options: MembershipOptions) {
    this.#options = options;
  }

  async join(): Promise<Assignment | undefined> {
    const { group: groupId, topic, link } = this.#options;
    const joined = await link.send('joinGroup', {
      groupId,
      sessionTimeoutMs: SESSION_MS,
      rebalanceTimeoutMs: REBALANCE_MS,
      memberId: this.memberId,
      protocolType: 'consumer',
      protocols: [{ name: 'range', metadata: writeSubscription({ topics: [topic.name] }, 0) }],
    });
    if (joined === undefined) return undefined;
    if (joined.errorCode === Errors.UNKNOWN_MEMBER_ID) this.memberId = '';
    else if (joined.memberId !== '') this.memberId = joined.memberId;
    if (!link.handleErrorCode(joined.errorCode)) return undefined;
    const { generationId, memberId, leader, members } = joined;
    const assignments = leader === memberId ? this.#assign(members.map((member) => member.memberId)) : [];
    const request = { groupId, generationId, memberId, protocolType: 'consumer', protocolName: 'range', assignments };
    const synced = await link.send('syncGroup', request);
    if (synced === undefined || !link.handleErrorCode(synced.errorCode)) return undefined;
    const partitions = readAssignment(synced.assignment)?.assignedPartitions[0]?.partitions ?? [];
    return { generation: generationId, partitions };
  }

  async heartbeat(current: Assignment): Promise<Assignment | undefined> {
    const { group: groupId, link } = this.#options;
    const { generation: generationId } = current;
    const response = await link.send('heartbeat', { groupId, generationId, memberId: this.memberId });
    if (response?.errorCode === Errors.UNKNOWN_MEMBER_ID) this.memberId = '';
    return response !== undefined && link.handleErrorCode(response.errorCode) ? current : undefined;
  }

  async leave(): Promise<void> {
    const { group: groupId, link } = this.#options;
    await link.send('leaveGroup', { groupId, memberId: '', members: [{ memberId: this.memberId }] });
  }

  forget(): void {
    this.memberId = '';
  }

  #assign(members: readonly string[]): { memberId: string; assignment: Buffer }[] {
    const { name: topic, partitions: count } = this.#options.topic;
    return members.map((memberId, index) => {
      const partitions = Array.from({ length: count }, (_, i) => i).filter((i) => i % members.length === index);
      return { memberId, assignment: writeAssignment({ assignedPartitions: [{ topic, partitions }] }, 0) };
    });
  }
}
