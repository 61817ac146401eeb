import { type Configuration, Errors, type Uuid } from '@moldau/core';
import { groupRecords, metadataRecord } from '@moldau/kafka-protocol';
import { SHARE_STATE_VERSION } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { GroupShardHarness, type Sender } from '../../testing/group-shard-harness.ts';
import { RecordState, type ShareOperation, type ShareResult } from './share-state.ts';

const groupId = 'workers';
const { NONE, GROUP_ID_NOT_FOUND, FENCED_STATE_EPOCH } = Errors;

class Shard extends GroupShardHarness {
  readonly topicId: Uuid;

  constructor(partitions = 1, configuration: Partial<Configuration> = {}) {
    super(configuration);
    this.changeImage([metadataRecord('FeatureLevelRecord', { name: SHARE_STATE_VERSION, featureLevel: 1 })]);
    this.topicId = this.createTopic('jobs', partitions);
  }

  beat(memberId: string, memberEpoch = 0, sender?: Sender, topics = ['jobs']) {
    const subscribedTopicNames = memberEpoch === 0 ? topics : null;
    return this.call('shareGroupHeartbeat', { groupId, memberId, memberEpoch, subscribedTopicNames }, sender);
  }

  assignments(): number[][] {
    const { members } = this.call('describeShareGroup', { groupId });
    return members.map(({ assignment }) => assignment.topicPartitions.flatMap(({ partitions }) => [...partitions]));
  }

  operate(operation: Partial<ShareOperation>): ShareResult {
    const identity = { topicId: this.topicId, partition: 0, stateId: '' as Uuid, leaderEpoch: 5, writerEpoch: 1 };
    return this.call('shareState', { groupId, operations: [{ ...identity, ...operation }] })[0]!;
  }

  open(operation: Partial<ShareOperation> = {}): ShareResult {
    return this.operate({ open: { resetOffset: 10, resetEpoch: 0, logStartOffset: 2 }, ...operation });
  }

  write(stateId: Uuid | undefined, sequence: number, endOffset: number, more: Partial<ShareOperation> = {}): number {
    return this.operate({ stateId: stateId!, write: { sequence, endOffset, endEpoch: 0, ranges: [] }, ...more }).error;
  }

  get endOffsets(): number[] {
    return this.shard.survey.shareStates(groupId).map(({ endOffset }) => endOffset);
  }

  /** The records that compaction would leave. */
  get liveRecords(): string[] {
    const last = new Map(this.records.map((record) => [groupRecords.encode(record).key.toString('hex'), record]));
    return [...last.values()].flatMap(({ type, value }) => (value === null ? [] : type));
  }
}

describe('members', () => {
  test('get their assignment in the first response, and again only when it may have changed', () => {
    const shard = new Shard(2);
    const { memberEpoch, assignment } = shard.beat('a');
    expect(assignment).toEqual({ topicPartitions: [{ topicId: shard.topicId, partitions: [0, 1] }] });
    expect(shard.beat('a', memberEpoch).assignment).toBeNull();
    shard.beat('b');
    shard.failOver();
    expect(shard.beat('a', memberEpoch)).toMatchObject({
      memberEpoch: memberEpoch + 1,
      assignment: { topicPartitions: [{ partitions: [0] }] },
    });
    expect(shard.beat('a', memberEpoch + 2).errorCode).toBe(Errors.FENCED_MEMBER_EPOCH);
  });

  test('cover all partitions equally, and an SDK member gets all of them', () => {
    const shard = new Shard(2);
    for (const id of ['a', 'b', 'c']) shard.beat(id);
    shard.beat('sdk', 0, { client: { readsAllPartitions: true } });
    expect(shard.assignments()).toEqual([[0, 1], [0], [1], [0, 1]]);
  });

  test('are removed after the session timeout, which starts again at a new coordinator', () => {
    const shard = new Shard();
    shard.beat('a');
    shard.beat('b');
    shard.advance(40_000);
    shard.failOver();
    shard.advance(40_000);
    shard.beat('b', 1);
    shard.rejectsAppends = true;
    shard.advance(6000);
    shard.rejectsAppends = false;
    shard.advance(200);
    expect([shard.beat('a', 1).errorCode, shard.beat('b', 1).errorCode]).toEqual([Errors.UNKNOWN_MEMBER_ID, NONE]);
  });

  test('are limited in number, and do not leave through an older connection', () => {
    const shard = new Shard(1, { 'group.share.max.size': 1 });
    shard.beat('a', 0, { client: { connection: 2 } });
    expect(shard.beat('b').errorCode).toBe(Errors.GROUP_MAX_SIZE_REACHED);
    expect(shard.beat('a', -1, { client: { connection: 1 } }).errorCode).toBe(Errors.COORDINATOR_NOT_AVAILABLE);
    expect(shard.beat('a', -1, { client: { connection: 2 } })).toMatchObject({ errorCode: NONE, memberEpoch: -1 });
    expect(shard.beat('b').errorCode).toBe(NONE);
  });

  test('cannot create a group before the feature level is raised', () => {
    const request = { groupId, memberId: 'a', memberEpoch: 0, subscribedTopicNames: ['jobs'] };
    const shard = new GroupShardHarness();
    expect([shard.call('shareGroupHeartbeat', request).errorCode, shard.records]).toEqual([35, []]);
  });
});

