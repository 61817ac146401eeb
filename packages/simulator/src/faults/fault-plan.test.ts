import { expect, test } from 'vitest';
import { ClusterWorld } from '../cluster/cluster-world.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import { FaultPlan } from './fault-plan.ts';

test('every run has its required faults, also when nothing was running at their time', async () => {
  const world = new ClusterWorld(new SeededRandom(1), { nodes: 3, voters: 3, settings: {} });
  const { scheduler, machines } = world;
  const start = (machine: SimulatedMachine) => {
    if (machine.incarnation === undefined) machine.start(() => {});
  };
  const { voters, others, clients, network, store, diskPolicy, image } = world;
  const leader = () => undefined;
  const context = {
    machines,
    voters,
    others,
    clients,
    network,
    store,
    scheduler,
    diskPolicy,
    image,
    nodeOn: () => undefined,
    observed: () => {},
    leader,
    start,
    restart: start,
    restartAll: () => () => {},
    replaceDisk: () => false,
    members: [],
    loseMachine: () => false,
    join: () => {},
    terminate: start,
    keepDown: () => () => {},
    copyOf: world.copyOf,
    addClient: world.addClient,
  };
  const plan = new FaultPlan(scheduler, context, new SeededRandom(1), { kinds: [], everyMs: 1000, lastsMs: 1000 });
  plan.schedule(60_000);
  scheduler.at(50_000, scheduler.world, 'start', () => machines.forEach(start));
  await scheduler.runUntil(60_000);
  expect([...plan.counts.keys()].sort()).toEqual(['isolation', 'one-way cut', 'power cut', 'process crash']);
});
