// The ways to run a workload against Moldau and its rivals.
import { Load } from '../load/load.ts';
import { Admin } from '../systems/admin.ts';
import type { System } from '../systems/system.ts';
import type { Cluster, ClusterPool } from './cluster-pool.ts';
import { comparePeers, type Measurements, MOLDAU, type Outcome } from './compare-peers.ts';
import type { Metric } from './row.ts';

/** The length and number of runs. */
export interface Plan {
  /** The length of a measured run. */
  readonly seconds: number;
  readonly runs: number;
  /** The number of runs for workloads that take minutes per run. */
  readonly longRuns: number;
  /** How long a cluster runs under load before it is measured. */
  readonly warmSeconds: number;
  /** The names of the Kafka configurations that take part. */
  readonly kafkas: readonly string[];
}

export interface Run extends Pick<Cluster, 'system' | 'flushes'> {
  readonly name: string;
  readonly load: Load;
  readonly seconds: number;
  readonly warmsUp: boolean;
}

export type Measure = (run: Run) => Promise<Measurements>;

export type Comparison = (pool: ClusterPool, plan: Plan, metrics: readonly Metric[]) => Promise<Outcome>;

/** The required warm-up in multiples of `warmSeconds`: `own` under this workload, and `total` under any load. */
export interface WarmUp {
  readonly own: number;
  readonly total: number;
}

/** A long warm-up is split into this many runs, so that the fetch path warms up too. */
const WARM_UPS = 3;

/** Compares with Apache Kafka on clusters that stay up and warm between workloads. */
export function onWarmClusters(nodes: number, warmUp: WarmUp, measure: Measure): Comparison {
  return async (pool, plan, metrics) => {
    const load = await Load.kafka();
    const clusters = await readyClusters(pool, [MOLDAU, ...plan.kafkas], nodes);
    const warmUpSeconds = new Map([...clusters].map(([name, cluster]) => [name, secondsToWarm(cluster, warmUp, plan)]));
    const warmUps = warmUpsFor(Math.max(...warmUpSeconds.values()), plan);
    return await comparePeers(plan.kafkas, metrics, { warmUps, runs: plan.runs }, async (name, warmsUp) => {
      const cluster = clusters.get(name)!;
      const seconds = warmsUp ? warmUpSeconds.get(name)! / warmUps : plan.seconds;
      if (seconds === 0) return {};
      cluster.loadedSeconds += seconds;
      return await measure({ ...cluster, name, load, seconds, warmsUp }).catch(async (error) => {
        await pool.remove(name); // its state is unknown
        throw error;
      });
    });
  };
}

/** Compares the SDK with another client on the same warm Moldau node. */
export function betweenClients(measure: Measure): Comparison {
  return async (pool, plan, metrics) => {
    const rival = await Load.platformatic();
    const cluster = await pool.shared(MOLDAU, 1);
    const lacking = secondsToWarm(cluster, { own: 0.25, total: 1 }, plan) / 2;
    const warmUps = warmUpsFor(lacking, plan);
    return await comparePeers([rival.name], metrics, { warmUps, runs: plan.runs }, (name, warmsUp) => {
      const [load, seconds] = [name === MOLDAU ? Load.sdk() : rival, warmsUp ? lacking / warmUps : plan.seconds];
      cluster.loadedSeconds += seconds;
      return measure({ ...cluster, name, load, seconds, warmsUp });
    });
  };
}

/** Compares with Apache Kafka. Each run gets three new nodes, and no other cluster runs meanwhile. */
export function onNewClusters(
  runs: 'runs' | 'longRuns',
  measure: (system: System) => Promise<Measurements>,
): Comparison {
  return (pool, plan, metrics) =>
    comparePeers(plan.kafkas, metrics, { warmUps: 0, runs: plan[runs] }, (name) => pool.alone(name, 3, measure));
}

async function readyClusters(
  pool: ClusterPool,
  names: readonly string[],
  nodes: number,
): Promise<Map<string, Cluster>> {
  const clusters = new Map<string, Cluster>();
  for (const name of names) {
    const cluster = await pool.shared(name, nodes);
    await new Admin(cluster.system).untilHealthy();
    clusters.set(name, cluster);
  }
  return clusters;
}

function secondsToWarm({ loadedSeconds }: Cluster, { own, total }: WarmUp, plan: Plan): number {
  return Math.max(own * plan.warmSeconds, total * plan.warmSeconds - loadedSeconds);
}

function warmUpsFor(seconds: number, { warmSeconds }: Plan): number {
  if (seconds === 0) return 0;
  return seconds > warmSeconds / 2 ? WARM_UPS : 1;
}
