import type {
  BrokerEpoch,
  LeaderEpoch,
  NodeId,
  Offset,
  PartitionEpoch,
  ProducerId,
  Timestamp,
  TopicId,
  Uuid,
} from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { type BrokerRegistration, brokerFromRecord } from './broker-registration.ts';
import { ClusterImage } from './cluster-image.ts';
import { type ControllerRegistration, controllerToRecord } from './controller-registration.ts';
import { imageDifference } from './image-difference.ts';
import { type Mirror, type MirrorTopic, mirrorTopicToRecord, mirrorToRecord } from './mirror-image.ts';
import { goalsToRecord, type NodeGoals } from './node-goals.ts';
import { changeToRecord, type PartitionRegistration, partitionFromRecord } from './partition-registration.ts';
import { type QuorumIdentity, quorumRecord } from './quorum-identity.ts';
import type { QuorumVoter } from './quorum-voters.ts';
import {
  type RemotePointer,
  remoteDeletionRecord,
  remotePointerRecord,
  remoteStoreRecord,
  remoteTopicRecord,
} from './remote-image.ts';
import { decodeSnapshot, encodeSnapshot } from './snapshot.ts';
import { usedNodeIdRecord } from './used-node-ids.ts';

const nodes = (...ids: number[]) => ids as NodeId[];
const uuid = (letter: string) => letter.repeat(21).concat('A') as Uuid;
const topicId = uuid('t') as TopicId;

const remoteRecords = [
  remoteDeletionRecord(uuid('x'), false),
  remoteTopicRecord({
    topicId,
    remoteId: uuid('r'),
    borrowedIds: [uuid('b')],
    inheritedIds: [uuid('i')],
    restoredEpoch: 3 as LeaderEpoch,
  }),
  remotePointerRecord({
    topicId,
    partition: 0,
    version: 1,
    startOffset: 2,
    endOffset: 3,
    lastEpoch: 4,
    maxTimestamp: 5,
    bytes: 6,
    manifestKey: 'key',
    manifestCrc: 7,
  } as RemotePointer),
  remoteStoreRecord(uuid('s')),
];
const mirror: Mirror = {
  name: 'old',
  id: uuid('m'),
  sourceClusterId: 'source',
  bootstrapServers: ['kafka:9092'],
  settings: [{ name: 'security.protocol', value: 'SSL' }],
  sealedSecrets: Buffer.from('sealed'),
  topics: ['.*'],
  excludedTopics: ['tmp'],
  groups: ['app.*'],
  excludedGroups: ['app2'],
  prefix: 'w',
  replicationFactor: 2,
  maxBytesPerSecond: 1000,
  start: -1,
};
const mirrorTopic: MirrorTopic = {
  topicId,
  mirror: 'old',
  sourceName: 'eb',
  sourceTopicId: uuid('s'),
  state: 'paused',
};

// The types require every field, and no field has its default, so a forgotten field is detected.
const broker: BrokerRegistration = {
  id: 7 as NodeId,
  incarnationId: uuid('i'),
  epoch: 3 as BrokerEpoch,
  endpoints: [{ name: 'CLIENT', host: 'here', port: 60_000, securityProtocol: 'SASL_SSL' }],
  rack: 'r1',
  fenced: false,
  shuttingDown: true,
  directoryIds: [uuid('d')],
  features: [{ name: 'group.version', min: 0, max: 1 }],
  cordoned: true,
  logDirs: ['/a', '/b'],
};
const partition: PartitionRegistration = {
  topicId,
  partition: 0,
  replicas: nodes(1, 2, 3, 4, 5),
  isr: nodes(1),
  elr: nodes(2, 5),
  lastKnownElr: nodes(3),
  inDoubt: nodes(5),
  leader: 1 as NodeId,
  leaderRecoveryState: 'recovering',
  leaderEpoch: 8 as LeaderEpoch,
  partitionEpoch: 9 as PartitionEpoch,
  adding: nodes(4),
  removing: nodes(5),
  pinned: true,
  offline: nodes(5),
  moveReason: 'lost',
};

const goals: NodeGoals = {
  id: 7 as NodeId,
  decommissioning: true,
  dataLossAccepted: true,
  acceptedLosses: new Map([[uuid('t') as TopicId, [0, 2]]]),
  bannedDirectoryIds: [uuid('b')],
  formerDirectoryIds: [uuid('f')],
  supersededDirectoryIds: [uuid('s')],
  maintenance: {
    granted: true,
    requestedAt: 5 as Offset,
    durationMs: 6,
    expiresAt: 7 as Timestamp,
    restartOf: uuid('i'),
  },
  drained: true,
  voterGoal: 'not-a-voter',
};

