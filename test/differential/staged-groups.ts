import { randomUUID } from 'node:crypto';
import { Errors, type TopicId, ZERO_UUID } from '@moldau/core';
import { writeAssignment, writeSubscription } from '@moldau/kafka-protocol';
import { until } from '../kit/until.ts';
import type { Peer } from './peer.ts';
import type { Stage } from './scenario.ts';

/** A group that a question is about, and who asks as its member. */
export interface StagedGroup {
  readonly groupId: string;
  readonly memberId: string;
  /** Its generation, or the member's epoch. */
  readonly epoch: number;
}

/**
 * What there is in a group: nobody has heard of it, it has only offsets, or a member of either kind. A `shared` one has two
 * members of the newer kind. For one that is `bereft` another topic has been deleted since, for one `renewed` also made again.
 */
export type GroupKind = 'unknown' | 'offsets' | 'bereft' | 'renewed' | 'classic' | 'static' | 'consumer' | 'shared';

export const OFFSETS_TOPIC = '__consumer_offsets';
/** Of the offsets in a staged group: in partition 0 of the topic, none in the others. */
export const STAGED_OFFSET = { committedOffset: 2, committedLeaderEpoch: 0, committedMetadata: 'staged' } as const;
export const INSTANCE = 'instance';

const SESSION_MS = 60_000;
const LEAVING = -1;
const PARTITIONS = [0, 1, 2];

export const noGroup: StagedGroup = { groupId: '', memberId: '', epoch: -1 };

/** On the first broker, which so coordinates all groups. */
export async function createOffsetsTopic(peer: Peer): Promise<void> {
  const assignments = [{ partitionIndex: 0, brokerIds: [1, 2] }];
  const configs = [{ name: 'cleanup.policy', value: 'compact' }];
  const topic = { name: OFFSETS_TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs };
  await peer.request('createTopics', { topics: [topic], timeoutMs: SESSION_MS });
  await until(`${peer.name} coordinates groups`, async () => {
    const { groups } = await peer.request('describeGroups', { groups: ['any'], includeAuthorizedOperations: false });
    return groups[0]!.errorCode === Errors.GROUP_ID_NOT_FOUND;
  });
}

export async function stageGroup(peer: Peer, kind: GroupKind, groupId: string, stage: Stage): Promise<StagedGroup> {
  if (kind === 'unknown') return { ...noGroup, groupId };
  await commitStaged(peer, groupId, stage);
  switch (kind) {
    case 'offsets':
      return { ...noGroup, groupId };
    case 'bereft':
    case 'renewed':
      return bereave(peer, groupId, stage, kind);
    case 'consumer':
      return consumerMember(peer, groupId, stage);
    case 'shared':
      return oneOfTwo(peer, groupId, stage);
    default:
      return classicMember(peer, groupId, stage, kind);
  }
}

export const lostTopic = ({ topic }: Stage): string => `${topic}-lost`;

