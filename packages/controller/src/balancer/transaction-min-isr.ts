import { SCHEMAS_TOPIC } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { type ClusterImage, ResourceType } from '@moldau/metadata';
import type { Outcome } from '../decision.ts';
import { MIN_ISR, minIsrChange } from '../partitions/min-isr-change.ts';
import { originalReplicas } from '../partitions/reassignment.ts';
import type { Plan, PlannedPartition } from './plan.ts';

const TOPICS = ['__transaction_state', SCHEMAS_TOPIC];
const GROWN = { replicas: 3, minIsr: 2 } as const;

/**
 * A small cluster creates these topics with `min.insync.replicas=1`. That rises when the balancer gives one three replicas, and
 * never later, so that an operator can still lower it. Returns a partition of each topic for which it should rise now.
 */
export function outgrowsMinIsr(plan: Plan, image: ClusterImage): PlannedPartition[] {
  return TOPICS.flatMap((name) => outgrownPartition(plan, image, name) ?? []);
}

function outgrownPartition(plan: Plan, image: ClusterImage, name: string): PlannedPartition | undefined {
  const isLow = image.configs.of(ResourceType.TOPIC, name).get(MIN_ISR) === '1';
  if (!isLow || plan.conditions.settings.keepsTransactionMinIsr) return undefined;
  const growing = [...plan.planned, ...plan.moving].find(
    ({ topic, reason }) => topic === name && reason === 'replication-factor',
  );
  if (growing === undefined) return undefined;
  // The minimum is capped by the replicas that a partition has, so a partition with one stays writable.
  const isReady = ({ topic, replicas, state }: PlannedPartition) =>
    topic !== name ||
    (replicas.length >= GROWN.replicas && state.isr.length >= Math.min(GROWN.minIsr, originalReplicas(state).length));
  return plan.partitions.every(isReady) ? growing : undefined;
}

export function raiseMinIsr(image: ClusterImage, name: string): Outcome {
  const value = String(GROWN.minIsr);
  const setting = { resourceType: ResourceType.TOPIC, resourceName: name, name: MIN_ISR, value };
  const message = `the balancer raised ${MIN_ISR} of ${name} to ${value}, because the topic gets three replicas`;
  return {
    records: [metadataRecord('ConfigRecord', setting), ...minIsrChange(image, new Map([[name, value]]))],
    reports: [{ type: 'report', level: 'info', message, fields: {} }],
  };
}
