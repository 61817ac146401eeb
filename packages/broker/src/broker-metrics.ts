import type { Metrics } from '@moldau/core';
import type { ReplicaManager } from '@moldau/replication';
import type { ShareEvent, ShareObserver, Shares } from '@moldau/share';
import type { ClientTraffic } from './api/client-traffic.ts';
import type { QuorumView } from './quorum-view.ts';

const SHARE_COUNTERS = ['locks_expired', 'dead_letters', 'lost_to_retention', 'acknowledgements'];
/** A series is removed by the second sweep that finds it unused, so that its last value has been scraped. */
const SWEEP_EVERY_MS = 120_000;

interface MetricSources {
  readonly replicas: Pick<ReplicaManager, 'counts' | 'stallTimes'>;
  readonly traffic: ClientTraffic;
  readonly fetchSessions: { readonly size: number };
  readonly groups: { readonly shards: { readonly loading: number; readonly longestLoadMs: number } };
  readonly scheduler: { readonly waiting: number; readonly coalescedTasks: number; now(): number };
  readonly quorum: Pick<QuorumView, 'status'>;
  readonly shares: Pick<Shares, 'sessionCount' | 'observer' | 'statuses'>;
  readonly connections: number;
  readonly quotas: { readonly accounts: number };
}

/** Registers the broker's gauges, which are computed when they are read. Returns a function that unregisters them. */
export function registerBrokerMetrics(broker: MetricSources, metrics: Metrics): () => void {
  const { replicas, traffic, groups, scheduler, quorum } = broker;
  const readings: Readonly<Record<string, () => number>> = {
    partitions: () => replicas.counts().partitions,
    leaders: () => replicas.counts().leaders,
    under_replicated_partitions: () => replicas.counts().underReplicated,
    under_min_isr_partitions: () => replicas.counts().underMinIsr,
    isr_shrinks: () => replicas.counts().isrShrinks,
    isr_expands: () => replicas.counts().isrExpands,
    fetcher_silent_ms: () => replicas.stallTimes().fetcherSilentMs,
    flush_running_ms: () => replicas.stallTimes().flushRunningMs,
    bytes_in: () => traffic.bytesIn,
    bytes_out: () => traffic.bytesOut,
    records_in: () => traffic.recordsIn,
    records_out: () => traffic.recordsOut,
    group_coordinators_loading: () => groups.shards.loading,
    group_coordinator_load_ms: () => groups.shards.longestLoadMs,
    delayed_operations: () => scheduler.waiting,
    fetches_gathered: () => scheduler.coalescedTasks,
    kafka_connections: () => broker.connections,
    fetch_sessions: () => broker.fetchSessions.size,
    share_sessions: () => broker.shares.sessionCount,
    quota_accounts: () => broker.quotas.accounts,
    quorum_epoch: () => quorum.status().epoch,
  };
  broker.shares.observer = shareCounters(broker, metrics);
  const removals = Object.entries(readings).map(([name, read]) => metrics.gauge(name, read));
  return () => {
    for (const remove of removals) remove();
  };
}

/** Counts the events of the share-partitions that a broker leads. */
function shareCounters({ shares, scheduler }: MetricSources, metrics: Metrics): ShareObserver {
  let sweepAt = 0;
  let unused = new Set<string>();
  const sweep = () => {
    const loaded = new Set(Array.from(shares.statuses(), ({ groupId, topicName }) => `${topicName} ${groupId}`));
    const unusedBefore = unused;
    [sweepAt, unused] = [scheduler.now() + SWEEP_EVERY_MS, new Set()];
    for (const counter of SHARE_COUNTERS)
      metrics.removeSeries?.(`share_${counter}_total`, ({ group, topic }) => {
        const key = `${topic} ${group}`;
        if (loaded.has(key)) return false;
        unused.add(key);
        return unusedBefore.has(key);
      });
  };
  return {
    counted(group, topic, event, records) {
      // Only an event adds series, so the sweep needs no timer.
      if (scheduler.now() >= sweepAt) sweep();
      if (unused.size > 0) unused.delete(`${topic} ${group}`);
      // Prometheus sees the first increase only if the series existed before it, so every event counts 0 for the rare ones.
      const recordsOf = (rare: ShareEvent) => (event === rare ? records : 0);
      metrics.count('share_locks_expired_total', recordsOf('lock-expired'), { group, topic });
      metrics.count('share_dead_letters_total', recordsOf('dead-letter'), { group, topic });
      metrics.count('share_lost_to_retention_total', recordsOf('lost-to-retention'), { group, topic });
      if (event === 'lock-expired' || event === 'dead-letter' || event === 'lost-to-retention') return;
      metrics.count('share_acknowledgements_total', records, { group, topic, type: event });
    },
    stateWritten: (ms) => metrics.duration('share_state_write_seconds', ms),
  };
}