const entry = {
  resourceType: 2,
  resourceName: 'web',
  patternType: 4,
  principal: 'User:alice',
  host: '10.0.0.7',
  operation: 5,
  permissionType: 3,
};

const credential = {
  name: 'alice',
  mechanism: 2,
  salt: Buffer.from('salt'),
  storedKey: Buffer.from('stored'),
  serverKey: Buffer.from('server'),
  iterations: 5000,
};

const entity = [
  { entityType: 'client-id', entityName: null },
  { entityType: 'user', entityName: 'alice' },
];

const controller: ControllerRegistration = {
  id: 8 as NodeId,
  directoryId: uuid('e'),
  incarnationId: uuid('j'),
  address: '[::1]:9093',
  rack: 'r2',
  autoJoin: true,
  isDedicated: true,
  features: [{ name: 'operations.version', min: 0, max: 1 }],
};
const quorum: QuorumIdentity = { id: uuid('u'), firstVoters: 4, awaitsFounders: true };
const voters: QuorumVoter[] = [{ id: 8 as NodeId, directoryId: uuid('e'), address: 'there:9093' }];

const recovery = {
  quorumId: uuid('w'),
  time: 2 ** 41,
  chosen: 7,
  firstProducerId: 3000,
  lost: [2, 3],
  suspect: 4,
  unclean: 5,
  withoutCopy: 6,
};
const records: MetadataRecord[] = [
  usedNodeIdRecord(9 as NodeId, uuid('w')),
  quorumRecord(quorum),
  controllerToRecord(controller),
  metadataRecord('RegisterBrokerRecord', {
    brokerId: 7,
    incarnationId: uuid('i'),
    brokerEpoch: 3,
    endPoints: [{ name: 'CLIENT', host: 'here', port: 60_000, securityProtocol: 3 }],
    features: [{ name: 'group.version', minSupportedVersion: 0, maxSupportedVersion: 1 }],
    rack: 'r1',
    fenced: false,
    inControlledShutdown: true,
    logDirs: [uuid('d')],
    cordonedLogDirs: [uuid('d')],
    logDirPaths: ['/a', '/b'],
  }),
  goalsToRecord(goals),
  metadataRecord('TopicRecord', { name: 'web', topicId }),
  metadataRecord('PartitionRecord', {
    partitionId: 0,
    topicId,
    replicas: [1, 2, 3, 4, 5],
    isr: [1],
    eligibleLeaderReplicas: [2, 5],
    lastKnownElr: [3],
    inDoubt: [5],
    offline: [5],
    leader: 1,
    leaderRecoveryState: 1,
    leaderEpoch: 8,
    partitionEpoch: 9,
    addingReplicas: [4],
    removingReplicas: [5],
    pinned: true,
    moveReason: 2,
  }),
  metadataRecord('ConfigRecord', { resourceType: 2, resourceName: 'web', name: 'retention.ms', value: '5' }),
  metadataRecord('FeatureLevelRecord', { name: 'metadata.version', featureLevel: 33 }),
  metadataRecord('NoOpRecord', { recovery }),
  mirrorToRecord(mirror),
  mirrorTopicToRecord(mirrorTopic),
  ...remoteRecords,
  metadataRecord('ProducerIdsRecord', { brokerId: 7, nextProducerId: 4000 }),
  metadataRecord('NoOpRecord', { requestId: uuid('q'), responseVersion: 2, response: Buffer.from('done') }),
  metadataRecord('AccessControlEntryRecord', { id: uuid('g'), ...entry }),
  metadataRecord('UserScramCredentialRecord', credential),
  metadataRecord('ClientQuotaRecord', { entity, key: 'request_percentage', value: 12.5, remove: false }),
];

function fold(made: readonly MetadataRecord[]): ClusterImage {
  const image = new ClusterImage();
  for (const record of made) image.replay(record, { offset: image.endOffset, epoch: 4 as LeaderEpoch });
  return image;
}

/** `unchangedSince` is not part of the state: a copy resets it. */
type Values = {
  [Name in Exclude<keyof ClusterImage, 'unchangedSince'> as ClusterImage[Name] extends (...args: never) => unknown
    ? never
    : Name]: unknown;
};

