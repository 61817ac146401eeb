import { Cluster, type ClusterOptions } from '../cluster.ts';
import { FakeCluster } from './fake-cluster.ts';
import { FakeWorld } from './fake-world.ts';

/** Three brokers and a client of theirs. */
export function startHarness(options: ClusterOptions = {}, seed = 1) {
  const world = new FakeWorld(seed);
  const brokers = new FakeCluster(world);
  const cluster = new Cluster({ bootstrap: brokers.bootstrap, ...options }, world.ports);
  return { world, brokers, cluster };
}
