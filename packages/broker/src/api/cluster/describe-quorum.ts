import { Errors, errorInfo } from '@moldau/core';
import { type ApiHandler, apiHandler, type RequestError } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { forwardToController } from '../forward-to-controller.ts';

const UNSUPPORTED = {
  errorCode: Errors.UNSUPPORTED_VERSION,
  errorMessage: errorInfo(Errors.UNSUPPORTED_VERSION).meaning,
};

/** Forwards to the active controller, because only the quorum leader knows the progress of the other nodes. */
export function describeQuorum(broker: ApiBroker): ApiHandler<'describeQuorum'> {
  return apiHandler('describeQuorum', (request, context, reply) => {
    const failed = (_: unknown, error: RequestError) => ({
      ...(isUnsupportedByController(error) ? UNSUPPORTED : error),
      topics: [],
    });
    forwardToController(broker, 'describeQuorum', request, context, failed, reply);
  });
}

/** An older controller rejects a forwarded DescribeQuorum with INVALID_REQUEST. */
function isUnsupportedByController({ errorCode }: RequestError): boolean {
  return errorCode === Errors.INVALID_REQUEST;
}
