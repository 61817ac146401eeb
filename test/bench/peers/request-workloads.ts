// Compares the broker's CPU time for each kind of repeated request.
import { usageOf } from '../../kit/clusters/node-usage.ts';
import type { System } from '../../kit/clusters/system.ts';
import { mean } from '../../kit/statistics.ts';
import { type Comparison, LINEUPS, type Measure, onWarmClusters } from './comparisons.ts';
import { type ClusterSize, fillCluster, type RequestCluster } from './request-cluster.ts';
import { REQUEST_KINDS } from './request-kinds.ts';
import { less, type PeerWorkload, type Ratios, WARM } from './workload.ts';

const ALL_KINDS = 'All kinds, geometric mean';
const BOUNDS: Ratios = [0.8, 0.5];
/** In a measured run, each kind gets this part of the planned length. A warm-up run divides its length among all. */
const PART_PER_KIND = 0.1;
const NOTE =
  'The figures are CPU time per request, with four clients that each wait for their response. Moldau flushes commits and records; Kafka does not.';

export const REQUESTS: readonly PeerWorkload[] = [
  requestWorkload('small', { topics: 8, partitions: 6 }),
  requestWorkload('large', { topics: 100, partitions: 20 }),
];

function requestWorkload(name: string, size: ClusterSize): PeerWorkload {
  return {
    id: `requests-${name}`,
    what: `Requests, ${(size.topics * size.partitions).toLocaleString('en')} partitions`,
    metrics: [ALL_KINDS, ...Object.keys(REQUEST_KINDS)].map((kind) => less(kind, 'µs', BOUNDS)),
    notes: [NOTE],
    compare: onOwnClusters(onWarmClusters(1, WARM.first, cpuPerRequest(size), LINEUPS.defaults)),
  };
}

/** The topics and groups of another workload would change the responses, and this one leaves its own behind. */
function onOwnClusters(compare: Comparison): Comparison {
  return async (pool, plan, metrics) => {
    await pool.clear();
    const outcome = await compare(pool, plan, metrics);
    await pool.clear();
    return outcome;
  };
}

function cpuPerRequest(size: ClusterSize): Measure {
  const clusters = new WeakMap<System, RequestCluster>();
  return async ({ system, seconds, warmsUp }) => {
    const cluster = clusters.get(system) ?? (await fillCluster(system, size));
    clusters.set(system, cluster);
    const kinds = Object.entries(REQUEST_KINDS);
    const measured: Record<string, number> = {};
    for (const [name, prepare] of kinds) {
      const load = await prepare(cluster);
      const before = usageOf(system).cpuSeconds;
      const requests = await load(cluster.port, warmsUp ? seconds / kinds.length : seconds * PART_PER_KIND);
      measured[name] = (1e6 * (usageOf(system).cpuSeconds - before)) / requests;
    }
    return { [ALL_KINDS]: Math.exp(mean(Object.values(measured).map(Math.log))), ...measured };
  };
}
