import { Cluster, type ClusterOptions } from '../cluster.ts';
import { FakeCluster } from './fake-cluster.ts';
import { FakeWorld } from './fake-world.ts';

/** Starts three fake brokers and a client in virtual time. */
export function startHarness(options: ClusterOptions = {}, seed = 1) {
  const world = new FakeWorld(seed);
  const brokers = new FakeCluster(world);
  const cluster = new Cluster({ bootstrap: brokers.bootstrap, ...options }, world.ports);
  return { world, brokers, cluster };
}
