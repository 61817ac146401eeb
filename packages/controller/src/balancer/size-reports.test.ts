import { type Instant, type NodeId, type TopicId, uuidFromBytes } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import { runSteps } from '@moldau/placement';
import { expect, test } from 'vitest';
import { SizeReports } from './size-reports.ts';

const topicId = Buffer.alloc(16, 7);
const partitionOf = (partition: number) =>
  ({ topicId: uuidFromBytes(topicId) as TopicId, partition }) as PartitionRegistration;

test.each([1, 16, 17, 100])('finds the size of each of %i reported partitions, in any order', (count) => {
  const partitions = Array.from({ length: count }, (_, index) => 2 * (count - index));
  const bytes = partitions.map((partition) => 1_000 + partition);
  const report = {
    totalBytes: -1,
    usableBytes: -1,
    deletedBytes: 0,
    topics: [{ topicId, partitions, bytes }],
    directories: [],
  };
  const reports = new SizeReports();
  reports.receive(1 as NodeId, report, 0 as Instant);

  const sizes = runSteps(reports.read(0 as Instant));

  expect(partitions.map((partition) => sizes.ofReplica(1, partitionOf(partition)))).toEqual(bytes);
  expect(sizes.ofReplica(1, partitionOf(3))).toBe(0);
  expect(sizes.brokers.get(1)!.replicaBytes).toBe(bytes.reduce((sum, size) => sum + size));
});
