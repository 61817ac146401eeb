import { wordsOf } from './text/lists.ts';

/** Whether the text has the form `host:port`, with an IPv6 address in brackets. */
export function isAddress(text: string): boolean {
  const port = Number(/^(?:\[[0-9a-f:.]+\]|[\w.-]+):(\d{1,5})$/i.exec(text)?.[1]);
  return port > 0 && port < 65_536;
}

/** Splits `host:port`. An IPv6 address loses its brackets. */
export function splitAddress(address: string): { readonly host: string; readonly port: number } {
  const colon = address.lastIndexOf(':');
  return { host: address.slice(0, colon).replace(/^\[|\]$/g, ''), port: Number(address.slice(colon + 1)) };
}

/** Formats `host:port`. An IPv6 address gets brackets. */
export function joinAddress(host: string, port: number | string): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

const LISTENER_NAME = /^[\w+.-]+:\/\//;

/** Removes the `NAME://` before an address, which Kafka's clients ignore, and the final slash of a URL. */
export function withoutListenerName(address: string): string {
  return LISTENER_NAME.test(address) ? address.replace(LISTENER_NAME, '').replace(/\/$/, '') : address;
}

/** Whether the `NAME://` before an address promises an encrypted connection. */
export function promisesTls(address: string): boolean {
  const name = LISTENER_NAME.exec(address)?.[0] ?? '';
  return /(?:^|(?<!non?)[_+.-])(?:ssl|tls|https|grpcs)[_+.:-]/i.test(name);
}

/**
 * Parses a list of `host:port` addresses, each with an optional `NAME://`. A name that promises TLS is an error unless
 * the connection uses TLS, because a password would travel unencrypted. `remedy` says how to turn TLS on.
 */
export function addressesOf(
  given: string | readonly string[],
  usesTls: boolean,
  remedy = 'set security.protocol to SSL or SASL_SSL',
): string[] | { readonly invalid: string; readonly hint: string } {
  const words = wordsOf(given);
  const invalid = words.length === 0 ? '' : words.find((word) => !isAddress(withoutListenerName(word)));
  if (invalid !== undefined) return { invalid, hint: 'write it as HOST:PORT,HOST:PORT' };
  const unencrypted = usesTls ? undefined : words.find(promisesTls);
  if (unencrypted === undefined) return words.map(withoutListenerName);
  const name = LISTENER_NAME.exec(unencrypted)![0];
  return { invalid: unencrypted, hint: `${name} does not turn TLS on, so nothing would be encrypted; ${remedy}` };
}
