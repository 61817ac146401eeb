import type { Uuid } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { NEW_MIRROR_PARTITION, partitionToRecord, SHARE_STATE_VERSION } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { GroupShardHarness } from '../../testing/group-shard-harness.ts';

function setUp() {
  const harness = new GroupShardHarness();
  harness.changeImage([metadataRecord('FeatureLevelRecord', { name: SHARE_STATE_VERSION, featureLevel: 1 })]);
  const topicId = harness.createTopic('t', 1);
  const copy = (offset: number) => {
    const offsets = [{ topicId, partition: 0, offset, metadata: '', copiedInEpoch: 0 }];
    return harness.call('copyShareOffsets', { groupId: 'g', offsets, isProven: false });
  };
  const open = () => {
    const identity = { topicId, partition: 0, stateId: '' as Uuid, leaderEpoch: 5, writerEpoch: 1 };
    const operations = [{ ...identity, open: { resetOffset: 99, resetEpoch: -1, logStartOffset: 0 } }];
    return harness.call('shareState', { groupId: 'g', operations })[0]!.progress?.endOffset;
  };
  return { harness, topicId, copy, open };
}

test('a start offset follows the source until a leader opens it', () => {
  const { harness, copy, open } = setUp();
  copy(50);
  harness.failOver();
  expect(copy(30)).toMatchObject({ stored: [true], isInUse: false });
  expect(open()).toBe(30);
  harness.failOver();
  expect(copy(20)).toMatchObject({ stored: [false], positions: [30], isInUse: true });
});

test('a start that was set here stays, and does not count as progress beyond the source', () => {
  const { harness, copy, open } = setUp();
  const topics = [{ topicName: 't', partitions: [{ partitionIndex: 0, startOffset: 80 }] }];
  harness.call('alterShareGroupOffsets', { groupId: 'g', topics });
  expect(copy(30)).toMatchObject({ stored: [false], positions: [-1], isInUse: true });
  expect(open()).toBe(80);
});

test('a cut lowers a copied start', () => {
  const { harness, topicId, copy, open } = setUp();
  copy(50);
  const mirror = { ...NEW_MIRROR_PARTITION, cuts: [{ leaderEpoch: 1, offset: 40, isReset: false }] } as never;
  harness.changeImage([partitionToRecord({ ...harness.image.partition(topicId, 0)!, mirror })]);
  expect(open()).toBe(40);
});
