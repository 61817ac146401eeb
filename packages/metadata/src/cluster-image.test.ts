import type { LeaderEpoch, NodeId, Offset, TopicId } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import { ClusterImage } from './cluster-image.ts';
import { ResourceType } from './configuration-image.ts';
import { ImageDelta } from './image-delta.ts';
import { effectiveMinInsyncReplicas } from './min-insync-replicas.ts';

const topicId = 'AAAAAAAAAAAAAAAAAAAAAQ' as TopicId;
const nodes = (...ids: number[]) => ids as NodeId[];
const topic = metadataRecord('TopicRecord', { name: 'web', topicId });
const partition = metadataRecord('PartitionRecord', {
  partitionId: 0,
  topicId,
  replicas: [1, 2, 3],
  isr: [1, 2, 3],
  removingReplicas: [],
  addingReplicas: [],
  leader: 1,
  leaderEpoch: 4,
  partitionEpoch: 9,
});
const change = (fields: { isr?: number[]; leader?: number }) =>
  metadataRecord('PartitionChangeRecord', { partitionId: 0, topicId, ...fields });
const setMinimum = (resourceType: number, resourceName: string, value: string) =>
  metadataRecord('ConfigRecord', { resourceType, resourceName, name: 'min.insync.replicas', value });

function fold(records: readonly MetadataRecord[], delta?: ImageDelta, image = new ClusterImage()): ClusterImage {
  for (const record of records) image.replay(record, { offset: image.endOffset, epoch: 1 as LeaderEpoch }, delta);
  return image;
}

describe('the cluster image', () => {
  test('every change bumps the partition epoch, but only setting the leader bumps the leader epoch', () => {
    const image = fold([topic, partition, change({ isr: [1, 2] })]);
    expect(image.partition(topicId, 0)).toMatchObject({ isr: [1, 2], leader: 1, leaderEpoch: 4, partitionEpoch: 10 });
    fold([change({ leader: 1 })], undefined, image);
    expect(image.partition(topicId, 0)).toMatchObject({ leader: 1, leaderEpoch: 5, partitionEpoch: 11 });
  });

  test('deleting a topic removes its partitions and configs', () => {
    const image = fold([topic, partition, setMinimum(ResourceType.TOPIC, 'web', '2')]);
    const delta = new ImageDelta();
    fold([metadataRecord('RemoveTopicRecord', { topicId })], delta, image);
    expect([...image.partitionsOn(1 as NodeId)]).toEqual([]);
    expect(image.loadOf(1 as NodeId)).toEqual({ replicas: 0, preferred: 0 });
    expect(image.configs.of(ResourceType.TOPIC, 'web').size).toBe(0);
    expect([...delta.partitions()].map(({ before, after }) => [before?.partition, after])).toEqual([[0, undefined]]);
    expect(delta.topics.get(topicId)?.before?.name).toBe('web');
  });

  test('a delta holds the state before the first and after the last change', () => {
    const image = fold([topic, partition]);
    const delta = new ImageDelta();
    fold([change({ isr: [1, 2] }), change({ isr: [1] })], delta, image);
    const [changed, ...others] = delta.partitions();
    expect(others).toEqual([]);
    expect([changed?.before?.isr, changed?.after?.isr]).toEqual([nodes(1, 2, 3), nodes(1)]);
  });

  test('a delta lists a topic as grown only if it has a new partition', () => {
    const image = fold([topic, partition]);
    const delta = new ImageDelta();
    fold([change({ isr: [1, 2] })], delta, image);
    expect([...delta.grownTopics]).toEqual([]);
    delta.notePartition(undefined, { ...image.partition(topicId, 0)!, partition: 1 });
    expect([...delta.grownTopics]).toEqual([topicId]);
  });

  test('a delta omits an entity that was created and deleted within it', () => {
    const delta = new ImageDelta();
    fold([topic, partition, metadataRecord('RemoveTopicRecord', { topicId })], delta);
    expect([delta.topics.size, [...delta.partitions()].length]).toEqual([0, 0]);
  });

  test('min.insync.replicas comes from the topic, then the cluster, capped at the replication factor', () => {
    const image = fold([topic, partition, setMinimum(ResourceType.BROKER, '', '2')]);
    const minimum = (replicas: number[], adding: number[] = []) =>
      effectiveMinInsyncReplicas(image, 'web', { replicas: nodes(...replicas), adding: nodes(...adding) });
    expect([minimum([1, 2, 3]), minimum([1])]).toEqual([2, 1]);
    expect(minimum([1, 2, 3], [2, 3])).toBe(1); // Replicas that are being added do not count.
    fold([setMinimum(ResourceType.TOPIC, 'web', '3')], undefined, image);
    expect(minimum([1, 2, 3])).toBe(3);
  });

  test('a copy is independent of the original', () => {
    const image = fold([topic, partition]);
    const copy = image.copy();
    fold([change({ isr: [1] })], undefined, copy);
    expect(image.partition(topicId, 0)?.isr).toEqual([1, 2, 3]);
    expect(copy.endOffset).toBe((image.endOffset + 1) as Offset);
  });
});
