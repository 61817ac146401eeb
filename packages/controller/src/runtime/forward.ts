import { type ErrorCode, Errors, MoldauError, uuidFromBytes, ZERO_UUID } from '@moldau/core';
import { type ApiName, apiByKey, apis, decodeRequest, encodeResponse } from '@moldau/kafka-protocol';
import type { messages } from '@moldau/rpc';
import { auditChanges } from '../security/audit-changes.ts';
import type { Unanswered } from './active-controller.ts';
import type { AdminName, Requester } from './controller-calls.ts';
import type { ControllerHost } from './controller-host.ts';

type Request = messages.peer.ForwardRequest;
type Response = messages.peer.ForwardResponse;

/** What a broker may pass on; everything else it answers itself. */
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

/** A client's request as a broker received it, answered in the version the client speaks (KIP-590). */
export function forward(host: ControllerHost, request: Request, reply: (response: Response) => void): void {
  const { apiKey, apiVersion } = request;
  const by = requesterOf(request);
  const refuse = (error: ErrorCode) => reply({ error, leaderId: host.leader, response: Buffer.alloc(0) });
  const name = nameByKey.get(apiKey);
  const api = apiByKey(apiKey);
  if ((name === undefined && apiKey !== describeQuorumKey) || api === undefined) return refuse(Errors.INVALID_REQUEST);
  let decoded: never;
  try {
    decoded = decodeRequest(api, apiVersion, request.request) as never;
  } catch (error) {
    if (error instanceof MoldauError) return refuse(error.code);
    throw error;
  }
  const id = uuidFromBytes(request.requestId);
  const requestId = id === ZERO_UUID ? undefined : id;
  const answer = (response: object | undefined, why?: Unanswered) => {
    if (why === 'faulty') return refuse(Errors.UNKNOWN_SERVER_ERROR);
    // After NOT_CONTROLLER the broker asks the next one. Without an id that one would find the topic made already, or delete
    // the next of its name.
    if (response === undefined)
      return refuse(why === 'uncertain' && requestId === undefined ? Errors.REQUEST_TIMED_OUT : Errors.NOT_CONTROLLER);
    if (name !== undefined) auditChanges(host.audit, name, by, decoded, response as never);
    const bytes = encodeResponse(api, apiVersion, response as never);
    reply({ error: Errors.NONE, leaderId: host.leader, response: bytes });
  };
  if (name === undefined) answer(host.describeQuorum(decoded, by));
  else host.submit({ type: name, request: decoded, requestId, by }, answer);
}

/** Only proven nodes reach this port, so what they say of their client counts (W9). */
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
