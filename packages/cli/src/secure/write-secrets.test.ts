import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resolveClientConfiguration } from '@moldau/core';
import { readJaas } from '@moldau/security';
import { expect, test } from 'vitest';
import { securityFiles } from '../cluster/security-files.ts';
import { newAuthority } from './certificates.ts';
import { passwordOf, replacePassword, writeCertificates, writeClientFiles } from './write-secrets.ts';

test("admin's new password reaches every client file unchanged, and no other user's is stored", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'moldau-secrets-'));
  const password = 'a "b" \\n;é ';
  expect(replacePassword(directory.path, 'admin', password)).toEqual([]);
  writeClientFiles(directory.path);
  expect(replacePassword(directory.path, 'alice', password)).toEqual([]);
  const [, admin, kcat] = replacePassword(directory.path, 'admin', password).map((file) => readFileSync(file, 'utf8'));
  const { configuration } = resolveClientConfiguration({ properties: admin! });
  const [module] = readJaas(configuration['sasl.jaas.config']!.reveal());
  expect([passwordOf(directory.path, 'admin'), module!.options.get('password')!.reveal()]).toEqual([
    password,
    password,
  ]);
  expect(kcat).toContain(`sasl.password=${password}\n`);
});

test('a keystore is replaced only by a certificate that the truststores accept', async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'moldau-secrets-'));
  const { authority, authorityKey, keystore } = securityFiles(directory.path);
  const [address, dir] = ['127.0.0.1:1', join(directory.path, 'node-1')];
  const node = { id: 1, pid: null, roles: [], client: address, peer: address, http: address, dir };
  const renew = () => writeCertificates(directory.path, [node]);
  const openssl = (...more: string[]) => {
    const fixed = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=company'.split(' ');
    execFileSync('openssl', [...fixed, '-keyout', authorityKey, '-out', authority, ...more], { stdio: 'ignore' });
  };
  const other = newAuthority({ name: 'other', days: 1 });
  await renew();
  writeFileSync(authority, other.certificate + readFileSync(authority));
  await renew();
  expect(new X509Certificate(readFileSync(keystore(1))).issuer).toContain('Moldau');
  openssl();
  await renew();
  const installed = readFileSync(keystore(1));
  expect(new X509Certificate(installed).checkIssued(new X509Certificate(readFileSync(authority)))).toBe(true);

  openssl('-addext', 'nameConstraints=permitted;DNS:example.com');
  await expect(renew()).rejects.toThrow('ca.pem would not accept');
  writeFileSync(authorityKey, other.key);
  await expect(renew()).rejects.toThrow('belongs to no certificate');
  openssl();
  const switched = join(directory.path, 'switched.pem');
  writeFileSync(switched, other.certificate);
  mkdirSync(dir);
  const settings = { 'listener.name.ssl.ssl.truststore.location': switched };
  writeFileSync(join(dir, 'tls-stores.json'), JSON.stringify({ settings }));
  await expect(renew()).rejects.toThrow('switched.pem would not accept');
  expect(readFileSync(keystore(1))).toEqual(installed);
});
