import { ClusterImage, type TopicImage } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { clusterFamilies } from './cluster-families.ts';
import { slicesOf } from './exposition.ts';

const { GroupFigures, GroupPartitionFigures, GroupTopicFigures } = messages.peer;
const web = {
  name: 'web',
  partitions: [{ partition: 0, leader: -1, replicas: [1], isr: [], adding: [] }],
} as unknown as TopicImage;

function group(name: string, members: number, lag: number): messages.peer.GroupFigures {
  const partitions = [GroupPartitionFigures.create({ committed: 7, lag })];
  return GroupFigures.create({
    group: name,
    members,
    topics: [GroupTopicFigures.create({ name: 'web', lag, partitions })],
  });
}

function linesOf(groups: messages.peer.GroupFigures[], pattern: RegExp, seriesMax?: number): string[] {
  const facts = { image: new ClusterImage(), topics: [web], offsets: new Map(), groups, missing: [] };
  return [...slicesOf(clusterFamilies(facts, seriesMax))].join('').match(pattern) ?? [];
}

test('a partition without a leader has neither offsets nor lag, and its committed offset is still reported', () => {
  expect(linesOf([group('shop', 0, -1)], /^\w+_(offset|lag|lag_sum|leader)\{.*/gm)).toEqual([
    'kafka_topic_partition_leader{partition="0",topic="web"} -1',
    'kafka_consumergroup_current_offset{consumergroup="shop",partition="0",topic="web"} 7',
  ]);
});

test('where groups are too many, those with members stay on the page, and the rest is counted', () => {
  const groups = [group('b', 0, 1), group('a', 0, 1), group('z', 2, 1), group('c', 0, 1)];
  expect(linesOf(groups, /^\w+_(members|left_out)\b.*/gm, 10)).toEqual([
    'kafka_consumergroup_members{consumergroup="z"} 2',
    'kafka_consumergroup_members{consumergroup="a"} 0',
    'moldau_cluster_groups_left_out 2',
  ]);
});