/** The expected contents of an image of these records. The type requires every property of an image. */
const whole: Values = {
  endOffset: records.length,
  lastEpoch: 4,
  mirrors: [mirror, mirrorTopic],
  remote: remoteRecords,
  brokers: new Map([[7, broker]]),
  nodeGoals: new Map([[7, goals]]),
  controllers: new Map([[8, controller]]),
  voters,
  quorum,
  recovery,
  usedNodeIds: new Map([[9, uuid('w')]]),
  topics: new Map([[topicId, { id: topicId, name: 'web', partitions: [partition] }]]),
  features: new Map([['metadata.version', 33]]),
  nextProducerId: 4000 as ProducerId,
  configs: [{ resource: { type: 2, name: 'web' }, settings: new Map([['retention.ms', '5']]) }],
  completedRequests: [[uuid('q'), { responseVersion: 2, response: Buffer.from('done') }]],
  acls: [[uuid('g'), entry]],
  credentials: [{ ...credential, mechanism: 'SCRAM-SHA-512' }],
  quotas: [{ entity: { user: 'alice', clientId: null }, limits: new Map([['request_percentage', 12.5]]) }],
};

function valuesOf(image: ClusterImage): Values {
  const { endOffset, lastEpoch, brokers, topics, features, nextProducerId, configs, completedRequests } = image;
  const plain = { endOffset, lastEpoch, brokers, topics, features, nextProducerId };
  const security = {
    acls: [...image.acls.entries()],
    credentials: image.credentials.users().flatMap((user) => image.credentials.of(user)),
    quotas: [...image.quotas.entries()],
  };
  return {
    ...plain,
    controllers: image.controllers,
    voters: image.voters,
    quorum: image.quorum,
    recovery: image.recovery,
    usedNodeIds: image.usedNodeIds,
    ...security,
    nodeGoals: image.nodeGoals,
    mirrors: [...image.mirrors.all.values(), ...image.mirrors.topics()],
    remote: [...image.remote.records()],
    configs: [...configs.entries()],
    completedRequests: [...completedRequests.entries()],
  };
}

test('an image, its copy and its snapshot keep every field of the records', () => {
  const image = fold(records);
  image.setVoters(voters);
  const id = { endOffset: records.length as Offset, epoch: 4 as LeaderEpoch };
  const restored = decodeSnapshot(Buffer.concat([...encodeSnapshot(image, 1 as Timestamp)]), id);
  expect([valuesOf(image), valuesOf(image.copy()), valuesOf(restored)]).toEqual([whole, whole, whole]);
});

test('a NoOpRecord advances endOffset but not unchangedSince', () => {
  const idle = fold([...records, metadataRecord('NoOpRecord', {})]);
  expect(idle.endOffset).toBe(records.length + 1);
  expect(idle.unchangedSince).toBe(records.findLastIndex(({ type }) => type !== 'NoOpRecord') + 1);
  expect(idle.copy().unchangedSince).toBe(idle.endOffset);
});

test('the delta of a snapshot lists only users whose credentials differ', () => {
  const users = (...changes: Partial<typeof credential>[]) =>
    fold(changes.map((change) => metadataRecord('UserScramCredentialRecord', { ...credential, ...change })));
  const before = users({}, { name: 'bob' }, { name: 'carol' });
  const after = users({}, { name: 'bob', salt: Buffer.from('pepper') }, { name: 'dave' });
  expect([...imageDifference(before, after).credentials]).toEqual(['bob', 'carol', 'dave']);
});

test('no field of the sample records has its default value', () => {
  const bare = partitionFromRecord(
    metadataRecord('PartitionRecord', { topicId, replicas: [], isr: [], removingReplicas: [], addingReplicas: [] }),
  );
  const plain = { brokerId: 0, incarnationId: uuid('A'), brokerEpoch: 0, endPoints: [], features: [], rack: null };
  const unnamed = brokerFromRecord(metadataRecord('RegisterBrokerRecord', plain));
  for (const [given, usual] of [
    [partition, { ...bare, topicId: '' }],
    [broker, unnamed],
  ] as const)
    for (const [name, value] of Object.entries(given))
      expect([name, value]).not.toEqual([name, (usual as never)[name]]);
});

test('a change carries every field that can change', () => {
  const { topicId: _, partition: __, leaderEpoch, partitionEpoch, ...change } = partition;
  const created = metadataRecord('PartitionRecord', {
    partitionId: 0,
    topicId,
    replicas: [9],
    isr: [9],
    leader: 9,
    leaderEpoch: leaderEpoch - 1,
    partitionEpoch: partitionEpoch - 1,
    removingReplicas: [],
    addingReplicas: [],
  });
  const image = fold([
    metadataRecord('TopicRecord', { name: 'web', topicId }),
    created,
    changeToRecord(partition, change),
  ]);
  expect(image.partition(topicId, 0)).toEqual(partition);
});
