import { Errors, errorInfo } from '@moldau/core';
import { MalformedMessage, type Method, messages, methods, type Sendable } from '@moldau/rpc';
import type { OperatorResult, Requester } from './controller-calls.ts';
import type { ControllerHost } from './controller-host.ts';
import type { OperationName, OperationRequest } from './operator-handler.ts';

/** The change that a request attempts, for the audit log, or undefined if it changes nothing. */
const changesOf: { readonly [Name in OperationName]: (request: OperationRequest<Name>) => string | undefined } = {
  DescribeNodes: () => undefined,
  DecommissionNodes({ nodeIds, allExcept, validateOnly, acceptDataLossOf }) {
    const consent = acceptDataLossOf.length > 0 ? `, and accept data loss on ${acceptDataLossOf.join(', ')}` : '';
    const nodes = `${allExcept ? 'all nodes except' : 'nodes'} ${nodeIds.join(', ')}`;
    return validateOnly ? undefined : `decommission ${nodes}${consent}`;
  },
  RecommissionNodes: ({ nodeIds }) => `recommission nodes ${nodeIds.join(', ')}`,
  AlterMaintenance: ({ nodeId, end }) => `${end ? 'end' : 'request'} the maintenance of node ${nodeId}`,
  DescribeBalancer: () => undefined,
  AlterBalancer: (request) =>
    Object.entries(request)
      .flatMap(([change, names]) => (names.length === 0 ? [] : `${change} ${names.join(', ')}`))
      .join('; '),
};

/** Handles a call that a node relayed, and audits the change that it attempted. */
export function operate(
  host: ControllerHost,
  relayed: messages.peer.OperateRequest,
  reply: (response: Sendable<messages.peer.OperateResponse>) => void,
): void {
  const respond = (fields: Partial<messages.peer.OperateResponse>) =>
    reply(messages.peer.OperateResponse.create({ ...fields, leaderId: host.leader }));
  if (!Object.hasOwn(methods.Operations, relayed.method)) {
    const message = `the active controller does not implement ${relayed.method}; upgrade it`;
    return respond({ error: Errors.UNSUPPORTED_VERSION, message });
  }
  const name = relayed.method as OperationName;
  const method = methods.Operations[name] as unknown as Method<object, OperatorResult>;
  let request: object;
  try {
    request = method.request.decode(relayed.request);
  } catch (error) {
    if (!(error instanceof MalformedMessage)) throw error;
    return respond({ error: Errors.INVALID_REQUEST, message: error.message });
  }
  const requester = requesterOf(relayed);
  host.submit({ type: 'operate', request: { name, request }, requester }, (response, why) => {
    if (why === 'faulty') {
      const message = `the active controller failed to handle ${name}; see its log`;
      return respond({ error: Errors.UNKNOWN_SERVER_ERROR, message });
    }
    if (response === undefined) return respond({ error: Errors.NOT_CONTROLLER });
    const what = changesOf[name](request as never);
    // A denial was audited during authorization.
    if (what !== undefined && response.error !== Errors.CLUSTER_AUTHORIZATION_FAILED) {
      const result = response.error === Errors.NONE ? 'NONE' : errorInfo(response.error).name;
      const { principal, clientHost: address } = relayed;
      host.audit.change({ principal, address, clientId: null, request: name, what, result });
    }
    respond({ response: method.response.encode(response) });
  });
}

/** Only authenticated nodes can reach the peer port, so the identity that they report is trusted (W9). */
function requesterOf(relayed: messages.peer.OperateRequest): Requester {
  const { principal, roles, clientHost: remoteAddress, isClustersOwn, authorizer: brokersAuthorizer } = relayed;
  const identity = { principal, roles };
  return { identity, remoteAddress, clientId: '', apiVersion: 0, isClustersOwn, brokersAuthorizer };
}
