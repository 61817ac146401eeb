import { randomUUID } from 'node:crypto';
import { Errors, type TopicId, ZERO_UUID } from '@moldau/core';
import { writeAssignment, writeSubscription } from '@moldau/kafka-protocol';
import type { Peer } from '../kit/protocol/peer.ts';
import { until } from '../kit/until.ts';
import type { Fixture } from './scenario.ts';
import { createShareGroup, emptyShareGroups, type ShareKind } from './share-fixtures.ts';

/** The group of a case, and the member that sends the request. */
export interface GroupFixture {
  readonly groupId: string;
  readonly memberId: string;
  /** The generation of a classic group, or the member epoch. */
  readonly epoch: number;
}

/**
 * The state of a group. It is `unknown` to the coordinator, has only `offsets`, or has a `classic`, `static` or
 * `consumer` (KIP-848) member. A `shared` group has two KIP-848 members. With `topic deleted` and `topic recreated`,
 * the group has also committed an offset for a second topic, which was then deleted or recreated.
 */
export type GroupKind =
  | 'unknown'
  | 'offsets'
  | 'topic deleted'
  | 'topic recreated'
  | 'classic'
  | 'static'
  | 'consumer'
  | 'shared'
  | ShareKind;

export const OFFSETS_TOPIC = '__consumer_offsets';
/** The offset that a group has committed for partition 0. The other partitions have none. */
const COMMITTED_OFFSET = { committedOffset: 2, committedLeaderEpoch: 0, committedMetadata: 'staged' } as const;
export const INSTANCE = 'instance';

const SESSION_MS = 60_000;
const LEAVING = -1;
const PARTITIONS = [0, 1, 2];

export const noGroup: GroupFixture = { groupId: '', memberId: '', epoch: -1 };

/** Creates the offsets topic with one partition, so that the first broker coordinates all groups. */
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

export async function createGroup(
  peer: Peer,
  kind: GroupKind,
  groupId: string,
  fixture: Fixture,
): Promise<GroupFixture> {
  if (kind === 'unknown') return { ...noGroup, groupId };
  if (kind === 'empty share' || kind === 'share member' || kind === 'share session')
    return createShareGroup(peer, kind, groupId, fixture);
  await commitOffset(peer, groupId, fixture);
  switch (kind) {
    case 'offsets':
      return { ...noGroup, groupId };
    case 'topic deleted':
    case 'topic recreated':
      return deleteCommittedTopic(peer, groupId, fixture, kind);
    case 'consumer':
      return consumerMember(peer, groupId, fixture);
    case 'shared':
      return oneOfTwo(peer, groupId, fixture);
    default:
      return classicMember(peer, groupId, fixture, kind);
  }
}

export const deletedTopic = ({ topic }: Fixture): string => `${topic}-lost`;

async function deleteCommittedTopic(
  peer: Peer,
  groupId: string,
  fixture: Fixture,
  kind: GroupKind,
): Promise<GroupFixture> {
  const name = deletedTopic(fixture);
  const create = async () => {
    const topic = { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
    await peer.request('createTopics', { topics: [topic], timeoutMs: SESSION_MS });
    return await until(`${peer.name} knows ${name}`, () => peer.topicId(name));
  };
  const topicId = await create();
  await commitOffset(peer, groupId, { ...fixture, topic: name, topicId });
  await peer.request('deleteTopics', { topics: [{ name, topicId: ZERO_UUID }], timeoutMs: SESSION_MS });
  await until(`${peer.name} has deleted ${name}`, async () => (await peer.topicId(name)) === undefined);
  if (kind === 'topic recreated') await create();
  return { ...noGroup, groupId };
}

async function commitOffset(peer: Peer, groupId: string, { topic, topicId }: Fixture): Promise<void> {
  const partitions = [{ partitionIndex: 0, ...COMMITTED_OFFSET }];
  const commit = { groupId, memberId: '', topics: [{ name: topic, topicId, partitions }] };
  const { topics } = await peer.request('offsetCommit', commit);
  expectNone(peer, 'commit', topics[0]!.partitions[0]!.errorCode);
}

/** Creates a stable group in generation 1, and returns its only member. */
async function classicMember(peer: Peer, groupId: string, { topic }: Fixture, kind: GroupKind): Promise<GroupFixture> {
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

/**
 * Returns a member that owns all partitions. An earlier member raises the epoch, so that the adjacent epochs have no
 * special meaning.
 */
async function consumerMember(peer: Peer, groupId: string, fixture: Fixture): Promise<GroupFixture> {
  const { memberId } = await joinAndAwaitAssignment(peer, groupId, fixture);
  await peer.request('consumerGroupHeartbeat', { groupId, memberId, memberEpoch: LEAVING });
  return joinAndAwaitAssignment(peer, groupId, fixture);
}

async function joinAndAwaitAssignment(peer: Peer, groupId: string, fixture: Fixture): Promise<GroupFixture> {
  const member = new ConsumerMember(peer, groupId, fixture.topic);
  await until(`${groupId} of ${peer.name} has its partitions`, () => member.heartbeat(PARTITIONS.length));
  return member;
}

/** Creates two members that share the partitions, and returns the first. */
async function oneOfTwo(peer: Peer, groupId: string, { topic }: Fixture): Promise<GroupFixture> {
  const [one, other] = [0, 1].map(() => new ConsumerMember(peer, groupId, topic)) as [ConsumerMember, ConsumerMember];
  await until(`${groupId} of ${peer.name} has its partitions`, () => one.heartbeat(PARTITIONS.length));
  await until(`${groupId} of ${peer.name} is shared`, async () => {
    const hasSome = await other.heartbeat(1);
    return (await one.heartbeat(PARTITIONS.length - 1)) && hasSome;
  });
  return one;
}

/** A member that uses the consumer protocol (KIP-848). */
class ConsumerMember implements GroupFixture {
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

  /** Sends a heartbeat and accepts the assignment. Resolves to true if the member owns `wanted` partitions. */
  async heartbeat(wanted: number): Promise<boolean> {
    const joining = { rebalanceTimeoutMs: SESSION_MS, subscribedTopicNames: [this.#topic] };
    const response = await this.#peer.request('consumerGroupHeartbeat', {
      groupId: this.groupId,
      memberId: this.memberId,
      memberEpoch: this.epoch,
      topicPartitions: this.#owned.map(({ topicId, partitions }) => ({ topicId, partitions: [...partitions] })),
      ...(this.epoch === 0 && joining),
    });
    expectNone(this.#peer, 'heartbeat', response.errorCode);
    this.epoch = response.memberEpoch;
    this.#owned = response.assignment?.topicPartitions ?? this.#owned;
    return (this.#owned[0]?.partitions.length ?? 0) === wanted;
  }
}

/** Removes all members, and deletes all groups. */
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
  await emptyShareGroups(peer, names);
  await peer.request('deleteGroups', { groupsNames: names });
}

function expectNone(peer: Peer, what: string, errorCode: number): void {
  if (errorCode !== Errors.NONE) throw new Error(`${peer.name}, ${what} while creating a group: error ${errorCode}`);
}
