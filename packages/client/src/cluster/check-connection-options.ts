import { type ClientOptions, invalidConfig } from '@moldau/core';

const connectionOption = /^(?:securityProtocol$|ssl|sasl|socketConnectionSetup|username$|password$)/;

/**
 * Throws INVALID_CONFIG if a producer or consumer sets a connection option that differs from its client's. It shares
 * the client's connections, so the option would have no effect.
 */
export function checkConnectionOptions(clientOptions: ClientOptions, own: object): void {
  const given: Readonly<Record<string, unknown>> = { securityProtocol: 'PLAINTEXT', ...clientOptions };
  for (const [option, value] of Object.entries(own))
    if (value !== undefined && connectionOption.test(option) && String(value) !== String(given[option]))
      throw invalidConfig(`${option} applies to all connections of a client`, 'pass it to connect()');
}
