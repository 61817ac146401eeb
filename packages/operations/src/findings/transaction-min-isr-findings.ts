import type { Cluster, ClusterDescription } from '@moldau/client';
import type { ExaminedBroker } from './security-findings.ts';

const TOPIC = '__transaction_state';

/**
 * A small cluster creates the topic with `min.insync.replicas=1`. That has stayed if the topic got its replicas by hand,
 * or from an earlier version. It is no finding if the settings of all brokers choose it.
 */
export async function transactionMinIsrFindings(
  cluster: Cluster,
  topics: ClusterDescription['topics'],
  brokers: readonly ExaminedBroker[],
  timeoutMs: number,
): Promise<string[]> {
  const partitions = topics.find(({ name }) => name === TOPIC)?.partitions ?? [];
  const hasGrown =
    partitions.length > 0 && partitions.every(({ replicas, adding }) => replicas.length - adding.length >= 3);
  const chosen = brokers.flatMap((broker) => broker.settings.get('transaction.state.log.min.isr') ?? []);
  if (!hasGrown || (chosen.length > 0 && chosen.every((value) => value === '1'))) return [];
  const [described] = await cluster.admin
    .describeConfigs([{ type: 'topic', name: TOPIC }], { timeoutMs })
    .catch(() => []);
  const minimum = described?.entries.find(({ name }) => name === 'min.insync.replicas')?.value;
  if (minimum === undefined)
    return [
      `min.insync.replicas of ${TOPIC} was not checked: no broker responded, or DescribeConfigs on it was denied`,
    ];
  if (minimum !== '1') return [];
  return [
    `${TOPIC} has three or more replicas but min.insync.replicas=1, so the outcome of a transaction can depend on one disk; run moldau configs alter topic ${TOPIC} --set min.insync.replicas=2`,
  ];
}