async function bereave(peer: Peer, groupId: string, stage: Stage, kind: GroupKind): Promise<StagedGroup> {
  const name = lostTopic(stage);
  const create = async () => {
    const topic = { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
    await peer.request('createTopics', { topics: [topic], timeoutMs: SESSION_MS });
    return await until(`${peer.name} knows ${name}`, () => peer.topicId(name));
  };
  const topicId = await create();
  await commitStaged(peer, groupId, { ...stage, topic: name, topicId });
  await peer.request('deleteTopics', { topics: [{ name, topicId: ZERO_UUID }], timeoutMs: SESSION_MS });
  await until(`${peer.name} has forgotten ${name}`, async () => (await peer.topicId(name)) === undefined);
  if (kind === 'renewed') await create();
  return { ...noGroup, groupId };
}

async function commitStaged(peer: Peer, groupId: string, { topic, topicId }: Stage): Promise<void> {
  const partitions = [{ partitionIndex: 0, ...STAGED_OFFSET }];
  const commit = { groupId, memberId: '', topics: [{ name: topic, topicId, partitions }] };
  const { topics } = await peer.request('offsetCommit', commit);
  expectNone(peer, 'commit', topics[0]!.partitions[0]!.errorCode);
}

/** Leads a stable group of one, in generation 1. */
async function classicMember(peer: Peer, groupId: string, { topic }: Stage, kind: GroupKind): Promise<StagedGroup> {
  const groupInstanceId = kind === 'static' ? INSTANCE : null;
  const protocols = [{ name: 'range', metadata: writeSubscription({ topics: [topic] }, 3) }];
  const member = { groupId, groupInstanceId, protocolType: 'consumer', protocols };
  const request = { ...member, sessionTimeoutMs: SESSION_MS, rebalanceTimeoutMs: SESSION_MS };
  let joined = await peer.request('joinGroup', { ...request, memberId: '' });
  if (joined.errorCode === Errors.MEMBER_ID_REQUIRED)
    joined = await peer.request('joinGroup', { ...request, memberId: joined.memberId });
  expectNone(peer, 'join', joined.errorCode);
  const { memberId, generationId } = joined;
  const assignment = writeAssignment({ assignedPartitions: [{ topic, partitions: PARTITIONS }] }, 3);
  const synced = await peer.request('syncGroup', {
    groupId,
    generationId,
    memberId,
    groupInstanceId,
    protocolType: 'consumer',
    protocolName: 'range',
    assignments: [{ memberId, assignment }],
  });
  expectNone(peer, 'sync', synced.errorCode);
  return { groupId, memberId, epoch: generationId };
}

/** Has all partitions of the topic. Its group has lived before: no epoch around that of the member means anything else. */
async function consumerMember(peer: Peer, groupId: string, stage: Stage): Promise<StagedGroup> {
  const { memberId } = await consumerInTime(peer, groupId, stage);
  await peer.request('consumerGroupHeartbeat', { groupId, memberId, memberEpoch: LEAVING });
  return consumerInTime(peer, groupId, stage);
}

async function consumerInTime(peer: Peer, groupId: string, stage: Stage): Promise<StagedGroup> {
  const member = new StagedMember(peer, groupId, stage.topic);
  await until(`${groupId} of ${peer.name} has its partitions`, () => member.beat(PARTITIONS.length));
  return member;
}

/** Each has some of the partitions. */
async function oneOfTwo(peer: Peer, groupId: string, { topic }: Stage): Promise<StagedGroup> {
  const [one, other] = [0, 1].map(() => new StagedMember(peer, groupId, topic)) as [StagedMember, StagedMember];
  await until(`${groupId} of ${peer.name} has its partitions`, () => one.beat(PARTITIONS.length));
  await until(`${groupId} of ${peer.name} is shared`, async () => {
    const hasSome = await other.beat(1);
    return (await one.beat(PARTITIONS.length - 1)) && hasSome;
  });
  return one;
}

/** Of the newer kind. */
class StagedMember implements StagedGroup {
  readonly groupId: string;
  readonly memberId = randomUUID();
  epoch = 0;
  readonly #peer: Peer;
  readonly #topic: string;
  #owned: readonly { readonly topicId: TopicId; readonly partitions: readonly number[] }[] = [];

  constructor(peer: Peer, groupId: string, topic: string) {
    this.#peer = peer;
    this.groupId = groupId;
    this.#topic = topic;
  }

  /** Takes and gives up what it is told. True with so many partitions. */
  async beat(wanted: number): Promise<boolean> {
    const joining = { rebalanceTimeoutMs: SESSION_MS, subscribedTopicNames: [this.#topic] };
    const answer = await this.#peer.request('consumerGroupHeartbeat', {
      groupId: this.groupId,
      memberId: this.memberId,
      memberEpoch: this.epoch,
      topicPartitions: this.#owned.map(({ topicId, partitions }) => ({ topicId, partitions: [...partitions] })),
      ...(this.epoch === 0 && joining),
    });
    expectNone(this.#peer, 'heartbeat', answer.errorCode);
    this.epoch = answer.memberEpoch;
    this.#owned = answer.assignment?.topicPartitions ?? this.#owned;
    return (this.#owned[0]?.partitions.length ?? 0) === wanted;
  }
}

/** Ends all members and forgets all groups. */
export async function clearGroups(peer: Peer): Promise<void> {
  const { groups } = await peer.request('listGroups', { statesFilter: [], typesFilter: [] });
  const names = groups.map(({ groupId }) => groupId);
  if (names.length === 0) return;
  const includeAuthorizedOperations = false;
  const { groups: classic } = await peer.request('describeGroups', { groups: names, includeAuthorizedOperations });
  for (const { groupId, members } of classic)
    if (members.length > 0)
      await peer.request('leaveGroup', { groupId, members: members.map(({ memberId }) => ({ memberId })) });
  const { groups: consumer } = await peer.request('consumerGroupDescribe', {
    groupIds: names,
    includeAuthorizedOperations,
  });
  for (const { groupId, members } of consumer)
    for (const { memberId } of members)
      await peer.request('consumerGroupHeartbeat', { groupId, memberId, memberEpoch: LEAVING });
  await peer.request('deleteGroups', { groupsNames: names });
}

function expectNone(peer: Peer, what: string, errorCode: number): void {
  if (errorCode !== Errors.NONE) throw new Error(`${peer.name}, ${what} for a staged group: error ${errorCode}`);
}
