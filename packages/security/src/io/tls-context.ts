import type { X509Certificate } from 'node:crypto';
import { createSecureContext, getCiphers, type SecureContext, type SecureContextOptions } from 'node:tls';
import { TLS_VERSIONS, type TlsVersion, tlsVersionsOf } from '@moldau/core';
import { type Keystore, readKeystore, readTruststore } from './key-files.ts';
import { TlsFault } from './tls-fault.ts';
import type { TlsSource } from './tls-source.ts';

/** The result of the `ssl.*` settings of a listener or a client. */
export interface TlsContext {
  readonly keystore: Keystore | undefined;
  readonly truststore: readonly X509Certificate[] | undefined;
  /** The options for a TLS server. They contain the private key. */
  readonly options: SecureContextOptions;
  /** The context for outgoing connections. */
  readonly outgoing: SecureContext;
  readonly checksHost: boolean;
}

/** Reads the key files. Throws a TlsFault for any setting that cannot be applied (W12). */
export function tlsContext(source: TlsSource): TlsContext {
  if (source.value('ssl.engine.factory.class') !== null)
    throw new TlsFault(
      `${source.nameOf('ssl.engine.factory.class')} names a Java class, which cannot be loaded and could decide which certificates are trusted`,
      'remove it, and set ssl.keystore.location and ssl.truststore.location',
    );
  const algorithm = source.value('ssl.endpoint.identification.algorithm');
  if (!/^(?:https)?$/i.test(algorithm))
    throw new TlsFault(
      `${source.nameOf('ssl.endpoint.identification.algorithm')} is ${algorithm}`,
      'set it to https, or leave it empty',
    );
  const ciphers = source.value('ssl.cipher.suites').map((name) => cipherOf(name, source));
  const versions = versionsOf(source, ciphers);
  const keystore = readKeystore(source);
  const truststore = readTruststore(source);
  const options: SecureContextOptions = {
    minVersion: versions[0],
    maxVersion: versions.at(-1),
    ...(ciphers.length > 0 && { ciphers: ciphers.join(':') }),
    ...(keystore && { key: keystore.key.export({ type: 'pkcs8', format: 'pem' }), cert: keystore.chain.join('') }),
    // As in Java, every certificate in the truststore is trusted, even if it is not a root.
    ...(truststore && { ca: truststore.map(String), allowPartialTrustChain: true }),
  };
  const isCapped = source.value('ssl.protocol') === 'TLSv1.2' && versions[0] === 'TLSv1.2';
  try {
    const outgoing = createSecureContext(isCapped ? { ...options, maxVersion: 'TLSv1.2' } : options);
    return { keystore, truststore, options, outgoing, checksHost: algorithm !== '' };
  } catch (error) {
    const { reason, message } = error as Error & { reason?: string };
    throw new TlsFault(
      `${keystore?.where ?? 'TLS'} cannot be used: ${reason ?? message}`,
      'make a new key and certificate',
    );
  }
}

/** Returns the enabled TLS versions that have a cipher suite, oldest first. */
function versionsOf(source: TlsSource, ciphers: readonly string[]): TlsVersion[] {
  const enabled = source.value('ssl.enabled.protocols');
  const { supported, obsolete, unknown } = tlsVersionsOf(enabled);
  const [unusable] = supported.length > 0 ? unknown : [...unknown, ...obsolete];
  if (unusable !== undefined || (supported.length === 0 && enabled.length > 0))
    throw new TlsFault(
      `${source.nameOf('ssl.enabled.protocols')} holds ${unusable ?? 'no version'}`,
      `write ${TLS_VERSIONS}`,
    );
  const newest = source.value('ssl.protocol');
  if (newest !== 'TLS' && !TLS_VERSIONS.some((version) => version === newest))
    throw new TlsFault(`${source.nameOf('ssl.protocol')} is ${newest}`, 'write TLSv1.3');
  const hasSuite = (version: TlsVersion) =>
    ciphers.length === 0 || ciphers.some((name) => name.startsWith('TLS_') === (version === 'TLSv1.3'));
  const versions = (supported.length > 0 ? supported : TLS_VERSIONS).filter(hasSuite);
  if (versions.length > 0) return versions;
  throw new TlsFault(
    `${source.nameOf('ssl.cipher.suites')} holds no suite of ${enabled}`,
    'add one, or remove the setting',
  );
}

/** Converts Java's name of a cipher suite to OpenSSL's. The TLS 1.3 names are identical. */
function cipherOf(suite: string, source: TlsSource): string {
  const [, exchange, cipher = ''] = /^TLS_(\w+)_WITH_(\w+)$/.exec(suite) ?? [];
  const rest = cipher.replace(/^AES_/, 'AES').replace('_CBC', '').replace('POLY1305_SHA256', 'POLY1305');
  const name =
    exchange === undefined ? suite : (exchange === 'RSA' ? rest : `${exchange}_${rest}`).replaceAll('_', '-');
  if (suite.startsWith('TLS_') && getCiphers().includes(name.toLowerCase())) return name;
  throw new TlsFault(
    `${source.nameOf('ssl.cipher.suites')} holds ${suite}, which is unknown or too weak`,
    'write names such as TLS_AES_256_GCM_SHA384 or TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384',
  );
}
