import {
  ClientHistory,
  type ClusterOptions,
  ClusterWorld,
  historyChecks,
  SeededRandom,
  Workload,
} from '@moldau/simulator';

/**
 * Starts a cluster with a steady workload on partitions of three replicas. `onViolation` receives each failed check.
 */
export function startScenario(
  seed: number,
  options: ClusterOptions,
  onViolation: (check: string) => void,
  partitions = 1,
) {
  const world = new ClusterWorld(new SeededRandom(seed), options);
  const history = new ClientHistory(historyChecks(), ({ check }) => onViolation(check));
  const load = { careful: 1, careless: 0, pauseMs: 20, recordsMax: 5 };
  const workload = new Workload(world, { partitions, replicationFactor: 3, minInsyncReplicas: 2, ...load }, history);
  world.startAll();
  workload.start();
  return { world, history, workload, scheduler: world.scheduler };
}
