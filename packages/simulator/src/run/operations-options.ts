import { type FaultName, membershipFaults } from '../faults/fault.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Profile, RunOptions } from './run-options.ts';

/** A cluster has about 20 other kinds of faults. The repetition gives these a quarter of the plan. */
const MEMBERSHIP_FAULTS = [...Object.keys(membershipFaults), 'node joins', 'node lost', 'disk lost'] as FaultName[];

/** Adds operations if the profile has them. All topics then get three replicas, so that any one machine can be lost. */
export function withOperations(run: RunOptions, random: SeededRandom, profile: Profile): RunOptions {
  if (profile !== 'operations' && profile !== 'disaster') return run;
  const founding = random.pick(['voters', 'seeds', 'alone', 'upgrade'] as const);
  const first = founding === 'upgrade' ? 3 : random.pick([3, 3, 4, 5]);
  const spares = first === 5 ? 1 : random.pick(profile === 'disaster' ? [2] : [1, 2]);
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
    pipeline: { ...run.pipeline, copyReplicas: 3 },
    neighbours: { ...run.neighbours, needsThreeReplicas: true },
    operations: {
      pauseMs: random.pick([1500, 4000]),
      upgradeAtMs: random.between(2000, 20_000),
      ...(profile === 'disaster' && { majorityLostAtMs: random.between(5000, 35_000) }),
    },
    faults: run.faults && { ...run.faults, kinds: [...run.faults.kinds, ...MEMBERSHIP_FAULTS] },
  };
}
