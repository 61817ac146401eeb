// Converts the TLS and SASL settings for a source between a request, the metadata and the Kafka client.
import { Errors, Secret } from '@moldau/core';
import type { KafkaClientSettings, SaslSettings } from '@moldau/kafka-client';
import type { Mirror } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { MirrorError } from '../mirror-error.ts';

type Stored = Pick<Mirror, 'name' | 'bootstrapServers' | 'settings'>;

interface Secrets {
  readonly password?: string;
  readonly key?: string;
}

const MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'];

/** Separates the settings that are stored in clear text from the secrets, if there are any. */
export function splitSecurity({ tls, sasl }: Partial<messages.client.MirrorSecurity>): {
  readonly settings: Mirror['settings'];
  readonly secrets: Secret | undefined;
} {
  const reject = (message: string) => new MirrorError(Errors.INVALID_CONFIG, message);
  if (sasl !== undefined && !MECHANISMS.includes(sasl.mechanism))
    throw reject(`the SASL mechanism for the source must be one of ${MECHANISMS.join(', ')}`);
  if (sasl !== undefined && (sasl.username.length === 0 || sasl.password.length === 0))
    throw reject('SASL for the source needs a user name and a password');
  if (tls !== undefined && (tls.key.length === 0) !== (tls.certificateChain.length === 0))
    throw reject('mutual TLS for the source needs both a certificate and its key');
  // A key store that has both in one file is easily passed as the certificate, which is stored in clear text.
  if (tls !== undefined && /PRIVATE KEY-----/.test(tls.certificateChain + tls.trustedCertificates))
    throw reject('a certificate for the source includes a private key; pass the key separately');
  const all = {
    'security.protocol': `${sasl ? 'SASL_' : ''}${tls ? 'SSL' : 'PLAINTEXT'}`,
    'sasl.mechanism': sasl?.mechanism,
    'sasl.username': sasl?.username,
    'ssl.truststore.certificates': tls?.trustedCertificates,
    'ssl.keystore.certificate.chain': tls?.certificateChain,
    'ssl.endpoint.identification.algorithm': tls && (tls.skipsHostCheck ? 'none' : 'https'),
    'ssl.enabled.protocols': tls?.protocols.join(','),
    'ssl.cipher.suites': tls?.cipherSuites.join(','),
  };
  const secrets: Secrets = { ...(sasl && { password: sasl.password }), ...(tls?.key && { key: tls.key }) };
  return {
    settings: Object.entries(all).flatMap(([name, value]) => (value ? { name, value } : [])),
    secrets: Object.keys(secrets).length === 0 ? undefined : new Secret(JSON.stringify(secrets)),
  };
}

/** What the secrets are bound to, so that changed metadata cannot send them elsewhere or over a weaker connection. */
export function sealingContext({ name, bootstrapServers, settings }: Stored): string {
  return JSON.stringify([name, bootstrapServers, settings.map((setting) => [setting.name, setting.value])]);
}

export function securityProtocolOf({ settings }: Stored): string {
  return settings.find(({ name }) => name === 'security.protocol')?.value ?? 'PLAINTEXT';
}

export function clientSecurity(mirror: Stored, secrets: Secret | undefined): Pick<KafkaClientSettings, 'tls' | 'sasl'> {
  const settings = new Map(mirror.settings.map(({ name, value }) => [name, value]));
  const { password = '', key }: Secrets = secrets === undefined ? {} : JSON.parse(secrets.reveal());
  const protocol = securityProtocolOf(mirror);
  const tls = {
    trustedCertificates: settings.get('ssl.truststore.certificates'),
    certificateChain: settings.get('ssl.keystore.certificate.chain'),
    key: key === undefined ? undefined : new Secret(key),
    checksHost: settings.get('ssl.endpoint.identification.algorithm') !== 'none',
    protocols: settings.get('ssl.enabled.protocols')?.split(',') ?? [],
    cipherSuites: settings.get('ssl.cipher.suites')?.split(',') ?? [],
  };
  const sasl = {
    mechanism: settings.get('sasl.mechanism') as SaslSettings['mechanism'],
    username: settings.get('sasl.username') ?? '',
    password: new Secret(password),
  };
  return { tls: protocol.endsWith('SSL') ? tls : undefined, sasl: protocol.startsWith('SASL') ? sasl : undefined };
}
