import {
  type BrokerEpoch,
  type ErrorCode,
  Errors,
  type Instant,
  NO_EPOCH,
  type NodeId,
  type TopicId,
  uuidFromBytes,
} from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  changeFromRecord,
  changePartition,
  changeToRecord,
  type PartitionRegistration,
} from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { type Decision, joinAll, NO_OUTCOME, type Outcome, respond } from '../decision.ts';
import type { PartitionControl } from './partition-control.ts';

type Request = messages.peer.AlterPartitionRequest;
type Response = messages.peer.AlterPartitionResponse;
type Proposal = messages.peer.PartitionProposal;
type ProposalResult = messages.peer.ProposalResult;

/**
 * Handles ISR changes proposed by partition leaders (KIP-497, KIP-841, KIP-903). A proposal based on a stale epoch is
 * rejected. Every accepted proposal bumps the partition epoch, even if the ISR is unchanged, so that the leader can be
 * sure that none of its earlier proposals will take effect later (P10).
 *
 * A proposal with a successor ends a handover (P29). It is rejected unless this controller wants that leader change.
 *
 * A leader sends a proposal without a partition epoch to check that it still leads; INVALID_UPDATE_VERSION then means
 * that it does. That response waits until a NoOpRecord is committed, so a deposed controller cannot send it.
 */
export function alterPartition(
  request: Request,
  image: ClusterImage,
  control: PartitionControl,
  now: Instant,
): Decision<Response> {
  const reject = (error: ErrorCode) => respond(messages.peer.AlterPartitionResponse.create({ error }));
  const broker = image.brokers.get(request.brokerId as NodeId);
  if (broker === undefined) return reject(Errors.BROKER_ID_NOT_REGISTERED);
  if (broker.epoch !== request.brokerEpoch) return reject(Errors.STALE_BROKER_EPOCH);

  const outcomes: Outcome[] = [];
  const seen = new Set<PartitionRegistration>();
  const partitions = request.partitions.map((proposal): ProposalResult => {
    const partition = partitionOf(image, proposal);
    const error = seen.has(partition!)
      ? Errors.INVALID_REQUEST
      : validateProposal(proposal, partition, broker.id, image, control, now);
    if (partition === undefined || error !== Errors.NONE) return messages.peer.ProposalResult.create({ error });
    seen.add(partition);
    const outcome = accept(proposal, partition, control, now);
    outcomes.push(outcome);
    return stateAfter(partition, outcome);
  });
  if (request.partitions.some(({ partitionEpoch }) => partitionEpoch === NO_EPOCH))
    outcomes.push({ records: [metadataRecord('NoOpRecord', {})], reports: [] });
  return respond(messages.peer.AlterPartitionResponse.create({ partitions }), joinAll(outcomes));
}

function partitionOf(image: ClusterImage, { topicId, partition }: Proposal): PartitionRegistration | undefined {
  return topicId.length === 16 ? image.partition(uuidFromBytes(topicId) as TopicId, partition) : undefined;
}

function validateProposal(
  proposal: Proposal,
  partition: PartitionRegistration | undefined,
  leader: NodeId,
  image: ClusterImage,
  control: PartitionControl,
  now: Instant,
): ErrorCode {
  if (partition === undefined) return Errors.UNKNOWN_TOPIC_ID;
  if (proposal.leaderEpoch < partition.leaderEpoch) return Errors.FENCED_LEADER_EPOCH;
  // The broker has seen a newer epoch than this controller, so this controller is stale.
  if (proposal.leaderEpoch > partition.leaderEpoch) return Errors.NOT_CONTROLLER;
  if (proposal.partitionEpoch > partition.partitionEpoch) return Errors.NOT_CONTROLLER;
  if (partition.leader !== leader) return Errors.INVALID_REQUEST;
  if (proposal.partitionEpoch < partition.partitionEpoch) return Errors.INVALID_UPDATE_VERSION;

  const members = proposal.isr.map(({ brokerId }) => brokerId as NodeId);
  const isSet = new Set(members).size === members.length;
  if (!isSet || !members.includes(leader) || !members.every((id) => partition.replicas.includes(id)))
    return Errors.INVALID_REQUEST;
  if (partition.leaderRecoveryState === 'recovering' && !proposal.recovered && members.length > 1)
    return Errors.INVALID_REQUEST;
  const { successor } = proposal;
  if (successor && !control.handovers.successorsOf(partition, now).includes(successor.brokerId as NodeId))
    return Errors.INELIGIBLE_REPLICA;
  const eligible = [...proposal.isr, ...(successor ? [successor] : [])].every(({ brokerId, brokerEpoch }) => {
    const isCurrent = image.brokers.get(brokerId as NodeId)?.epoch === (brokerEpoch as BrokerEpoch);
    const mayStay =
      control.available(brokerId as NodeId) || (brokerId === leader && control.handovers.isLeaving(partition));
    return isCurrent && mayStay && !partition.offline.includes(brokerId as NodeId);
  });
  return eligible ? Errors.NONE : Errors.INELIGIBLE_REPLICA;
}

function accept(
  proposal: Proposal,
  partition: PartitionRegistration,
  control: PartitionControl,
  now: Instant,
): Outcome {
  if (proposal.successor) return control.electSuccessor(partition, proposal.successor.brokerId as NodeId, now);
  const isr = proposal.isr.map(({ brokerId }) => brokerId as NodeId);
  const outcome = control.resolve(partition, { isr, recovered: proposal.recovered }, control.available, now);
  return outcome === NO_OUTCOME ? { records: [changeToRecord(partition, {})], reports: [] } : outcome;
}

function stateAfter(partition: PartitionRegistration, { records: [record] }: Outcome): ProposalResult {
  const changed = record?.type === 'PartitionChangeRecord' ? changeFromRecord(record) : {};
  const { leader, leaderEpoch, partitionEpoch, isr } = changePartition(partition, changed);
  return { error: Errors.NONE, leader, leaderEpoch, partitionEpoch, isr: [...isr] };
}
