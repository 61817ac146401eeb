import type { Configuration } from './configuration.ts';

export const SECURITY_PROTOCOLS = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;
export type SecurityProtocol = (typeof SECURITY_PROTOCOLS)[number];

export function hasTls(protocol: SecurityProtocol): boolean {
  return protocol === 'SSL' || protocol === 'SASL_SSL';
}

export function hasSasl(protocol: SecurityProtocol): boolean {
  return protocol === 'SASL_PLAINTEXT' || protocol === 'SASL_SSL';
}

/** In any letter case; undefined for another word. */
export function securityProtocolNamed(word: string): SecurityProtocol | undefined {
  return SECURITY_PROTOCOLS.find((protocol) => protocol === word.trim().toUpperCase());
}

type ProtocolMap = Pick<Configuration, 'listener.security.protocol.map'>;

/** What the map says, in capitals, whether it is a protocol or not. A protocol's own name needs no entry. */
export function mappedProtocols(configuration: ProtocolMap): Map<string, string> {
  const pairs = configuration['listener.security.protocol.map'].map((pair): [string, string] => {
    const [name = '', protocol = ''] = pair.toUpperCase().split(':');
    return [name.trim(), protocol.trim()];
  });
  return new Map([...SECURITY_PROTOCOLS.map((protocol): [string, string] => [protocol, protocol]), ...pairs]);
}

/** What a listener speaks; `HTTP` is the http port. A node with any security does not start with a listener that the map lacks. */
export function listenerProtocol(configuration: ProtocolMap, listener: string): SecurityProtocol {
  return securityProtocolNamed(mappedProtocols(configuration).get(listener.toUpperCase()) ?? '') ?? 'PLAINTEXT';
}
