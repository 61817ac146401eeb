import { joinAddress } from '@moldau/core';

/** Formats `host:port`, with an IPv4-mapped address as plain IPv4 and an IPv6 address in brackets. */
export function socketAddress(host: string | undefined, port: number | undefined): string | undefined {
  if (host === undefined || port === undefined) return undefined;
  const plain = host.replace(/^::ffff:(?=\d+\.)/, '');
  return joinAddress(plain, port);
}
