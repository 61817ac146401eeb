import { type ErrorCode, Errors, MoldauError, uuidFromBytes, ZERO_UUID } from '@moldau/core';
import { type ApiName, apiByKey, apis, decodeRequest, encodeResponse } from '@moldau/kafka-protocol';
import type { messages } from '@moldau/rpc';
import { auditChanges } from '../security/audit-changes.ts';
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
  'createAcls',
  'deleteAcls',
  'alterClientQuotas',
  'alterUserScramCredentials',
];
const nameByKey = new Map<number, AdminName>(adminNames.map((name) => [apis[name as ApiName].key, name]));
const describeQuorumKey = apis.describeQuorum.key;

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
  const respond = (response: object | undefined, why?: NoResponseReason) => {
    // The handler threw, and the controller has logged the error. The broker adds a message to this code.
    if (why === 'faulty') return reject(Errors.UNKNOWN_SERVER_ERROR);
    // On NOT_CONTROLLER the broker retries with the next controller. If the request may have taken effect and has no id
    // to deduplicate it, that is unsafe: the retry could find the topic already created, or delete a newer topic of the
    // same name.
    if (response === undefined)
      return reject(why === 'uncertain' && requestId === undefined ? Errors.REQUEST_TIMED_OUT : Errors.NOT_CONTROLLER);
    if (name !== undefined) auditChanges(host.audit, name, requester, decoded, response as never);
    const bytes = encodeResponse(api, apiVersion, response as never);
    reply({ error: Errors.NONE, leaderId: host.leader, response: bytes });
  };
  if (name === undefined) respond(host.describeQuorum(decoded, requester));
  else host.submit({ type: name, request: decoded, requestId, requester }, respond);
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
