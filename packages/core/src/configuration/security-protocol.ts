import type { Configuration } from './configuration.ts';

export const SECURITY_PROTOCOLS = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;
export type SecurityProtocol = (typeof SECURITY_PROTOCOLS)[number];

export function hasTls(protocol: SecurityProtocol): boolean {
  return protocol === 'SSL' || protocol === 'SASL_SSL';
}

export function hasSasl(protocol: SecurityProtocol): boolean {
  return protocol === 'SASL_PLAINTEXT' || protocol === 'SASL_SSL';
}

/** Parses a protocol name in any letter case. Returns undefined for an unknown name. */
export function securityProtocolNamed(word: string): SecurityProtocol | undefined {
  return SECURITY_PROTOCOLS.find((protocol) => protocol === word.trim().toUpperCase());
}

type ProtocolMap = Pick<Configuration, 'listener.security.protocol.map'>;

/** Returns the protocol map in upper case, unvalidated. A listener that is named after a protocol needs no entry. */
export function mappedProtocols(configuration: ProtocolMap): Map<string, string> {
  const pairs = configuration['listener.security.protocol.map'].map((pair): [string, string] => {
    const [name = '', protocol = ''] = pair.toUpperCase().split(':');
    return [name.trim(), protocol.trim()];
  });
  return new Map([...SECURITY_PROTOCOLS.map((protocol): [string, string] => [protocol, protocol]), ...pairs]);
}

/**
 * Returns a listener's protocol. `HTTP` is the HTTP port. The default is PLAINTEXT, but a secured node fails to start
 * if the map lacks a listener.
 */
export function listenerProtocol(configuration: ProtocolMap, listener: string): SecurityProtocol {
  return securityProtocolNamed(mappedProtocols(configuration).get(listener.toUpperCase()) ?? '') ?? 'PLAINTEXT';
}
