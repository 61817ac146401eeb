// The ways to run a workload against Moldau and its rivals.

import type { System } from '../../kit/clusters/system.ts';
import { Load } from '../load/load.ts';
import { Admin } from '../systems/admin.ts';
import {
  BARE_SERVER,
  type Cluster,
  type ClusterPool,
  durable,
  FLUSHING_KAFKA,
  isKafka,
  KAFKAS,
  withTrait,
} from './cluster-pool.ts';
import { comparePeers, type Measurements, MOLDAU, type Outcome } from './compare-peers.ts';
import { LastingTopics } from './lasting-topics.ts';
import type { Metric } from './row.ts';
import { type WarmUpLimits, warmUntilSteady } from './warm-up.ts';

/** The length and number of runs. */
export interface Plan {
  /** The length of a measured run. */
  readonly seconds: number;
  readonly runs: number;
  /** The number of runs for workloads that take minutes per run. */
  readonly longRuns: number;
  /** How long Kafka runs under load, at least, before it is measured. */
  readonly warmSeconds: number;
  /** How much longer Kafka may be warmed for a workload, per node, while it still gets faster. */
  readonly warmLimitSeconds: number;
  /** The names of the Kafka configurations that take part, or the name of the baseline. */
  readonly rivals: readonly string[];
  /** The name of another checkout that runs beside the rivals, if there is one. */
  readonly beside: readonly string[];
}

