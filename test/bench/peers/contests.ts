// The ways in which a workload meets its contenders.
import { Load } from '../load/load.ts';
import { Admin } from '../systems/admin.ts';
import type { System } from '../systems/system.ts';
import { comparePeers, type Figures, MOLDAU, type Outcome } from './compare-peers.ts';
import type { Metric } from './row.ts';
import type { Cluster, Stage } from './stage.ts';

/** How long and how often. */
export interface Plan {
  /** Of a run that counts. */
  readonly seconds: number;
  readonly runs: number;
  /** Of workloads whose every run takes minutes. */
  readonly longRuns: number;
  /** Of load before a run counts. */
  readonly warmSeconds: number;
  /** The names of those that take part. */
  readonly kafkas: readonly string[];
}

export interface Run extends Pick<Cluster, 'system' | 'flushes'> {
  readonly name: string;
  readonly load: Load;
  readonly seconds: number;
  readonly warmsUp: boolean;
}

export type Measure = (run: Run) => Promise<Figures>;

export type Contest = (stage: Stage, plan: Plan, metrics: readonly Metric[]) => Promise<Outcome>;

/** In parts of `warmSeconds`: under the load of this workload, and under any since the start of the cluster. */
export interface Warmth {
  readonly own: number;
  readonly total: number;
}

/** A long warm-up is cut into so many runs, so that reading gets warm too. */
const WARM_UPS = 3;

/** Beside Apache Kafka, on clusters that stay up and warm from one workload to the next. */
export function onWarmClusters(nodes: number, warmth: Warmth, measure: Measure): Contest {
  return async (stage, plan, metrics) => {
    const load = await Load.kafka();
    const clusters = await serving(stage, [MOLDAU, ...plan.kafkas], nodes);
    const lacks = new Map([...clusters].map(([name, cluster]) => [name, secondsToWarm(cluster, warmth, plan)]));
    const warmUps = warmUpsFor(Math.max(...lacks.values()), plan);
    return await comparePeers(plan.kafkas, metrics, { warmUps, runs: plan.runs }, async (name, warmsUp) => {
      const cluster = clusters.get(name)!;
      const seconds = warmsUp ? lacks.get(name)! / warmUps : plan.seconds;
      if (seconds === 0) return {};
      cluster.loadedSeconds += seconds;
      return await measure({ ...cluster, name, load, seconds, warmsUp }).catch(async (error) => {
        await stage.remove(name); // nobody knows in what state it is
        throw error;
      });
    });
  };
}

/** The SDK beside another client, both on the same warm node of Moldau. */
export function betweenClients(measure: Measure): Contest {
  return async (stage, plan, metrics) => {
    const rival = await Load.platformatic();
    const cluster = await stage.shared(MOLDAU, 1);
    const lacking = secondsToWarm(cluster, { own: 0.25, total: 1 }, plan) / 2;
    const warmUps = warmUpsFor(lacking, plan);
    return await comparePeers([rival.name], metrics, { warmUps, runs: plan.runs }, (name, warmsUp) => {
      const [load, seconds] = [name === MOLDAU ? Load.sdk() : rival, warmsUp ? lacking / warmUps : plan.seconds];
      cluster.loadedSeconds += seconds;
      return measure({ ...cluster, name, load, seconds, warmsUp });
    });
  };
}

/** Beside Apache Kafka, each run on three new nodes that have the machine to themselves. */
export function onNewClusters(runs: 'runs' | 'longRuns', measure: (system: System) => Promise<Figures>): Contest {
  return (stage, plan, metrics) =>
    comparePeers(plan.kafkas, metrics, { warmUps: 0, runs: plan[runs] }, (name) => stage.alone(name, 3, measure));
}

async function serving(stage: Stage, names: readonly string[], nodes: number): Promise<Map<string, Cluster>> {
  const clusters = new Map<string, Cluster>();
  for (const name of names) {
    const cluster = await stage.shared(name, nodes);
    await new Admin(cluster.system).untilWhole();
    clusters.set(name, cluster);
  }
  return clusters;
}

function secondsToWarm({ loadedSeconds }: Cluster, { own, total }: Warmth, plan: Plan): number {
  return Math.max(own * plan.warmSeconds, total * plan.warmSeconds - loadedSeconds);
}

function warmUpsFor(seconds: number, { warmSeconds }: Plan): number {
  if (seconds === 0) return 0;
  return seconds > warmSeconds / 2 ? WARM_UPS : 1;
}
