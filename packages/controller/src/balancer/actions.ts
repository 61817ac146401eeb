import type { Instant, NodeId } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { join, NO_OUTCOME, type Outcome } from '../decision.ts';
import type { PartitionControl } from '../partitions/partition-control.ts';
import { isReassigning, startedReassignment } from '../partitions/reassignment.ts';
import { validateRemainingReplicas } from '../partitions/reassignment-control.ts';
import type { PlannedPartition } from './plan.ts';
import { raiseMinIsr } from './transaction-min-isr.ts';

export type Action = { readonly partition: PlannedPartition } & (
  | { readonly kind: 'reassign' }
  | { readonly kind: 'handover'; readonly to: NodeId }
  /** Lets a broker create its offline replica again in another log directory. */
  | { readonly kind: 'recreate'; readonly on: NodeId }
  /** Elects the longest remaining log, although it may lack acknowledged records (O2). */
  | { readonly kind: 'give-up' }
  /** Changes every partition of the topic, so it is the only action of its round. */
  | { readonly kind: 'raise-min-isr' }
);

/**
 * Turns the actions of a plan into records. It skips a partition that has changed since the plan read it, or that an
 * earlier action changes; the next round takes it up again (O9).
 */
export function carryOut(
  actions: readonly Action[],
  image: ClusterImage,
  control: PartitionControl,
  now: Instant,
): Outcome[] {
  const seen = new Set<PlannedPartition>();
  return actions.map((action) => {
    const { partition } = action;
    const { state } = partition;
    const isUnchanged = image.partition(state.topicId, state.partition)?.partitionEpoch === state.partitionEpoch;
    if (!isUnchanged || seen.has(partition)) return NO_OUTCOME;
    seen.add(partition);
    if (action.kind === 'reassign') return reassign(partition, image, control, now);
    if (action.kind === 'raise-min-isr') return raiseMinIsr(image, partition.topic);
    if (action.kind === 'recreate') return control.recreate(state, action.on, now);
    if (action.kind === 'give-up') return control.knowsLogEnds(state) ? control.forceLeader(state) : NO_OUTCOME;
    const elected = control.moveLeader(state, action.to, now);
    // A handover that is only requested changes nothing, and must not hold up the move of the partition.
    if (elected === undefined) seen.delete(partition);
    return elected ?? NO_OUTCOME;
  });
}

function reassign(partition: PlannedPartition, image: ClusterImage, control: PartitionControl, now: Instant): Outcome {
  const { state, topic, reason } = partition;
  const assignment = { ...startedReassignment(state, partition.replicas as NodeId[]), moveReason: reason };
  if (validateRemainingReplicas(state, assignment, image) !== undefined) return NO_OUTCOME;
  if (control.awaitsHandover(state, assignment, now)) return NO_OUTCOME;
  const outcome = control.resolve(state, { assignment }, control.available, now);
  if (reason === 'none') return outcome;
  const { adding, removing } = assignment;
  const message = isReassigning(assignment) ? 'the balancer started a move' : 'the balancer canceled a move';
  const fields = { topic, partition: state.partition, reason, adding, removing };
  return join(outcome, { records: [], reports: [{ type: 'report', level: 'info', message, fields }] });
}
