// The topics, groups and offsets that the repeated requests refer to.
import { Errors, splitAddress, type Timestamp, type Uuid } from '@moldau/core';
import { type RequestInputOf, writeAssignment, writeSubscription } from '@moldau/kafka-protocol';
import { encodeBatch } from '@moldau/records';
import type { System } from '../../kit/clusters/system.ts';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';
import { until } from '../../kit/until.ts';
import { Admin } from '../systems/admin.ts';
import { EncodedRequest, withConnection } from './request-load.ts';

export interface ClusterSize {
  readonly topics: number;
  /** Of each topic. */
  readonly partitions: number;
}

export interface FilledTopic {
  readonly name: string;
  readonly topicId: Uuid;
  readonly indexes: readonly number[];
}

/** The only member of a group, which reads one topic. */
export interface Member {
  readonly groupId: string;
  readonly memberId: string;
  /** The generation of a classic group. */
  readonly epoch: number;
  readonly topic: FilledTopic;
}

/** One node on which every partition has a record, and every topic has a transactional id and a group with offsets. */
export interface RequestCluster {
  readonly port: number;
  readonly topics: readonly FilledTopic[];
  /** The groups of one half of the topics use the classic protocol. */
  readonly classic: readonly Member[];
  /** The others use the consumer protocol, whose sessions last only 45 s. This joins them again. */
  joinConsumers(): Promise<readonly Member[]>;
}

/** The longest session that both systems allow. Each commit and heartbeat renews it. */
const SESSION_MS = 1_800_000;
const TIMEOUT_MS = 30_000;
/** The key type of FindCoordinator. */
const TRANSACTION = 1;
const VALUE = Buffer.alloc(300, 'v');

export async function fillCluster(system: System, size: ClusterSize): Promise<RequestCluster> {
  const { port } = splitAddress(system.bootstrap);
  const retried = <Result>(what: string, use: (connection: KafkaConversation) => Promise<Result>) =>
    until(what, () => withConnection(port, use));
  const topics = await createTopics(system, size);
  for (const topic of topics)
    await retried(`${topic.name} has records`, (connection) => produce(topic, topic.indexes).send(connection));
  const findCoordinator = new EncodedRequest('findCoordinator', { coordinatorKeys: ['any'] });
  await retried('groups have a coordinator', (connection) => findCoordinator.send(connection));
  const findTransactions = new EncodedRequest('findCoordinator', { keyType: TRANSACTION, coordinatorKeys: ['any'] });
  await retried('transactions have a coordinator', (connection) => findTransactions.send(connection));
  for (const { name } of topics) {
    const init = new EncodedRequest('initProducerId', { transactionalId: name, transactionTimeoutMs: TIMEOUT_MS });
    await retried(`${name} has a transactional id`, (connection) => init.send(connection));
  }
  const joinAll = async (half: number, join: typeof joinClassic) => {
    const members: Member[] = [];
    for (const topic of topics.filter((_, index) => index % 2 === half))
      members.push(await until(`the group of ${topic.name} is stable`, () => join(port, topic)));
    return members;
  };
  const [classic, consumers] = [await joinAll(0, joinClassic), await joinAll(1, joinConsumer)];
  for (const member of [...classic, ...consumers])
    await withConnection(port, (connection) => new EncodedRequest('offsetCommit', commitOf(member)).send(connection));
  return { port, topics, classic, joinConsumers: () => joinAll(1, joinConsumer) };
}

/** A request with one record for each of the partitions. With a producer id, it is that producer's first. */
export function produce(
  { topicId }: FilledTopic,
  indexes: readonly number[],
  producer: Omit<Parameters<typeof encodeBatch>[0], 'records'> = {},
): EncodedRequest<'produce'> {
  const records = encodeBatch({ ...producer, records: [{ timestamp: Date.now() as Timestamp, value: VALUE }] });
  const topicData = [{ topicId, partitionData: indexes.map((index) => ({ index, records })) }];
  return new EncodedRequest('produce', { acks: -1, timeoutMs: TIMEOUT_MS, topicData });
}

export function commitOf({ groupId, memberId, epoch, topic }: Member): RequestInputOf<'offsetCommit'> {
  const partitions = topic.indexes.map((partitionIndex) => ({
    partitionIndex,
    committedOffset: 1,
    committedMetadata: '',
  }));
  return { groupId, memberId, generationIdOrMemberEpoch: epoch, topics: [{ topicId: topic.topicId, partitions }] };
}

async function createTopics(system: System, { topics, partitions }: ClusterSize): Promise<FilledTopic[]> {
  const admin = new Admin(system);
  const names = Array.from({ length: topics }, (_, index) => `service-${index}-events`);
  const indexes = Array.from({ length: partitions }, (_, index) => index);
  const created: FilledTopic[] = [];
  for (const name of names) {
    await admin.createTopic({ name, partitions });
    const topicId = await until(`the broker knows ${name}`, async () => {
      const [known] = (await admin.request('metadata', { topics: [{ name }], allowAutoTopicCreation: false })).topics;
      return known!.errorCode === Errors.NONE && known!.topicId;
    });
    created.push({ name, topicId, indexes });
  }
  return created;
}

async function joinClassic(port: number, topic: FilledTopic): Promise<Member | false> {
  const groupId = `${topic.name}-readers`;
  const protocol = { protocolType: 'consumer', protocolName: 'range' };
  const join = {
    groupId,
    sessionTimeoutMs: SESSION_MS,
    rebalanceTimeoutMs: TIMEOUT_MS,
    protocolType: protocol.protocolType,
    protocols: [{ name: protocol.protocolName, metadata: writeSubscription({ topics: [topic.name] }, 3) }],
  };
  const conversation = await KafkaConversation.open(port);
  try {
    const { errorCode, memberId } = await conversation.request('joinGroup', { ...join, memberId: '' });
    if (errorCode !== Errors.MEMBER_ID_REQUIRED) return false;
    const { generationId } = await conversation.request('joinGroup', { ...join, memberId });
    const assignment = writeAssignment({ assignedPartitions: [{ topic: topic.name, partitions: topic.indexes }] }, 3);
    const sync = { groupId, generationId, memberId, ...protocol, assignments: [{ memberId, assignment }] };
    const synced = await conversation.request('syncGroup', sync);
    return synced.errorCode === Errors.NONE && { groupId, memberId, epoch: generationId, topic };
  } finally {
    conversation.close();
  }
}

/** Resolves to false while the coordinator has not assigned all partitions. */
function joinConsumer(port: number, topic: FilledTopic): Promise<Member | false> {
  const ids = { groupId: `${topic.name}-readers`, memberId: topic.topicId };
  return withConnection(port, async (connection) => {
    const heartbeat = (request: Omit<RequestInputOf<'consumerGroupHeartbeat'>, keyof typeof ids>) =>
      new EncodedRequest('consumerGroupHeartbeat', { ...ids, ...request }).send(connection);
    const subscription = { rebalanceTimeoutMs: TIMEOUT_MS, subscribedTopicNames: [topic.name] };
    const { memberEpoch, assignment } = await heartbeat({ memberEpoch: 0, ...subscription, topicPartitions: [] });
    if (assignment?.topicPartitions[0]?.partitions.length !== topic.indexes.length) return false;
    const acknowledged = await heartbeat({ memberEpoch, topicPartitions: assignment.topicPartitions });
    return { ...ids, epoch: acknowledged.memberEpoch, topic };
  });
}
