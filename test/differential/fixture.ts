import { Errors, type Timestamp, type TopicId, ZERO_UUID } from '@moldau/core';
import type { ApiName } from '@moldau/kafka-protocol';
import { encodeBatch } from '@moldau/records';
import type { Peer } from '../kit/protocol/peer.ts';
import { until } from '../kit/until.ts';
import { clearGroups, createOffsetsTopic, noGroup } from './group-fixtures.ts';
import type { Fixture, MovedTopic } from './scenario.ts';
import { createTransactionsTopic, noProducer } from './transaction-fixtures.ts';

/** The timestamp of the first record in every fixture. Each later record is one second newer. */
export const FIXTURE_TIME = 1_700_000_000_000;

const PARTITIONS = 3;
const TIMEOUT_MS = 30_000;

const epochApis: readonly ApiName[] = [
  'produce',
  'fetch',
  'listOffsets',
  'offsetForLeaderEpoch',
  'describeTopicPartitions',
];
const groupApis: readonly ApiName[] = [
  'findCoordinator',
  'describeGroups',
  'listGroups',
  'deleteGroups',
  'offsetCommit',
  'offsetFetch',
  'offsetDelete',
  'joinGroup',
  'syncGroup',
  'heartbeat',
  'leaveGroup',
  'consumerGroupHeartbeat',
  'consumerGroupDescribe',
  'shareGroupHeartbeat',
  'shareGroupDescribe',
  'shareFetch',
  'shareAcknowledge',
  'describeShareGroupOffsets',
  'alterShareGroupOffsets',
  'deleteShareGroupOffsets',
];
const transactionApis: readonly ApiName[] = [
  'findCoordinator',
  'listTransactions',
  'describeTransactions',
  'addPartitionsToTxn',
  'addOffsetsToTxn',
  'endTxn',
  'txnOffsetCommit',
];
const noMovedTopic: MovedTopic = { topic: '', topicId: 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId, epochs: [-1, -1, -1, -1] };

/** Three batches: offsets 0 to 1, 2 to 4, and 5. */
const fixtureBatches = [['a', 'b'], ['c', 'd', 'e'], ['f']];

/** Returns one batch with a record for each value. The timestamps are one second apart. */
export function batchOf(values: readonly string[], firstTime = FIXTURE_TIME): Buffer {
  const records = values.map((value, i) => ({
    timestamp: (firstTime + 1000 * i) as Timestamp,
    value: Buffer.from(value),
  }));
  return encodeBatch({ records });
}

/** Creates and fills the topics for one version of an API. `mayMove` allows the topic whose leader moves. */
export async function createFixture(peer: Peer, name: ApiName, version: number, mayMove: boolean): Promise<Fixture> {
  const topic = `${name}-${version}`;
  if (groupApis.includes(name) || transactionApis.includes(name)) await createOffsetsTopic(peer);
  if (transactionApis.includes(name)) await createTransactionsTopic(peer);
  const topicId = await createTopic(peer, topic, Array(PARTITIONS).fill([1]));
  let written = 0;
  for (const values of fixtureBatches) written = await write(peer, topicId, values, written);
  const moved = mayMove && epochApis.includes(name) ? await moveAndWrite(peer, `${topic}-moved`) : noMovedTopic;
  const described =
    name === 'alterReplicaLogDirs' ? await peer.request('describeLogDirs', { topics: null }) : undefined;
  const logDir = described?.results[0]?.logDir ?? '';
  return { version, topic, topicId, moved, logDir, group: noGroup, producer: noProducer, last: undefined };
}

async function createTopic(peer: Peer, name: string, replicaLists: readonly (readonly number[])[]): Promise<TopicId> {
  const assignments = replicaLists.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const configs = [{ name: 'retention.ms', value: '-1' }]; // the records have old timestamps
  const created = { name, numPartitions: -1, replicationFactor: -1, assignments, configs };
  await peer.request('createTopics', { topics: [created], timeoutMs: TIMEOUT_MS });
  const topicId = await until(`${peer.name} knows ${name}`, () => peer.topicId(name));
  await until(`${peer.name} leads ${name}`, () => leads(peer, name, replicaLists.length));
  return topicId;
}

async function write(peer: Peer, topicId: TopicId, values: readonly string[], written: number): Promise<number> {
  const records = batchOf(values, FIXTURE_TIME + 1000 * written);
  const topicData = [{ topicId, partitionData: [{ index: 0, records }] }];
  await until(`${peer.name} accepts records`, async () => {
    const { responses } = await peer.request('produce', { acks: -1, timeoutMs: TIMEOUT_MS, topicData });
    return responses[0]!.partitionResponses[0]!.errorCode === Errors.NONE; // a new leader may not be ready yet
  });
  return written + values.length;
}

