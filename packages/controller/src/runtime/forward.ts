import { type ErrorCode, Errors, MoldauError, uuidFromBytes, ZERO_UUID } from '@moldau/core';
import { type ApiName, apiByKey, apis, decodeRequest, encodeResponse } from '@moldau/kafka-protocol';
import type { messages } from '@moldau/rpc';
import type { Result } from '../decision.ts';
import { auditChanges } from '../security/audit-changes.ts';
import { awaitedVoters } from '../voters/voter-waits.ts';
import type { NoResponseReason } from './active-controller.ts';
import type { AdminName, Requester } from './controller-calls.ts';
import type { ControllerHost } from './controller-host.ts';

type Request = messages.peer.ForwardRequest;
type Response = messages.peer.ForwardResponse;

/** The APIs that brokers forward to the controller, besides DescribeQuorum. */
const adminNames: readonly AdminName[] = [
  'createTopics',
  'deleteTopics',
  'createPartitions',
  'alterConfigs',
  'incrementalAlterConfigs',
  'electLeaders',
  'alterPartitionReassignments',
  'listPartitionReassignments',
  'updateFeatures',
  'unregisterBroker',
  'addRaftVoter',
  'removeRaftVoter',
  'unregisterController',
  'createAcls',
  'deleteAcls',
  'alterClientQuotas',
  'alterUserScramCredentials',
];
const nameByKey = new Map<number, AdminName>(adminNames.map((name) => [apis[name as ApiName].key, name]));
const describeQuorumKey = apis.describeQuorum.key;
/** The share of the request's timeout that a wait for the voters may use, so that its reason still reaches the client. */
const VOTER_WAIT_SHARE = 0.9;

/** Handles a client request that a broker forwarded, and encodes the response in the client's API version (KIP-590). */
export function forward(host: ControllerHost, request: Request, reply: (response: Response) => void): void {
  const { apiKey, apiVersion } = request;
  const requester = requesterOf(request);
  const reject = (error: ErrorCode) => reply({ error, leaderId: host.leader, response: Buffer.alloc(0) });
  const name = nameByKey.get(apiKey);
  const api = apiByKey(apiKey);
  if ((name === undefined && apiKey !== describeQuorumKey) || api === undefined) return reject(Errors.INVALID_REQUEST);
  let decoded: never;
  try {
    decoded = decodeRequest(api, apiVersion, request.request) as never;
  } catch (error) {
    if (error instanceof MoldauError) return reject(error.code);
    throw error;
  }
  const id = uuidFromBytes(request.requestId);
  const requestId = id === ZERO_UUID ? undefined : id;
  const send = (response: object) =>
    reply({ error: Errors.NONE, leaderId: host.leader, response: encodeResponse(api, apiVersion, response as never) });
  const respond = (response: object | undefined, why?: NoResponseReason) => {
    // The handler threw, and the controller has logged the error. The broker adds a message to this code.
    if (why === 'faulty') return reject(Errors.UNKNOWN_SERVER_ERROR);
    // On NOT_CONTROLLER the broker retries with the next controller. If the request may have taken effect and has no id
    // to deduplicate it, that is unsafe: the retry could find the topic already created, or delete a newer topic of the
    // same name.
    if (response === undefined)
      return reject(why === 'uncertain' && requestId === undefined ? Errors.REQUEST_TIMED_OUT : Errors.NOT_CONTROLLER);
    if (name !== undefined) auditChanges(host.audit, name, requester, decoded, response as never);
    const condition = name && awaitedVoters(name, decoded);
    if (condition === undefined || (response as Result).errorCode !== Errors.NONE) return send(response);
    host.voterWaits.add(condition, request.timeoutMs * VOTER_WAIT_SHARE, (result) => {
      if (result === 'closed') return respond(undefined, 'uncertain');
      send(result === 'committed' ? response : { ...response, ...voterTimeout(host.voterWaitReason) });
    });
  };
  if (name === undefined) respond(host.describeQuorum(decoded, requester));
  else host.submit({ type: name, request: decoded, requestId, requester }, respond);
}

function voterTimeout(reason = 'the change is not committed yet'): Result {
  const errorMessage = `the voters have not changed yet: ${reason}; the controller keeps trying, and moldau quorum describe shows the result`;
  return { errorCode: Errors.REQUEST_TIMED_OUT, errorMessage };
}

/** Only authenticated nodes can reach the peer port, so the client identity that they report is trusted (W9). */
function requesterOf(request: Request): Requester {
  const { principal, roles, clientHost: remoteAddress, clientId, apiVersion, isClustersOwn, authorizer } = request;
  return {
    identity: { principal, roles },
    remoteAddress,
    clientId,
    apiVersion,
    isClustersOwn,
    brokersAuthorizer: authorizer,
  };
}
