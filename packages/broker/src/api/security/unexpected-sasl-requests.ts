import { Errors } from '@moldau/core';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';

/**
 * `SaslAuthenticator` handles the SASL exchange. These handlers reject SASL requests on a connection that is already
 * authenticated or whose listener does not use SASL.
 */
export function unexpectedSaslRequests(): [ApiHandler<'saslHandshake'>, ApiHandler<'saslAuthenticate'>] {
  const errorCode = Errors.ILLEGAL_SASL_STATE;
  const errorMessage =
    'unexpected SASL request: this connection is already authenticated, or its listener does not use SASL';
  return [
    apiHandler('saslHandshake', (_request, _context, reply) => reply({ errorCode, mechanisms: [] })),
    apiHandler('saslAuthenticate', (_request, _context, reply) =>
      reply({ errorCode, errorMessage, authBytes: Buffer.alloc(0) }),
    ),
  ];
}
