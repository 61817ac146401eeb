import type { Settings } from './setting.ts';

// These values are validated only where TLS is used, so that a node without TLS starts whatever they are.

/** The keystore, truststore and protocol settings that nodes and clients share. */
// biome-ignore format: one line of properties and one line of description per setting
export const commonTlsSettings = {
  'ssl.keystore.location': { type: 'string', default: null, per: 'listener', reloads: true,
    meaning: 'File with the private key and its certificate chain, in PEM or PKCS12 format.' },
  'ssl.keystore.key.location': { type: 'string', default: null, per: 'listener', reloads: true, moldauOnly: true,
    meaning: 'File with the private key, if ssl.keystore.location contains only certificates, as with tls.key and tls.crt.' },
  'ssl.keystore.type': { type: 'string', default: 'JKS', per: 'listener', reloads: true,
    meaning: 'Format of the keystore: PEM or PKCS12. With JKS, one of these two is detected from the file.' },
  'ssl.keystore.password': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'Password of a PKCS12 keystore.' },
  'ssl.key.password': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'Password of an encrypted PEM key.' },
  'ssl.keystore.key': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'Private key as PEM text, instead of a keystore file.' },
  'ssl.keystore.certificate.chain': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'Certificate chain of ssl.keystore.key as PEM text.' },
  'ssl.truststore.location': { type: 'string', default: null, per: 'listener', reloads: true,
    meaning: 'File with the trusted CA certificates, in PEM or PKCS12 format. If unset, outgoing connections trust the CAs of Node.js.' },
  'ssl.truststore.type': { type: 'string', default: 'JKS', per: 'listener', reloads: true,
    meaning: 'Format of the truststore: PEM or PKCS12. With JKS, one of these two is detected from the file.' },
  'ssl.truststore.password': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'Password of a PKCS12 truststore.' },
  'ssl.truststore.certificates': { type: 'string', default: null, per: 'listener', sensitive: true,
    meaning: 'Trusted CA certificates as PEM text, instead of a truststore file.' },
  'ssl.enabled.protocols': { type: 'list', default: ['TLSv1.2', 'TLSv1.3'], per: 'listener',
    meaning: 'TLS versions that may be negotiated. Versions before TLSv1.2 are never used, even if they are listed.' },
  'ssl.protocol': { type: 'string', default: 'TLSv1.3', per: 'listener',
    meaning: 'Newest TLS version that an outgoing connection offers.' },
  'ssl.cipher.suites': { type: 'list', default: [], per: 'listener',
    meaning: 'Cipher suites that may be negotiated, by their Java names. If empty, the defaults of Node.js apply.' },
  'ssl.endpoint.identification.algorithm': { type: 'string', default: 'https', per: 'listener',
    meaning: 'With https, an outgoing connection verifies the host name against the certificate. An empty value disables the check.' },
  'ssl.engine.factory.class': { type: 'string', default: null, per: 'listener',
    meaning: 'Not supported. With TLS it is rejected instead of ignored, because the class could decide which certificates are trusted.' },
} as const satisfies Settings;

/** TLS on a node's listeners, and authentication between nodes. */
// biome-ignore format: one line of properties and one line of description per setting
export const tlsSettings = {
  ...commonTlsSettings,
  'ssl.client.auth': { type: 'string', default: 'none', per: 'listener',
    meaning: 'Whether clients must present a certificate (mTLS): required, requested or none. SASL_SSL listeners and the HTTP port use only the value with their listener prefix.' },
  'ssl.principal.mapping.rules': { type: 'string', default: 'DEFAULT', per: 'listener',
    meaning: 'Rules that map the subject of a client certificate to a user name, as RULE:pattern/replacement/ or DEFAULT.' },
  'ssl.allow.dn.changes': { type: 'boolean', default: false,
    meaning: 'Whether a certificate that is reloaded at run time may have a different subject.' },
  'ssl.allow.san.changes': { type: 'boolean', default: false,
    meaning: 'Whether a certificate that is reloaded at run time may omit a subject alternative name of the previous one.' },
  'security.inter.broker.protocol': { type: 'string', default: 'PLAINTEXT',
    meaning: 'Security protocol of the peer port. Nodes authenticate with certificates under SSL, and with SASL under SASL_SSL and SASL_PLAINTEXT.' },
  'inter.broker.listener.name': { type: 'string', default: null,
    meaning: "Alternative to security.inter.broker.protocol: the listener whose protocol and settings the peer port uses. Nodes do not connect to that listener's port." },
  'sasl.mechanism.inter.broker.protocol': { type: 'string', default: null,
    meaning: 'Mechanism whose JAAS configuration has the user name and password that this node presents to other nodes. If unset, it is the first that has both.' },
  'sasl.mechanism.controller.protocol': { type: 'string', default: null,
    meaning: 'Replaces sasl.mechanism.inter.broker.protocol if the peer port uses the settings of the controller listener.' },
  'peer.principals': { type: 'string', default: null, moldauOnly: true,
    meaning: "Principals that may connect to the peer port, as User:NAME separated by semicolons. If unset, they are this node's principal and super.users." },
  'peer.security.migration': { type: 'boolean', default: false, moldauOnly: true,
    meaning: 'Whether the peer port also accepts unauthenticated nodes. Enable it only while securing a running cluster.' },
} as const satisfies Settings;
