import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { decodeText } from '@moldau/core';
import { MalformedDer, Tag } from '../certificates/der.ts';
import { type Pkcs12, readPkcs12, WrongPassword } from './pkcs12.ts';
import { TlsFault } from './tls-fault.ts';
import type { TlsSettingName, TlsSource } from './tls-source.ts';

export interface Keystore {
  readonly key: KeyObject;
  /** The key's certificate, followed by those of its issuers. */
  readonly chain: readonly [own: X509Certificate, ...issuers: X509Certificate[]];
  /** The setting and its file, for messages. */
  readonly where: string;
  readonly isReadByOthers: boolean;
}

type Store = 'keystore' | 'truststore';

/** The contents of a file or an inline value. Keys are PEM text or DER. */
interface Contents {
  readonly keys: readonly (string | Buffer)[];
  readonly certificates: readonly X509Certificate[];
  readonly where: string;
  readonly isReadByOthers?: boolean;
}

/** The size limit of a key file: about twenty times the size of a bundle of all public CAs. */
const FILE_BYTES_MAX = 4 * 1024 * 1024;
const JAVA_MAGIC = /^(?:feedfeed|cececece)/;

/** Returns undefined if no keystore is configured. Throws a TlsFault. */
export function readKeystore(source: TlsSource): Keystore | undefined {
  const contents = withKeyFile(
    source,
    contentsOf(source, 'keystore', ['ssl.keystore.key', 'ssl.keystore.certificate.chain']),
  );
  if (contents === undefined) return undefined;
  const { keys, certificates, where, isReadByOthers = false } = contents;
  if (keys.length !== 1 || certificates.length === 0)
    throw new TlsFault(
      `${where} holds ${keys.length} private keys and ${certificates.length} certificates`,
      'it takes one key with its certificate; name a separate key file in ssl.keystore.key.location',
    );
  const key = decryptKey(keys[0]!, source, where);
  const own = certificates.find((certificate) => certificate.checkPrivateKey(key));
  if (own === undefined)
    throw new TlsFault(
      `${where}: the key does not match its certificate`,
      'give the certificate that was made for this key',
    );
  return { key, chain: [own, ...certificates.filter((other) => other !== own)], where, isReadByOthers };
}

/** Returns undefined if no truststore is configured. Throws a TlsFault. */
export function readTruststore(source: TlsSource): readonly X509Certificate[] | undefined {
  const contents = contentsOf(source, 'truststore', ['ssl.truststore.certificates']);
  if (contents?.certificates.length === 0)
    throw new TlsFault(`${contents.where} holds no certificate`, 'add the certificates of the trusted CAs');
  return contents?.certificates;
}

/** Takes the key from `ssl.keystore.key.location`. A listener with a complete keystore of its own does not inherit that setting. */
function withKeyFile(source: TlsSource, contents: Contents | undefined): Contents | undefined {
  const path = source.value('ssl.keystore.key.location');
  if (path === null) return contents;
  const setting = source.nameOf('ssl.keystore.key.location');
  if (contents === undefined)
    throw new TlsFault(`${setting} names a key without a certificate`, 'name the certificate in ssl.keystore.location');
  const isInherited = setting.startsWith('ssl.') && !contents.where.startsWith('ssl.');
  if (isInherited && contents.keys.length > 0) return contents;
  const { keys, where, isReadByOthers = false } = inFile(source, 'keystore', path, `${setting}=${path}`);
  const { certificates } = contents;
  return { keys, certificates, where: `${where} with ${contents.where}`, isReadByOthers };
}

function contentsOf(source: TlsSource, store: Store, inline: readonly TlsSettingName[]): Contents | undefined {
  const type = source.value(`ssl.${store}.type`);
  if (!/^(?:PEM|PKCS12|JKS|)$/i.test(type))
    throw new TlsFault(`${source.nameOf(`ssl.${store}.type`)} is ${type}`, 'use PEM or PKCS12');
  const path = source.value(`ssl.${store}.location`);
  const setting = source.nameOf(`ssl.${store}.location`);
  const given = inline.filter((name) => source.value(name) !== null);
  const texts = given.map((name) => source.nameOf(name)).join(' with ');
  if (path !== null && given.length > 0)
    throw new TlsFault(`${setting} and ${texts} are both set`, 'remove one of them');
  if (path !== null) return inFile(source, store, path, `${setting}=${path}`);
  const text = given
    .map((name) => (source.value(name) as { reveal(): string }).reveal())
    .map((value) => fromBase64(value)?.toString() ?? value)
    .join('\n');
  return given.length === 0 ? undefined : inPem(text, texts);
}

