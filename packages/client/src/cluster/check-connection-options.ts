import { type ClientOptions, MoldauError } from '@moldau/core';

const ofConnection = /^(?:securityProtocol$|ssl|sasl|socketConnectionSetup|username$|password$)/;

/**
 * Producers and consumers use the connections of their client. Throws INVALID_CONFIG for one that asks for another protection: it
 * would not get it.
 */
export function checkConnectionOptions(ofClient: ClientOptions, own: object): void {
  const given: Readonly<Record<string, unknown>> = { securityProtocol: 'PLAINTEXT', ...ofClient };
  for (const [option, value] of Object.entries(own))
    if (value !== undefined && ofConnection.test(option) && String(value) !== String(given[option]))
      throw new MoldauError('INVALID_CONFIG', `${option} holds for all connections of a client`, {
        hint: 'give it to connect',
      });
}
