import { expect, test } from 'vitest';
import { ClusterWorld } from '../cluster/cluster-world.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import { checkPoolsAtRest } from './memory-pools.ts';

async function idleNode() {
  const world = new ClusterWorld(new SeededRandom(1), { nodes: 1, voters: 1, settings: {} });
  world.startAll();
  await world.scheduler.runUntil(3000);
  return { world, pool: world.members[0]!.running!.memory.transfers };
}

test('a pool far beyond its limit fails the run', async () => {
  const { world, pool } = await idleNode();
  pool.charge(2 * pool.limitBytes);
  await expect(world.scheduler.runUntil(10_000)).rejects.toThrow('B1');
});

test('one byte that is never released fails the run', async () => {
  const { world, pool } = await idleNode();
  await checkPoolsAtRest(world);
  pool.charge(1);
  await expect(checkPoolsAtRest(world)).rejects.toThrow("node-1 keeps 1 bytes of 'transfers'");
});
