import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { until } from '../../kit/until.ts';
import { Prometheus } from './prometheus.ts';
import { noneIsEmpty } from './queries.ts';

const TIMEOUT_MS = 60_000;
const POLL_MS = 500;

/**
 * Checks that after `moldau secure` Prometheus can scrape both endpoints of each node, and that nodes can query each
 * other.
 */
export async function scrapeSecured(cluster: ProcessCluster): Promise<undefined> {
  const prometheus = await Prometheus.start(cluster, 'prometheus-secure.yaml');
  const queries = [
    'sum(up) == 6',
    'count(kafka_topic_partition_current_offset) == count(kafka_topic_partition_leader)',
  ];
  try {
    await until('all endpoints are scraped', () => noneIsEmpty(prometheus, queries), TIMEOUT_MS, POLL_MS);
  } finally {
    await prometheus.stop();
  }
}
