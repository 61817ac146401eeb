import { expect, test } from 'vitest';
import { PARTITIONS_PER_STEP } from '../../requests/run-in-steps.ts';
import { GROUP, ShareCluster } from '../../testing/share-cluster.ts';

test('a response that takes several steps has each partition of each topic once, in order', () => {
  const partitions = [...Array(2.5 * PARTITIONS_PER_STEP).keys()];
  const topics = ['jobs', 'other'].map((topicName) => ({ topicName, partitions: [...partitions, 0] }));
  const request = { groups: [{ groupId: GROUP, topics }] };
  const { groups } = new ShareCluster().coordinator().call('describeShareGroupOffsets', request);
  const described = groups[0]!.topics.map((topic) => topic.partitions.map(({ partitionIndex }) => partitionIndex));
  expect(described).toEqual([partitions, partitions]);
});
