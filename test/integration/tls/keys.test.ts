// Keystores and truststores made by common tools. test/kit/fixtures/keys/README.md says how each file was made.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ClientOptions, clientConfiguration } from '@moldau/core';
import { distinguishedName, TlsFault, tlsContext } from '@moldau/security/tls';
import { afterAll, expect, test } from 'vitest';
import { makeAuthority } from '../../kit/certificates.ts';

const fixture = (name: string) => join(import.meta.dirname, '../../kit/fixtures/keys', name);
const PASSWORD = readFileSync(fixture('password.txt'), 'utf8').trimEnd();
const WRONG_PASSWORD = `${PASSWORD}-wrong`;
const directory = mkdtempSync(join(tmpdir(), 'moldau-keys-'));
afterAll(() => rmSync(directory, { recursive: true }));

function contextOf(options: ClientOptions) {
  const configuration = clientConfiguration(options);
  return tlsContext({ value: (name) => configuration[name] as never, nameOf: (name) => name });
}

const keystore = (name: string, password = PASSWORD) => ({
  sslKeystoreLocation: fixture(name),
  sslKeystorePassword: password,
});
const truststore = (name: string, password = PASSWORD) => ({
  sslTruststoreLocation: fixture(name),
  sslTruststorePassword: password,
});

test.each(['openssl.p12', 'triple-des.p12', 'keytool.p12', 'locked.pem'])(
  '%s is a keystore, and its subject is formatted as in Java',
  (name) => {
    const context = contextOf(keystore(name));
    expect(distinguishedName(context.keystore!.chain[0].raw)).toBe(
      readFileSync(fixture('subject.txt'), 'utf8').trimEnd(),
    );
    expect(context.options.ca).toBeUndefined();
  },
);

test('a truststore made by keytool is read', () => {
  expect(contextOf(truststore('trust.p12')).truststore).toHaveLength(1);
});

test('a setting may contain PEM text on a single line', () => {
  const { key, certificate } = makeAuthority(directory).issue({ name: 'inline' });
  const [sslKeystoreKey, chain] = [key, certificate].map((file) =>
    readFileSync(file, 'utf8').replaceAll('\n', ' '),
  ) as [string, string];
  const context = contextOf({ sslKeystoreKey, sslKeystoreCertificateChain: chain, sslTruststoreCertificates: chain });
  expect([context.keystore?.chain[0].subject, context.truststore?.length]).toEqual(['CN=inline', 1]);
  const other = readFileSync(fixture('locked.pem'), 'utf8').replace(/^.*(?=-----BEGIN CERT)/s, '');
  expect(() => contextOf({ sslKeystoreKey, sslKeystoreCertificateChain: other })).toThrow('the key does not match');
});

test('Java cipher suite names also determine the TLS versions', () => {
  const sslCipherSuites = ['TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384', 'TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256'];
  expect(contextOf({ sslCipherSuites }).options).toMatchObject({
    ciphers: 'ECDHE-RSA-AES256-GCM-SHA384:ECDHE-ECDSA-CHACHA20-POLY1305',
    maxVersion: 'TLSv1.2',
  });
  expect(contextOf({ sslCipherSuites: ['TLS_AES_128_GCM_SHA256'] }).options.minVersion).toBe('TLSv1.3');
});

test.each([
  'TLSv1.2,TLSv1.1,TLSv1',
  'TLSv1,TLSv1.1,TLSv1.2',
  'SSLv2Hello, TLSv1.2',
  'SSLv3,TLSv1.0,TLSv1.2,',
  'tlsv1.2,tlsv1.1',
  'TLSv1.2 TLSv1.1',
])('%s enables only TLSv1.2', (text) => {
  expect(contextOf({ sslEnabledProtocols: [text] }).options).toMatchObject({
    minVersion: 'TLSv1.2',
    maxVersion: 'TLSv1.2',
  });
});

test.each<[ClientOptions, string]>([
  [keystore('openssl.p12', WRONG_PASSWORD), 'wrong password; set ssl.keystore.password'],
  [keystore('locked.pem', WRONG_PASSWORD), 'wrong password for its key; set ssl.key.password'],
  [keystore('locked.pem', ''), 'its key is encrypted; set ssl.key.password'],
  [truststore('trust.p12', ''), 'it is password-protected; set ssl.truststore.password'],
  [keystore('trust.p12'), 'holds 0 private keys and 1 certificates'],
  [keystore('java.jks'), 'java.jks.p12 -deststoretype PKCS12'],
  [keystore('rc2.p12'), 'RC2 or another old cipher; convert it: openssl pkcs12 -in'],
  [keystore('subject.txt'), 'is not PEM, DER or PKCS12'],
  [keystore('.'), 'cannot be read'],
  [{ ...keystore('locked.pem'), sslKeystoreKey: PASSWORD }, 'are both set'],
  [{ sslKeystoreType: 'PKCS11' }, 'use PEM or PKCS12'],
  [{ sslEnabledProtocols: ['TLSv1.1', 'TLSv1'] }, 'holds TLSv1.1; write TLSv1.2,TLSv1.3'],
  [{ sslEnabledProtocols: ['TLSv1.2', 'TLSv13'] }, 'holds TLSv13; write TLSv1.2,TLSv1.3'],
  [{ sslCipherSuites: ['TLS_RSA_WITH_RC4_128_MD5'] }, 'unknown or too weak'],
])('invalid options are rejected without leaking the password (%#): %j', (options, cause) => {
  expect(() => contextOf(options)).toThrow(cause);
  expect(() => contextOf(options)).not.toThrow(PASSWORD);
});

test('a corrupt or truncated PKCS12 file is either read or rejected with a TlsFault', () => {
  const valid = readFileSync(fixture('triple-des.p12'));
  const file = join(directory, 'corrupt.p12');
  for (let at = 0; at < valid.length; at += at < 80 || at > valid.length - 60 ? 1 : 37) {
    for (const bytes of [valid.subarray(0, at), Buffer.from(valid).fill(0x84, at, at + 1)]) {
      writeFileSync(file, bytes);
      try {
        contextOf({ sslKeystoreLocation: file, sslKeystorePassword: PASSWORD });
      } catch (error) {
        expect(error).toBeInstanceOf(TlsFault);
      }
    }
  }
});
