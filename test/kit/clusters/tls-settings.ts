import type { Authority } from '../certificates.ts';
import type { Settings } from './system.ts';

/** The settings that put the client listener of one node of either system under TLS. */
export function tlsSettings(authority: Authority): Settings {
  return {
    'listener.security.protocol.map': 'PLAINTEXT:SSL,CONTROLLER:PLAINTEXT',
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': authority.issue({ name: 'node' }).keystore,
    'inter.broker.listener.name': 'PLAINTEXT',
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.location': authority.file,
  };
}
