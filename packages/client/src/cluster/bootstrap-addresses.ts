import { addressesOf, invalidConfig } from '@moldau/core';

/**
 * Parses bootstrap servers into a list of `host:port` addresses. It ignores spaces, extra commas and a prefix such as
 * `PLAINTEXT://`.
 *
 * @param given A comma-separated string, or an array.
 * @param usesTls Whether the connection uses TLS. Only then may an address begin with `SSL://` or `SASL_SSL://`.
 * @throws INVALID_CONFIG if there is no address, or if one is malformed.
 */
export function bootstrapAddresses(given: string | readonly string[], usesTls = false): string[] {
  const addresses = addressesOf(String(given), usesTls, "set securityProtocol to 'SSL' or 'SASL_SSL'");
  if ('invalid' in addresses) throw invalidConfig(`bootstrap '${addresses.invalid}'`, addresses.hint);
  return addresses;
}
