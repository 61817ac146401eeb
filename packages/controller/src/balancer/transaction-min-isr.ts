import { metadataRecord } from '@moldau/kafka-protocol';
import { type ClusterImage, ResourceType } from '@moldau/metadata';
import type { Outcome } from '../decision.ts';
import { MIN_ISR, minIsrChange } from '../partitions/min-isr-change.ts';
import { originalReplicas } from '../partitions/reassignment.ts';
import type { Plan, PlannedPartition } from './plan.ts';

const TOPIC = '__transaction_state';
const GROWN = { replicas: 3, minIsr: 2 } as const;

/**
 * A small cluster creates the topic with `min.insync.replicas=1`. That rises when the balancer gives it three replicas, and
 * never later, so that an operator can still lower it. Returns a partition of the topic if it should rise now.
 */
export function outgrowsMinIsr(plan: Plan, image: ClusterImage): PlannedPartition | undefined {
  const isLow = image.configs.of(ResourceType.TOPIC, TOPIC).get(MIN_ISR) === '1';
  if (!isLow || plan.conditions.settings.keepsTransactionMinIsr) return undefined;
  const growing = [...plan.planned, ...plan.moving].find(
    ({ topic, reason }) => topic === TOPIC && reason === 'replication-factor',
  );
  if (growing === undefined) return undefined;
  // The minimum is capped by the replicas that a partition has, so a partition with one stays writable.
  const isReady = ({ topic, replicas, state }: PlannedPartition) =>
    topic !== TOPIC ||
    (replicas.length >= GROWN.replicas && state.isr.length >= Math.min(GROWN.minIsr, originalReplicas(state).length));
  return plan.partitions.every(isReady) ? growing : undefined;
}

export function raiseMinIsr(image: ClusterImage): Outcome {
  const value = String(GROWN.minIsr);
  const setting = { resourceType: ResourceType.TOPIC, resourceName: TOPIC, name: MIN_ISR, value };
  const message = `the balancer raised ${MIN_ISR} of ${TOPIC} to ${value}, because the topic gets three replicas`;
  return {
    records: [metadataRecord('ConfigRecord', setting), ...minIsrChange(image, new Map([[TOPIC, value]]))],
    reports: [{ type: 'report', level: 'info', message, fields: {} }],
  };
}
