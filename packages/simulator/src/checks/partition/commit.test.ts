// Regression: a leader was cut off from the quorum, and then learned in one event that both other replicas had left the
// ISR, one after the other. It correctly committed under the first ISR, but the check compared with the second.
import type { Instant, NodeId, PartitionEpoch } from '@moldau/core';
import { expect, test } from 'vitest';
import { Workload } from '../../client/workload.ts';
import { ClusterWorld } from '../../cluster/cluster-world.ts';
import { ClientHistory } from '../../history/client-history.ts';
import { SeededRandom } from '../../kernel/seeded-random.ts';

/** So late that no replica is added back to the ISR. */
const LATER = Number.MAX_SAFE_INTEGER as Instant;

test('a commit is checked against the ISR under which it was made', async () => {
  const world = new ClusterWorld(new SeededRandom(1), { nodes: 3, voters: 3, settings: {} });
  const { scheduler, monitor, members } = world;
  const history = new ClientHistory([], () => {});
  const load = { careful: 1, careless: 1, pauseMs: 50, recordsMax: 5 };
  const workload = new Workload(world, { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2, ...load }, history);
  world.startAll();
  workload.start();
  await scheduler.runUntil(10_000, () => history.acknowledgedCount > 20);

  const registration = monitor.image.topics.get(workload.topic!.id)!.partitions[0]!;
  const [leader, follower, dead] = registration.replicas as [NodeId, NodeId, NodeId];
  members[dead - 1]!.machine.crash('process');
  await scheduler.runUntil(scheduler.now + 300);

  const { node, incarnation } = members[leader - 1]!.running!;
  const partition = node.broker!.replicas.partition(registration.topicId, 0)!;
  const before = partition.highWatermark;
  scheduler.after(0, incarnation, 'two images', () => {
    for (const isr of [[leader, follower], [leader]]) {
      const partitionEpoch = (registration.partitionEpoch + 3 - isr.length) as PartitionEpoch;
      partition.lead({ ...registration, isr, partitionEpoch }, 2, LATER);
    }
  });
  await scheduler.runUntil(scheduler.now + 1);
  expect(partition.highWatermark).toBeGreaterThan(before);
});
