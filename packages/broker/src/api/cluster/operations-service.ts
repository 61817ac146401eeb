import { Errors } from '@moldau/core';
import { operationNeeded } from '@moldau/metadata';
import { AclResource, CLUSTER_NAME } from '@moldau/security';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { ApiBroker } from '../api-broker.ts';
import { failedResponse, type OperationsRelay } from './operations-relay.ts';

/** The gRPC service `moldau.client.v1.Operations`. The controller authorizes each call again, by its newer ACLs. */
export function operationsService(
  { access }: ApiBroker,
  relay: OperationsRelay,
  clients: ClientMethods,
): ServedMethod[] {
  return relay.methods.map((called) =>
    clients.unary(called.method, (request, { requester }, reply) => {
      const { name } = called;
      const denial = access.check(requester, name, operationNeeded(name), AclResource.CLUSTER, CLUSTER_NAME);
      if (denial !== undefined) return reply(failedResponse(called, Errors.CLUSTER_AUTHORIZATION_FAILED, denial));
      const { principal, roles } = requester.identity;
      const authorizer = access.authorizer?.options;
      const caller = { principal, roles, clientHost: requester.remoteAddress, isClustersOwn: false, authorizer };
      relay.relay(called, request, caller, reply);
    }),
  );
}