describe('an empty share group', () => {
  function emptied(): Shard {
    const shard = new Shard();
    shard.beat('a');
    shard.open();
    shard.beat('a', -1);
    return shard;
  }

  test('never expires', () => {
    const shard = emptied();
    shard.advance(8 * 86_400_000);
    expect(shard.endOffsets).toEqual([10]);
    const listed = shard.call('listGroups', { statesFilter: [], typesFilter: ['share'] });
    expect(listed).toEqual([{ groupId, protocolType: 'share', groupState: 'Empty', groupType: 'share' }]);
  });

  test('keeps its id from groups of other types', () => {
    const shard = emptied();
    const { length } = shard.records;
    const protocols = [{ name: 'range', metadata: Buffer.alloc(0) }];
    const classic = { groupId, memberId: '', sessionTimeoutMs: 10_000, protocolType: 'consumer', protocols };
    expect(shard.call('joinGroup', classic).errorCode).toBe(Errors.INCONSISTENT_GROUP_PROTOCOL);
    const consumer = { groupId, memberId: 'a', memberEpoch: 0, rebalanceTimeoutMs: 1, topicPartitions: [] };
    const joined = shard.call('consumerGroupHeartbeat', { ...consumer, subscribedTopicNames: ['jobs'] });
    expect(joined.errorCode).toBe(GROUP_ID_NOT_FOUND);
    const topics = [{ name: 'jobs', partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] }];
    const producer = { transactionalId: 't', producerId: 1, producerEpoch: 0 };
    for (const { topics: results } of [
      shard.call('offsetCommit', { groupId, memberId: '', topics }),
      shard.call('txnOffsetCommit', { groupId, ...producer, topics }),
    ])
      expect(results[0]!.partitions[0]!.errorCode).toBe(GROUP_ID_NOT_FOUND);
    expect(shard.records).toHaveLength(length);
  });

  test('is deleted with all of its state', () => {
    const shard = emptied();
    expect(shard.call('deleteGroup', { groupId }).errorCode).toBe(NONE);
    expect([shard.liveRecords, shard.open().error]).toEqual([[], GROUP_ID_NOT_FOUND]);
  });

  test('loses the state of a topic on request, and when the topic is deleted', () => {
    const shard = emptied();
    const deleteOffsets = () => shard.call('deleteShareGroupOffsets', { groupId, topics: [{ topicName: 'jobs' }] });
    expect([deleteOffsets(), deleteOffsets()].map(({ responses }) => responses[0]!.errorCode)).toEqual([NONE, 3]);
    expect([shard.endOffsets, shard.open().error]).toEqual([[], Errors.UNKNOWN_TOPIC_OR_PARTITION]);
    shard.beat('a');
    shard.open();
    shard.deleteTopic('jobs');
    expect(shard.liveRecords).not.toContain('ShareSnapshot');
  });

  test('cannot take the id of another group, even if that has only offsets', () => {
    const shard = new Shard();
    const topics = [{ name: 'jobs', partitions: [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }] }];
    shard.call('offsetCommit', { groupId, memberId: '', topics });
    expect(shard.beat('a')).toMatchObject({ errorCode: 69, errorMessage: expect.stringContaining('a classic group') });
    expect(shard.call('alterShareGroupOffsets', { groupId, topics: [] }).errorCode).toBe(GROUP_ID_NOT_FOUND);
  });
});

