import { Errors, type LeaderEpoch, type Timestamp, type Uuid } from '@moldau/core';
import {
  decodeSnapshot,
  encodeSnapshot,
  imageContents,
  partitionToRecord,
  REMOTE_STORAGE_VERSION,
  ResourceType,
  supportedFeatures,
} from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { ControllerHarness } from '../testing/controller-harness.ts';

const { peer } = messages;
const id = (byte: number) => Buffer.alloc(16, byte).toString('base64url') as Uuid;
const ON = { 'remote.storage.enable': 'true' };
const OFF = { 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' };

type Configs = Readonly<Record<string, string>>;

class Tiering extends ControllerHarness {
  constructor(hasObjectStore = true) {
    super();
    for (const broker of [1, 2, 3]) this.startWith(broker, hasObjectStore);
  }

  get topic() {
    return this.image.remote.topics.get(this.partition().topicId);
  }

  startWith(broker: number, hasObjectStore: boolean): void {
    this.start(broker, { features: supportedFeatures(this.configuration), hasObjectStore });
  }

  createWith(configs: Configs) {
    return this.create('web', { configs: Object.entries(configs).map(([name, value]) => ({ name, value })) });
  }

  set(changes: Configs) {
    const configs = Object.entries(changes).map(([name, value]) => ({ name, configOperation: 0, value }));
    const resources = [{ resourceType: ResourceType.TOPIC, resourceName: 'web', configs }];
    return this.call('incrementalAlterConfigs', { resources, validateOnly: false }).responses[0]!;
  }

  commit(
    pointer: Partial<messages.peer.RemotePointer>,
    fields: Partial<messages.peer.CommitRemoteRequest> = {},
  ): number {
    const { topicId, leader: brokerId, leaderEpoch } = this.partition();
    const current = {
      topicId,
      remoteId: this.topic!.remoteId,
      brokerId,
      brokerEpoch: this.image.brokers.get(brokerId)!.epoch,
      leaderEpoch,
    };
    return this.call('commitRemote', { ...current, pointer: peer.RemotePointer.create(pointer), ...fields }).error;
  }

  restore(fields: Partial<messages.peer.RestoreRemoteTopicRequest>) {
    const pointers = [peer.RemotePointer.create({ version: 1, startOffset: 3, endOffset: 9 })];
    const topic = { name: 'web', partitions: 2, replicationFactor: 3, configs: new Map(Object.entries(ON)) };
    return this.call(
      'restoreRemoteTopic',
      peer.RestoreRemoteTopicRequest.create({ ...topic, remoteId: id(1), leaderEpoch: 8, pointers, ...fields }),
    );
  }
}

function tiered(configs: Configs = {}): Tiering {
  const cluster = new Tiering();
  cluster.createWith({ ...ON, ...configs });
  return cluster;
}

test('the first tiered topic raises remote.storage.version, once every broker supports it and has a store', () => {
  const cluster = new Tiering();
  cluster.start(4);
  expect(cluster.createWith(ON).errorMessage).toContain('an earlier version on node 4');
  cluster.kill(4);
  cluster.startWith(4, false);
  expect(cluster.createWith(ON).errorMessage).toContain('set remote.log.storage.url on broker 4');
  expect(cluster.image.features.has(REMOTE_STORAGE_VERSION)).toBe(false);
  cluster.kill(4);
  cluster.startWith(4, true);
  expect(cluster.createWith(ON).errorCode).toBe(Errors.NONE);
  expect(cluster.image.features.get(REMOTE_STORAGE_VERSION)).toBe(1);
});

test('a topic that had the setting before the cluster had a store stays local until it is set again', () => {
  const cluster = new Tiering(false);
  expect(cluster.createWith(ON).errorCode).toBe(Errors.NONE);
  for (const broker of [1, 2, 3]) {
    cluster.kill(broker);
    cluster.startWith(broker, true);
  }
  cluster.set({ 'retention.ms': '5' });
  expect(cluster.topic).toBeUndefined();
  cluster.set(ON);
  expect(cluster.topic).toBeDefined();
});

test.each<[Configs, string]>([
  [{ 'cleanup.policy': 'compact,delete' }, 'cleanup.policy=compact'],
  [{ 'retention.ms': '10', 'local.retention.ms': '11' }, 'local.retention.ms=11 exceeds retention.ms=10'],
  [{ 'retention.bytes': '10', 'local.retention.bytes': '-1' }, 'local.retention.bytes=-1 exceeds'],
  [{ 'remote.log.copy.disable': 'true', 'local.retention.ms': '1' }, 'would delete nothing'],
])('%j is rejected for a new and for an existing tiered topic', (configs, message) => {
  const rejection = { errorCode: Errors.INVALID_CONFIG, errorMessage: expect.stringContaining(message) };
  expect(new Tiering().createWith({ ...ON, ...configs })).toMatchObject(rejection);
  expect(tiered().set(configs)).toMatchObject(rejection);
});

test('turning it off needs a confirmation, and the next start has a new prefix', () => {
  const cluster = tiered();
  const { remoteId } = cluster.topic!;
  cluster.call('markRemoteStore', { storeId: id(5) });
  cluster.call('markRemoteStore', { storeId: id(6) });
  cluster.commit({ version: 1, endOffset: 5 });
  expect(cluster.set({ 'remote.storage.enable': 'false' }).errorMessage).toContain('remote.log.delete.on.disable=true');
  cluster.set(OFF);
  cluster.set(ON);
  expect(cluster.topic!.remoteId).not.toBe(remoteId);
  expect(cluster.commit({ version: 1, endOffset: 5 }, { remoteId })).toBe(Errors.UNKNOWN_TOPIC_ID);
  const { remote } = cluster.image;
  expect([[...remote.pointers()], [...remote.deletions], remote.storeId]).toEqual([[], [remoteId], id(5)]);
  cluster.set(OFF);
  for (const each of [...remote.deletions]) cluster.call('finishRemoteDeletion', { remoteId: each });
  expect([remote.isUsed, remote.storeId]).toEqual([false, undefined]);
});

test('only the present leader commits a pointer, and only the next version', () => {
  const cluster = tiered();
  const first = { version: 1, startOffset: 2, endOffset: 5 };
  expect(cluster.commit(first)).toBe(Errors.NONE);
  const written = cluster.log.length;
  expect(cluster.commit(first)).toBe(Errors.NONE);
  expect(cluster.commit({ ...first, endOffset: 6 })).toBe(Errors.INVALID_UPDATE_VERSION);
  expect(cluster.commit({ ...first, version: 3 })).toBe(Errors.INVALID_UPDATE_VERSION);
  for (const falling of [{ startOffset: 1 }, { endOffset: 4 }, { startOffset: 6 }])
    expect(cluster.commit({ ...first, version: 2, ...falling })).toBe(Errors.INVALID_REQUEST);
  const next = { ...first, version: 2 };
  expect(cluster.commit(next, { brokerEpoch: 0 })).toBe(Errors.STALE_BROKER_EPOCH);
  expect(cluster.log.length).toBe(written);
  const { leader, leaderEpoch } = cluster.partition();
  const brokerEpoch = cluster.image.brokers.get(leader)!.epoch;
  cluster.kill(leader);
  expect(cluster.commit(next, { brokerId: leader, brokerEpoch, leaderEpoch })).toBe(Errors.FENCED_LEADER_EPOCH);
  expect(cluster.commit(next, { leaderEpoch })).toBe(Errors.FENCED_LEADER_EPOCH);
  expect(cluster.commit(next)).toBe(Errors.NONE);
});

test('a restore continues the leader epochs, and takes over no prefix that is in use or being emptied', () => {
  const cluster = new Tiering();
  expect(cluster.restore({ borrowedIds: [id(2)] }).error).toBe(Errors.NONE);
  expect(cluster.restore({ borrowedIds: [id(2)] }).error).toBe(Errors.NONE);
  expect(cluster.topic).toMatchObject({ remoteId: id(1), borrowedIds: [id(2)], restoredEpoch: 8 });
  expect(cluster.partition('web', 1).leaderEpoch).toBe(8);
  const other = { name: 'other', remoteId: id(3) };
  expect(cluster.restore({ ...other, inheritedIds: [id(2)] }).message).toContain("topic 'web' uses prefix");
  expect(cluster.restore({ ...other, borrowedIds: ['../stores'] }).error).toBe(Errors.INVALID_REQUEST);
  expect(cluster.restore({ ...other, name: '_moldau-schemas' }).message).toContain('only the schema registry');
  cluster.set(OFF);
  expect([...cluster.image.remote.deletions]).toEqual([id(1)]);
  expect(cluster.restore({ ...other, borrowedIds: [id(1)] }).message).toContain('is being emptied');
});

test('a new controller raises the epoch of a partition that an earlier release added to a restored topic', () => {
  const cluster = new Tiering();
  cluster.restore({});
  const added = { ...cluster.partition('web', 1), partition: 2, leaderEpoch: 0 as LeaderEpoch };
  cluster.controller.replay(partitionToRecord(added), { offset: cluster.image.endOffset, epoch: 1 as LeaderEpoch });
  const restored = cluster.partition('web', 1);
  cluster.failOver();
  expect(cluster.partition('web', 2)).toEqual({ ...added, leaderEpoch: 8, partitionEpoch: added.partitionEpoch + 1 });
  expect(cluster.partition('web', 1)).toEqual(restored);
});

test('after a recovery of the quorum, a topic has a new prefix and only borrows its old ones', () => {
  const cluster = new Tiering();
  cluster.restore({ borrowedIds: [id(2)], inheritedIds: [id(3)] });
  cluster.recovery = { quorumId: 'recovered', time: 0, chosen: 1, lost: [2, 3], survivors: [] };
  cluster.failOver();
  expect(cluster.topic).toMatchObject({ borrowedIds: [id(1), id(3), id(2)], inheritedIds: [] });
  expect([cluster.topic!.remoteId === id(1), cluster.image.remote.deletions.size]).toEqual([false, 0]);
  expect([...cluster.image.remote.pointers()]).toMatchObject([{ endOffset: 9 }]);
});

test('the deletion of a borrowed prefix waits, and a recovered cluster gives it up', () => {
  const cluster = new Tiering();
  cluster.restore({});
  cluster.restore({ name: 'copy', remoteId: id(2), borrowedIds: [id(1)] });
  cluster.set(OFF);
  expect([[...cluster.image.remote.deletions], cluster.image.remote.dueDeletions]).toEqual([[id(1)], []]);
  cluster.recovery = { quorumId: 'recovered', time: 0, chosen: 1, lost: [2, 3], survivors: [] };
  cluster.failOver();
  expect(cluster.image.remote.deletions.size).toBe(0);
});

test('a snapshot restores the store id, the topics, their pointers and the pending deletions', () => {
  const cluster = tiered();
  cluster.set(OFF);
  cluster.set(ON);
  cluster.call('markRemoteStore', { storeId: id(5) });
  cluster.commit({ version: 1, endOffset: 5, manifestKey: 'key', manifestCrc: 0xffff_fffe });
  const { image } = cluster;
  const bytes = Buffer.concat([...encodeSnapshot(image, 0 as Timestamp)]);
  const restored = decodeSnapshot(bytes, { endOffset: image.endOffset, epoch: image.lastEpoch });
  expect(imageContents(restored)).toEqual(imageContents(image));
  expect([...restored.remote.pointers()]).toMatchObject([{ endOffset: 5, manifestCrc: 0xffff_fffe }]);
  expect([restored.remote.storeId, restored.remote.deletions.size]).toEqual([id(5), 1]);
});

test('a broker without the store gets no replica of a tiered topic by a reassignment or an added partition', () => {
  const cluster = new Tiering();
  cluster.createWith(ON);
  cluster.startWith(4, false);
  const reassign = (replicas: number[]) => {
    const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, replicas }] }];
    const request = { timeoutMs: 1000, withoutPin: false, allowReplicationFactorChange: true, topics };
    return cluster.call('alterPartitionReassignments', request).responses[0]!.partitions[0]!;
  };
  const grow = (count: number, assignments: { brokerIds: number[] }[] | null) => {
    const request = { topics: [{ name: 'web', count, assignments }], timeoutMs: 1000, validateOnly: false };
    return cluster.call('createPartitions', request).results[0]!;
  };
  const partitions = () => cluster.image.topicNamed('web')!.partitions;
  const rejected = {
    errorCode: Errors.INVALID_REPLICA_ASSIGNMENT,
    errorMessage: expect.stringContaining('broker 4 has no remote.log.storage.url'),
  };
  expect(reassign([1, 2, 4])).toMatchObject(rejected);
  expect(grow(partitions().length + 1, [{ brokerIds: [1, 2, 4] }])).toMatchObject(rejected);
  expect(grow(8, null).errorCode).toBe(Errors.NONE);
  expect(partitions().filter(({ replicas }) => replicas.some((id) => id === 4))).toEqual([]);
  cluster.startWith(4, true);
  expect(reassign([1, 2, 4]).errorCode).toBe(Errors.NONE);
});
