import type { FaultName } from '../faults/fault.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Draw } from './features.ts';
import type { RunOptions } from './run-options.ts';

/** A cluster has about 20 other kinds of faults. The repetition gives these together a quarter of the plan. */
const VOTER_FAULTS: readonly FaultName[] = ['node joins', 'address change', 'crash in a voter change', 'disk lost'];
const BALANCER_FAULTS: readonly FaultName[] = ['node joins', 'node lost', 'node lost', 'SIGTERM to all'];

/**
 * Founds the cluster as this version does, or upgrades it. Operators change its voters and its brokers if the run has
 * those features. All topics get three replicas, so that any one machine can be lost.
 */
export function withResizing(run: RunOptions, random: SeededRandom, { features, hasDisaster }: Draw): RunOptions {
  const [changesVoters, changesBrokers] = [features.has('voters'), features.has('balancer')];
  const founding = random.pick(['voters', 'seeds', 'alone', 'upgrade'] as const);
  const first = founding === 'upgrade' ? 3 : random.pick([3, 3, 3, 4, 5]);
  const spares = !changesVoters && !changesBrokers ? 0 : first === 5 ? 1 : random.pick(hasDisaster ? [2] : [1, 2]);
  const faults = [...(changesVoters ? VOTER_FAULTS : []), ...(changesBrokers ? BALANCER_FAULTS : [])];
  if (random.fork('replacement').chance(0.5)) faults.push('replaced machine returns');
  return {
    ...run,
    cluster: {
      ...run.cluster,
      nodes: first + spares,
      voters: founding === 'alone' ? 1 : 3,
      separateRoles: false,
      membership: { founding, spares },
      settings: {
        ...run.cluster.settings,
        'default.replication.factor': 3,
        'min.insync.replicas': 2,
        'balancer.node.lost.ms': random.pick([4000, 10_000, 30_000]),
        'balancer.rate': random.pick([100_000, 50_000_000]),
        'controlled.shutdown.safe.wait.ms': random.pick([5000, 20_000]),
      },
    },
    workload: { ...run.workload, replicationFactor: 3, minInsyncReplicas: 2 },
    pipeline: run.pipeline && { ...run.pipeline, copyReplicas: 3 },
    neighbours: { ...run.neighbours, needsThreeReplicas: true },
    resizing: {
      changesVoters,
      changesBrokers,
      pauseMs: random.pick([1500, 4000]),
      upgradeAtMs: random.between(2000, 20_000),
      ...(changesBrokers &&
        drawBrokerEvents(random.fork('broker events'), first + spares, features.has('directories'))),
      ...(hasDisaster && { majorityLostAtMs: random.between(5000, 35_000) }),
    },
    faults: run.faults && { ...run.faults, kinds: [...run.faults.kinds, ...faults] },
  };
}

function drawBrokerEvents(random: SeededRandom, nodes: number, hasDirectories: boolean) {
  const second = random.pick(['none', 'emptied', 'emptied', 'emptied', 'in doubt'] as const);
  // A node adds up the space of its log directories, but the simulated ones share a device.
  const roomBytes = random.pick([-2e6, -2e6, -12e6, ...(hasDirectories ? [] : [0.3e6, 1e6])]);
  return {
    ...(random.chance(0.6) && { lastCopy: { fromMs: random.between(3000, 35_000), second } }),
    ...(random.chance(0.6) && { smallDisk: { node: random.pick([nodes, 1 + random.integer(nodes)]), roomBytes } }),
  };
}
