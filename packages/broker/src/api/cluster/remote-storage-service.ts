import { Errors, errorInfo } from '@moldau/core';
import { type Method, methods } from '@moldau/rpc';
import { AclResource, CLUSTER_NAME, Operation } from '@moldau/security';
import type { RemoteStorageAdmin, StorageMethodName, StorageRequest } from '@moldau/tiering';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import { boundRequestId } from '../../requests/requester.ts';
import type { ApiBroker } from '../api-broker.ts';

type Result = { readonly error: number; readonly message: string };

/** The methods that need Alter. Each describes its change for the audit log, or returns undefined if it makes none. */
const changes: { readonly [Name in StorageMethodName]?: (request: StorageRequest<Name>) => string | undefined } = {
  RestoreTopic: ({ remoteId, name, takeOver, validateOnly }) =>
    validateOnly ? undefined : `${takeOver ? 'take over' : 'restore'} prefix ${remoteId}${name && ` as topic ${name}`}`,
  PurgePrefix: ({ remoteId }) => `purge prefix ${remoteId}`,
};

/** The gRPC service `moldau.client.v1.RemoteStorage`. */
export function remoteStorageService(
  { access }: ApiBroker,
  admin: RemoteStorageAdmin,
  clients: ClientMethods,
): ServedMethod[] {
  return (Object.keys(methods.RemoteStorage) as StorageMethodName[]).map((name) => {
    const method = methods.RemoteStorage[name] as unknown as Method<never, Result>;
    const operation = name in changes ? Operation.ALTER : Operation.DESCRIBE;
    return clients.unary(method, (request, { requester }, reply) => {
      const denial = access.check(requester, name, operation, AclResource.CLUSTER, CLUSTER_NAME);
      if (denial !== undefined)
        return reply(method.response.create({ error: Errors.CLUSTER_AUTHORIZATION_FAILED, message: denial }));
      const requestId = boundRequestId(requester, name, method.request.encode(request));
      void admin.serve(name, request, requestId).then((response) => {
        const what = changes[name]?.(request);
        const { identity, remoteAddress: address, clientId } = requester;
        const result = errorInfo(response.error).name;
        if (what !== undefined)
          access.audit.change({ principal: identity.principal, address, clientId, request: name, what, result });
        reply(response);
      });
    });
  });
}
