import { type Configuration, Errors, type NodeId, type Uuid } from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import { type ClusterImage, changeGoals, ResourceType, supersededAdvice } from '@moldau/metadata';
import type { FeatureGate } from '../configuration/feature-gate.ts';
import { type Decision, errorResult, type Result, respond, SUCCESS } from '../decision.ts';
import type { Member } from './quorum-members.ts';
import { QUORUM_SIZE, quorumSize } from './quorum-size.ts';

type Request = RequestOf<'removeRaftVoter'>;
type Response = ResponseInputOf<'removeRaftVoter'>;

export interface VoterRequestContext {
  readonly clusterId: Uuid;
  readonly image: ClusterImage;
  readonly configuration: Configuration;
  readonly gate: FeatureGate;
  readonly members: readonly Member[];
}

const DESCRIBE = 'moldau quorum describe lists the ids and directory ids';

/**
 * Writes the goal that a standby votes, and raises `controller.quorum.size` if the quorum is full. The listeners of the
 * request are ignored, because the standby reports its own address (R22).
 */
export function addRaftVoter(request: RequestOf<'addRaftVoter'>, context: VoterRequestContext): Decision<Response> {
  const { image, configuration, members } = context;
  const failure = validateCluster(request, context) ?? validateAddition(request, members);
  if (failure !== undefined) return respond({ throttleTimeMs: 0, ...failure });
  const id = request.voterId as NodeId;
  const wanted = members.filter((member) => member.exclusion === undefined && (member.isVoter || member.isRequested));
  const count = new Set([id, ...wanted.map((member) => member.id)]).size;
  const resize = { resourceType: ResourceType.BROKER, resourceName: '', name: QUORUM_SIZE, value: String(count) };
  const { size } = quorumSize(image, configuration);
  const records = [changeGoals(image, id, { voterGoal: 'voter' })];
  return accept(count > size ? [...records, metadataRecord('ConfigRecord', resize)] : records, context);
}

/** Writes the goal that a node does not vote. It lasts until AddRaftVoter, so the node does not rejoin by itself. */
export function removeRaftVoter(request: Request, context: VoterRequestContext): Decision<Response> {
  const failure = validateCluster(request, context) ?? validateRemoval(request, context.members);
  if (failure !== undefined) return respond({ throttleTimeMs: 0, ...failure });
  return accept([changeGoals(context.image, request.voterId as NodeId, { voterGoal: 'not-a-voter' })], context);
}

function accept(records: readonly MetadataRecord[], { gate }: VoterRequestContext): Decision<Response> {
  return respond({ throttleTimeMs: 0, ...SUCCESS }, gate.outcome(records));
}

function validateCluster(request: Request, { clusterId, gate }: VoterRequestContext): Result | undefined {
  if (request.clusterId !== null && request.clusterId !== clusterId)
    return errorResult(Errors.INCONSISTENT_CLUSTER_ID, `this is cluster ${clusterId}, not ${request.clusterId}`);
  return errorResult(Errors.UNSUPPORTED_VERSION, gate.unsupportedReason());
}

function validateAddition({ voterId, voterDirectoryId }: Request, members: readonly Member[]): Result | undefined {
  const voter = members.find(({ id, isVoter }) => id === voterId && isVoter);
  if (voter !== undefined) {
    const hint =
      voter.directoryId === voterDirectoryId ? '' : ` with directory ${voter.directoryId}: remove that first`;
    return errorResult(Errors.DUPLICATE_VOTER, `node ${voterId} is already a voter${hint}`);
  }
  const invalid = (message: string) => errorResult(Errors.INVALID_REQUEST, message);
  const member = members.find(({ id, directoryId }) => id === voterId && directoryId === voterDirectoryId);
  if (member === undefined || !member.isFetching)
    return invalid(`no node ${voterId} with directory ${voterDirectoryId} is running: start it first; ${DESCRIBE}`);
  if (!member.announcement?.isController)
    return invalid(`node ${voterId} lacks the controller role: add it to process.roles, and restart the node`);
  if (member.exclusion === 'it is decommissioned')
    return invalid(`node ${voterId} is decommissioned: first run moldau node recommission ${voterId}`);
  if (member.isSuperseded)
    return invalid(`that directory of node ${voterId} is superseded; ${supersededAdvice(voterId)}`);
  return undefined;
}

function validateRemoval({ voterId, voterDirectoryId }: Request, members: readonly Member[]): Result | undefined {
  const voters = members.filter(({ isVoter }) => isVoter);
  if (!voters.some(({ id, directoryId }) => id === voterId && directoryId === voterDirectoryId))
    return errorResult(
      Errors.VOTER_NOT_FOUND,
      `node ${voterId} with directory ${voterDirectoryId} is not a voter; ${DESCRIBE}`,
    );
  // Voters that another request has excluded count as gone, so that two operators cannot remove too many together.
  const remaining = voters.filter(({ id, exclusion }) => id !== voterId && exclusion === undefined);
  const invalid = (message: string) => errorResult(Errors.INVALID_REQUEST, message);
  if (remaining.length === 0) return invalid(`node ${voterId} is the last voter: add another voter first`);
  const down = remaining.filter(({ isFetching, isInMaintenance }) => !isFetching || isInMaintenance);
  if (down.length * 2 < remaining.length) return undefined;
  const ids = down.map(({ id }) => id).join(', ');
  return invalid(
    `without node ${voterId} the quorum would have no majority, because of the voters that are down or in maintenance (${ids}): start or remove those first`,
  );
}
