// Creates X.509 certificates (RFC 5280) with P-256 keys, which every Kafka client supports. `@peculiar/x509` is not
// used, because it would add 18 packages and about 370 kB to the bundle, and its API is asynchronous.
import {
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  hash,
  type KeyObject,
  randomBytes,
  sign,
  X509Certificate,
} from 'node:crypto';
import { isIP } from 'node:net';
import { partsOf, readDer, subjectIn, Tag, writeDer, writeIdentifier } from '@moldau/security/tls';

/** A private key and its certificate, both in PEM format. */
export interface KeyAndCertificate {
  readonly key: string;
  readonly certificate: string;
}

export interface CertificateOptions {
  /** The subject's common name. */
  readonly name: string;
  /** The subject alternative names: host names and IP addresses. */
  readonly hosts?: readonly string[];
  /** The validity in days from now. A negative number creates an expired certificate. */
  readonly days: number;
}

const DAY_MS = 86_400_000;
const sequence = (...parts: Uint8Array[]) => writeDer(Tag.SEQUENCE, ...parts);
const TRUE = writeDer(Tag.BOOLEAN, Buffer.of(0xff));
const ECDSA_WITH_SHA256 = sequence(writeIdentifier('1.2.840.10045.4.3.2'));

const Extension = {
  subjectKey: '2.5.29.14',
  keyUsage: '2.5.29.15',
  alternativeNames: '2.5.29.17',
  basicConstraints: '2.5.29.19',
  authorityKey: '2.5.29.35',
  extendedKeyUsage: '2.5.29.37',
} as const;

/** Creates a self-signed certificate authority. */
export function newAuthority(options: CertificateOptions): KeyAndCertificate {
  return createCertificate(options, undefined, [
    extension(Extension.basicConstraints, sequence(TRUE), TRUE),
    extension(Extension.keyUsage, writeDer(Tag.BIT_STRING, Buffer.of(1, 0b0000_0110)), TRUE), // keyCertSign, cRLSign
  ]);
}

/** Creates a certificate for both server and client authentication, because a node is both. */
export function newCertificate(options: CertificateOptions, authority: KeyAndCertificate): KeyAndCertificate {
  const { hosts = [] } = options;
  return createCertificate(options, authority, [
    extension(Extension.basicConstraints, sequence(), TRUE),
    extension(Extension.keyUsage, writeDer(Tag.BIT_STRING, Buffer.of(7, 0b1000_0000)), TRUE), // digitalSignature
    // bounded: two key usages
    extension(Extension.extendedKeyUsage, sequence(...['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2'].map(writeIdentifier))),
    // bounded: the host names of one node
    ...(hosts.length === 0 ? [] : [extension(Extension.alternativeNames, sequence(...hosts.map(alternativeName)))]),
  ]);
}

function createCertificate(
  { name, days }: CertificateOptions,
  authority: KeyAndCertificate | undefined,
  extensions: Buffer[],
): KeyAndCertificate {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const signer = authority === undefined ? privateKey : createPrivateKey(authority.key);
  const subject = sequence(
    writeDer(Tag.SET, sequence(writeIdentifier('2.5.4.3'), writeDer(Tag.UTF8_STRING, Buffer.from(name)))),
  );
  const issuer = authority && new X509Certificate(authority.certificate).raw;
  const issuerId = issuer === undefined ? idOf(privateKey) : subjectKeyIdIn(issuer);
  const keyIds = [
    extension(Extension.subjectKey, writeDer(Tag.OCTET_STRING, idOf(privateKey))),
    // bounded: one extension
    ...(issuerId === undefined ? [] : [extension(Extension.authorityKey, sequence(writeDer(Tag.FIELD, issuerId)))]),
  ];
  const signed = sequence(
    writeDer(Tag.NESTED_FIELD, writeDer(Tag.INTEGER, Buffer.of(2))), // version 3
    writeDer(Tag.INTEGER, Buffer.of(1), randomBytes(15)),
    ECDSA_WITH_SHA256,
    issuer === undefined ? subject : subjectIn(issuer)!.whole,
    sequence(timeIn(Math.min(days, 0) - 1), timeIn(days)), // valid since yesterday, to allow for clock skew
    subject,
    publicPart(privateKey),
    writeDer(Tag.NESTED_FIELD + 3, sequence(...extensions, ...keyIds)), // bounded: a few extensions
  );
  const whole = sequence(
    signed,
    ECDSA_WITH_SHA256,
    writeDer(Tag.BIT_STRING, Buffer.of(0), sign('sha256', signed, signer)),
  );
  return {
    key: String(privateKey.export({ type: 'pkcs8', format: 'pem' })),
    certificate: String(new X509Certificate(whole)),
  };
}

function extension(identifier: string, value: Buffer, critical: Buffer = Buffer.alloc(0)): Buffer {
  return sequence(writeIdentifier(identifier), critical, writeDer(Tag.OCTET_STRING, value));
}

function publicPart(key: KeyObject): Buffer {
  return createPublicKey(key).export({ type: 'spki', format: 'der' });
}

function idOf(key: KeyObject): Buffer {
  return hash('sha256', publicPart(key), 'buffer').subarray(0, 20);
}

/** An authority chooses its own key id, and a certificate that names another one is not trusted. */
function subjectKeyIdIn(certificate: Buffer): Buffer | undefined {
  const field = partsOf(partsOf(readDer(certificate))[0]).find(({ tag }) => tag === Tag.NESTED_FIELD + 3);
  const extensions = field === undefined ? [] : partsOf(readDer(field.content)).map((each) => partsOf(each));
  const found = extensions.find(([identifier]) => identifier!.whole.equals(writeIdentifier(Extension.subjectKey)));
  return found && readDer(found.at(-1)!.content).content;
}

function timeIn(days: number): Buffer {
  const text = new Date(Date.now() + days * DAY_MS).toISOString().replace(/[-:T]|\.\d+/g, '');
  return text < '2050'
    ? writeDer(Tag.UTC_TIME, Buffer.from(text.slice(2)))
    : writeDer(Tag.GENERALIZED_TIME, Buffer.from(text));
}

function alternativeName(host: string): Buffer {
  if (isIP(host) === 0) return writeDer(Tag.FIELD + 2, Buffer.from(host));
  if (isIP(host) === 4) return writeDer(Tag.FIELD + 7, Buffer.from(host.split('.').map(Number)));
  // The URL parser normalizes the IPv6 address, so that an embedded IPv4 part becomes hex groups too.
  const groups = new URL(`http://[${host.replace(/%.*/, '')}]`).hostname.slice(1, -1);
  const [front = '', back = ''] = groups.split('::').map((side) =>
    side
      .split(':')
      .map((group) => group.padStart(4, '0'))
      .join(''),
  );
  return writeDer(Tag.FIELD + 7, Buffer.from(front + back.padStart(32 - front.length, '0'), 'hex'));
}
