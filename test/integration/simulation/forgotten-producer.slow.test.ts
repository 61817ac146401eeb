// Regression: a wall clock jumped ahead by days, so the leader expired the state of its active idempotent producers. A
// batch whose acknowledgment was lost was then appended twice ('I1 one offset per value').
import { ClientHistory, ClusterWorld, historyChecks, SeededRandom, Workload } from '@moldau/simulator';
import { expect, test } from 'vitest';

const DAY = 86_400_000;

test('a leader whose clock jumps still knows its producers', async () => {
  const settings = { 'log.retention.check.interval.ms': 500, 'log.message.timestamp.after.max.ms': 2 * DAY };
  const world = new ClusterWorld(new SeededRandom(1), { nodes: 3, voters: 3, settings });
  const violations: string[] = [];
  const history = new ClientHistory(historyChecks(), ({ check }) => violations.push(check));
  const load = { careful: 1, careless: 0, pauseMs: 60, recordsMax: 5 };
  const workload = new Workload(world, { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2, ...load }, history);
  const { scheduler, network } = world;
  const client = world.addClient();
  world.startAll();
  workload.start(client);
  // Retention and producer expiration start half a minute after startup.
  await scheduler.runUntil(31_000);

  const leader = () => world.members[world.monitor.image.topics.get(workload.topic!.id)!.partitions[0]!.leader - 1]!;
  leader().machine.wall.jump(2 * DAY);
  for (let round = 0; round < 4; round++) {
    const { name } = leader().machine;
    network.cut(name, client.name);
    await scheduler.runUntil(scheduler.now + 1500);
    network.breakConnections(name, client.name);
    network.heal();
    await scheduler.runUntil(scheduler.now + 500);
  }
  workload.stop();
  await scheduler.runUntil(scheduler.now + 40_000, () => workload.waitsFor === undefined);
  workload.readAll();
  await scheduler.runUntil(scheduler.now + 5000, () => workload.allRead);
  expect(workload.allRead).toBe(true);
  expect(history.acknowledgedCount).toBeGreaterThan(100);
  expect(violations).toEqual([]);
});
