import { Errors } from '@moldau/core';
import { readAssignment, readSubscription, writeAssignment, writeSubscription } from '@moldau/kafka-protocol';
import type { GroupShardHarness, PendingResponse } from './group-shard-harness.ts';

type Joined = NonNullable<PendingResponse<'joinGroup'>['reply']>;

/** A classic-protocol consumer. A `cooperative` one keeps its partitions while it rejoins. */
export class FakeClassicMember {
  readonly #harness: GroupShardHarness;
  readonly #cooperative: boolean;
  readonly #instanceId: string | null;
  id = '';
  generation = -1;
  /** The owned partitions, written like `t0`. */
  held: readonly string[] = [];
  #joining: PendingResponse<'joinGroup'> | undefined;
  #syncing: PendingResponse<'syncGroup'> | undefined;
  /** How often its membership has ended. */
  ends = 0;
  /** Replaces the subscription that it sends. */
  metadata: Buffer | undefined;

  constructor(harness: GroupShardHarness, cooperative = false, instanceId: string | null = null) {
    this.#harness = harness;
    this.#cooperative = cooperative;
    this.#instanceId = instanceId;
  }

  /** Sends requests until the consumer waits for other members or has nothing left to do. */
  step(): void {
    if (this.#syncing !== undefined) this.#synced(this.#syncing.reply);
    else if (this.#joining !== undefined) this.#joined(this.#joining.reply);
    else if (this.generation < 0) this.#join();
    else this.#heartbeat();
  }

  leave(): number {
    const members = [{ memberId: this.id, groupInstanceId: this.#instanceId }];
    this.#forget();
    return this.#harness.call('leaveGroup', { groupId: 'g', members }).members![0]!.errorCode;
  }

  get #identity() {
    return { groupId: 'g', memberId: this.id, groupInstanceId: this.#instanceId, generationId: this.generation };
  }

  #heartbeat(): void {
    const { errorCode } = this.#harness.call('heartbeat', this.#identity);
    if (errorCode === Errors.REBALANCE_IN_PROGRESS) this.#join();
    else if (errorCode !== Errors.NONE) this.#forget();
  }

  #join(): void {
    if (!this.#cooperative) this.held = [];
    const ownedPartitions = this.held.map((each) => ({ topic: each[0]!, partitions: [Number(each.slice(1))] }));
    const metadata = this.metadata ?? writeSubscription({ topics: ['t'], ownedPartitions }, 3);
    const common = { sessionTimeoutMs: 10_000, rebalanceTimeoutMs: 60_000, protocolType: 'consumer' };
    const request = { ...this.#identity, ...common, protocols: [{ name: 'range', metadata }] };
    this.#joining = this.#harness.send('joinGroup', request);
    this.#joined(this.#joining.reply);
  }

  #joined(reply: Joined | undefined): void {
    if (reply === undefined) return;
    this.#joining = undefined;
    if (reply.errorCode === Errors.MEMBER_ID_REQUIRED) {
      this.id = reply.memberId;
      return this.#join();
    }
    if (reply.errorCode === Errors.REBALANCE_IN_PROGRESS) return this.#join();
    if (reply.errorCode !== Errors.NONE) return this.#forget();
    this.id = reply.memberId;
    this.generation = reply.generationId ?? -1;
    const protocol = { protocolType: 'consumer', protocolName: reply.protocolName };
    const assignments = reply.leader === this.id ? this.#assign(reply) : [];
    this.#syncing = this.#harness.send('syncGroup', { ...this.#identity, ...protocol, assignments }, { version: 5 });
    this.#synced(this.#syncing.reply);
  }

  #synced(reply: PendingResponse<'syncGroup'>['reply']): void {
    if (reply === undefined) return;
    this.#syncing = undefined;
    if (reply.errorCode === Errors.REBALANCE_IN_PROGRESS) return this.#join();
    if (reply.errorCode !== Errors.NONE) return this.#forget();
    const assigned = readAssignment(reply.assignment)?.assignedPartitions ?? [];
    const received = assigned.flatMap(({ topic, partitions }) => partitions.map((each) => `${topic}${each}`));
    const gives = this.held.some((each) => !received.includes(each));
    this.held = received;
    if (gives) this.#join();
  }

  /** Assigns partitions round-robin, as the leader of a classic group. */
  #assign({ members = [] }: Joined) {
    const subscribers = members.filter(({ metadata }) => readSubscription(metadata)?.topics.includes('t'));
    const { length } = this.#harness.image.topicNamed('t')!.partitions;
    return subscribers.map(({ memberId }, index) => {
      const partitions = Array.from({ length }, (_, each) => each).filter(
        (each) => each % subscribers.length === index,
      );
      return { memberId, assignment: writeAssignment({ assignedPartitions: [{ topic: 't', partitions }] }, 1) };
    });
  }

  #forget(): void {
    if (this.generation >= 0) this.ends++;
    this.id = '';
    this.generation = -1;
    this.held = [];
  }
}
