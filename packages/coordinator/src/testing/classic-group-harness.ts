import type { Configuration } from '@moldau/core';
import { writeSubscription } from '@moldau/kafka-protocol';
import { GroupShardHarness, type PendingResponse, type Sender } from './group-shard-harness.ts';

export const SESSION_MS = 10_000;
export const REBALANCE_MS = 60_000;
export const range = (topic = 't') => ({ name: 'range', metadata: writeSubscription({ topics: [topic] }, 1) });
export const sticky = { name: 'sticky', metadata: writeSubscription({ topics: ['t'] }, 1) };

export interface Joining extends Sender {
  readonly memberId?: string;
  readonly groupInstanceId?: string | null;
  readonly protocols?: readonly { readonly name: string; readonly metadata: Buffer }[];
  readonly protocolType?: string;
  readonly sessionTimeoutMs?: number;
  readonly rebalanceTimeoutMs?: number;
}

/** A shard with a classic group `g`, and methods that send its requests. */
export class ClassicGroupHarness extends GroupShardHarness {
  readonly protocols = [range()];

  constructor(configuration: Partial<Configuration> = {}) {
    super(configuration);
    this.createTopic('t', 2);
  }

  join({ version = 9, client, ...overrides }: Joining = {}): PendingResponse<'joinGroup'> {
    const common = { sessionTimeoutMs: SESSION_MS, rebalanceTimeoutMs: REBALANCE_MS, protocolType: 'consumer' };
    const request = { groupId: 'g', ...common, memberId: '', protocols: this.protocols, ...overrides };
    return this.send('joinGroup', request, { version, ...(client && { client }) });
  }

  /** Joins as a current client does: first to get a member id, then with it. Static members join in one step. */
  enter(overrides: Joining = {}): { readonly id: string; readonly joined: PendingResponse<'joinGroup'> } {
    const first = this.join(overrides);
    if (overrides.groupInstanceId) return { id: first.reply?.memberId ?? '', joined: first };
    const id = first.reply!.memberId;
    return { id, joined: this.join({ ...overrides, memberId: id }) };
  }

  sync(
    memberId: string,
    generationId: number,
    assigned: Record<string, string> = {},
    instanceId: string | null = null,
  ) {
    const assignments = Object.entries(assigned).map(([id, text]) => ({ memberId: id, assignment: Buffer.from(text) }));
    const protocol = { protocolType: 'consumer', protocolName: 'range' };
    const request = { groupId: 'g', generationId, memberId, groupInstanceId: instanceId, ...protocol, assignments };
    return this.send('syncGroup', request, { version: 5 });
  }

  heartbeat(memberId: string, generationId: number, groupInstanceId: string | null = null) {
    return this.call('heartbeat', { groupId: 'g', generationId, memberId, groupInstanceId }).errorCode;
  }

  leave(memberId: string, groupInstanceId: string | null = null) {
    const members = [{ memberId, groupInstanceId }];
    return this.call('leaveGroup', { groupId: 'g', members }).members![0]!.errorCode;
  }

  commit(
    memberId: string,
    generationIdOrMemberEpoch: number,
    groupInstanceId: string | null = null,
  ): number | undefined {
    const partitions = [{ partitionIndex: 0, committedOffset: 5, committedMetadata: '' }];
    const who = { groupId: 'g', memberId, generationIdOrMemberEpoch, groupInstanceId };
    const { reply } = this.send('offsetCommit', { ...who, topics: [{ name: 't', partitions }] });
    return reply?.topics[0]?.partitions[0]?.errorCode;
  }

  get state(): string {
    return this.call('describeGroup', { groupId: 'g' }).groupState;
  }

  /** Forms a stable group of two members. The first is the leader. */
  pair(overrides: readonly [Joining, Joining] = [{}, {}]): {
    readonly leader: string;
    readonly follower: string;
    readonly generation: number;
  } {
    const leader = this.enter(overrides[0]).id;
    const { joined } = this.enter(overrides[1]);
    const generation = this.join({ ...overrides[0], memberId: leader }).reply!.generationId!;
    const follower = joined.reply!.memberId;
    this.sync(leader, generation, { [leader]: 'zero', [follower]: 'one' }, overrides[0].groupInstanceId);
    this.sync(follower, generation, {}, overrides[1].groupInstanceId);
    return { leader, follower, generation };
  }
}