/** Creates a topic and fills it. After each batch, leadership moves to the other broker and back. */
async function moveAndWrite(peer: Peer, topic: string): Promise<MovedTopic> {
  const topicId = await createTopic(peer, topic, [[1, 2]]);
  const epochs = [await leaderEpoch(peer, topic, 1)];
  let written = 0;
  for (const values of fixtureBatches) {
    written = await write(peer, topicId, values, written);
    await electLeader(peer, topic, [2, 1]);
    epochs.push(await electLeader(peer, topic, [1, 2]));
  }
  await until(`the follower of ${peer.name} has all of ${topic}`, async () => {
    const partitions = [{ partitionIndex: 0, timestamp: -1 }];
    const { topics } = await peer.other!.request('listOffsets', {
      replicaId: -2,
      topics: [{ name: topic, partitions }],
    });
    return topics[0]!.partitions[0]!.offset === written;
  });
  return { topic, topicId, epochs: epochs as unknown as MovedTopic['epochs'] };
}

/** Elects the first of `replicas` as the leader. Resolves to the new leader epoch. */
async function electLeader(peer: Peer, topic: string, replicas: readonly number[]): Promise<number> {
  const partitions = [{ partitionIndex: 0, replicas }];
  await peer.request('alterPartitionReassignments', { timeoutMs: TIMEOUT_MS, topics: [{ name: topic, partitions }] });
  const topicPartitions = [{ topic, partitions: [0] }];
  return await until(`broker ${replicas[0]} of ${peer.name} leads ${topic}`, async () => {
    await peer.request('electLeaders', { electionType: 0, topicPartitions, timeoutMs: TIMEOUT_MS });
    return 1 + (await leaderEpoch(peer, topic, replicas[0]!));
  }).then((epoch) => epoch - 1);
}

/** Resolves to -1 until `leader` leads the partition and both replicas are in sync. */
async function leaderEpoch(peer: Peer, name: string, leader: number): Promise<number> {
  const { topics } = await peer.request('metadata', { topics: [{ name }], allowAutoTopicCreation: false });
  const partition = topics[0]!.partitions[0];
  return partition?.leaderId === leader && partition.isrNodes.length === 2 ? partition.leaderEpoch : -1;
}

/** Sets one setting for each broker and as the cluster default. It applies to all fixtures. */
export async function changeBroker(peer: Peer): Promise<void> {
  const change = (resourceName: string, value: string) => {
    const configs = [{ name: 'log.index.interval.bytes', configOperation: 0, value }];
    return { resourceType: 4, resourceName, configs };
  };
  await peer.request('incrementalAlterConfigs', {
    resources: [change('1', '5000'), change('', '6000')],
    validateOnly: false,
  });
  // A Kafka broker accepts changes only to its own settings.
  await peer.other!.request('incrementalAlterConfigs', { resources: [change('2', '5000')], validateOnly: false });
}

/** Waits until both brokers are ready after a restart. */
export async function awaitLeaders(peer: Peer, { topic }: Fixture): Promise<void> {
  await until(`${peer.name} leads ${topic} again`, () => leads(peer, topic, PARTITIONS).catch(() => false));
  const metadata = () => peer.other!.request('metadata', { topics: [], allowAutoTopicCreation: false });
  await until(`both brokers of ${peer.name} respond`, () => metadata().catch(() => false));
}

/** Checks that every partition serves requests. Kafka reports a leader shortly before that leader is ready. */
async function leads(peer: Peer, name: string, count: number): Promise<boolean> {
  const partitions = Array.from({ length: count }, (_, partitionIndex) => ({ partitionIndex, timestamp: -1 }));
  const { topics } = await peer.request('listOffsets', { replicaId: -1, topics: [{ name, partitions }] });
  return topics[0]!.partitions.every(({ errorCode }) => errorCode === Errors.NONE);
}

/** Deletes all groups and topics, including those that the cases created and those that are still being created. */
export async function clearFixture(peer: Peer): Promise<void> {
  await clearGroups(peer);
  await until(`${peer.name} has deleted its topics`, async () => {
    const { topics: all } = await peer.request('metadata', { topics: null, allowAutoTopicCreation: false });
    const topics = all.filter(({ isInternal }) => !isInternal).map(({ name }) => ({ name, topicId: ZERO_UUID }));
    if (topics.length > 0) await peer.request('deleteTopics', { topics, timeoutMs: TIMEOUT_MS });
    return topics.length === 0;
  });
}
