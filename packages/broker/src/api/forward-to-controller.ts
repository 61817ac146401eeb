import { type ErrorCode, Errors, errorInfo, uuidToBytes } from '@moldau/core';
import {
  type ApiName,
  apis,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseInputOf,
} from '@moldau/kafka-protocol';
import { type messages, methods, type Sendable } from '@moldau/rpc';
import type { ControllerError } from '../lifecycle/controller-call.ts';
import type { ControllerChannel } from '../lifecycle/controller-channel.ts';
import { type ApiHandler, apiHandler, type FailedResponse, type RequestContext } from '../requests/api-handler.ts';
import { boundRequestId } from '../requests/requester.ts';
import type { ApiBroker } from './api-broker.ts';

type Origin = Pick<RequestContext, 'requester'> &
  Partial<Pick<RequestContext, 'apiVersion'>> & {
    /** The broker makes this request for itself. The client only triggered it and chose none of its content. */
    readonly isClustersOwn?: boolean;
  };

const DEFAULT_TIMEOUT_MS = 30_000;

/**
 * Forwards a request to the active controller in Kafka's encoding, on behalf of the client's principal (KIP-590). It
 * uses the client's API version if given, because only that version has all the fields that the client set.
 */
export function forwardToController<Name extends ApiName>(
  broker: ApiBroker,
  name: Name,
  request: RequestInputOf<Name>,
  { requester, apiVersion = apis[name].versions.max, isClustersOwn = false }: Origin,
  failed: FailedResponse<Name>,
  reply: (response: ResponseInputOf<Name>) => void,
): void {
  const api = apis[name];
  const requestedTimeoutMs = (request as { timeoutMs?: number }).timeoutMs;
  const timeoutMs =
    requestedTimeoutMs !== undefined && requestedTimeoutMs > 0
      ? Math.min(requestedTimeoutMs, DEFAULT_TIMEOUT_MS)
      : DEFAULT_TIMEOUT_MS;
  const fail = (errorCode: ErrorCode, errorMessage = errorInfo(errorCode).meaning) =>
    reply(failed(request, { errorCode, errorMessage }));
  // biome-ignore lint/suspicious/noExplicitAny: the name ties request and API together, which the union of APIs hides
  const encoded = encodeRequest(api as any, apiVersion, request as any);
  const forwarded = {
    apiKey: api.key,
    apiVersion,
    principal: requester.identity.principal,
    roles: requester.identity.roles,
    clientHost: requester.remoteAddress,
    clientId: requester.clientId ?? '',
    isClustersOwn,
    authorizer: broker.access.authorizer?.options,
    request: encoded,
    timeoutMs,
    requestId: boundRequestId(requester, name, encoded) ?? uuidToBytes(broker.random.uuid()),
  };
  callController(broker.controller, forwarded, (error, response) => {
    if (error?.kind === 'rejected') return fail(Errors.NOT_CONTROLLER);
    if (error !== undefined) return fail(Errors.REQUEST_TIMED_OUT);
    if (response!.error === Errors.UNKNOWN_SERVER_ERROR)
      return fail(Errors.UNKNOWN_SERVER_ERROR, `the active controller failed to handle ${api.name}; see its log`);
    if (response!.error !== Errors.NONE) return fail(response!.error as ErrorCode);
    let decoded: ResponseInputOf<Name>;
    try {
      // biome-ignore lint/suspicious/noExplicitAny: as above
      decoded = decodeResponse(api as any, apiVersion, response!.response) as unknown as ResponseInputOf<Name>;
    } catch (error) {
      broker.logger.error(`cannot decode the controller's response to ${api.name} v${apiVersion}`, {
        error: String(error),
      });
      return fail(Errors.UNKNOWN_SERVER_ERROR, `the broker cannot decode the controller's response to ${api.name}`);
    }
    reply(decoded);
  });
}

/**
 * Calls `ForwardOnce`, which is safe to retry because the controller detects duplicates. An older controller has only
 * `Forward`, which does not detect them, so that fallback is not repeated once it may have been executed.
 */
function callController(
  controller: ControllerChannel,
  request: Sendable<messages.peer.ForwardRequest>,
  done: (error: ControllerError | undefined, response?: messages.peer.ForwardResponse) => void,
): void {
  const { Forward, ForwardOnce } = methods.Controller;
  const { timeoutMs } = request;
  controller.call(ForwardOnce, request, { timeoutMs }, (error, response) => {
    if (error?.kind !== 'unimplemented') done(error, response);
    else controller.call(Forward, request, { timeoutMs, once: true }, done);
  });
}

/** Creates a handler that only forwards to the controller. */
export function forwarded<Name extends ApiName>(
  broker: ApiBroker,
  name: Name,
  failedResponse: FailedResponse<Name>,
): ApiHandler<Name> {
  const handler = apiHandler(name, (request, context, reply) => {
    forwardToController(broker, name, request as unknown as RequestInputOf<Name>, context, failedResponse, reply);
  });
  return { ...handler, failedResponse };
}