describe('the state of a partition', () => {
  test('begins at the reset offset, or at the log start if the partition came after the subscription', () => {
    const shard = new Shard();
    const { memberEpoch } = shard.beat('a', 0, undefined, ['jobs', 'later']);
    const replicas = { replicas: [1], isr: [1], leader: 1, removingReplicas: [], addingReplicas: [] };
    shard.changeImage([metadataRecord('PartitionRecord', { topicId: shard.topicId, partitionId: 1, ...replicas })]);
    const later = shard.createTopic('later');
    for (const target of [{}, { partition: 1 }, { topicId: later }]) shard.open(target);
    expect(shard.endOffsets).toEqual([10, 2, 2]);
    expect(shard.beat('a', memberEpoch).assignment!.topicPartitions).toMatchObject([
      { partitions: [0, 1] },
      { partitions: [0] },
    ]);
  });

  test('is set by keepsStarts only where the start is not settled, also while the group has members', () => {
    const shard = new Shard(2);
    shard.beat('a');
    shard.open();
    const replicas = { replicas: [1], isr: [1], leader: 1, removingReplicas: [], addingReplicas: [] };
    shard.changeImage([metadataRecord('PartitionRecord', { topicId: shard.topicId, partitionId: 2, ...replicas })]);
    const partitions = [0, 1, 2].map((partitionIndex) => ({ partitionIndex, startOffset: 50 }));
    const request = { groupId, topics: [{ topicName: 'jobs', partitions }], keepsStarts: true };
    shard.call('alterShareGroupOffsets', request);
    shard.open({ partition: 2 });
    expect(shard.endOffsets).toEqual([10, 50, 2]);
  });

  test('takes each write once and in order, also at the next coordinator', () => {
    const shard = new Shard();
    shard.beat('a');
    const { stateId } = shard.open();
    expect([shard.write(stateId, 1, 11), shard.write(stateId, 2, 12)]).toEqual([NONE, NONE]);
    shard.failOver();
    expect([shard.write(stateId, 1, 11), shard.write(stateId, 4, 14)]).toEqual([NONE, FENCED_STATE_EPOCH]);
    expect([shard.open().progress?.sequence, shard.endOffsets]).toEqual([2, [12]]);
  });

  test('has one writer: the latest leader, and within its epoch the latest opening', () => {
    const shard = new Shard();
    shard.beat('a');
    const { stateId } = shard.open();
    const ranges = [{ firstOffset: 10, lastOffset: 10, state: RecordState.ACQUIRED, deliveryCount: 1 }].map(
      (range) => ({ ...range, lostDeliveries: 0, dueTime: 0, delayMs: 0 }),
    );
    shard.operate({ stateId: stateId!, write: { sequence: 1, endOffset: 11, endEpoch: 0, ranges } });
    expect(shard.open({ leaderEpoch: 6 })).toMatchObject({ stateId, progress: { sequence: 0, ranges } });
    expect([shard.open().error, shard.write(stateId, 1, 20)]).toEqual([Errors.FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH]);
    shard.open({ leaderEpoch: 6, writerEpoch: 3 });
    expect(shard.write(stateId, 1, 20, { leaderEpoch: 6 })).toBe(FENCED_STATE_EPOCH);
    expect(shard.open({ leaderEpoch: 6 })).toEqual({ error: FENCED_STATE_EPOCH, writerEpoch: 3 });
  });

  test('ignores a late write for a state that was deleted and created again', () => {
    const shard = new Shard();
    shard.beat('a');
    const { stateId } = shard.open();
    shard.beat('a', -1);
    shard.call('deleteGroup', { groupId });
    shard.beat('a');
    shard.open();
    expect([shard.write(stateId, 1, 20), shard.endOffsets]).toEqual([FENCED_STATE_EPOCH, [10]]);
  });
});
