import { invalidConfig, isAddress } from '@moldau/core';

/**
 * Parses bootstrap servers into a list of `host:port` addresses. It ignores spaces, extra commas and a `PLAINTEXT://`
 * prefix.
 *
 * @param given A comma-separated string, or an array.
 * @throws INVALID_CONFIG if there is no address, or if one is malformed.
 */
export function bootstrapAddresses(given: string | readonly string[]): string[] {
  const parts = String(given)
    .split(',')
    .map((part) => part.trim().replace(/^PLAINTEXT:\/\//i, ''));
  const addresses = parts.filter((part) => part !== '');
  const invalid = addresses.length === 0 ? '' : addresses.find((address) => !isAddress(address));
  if (invalid === undefined) return addresses;
  throw invalidConfig(`bootstrap '${invalid}'`, 'write it as HOST:PORT,HOST:PORT');
}
