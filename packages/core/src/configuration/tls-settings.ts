import type { Settings } from './setting.ts';

// The values are judged where TLS is used: a node without it starts with whatever its file says of them.

/** What nodes and clients say alike about their certificate and whom they trust. */
// biome-ignore format: a row of facts, a row of meaning
export const commonTlsSettings = {
  'ssl.keystore.location': { type: 'string', default: null, per: 'listener', reloads: true,
    meaning: 'File with the private key and its certificates, as PEM or PKCS12.' },
  'ssl.keystore.key.location': { type: 'string', default: null, per: 'listener', reloads: true,
    meaning: 'File with the private key, where ssl.keystore.location holds only the certificates, as tls.key beside tls.crt.' },
  'ssl.keystore.type': { type: 'string', default: 'JKS', per: 'listener', reloads: true,
    meaning: 'PEM or PKCS12; with JKS the first bytes of the file decide between these two.' },
  'ssl.keystore.password': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'Password of a PKCS12 keystore.' },
  'ssl.key.password': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'Password of an encrypted PEM key.' },
  'ssl.keystore.key': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'The private key as PEM text, instead of a file.' },
  'ssl.keystore.certificate.chain': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'The certificate of that key and those of its issuers, as PEM text.' },
  'ssl.truststore.location': { type: 'string', default: null, per: 'listener', reloads: true,
    meaning: 'File with the trusted authorities, as PEM or PKCS12; unset: those of Node.js, for outgoing connections only.' },
  'ssl.truststore.type': { type: 'string', default: 'JKS', per: 'listener', reloads: true,
    meaning: 'PEM or PKCS12; with JKS the first bytes of the file decide between these two.' },
  'ssl.truststore.password': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'Password of a PKCS12 truststore.' },
  'ssl.truststore.certificates': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'The trusted authorities as PEM text, instead of a file.' },
  'ssl.enabled.protocols': { type: 'list', default: ['TLSv1.2', 'TLSv1.3'], per: 'listener',
    meaning: 'Versions of TLS that may be agreed; older ones than these are refused.' },
  'ssl.protocol': { type: 'string', default: 'TLSv1.3', per: 'listener',
    meaning: 'The newest version that an outgoing connection offers.' },
  'ssl.cipher.suites': { type: 'list', default: [], per: 'listener',
    meaning: 'Cipher suites that may be agreed, by their names in Java; empty: those of Node.js.' },
  'ssl.endpoint.identification.algorithm': { type: 'string', default: 'https', per: 'listener',
    meaning: 'With https an outgoing connection wants the name of its host in the certificate; empty turns that off.' },
  'ssl.engine.factory.class': { type: 'string', default: null, per: 'listener',
    meaning: 'Refused beside TLS: the class would have decided whom to trust.' },
} as const satisfies Settings;

/** TLS of a node's listeners, and how nodes prove themselves to each other. */
// biome-ignore format: a row of facts, a row of meaning
export const tlsSettings = {
  ...commonTlsSettings,
  'ssl.client.auth': { type: 'string', default: 'none', per: 'listener',
    meaning: 'Whether clients show a certificate: required, requested or none. A SASL_SSL listener and the http port obey their own form only.' },
  'ssl.principal.mapping.rules': { type: 'string', default: 'DEFAULT', per: 'listener',
    meaning: 'How the subject of a certificate becomes the name of a user, as RULE:pattern/replacement/ or DEFAULT.' },
  'ssl.allow.dn.changes': { type: 'boolean', default: false,
    meaning: 'Whether a certificate that is loaded while the node runs may have another subject.' },
  'ssl.allow.san.changes': { type: 'boolean', default: false,
    meaning: 'Whether it may lack an alternative name of the one before.' },
  'security.inter.broker.protocol': { type: 'string', default: 'PLAINTEXT',
    meaning: 'How nodes prove themselves on the peer port: SSL by certificate, SASL_SSL and SASL_PLAINTEXT by a login.' },
  'inter.broker.listener.name': { type: 'string', default: null,
    meaning: 'Instead of that, the listener whose protocol and settings the peer port takes. Nodes never use its port.' },
  'sasl.mechanism.inter.broker.protocol': { type: 'string', default: null,
    meaning: 'The mechanism whose JAAS text has the name and password with which this node logs in to others; unset: the first that has both.' },
  'sasl.mechanism.controller.protocol': { type: 'string', default: null,
    meaning: 'The same, where the peer port takes the settings of the controller listener.' },
  'peer.principals': { type: 'string', default: null,
    meaning: 'Who may use the peer port, as User:NAME parted by semicolons; unset: the principal of this node and super.users.' },
  'peer.security.migration': { type: 'boolean', default: false,
    meaning: 'Whether the peer port also serves nodes that prove nothing, while a running cluster changes over.' },
} as const satisfies Settings;