function inFile(source: TlsSource, store: Store, path: string, where: string): Contents {
  const { bytes: stored, mode } = readFile(path, where);
  const bytes = fromBase64(decodeText(stored).text) ?? stored;
  if (JAVA_MAGIC.test(bytes.toString('hex', 0, 4)))
    throw new TlsFault(
      `${where} is a JKS file, which only Java reads`,
      `convert it: keytool -importkeystore -srckeystore ${path} -destkeystore ${path}.p12 -deststoretype PKCS12`,
    );
  const isReadByOthers = (mode & 0o004) !== 0 && process.platform !== 'win32';
  const { text } = decodeText(bytes);
  if (text.includes('-----BEGIN ')) return { ...inPem(text, where), isReadByOthers };
  if (text.trim() === '') throw new TlsFault(`${where} is empty`, 'copy it there again');
  if (bytes[0] !== Tag.SEQUENCE)
    throw new TlsFault(`${where} is not PEM, DER or PKCS12`, 'name a file of keys or certificates');
  const single = inDer(bytes);
  if (single !== undefined) return { ...single, where, isReadByOthers };
  const { keys, certificates } = inPkcs12(bytes, source, store, path, where);
  return { keys, certificates: certificates.map((der) => certificateIn(der, where)), where, isReadByOthers };
}

/**
 * Decodes text that is entirely base64, such as a value copied from a Kubernetes Secret. Otherwise returns undefined.
 */
function fromBase64(text: string): Buffer | undefined {
  const digits = text.replace(/\s/g, '');
  return /^[A-Za-z\d+/]+={0,2}$/.test(digits) ? Buffer.from(digits, 'base64') : undefined;
}

/** Parses a single DER certificate or unencrypted key. */
function inDer(bytes: Buffer): Omit<Contents, 'where'> | undefined {
  const asKey = (type: 'pkcs8' | 'pkcs1' | 'sec1') => () => ({
    keys: [createPrivateKey({ key: bytes, format: 'der', type }).export({ format: 'der', type: 'pkcs8' })],
    certificates: [],
  });
  const asCertificate = () => ({ keys: [], certificates: [new X509Certificate(bytes)] });
  for (const read of [asCertificate, asKey('pkcs8'), asKey('pkcs1'), asKey('sec1')]) {
    try {
      return read();
    } catch {
      // It is in another format.
    }
  }
  return undefined;
}

function readFile(path: string, where: string): { readonly bytes: Buffer; readonly mode: number } {
  let why = 'not a regular file, or too large';
  try {
    const status = statSync(path);
    if (status.isFile() && status.size <= FILE_BYTES_MAX) return { bytes: readFileSync(path), mode: status.mode };
  } catch (error) {
    why = (error as NodeJS.ErrnoException).code ?? why;
  }
  throw new TlsFault(`${where} cannot be read (${why})`, 'name a PEM or PKCS12 file that this process may read');
}

function inPkcs12(bytes: Buffer, source: TlsSource, store: Store, path: string, where: string): Pkcs12 {
  const password = source.value(`ssl.${store}.password`);
  const setting = source.nameOf(`ssl.${store}.password`);
  try {
    return readPkcs12(bytes, password?.reveal() ?? '');
  } catch (error) {
    if (error instanceof WrongPassword)
      throw new TlsFault(
        `${where}: ${password === null ? 'it is password-protected' : 'wrong password'}`,
        `set ${setting} to its password`,
      );
    if (!(error instanceof MalformedDer)) throw error;
    throw new TlsFault(
      `${where} is not PEM, and cannot be read as PKCS12: ${error.message}`,
      `convert it: openssl pkcs12 -in ${path} -nodes -legacy -out ${path}.pem${error.message.includes('RC2') ? ', or in cert-manager set keystores.pkcs12.profile to Modern2023' : ''}`,
    );
  }
}

/**
 * Extracts the keys and certificates from PEM text. It tolerates missing line breaks, which a `.properties` file drops.
 */
function inPem(text: string, where: string): Contents {
  const blocks = [
    ...text.matchAll(/-----BEGIN ([A-Z0-9 ]{1,40})-----([\w\s+/=:,]*(?:-[\w\s+/=:,]+)*)-----END \1-----/g),
  ];
  const keys = blocks.flatMap(([block, label = '', body = '']) => {
    if (!label.endsWith('PRIVATE KEY')) return [];
    const lines = body.replace(/\s/g, '').replace(/.{1,64}/g, '$&\n');
    return body.includes(':') ? block : `-----BEGIN ${label}-----\n${lines}-----END ${label}-----\n`;
  });
  const certificates = blocks.flatMap(([, label = '', body = '']) =>
    label.endsWith('CERTIFICATE') ? certificateIn(Buffer.from(body, 'base64'), where) : [],
  );
  return { keys, certificates, where };
}

function certificateIn(der: Buffer, where: string): X509Certificate {
  try {
    return new X509Certificate(der);
  } catch {
    throw new TlsFault(`${where} holds a corrupt certificate`, 'copy it there again');
  }
}

function decryptKey(key: string | Buffer, source: TlsSource, where: string): KeyObject {
  const password = source.value('ssl.key.password') ?? source.value('ssl.keystore.password');
  const form = typeof key === 'string' ? {} : ({ format: 'der', type: 'pkcs8' } as const);
  try {
    return createPrivateKey({ key, ...form, passphrase: password?.reveal() ?? '' });
  } catch {
    if (typeof key === 'string' && !key.includes('ENCRYPTED'))
      throw new TlsFault(`${where} holds a corrupt key`, 'copy it there again');
    const why = password === null ? 'its key is encrypted' : 'wrong password for its key';
    throw new TlsFault(`${where}: ${why}`, `set ${source.nameOf('ssl.key.password')} to the password of the key`);
  }
}