export interface Run extends Pick<Cluster, 'system' | 'flushes'> {
  readonly topics: LastingTopics;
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

/** Chooses the rivals of a workload from those of the plan, and the cluster that each system runs on. */
export interface Lineup {
  rivals(planned: readonly string[]): readonly string[];
  cluster(name: string): string;
  /** The Kafka that flushes runs beside the rivals, or it rests and stays warm for the next workload. */
  readonly flushingKafka?: 'runs' | 'rests';
}

const onlyTuned: Lineup['rivals'] = (planned) => (planned.includes(KAFKAS.tuned) ? [KAFKAS.tuned] : planned);
const withDefaults: Lineup['cluster'] = (name) => (isKafka(name) ? name : durable(name));

export const LINEUPS = {
  /** Both systems acknowledge from the page cache, and each metric is compared with the better Kafka. */
  best: { rivals: (planned) => planned, cluster: (name) => name },
  /** The same with only the tuned Kafka, unless the plan excludes it. */
  tuned: { rivals: onlyTuned, cluster: (name) => name },
  /** Moldau has its default settings, so it flushes before it acknowledges. The tuned Kafka does not. */
  defaults: { rivals: onlyTuned, cluster: withDefaults },
  /** The same, and the Kafka that flushes runs too. */
  flushes: { rivals: onlyTuned, cluster: withDefaults, flushingKafka: 'runs' },
  /** Moldau's defaults over TLS. */
  tls: { rivals: onlyTuned, cluster: (name) => withTrait(withDefaults(name), 'tls') },
  /** The same in plaintext, with each node on one core. */
  pinned: { rivals: onlyTuned, cluster: (name) => withTrait(withDefaults(name), 'pinned') },
  /** Moldau has its default settings, and the bare server takes Kafka's place. */
  bare: { rivals: (planned) => (planned.some(isKafka) ? [BARE_SERVER] : planned), cluster: withDefaults },
} as const satisfies Record<string, Lineup>;

/** A long warm-up of the clients is split into this many runs, so that the fetch path warms up too. */
const WARM_UPS = 3;
/** A warm-up step is half as long as a run, up to this many seconds. */
const STEP_SECONDS_MAX = 10;

/** Compares with the rivals on clusters that stay up and warm between workloads. */
export function onWarmClusters(
  nodes: number,
  warmUp: WarmUp,
  measure: Measure,
  lineup: Lineup = LINEUPS.best,
): Comparison {
  return async (pool, plan, metrics) => {
    const rivals = lineup.rivals(plan.rivals);
    const flushing = lineup.flushingKafka !== undefined && rivals.some(isKafka) ? [FLUSHING_KAFKA] : [];
    const beside = [...(lineup.flushingKafka === 'runs' ? flushing : []), ...plan.beside];
    const names = [MOLDAU, ...rivals, ...beside];
    await pool.clear([...names, ...flushing].map(lineup.cluster));
    const load = await Load.kafka();
    const contenders = new Map<string, Contender>();
    for (const name of names) {
      const cluster = await pool.shared(lineup.cluster(name), nodes);
      await new Admin(cluster.system).untilHealthy();
      contenders.set(name, { cluster, topics: new LastingTopics(cluster.system) });
    }
    const [warmedSeconds, notes]: [Record<string, number>, string[]] = [{}, []];
    const outcome = await comparePeers(
      rivals,
      metrics,
      { warmUps: 1, runs: plan.runs, beside },
      async (name, warmsUp) => {
        const { cluster, topics } = contenders.get(name)!;
        const run = (seconds: number) => {
          cluster.loadedSeconds += seconds;
          return measure({ ...cluster, topics, load, seconds, warmsUp });
        };
        try {
          if (!warmsUp) return await run(plan.seconds);
          const limits = warmUpLimits(name, cluster, warmUp, plan);
          const { seconds, unsteady } = await warmUntilSteady(cluster.system, metrics, limits, run);
          warmedSeconds[name] = seconds;
          if (isKafka(name) && unsteady !== undefined)
            notes.push(
              `**${name.split(',')[0]} was still warming up.** When the warm-up of "${name}" reached its limit, ${unsteady}.`,
            );
          return {};
        } catch (error) {
          contenders.delete(name);
          await pool.remove(lineup.cluster(name)); // its state is unknown
          throw error;
        }
      },
    );
    for (const { topics } of contenders.values()) await topics.delete();
    return { ...outcome, warmedSeconds, notes: [...outcome.notes, ...notes] };
  };
}

interface Contender {
  readonly cluster: Cluster;
  readonly topics: LastingTopics;
}

function warmUpLimits(name: string, cluster: Cluster, warmUp: WarmUp, plan: Plan): WarmUpLimits {
  const step = Math.min(plan.seconds / 2, STEP_SECONDS_MAX);
  if (warmUp.total === 0 || plan.warmSeconds === 0) return { step, least: 0, most: 0 };
  const least = Math.max(step, secondsToWarm(cluster, warmUp, plan.warmSeconds));
  return { step, least, most: least + (isKafka(name) ? plan.warmLimitSeconds * cluster.system.pids.length : 0) };
}

/** Compares the SDK with another client, or with the baseline's SDK, on the same warm Moldau node. */
export function betweenClients(measure: Measure): Comparison {
  return async (pool, plan, metrics) => {
    const rival = plan.rivals.some(isKafka) ? await Load.platformatic() : Load.sdkOf(pool.baseline!);
    const cluster = await pool.shared(MOLDAU, 1);
    const topics = new LastingTopics(cluster.system);
    const lacking = secondsToWarm(cluster, { own: 0.25, total: 1 }, plan.warmSeconds) / 2;
    const warmUps = warmUpsFor(lacking, plan);
    return await comparePeers([rival.name], metrics, { warmUps, runs: plan.runs }, (name, warmsUp) => {
      const [load, seconds] = [name === MOLDAU ? Load.sdk() : rival, warmsUp ? lacking / warmUps : plan.seconds];
      cluster.loadedSeconds += seconds;
      return measure({ ...cluster, topics, load, seconds, warmsUp });
    });
  };
}

/** Compares with Apache Kafka. Each run gets three new nodes, and no other cluster runs meanwhile. */
export function onNewClusters(
  runs: 'runs' | 'longRuns',
  measure: (system: System) => Promise<Measurements>,
): Comparison {
  return (pool, plan, metrics) =>
    comparePeers(plan.rivals, metrics, { warmUps: 0, runs: plan[runs], beside: plan.beside }, (name) =>
      pool.alone(name, 3, measure),
    );
}

function secondsToWarm({ loadedSeconds }: Cluster, { own, total }: WarmUp, warmSeconds: number): number {
  return Math.max(own * warmSeconds, total * warmSeconds - loadedSeconds);
}

function warmUpsFor(seconds: number, { warmSeconds }: Plan): number {
  if (seconds === 0) return 0;
  return seconds > warmSeconds / 2 ? WARM_UPS : 1;
}
