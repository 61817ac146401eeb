// Keys and certificates in the formats that cert-manager, Kubernetes and Windows produce.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { connect } from '@moldau/client';
import { type ClientOptions, clientConfiguration } from '@moldau/core';
import { tlsContext } from '@moldau/security/tls';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { shownCertificate } from '../../../packages/cli/src/secure/shown-certificate.ts';
import { makeAuthority } from '../../kit/certificates.ts';
import type { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes, tlsSettings } from '../../kit/clusters/secured-nodes.ts';

/** A self-signed certificate with an empty subject, and its key. */
const NO_SUBJECT = join(import.meta.dirname, '../../kit/fixtures/keys/no-subject.pem');
let nodes: NodeCluster;

beforeAll(async () => {
  nodes = await securedNodes();
});
afterAll(() => nodes[Symbol.asyncDispose]());

function contextOf(options: ClientOptions) {
  const configuration = clientConfiguration(options);
  return tlsContext({ value: (name) => configuration[name] as never, nameOf: (name) => name });
}

function file(contents: string | Buffer, name = 'file'): string {
  writeFileSync(join(nodes.directory, name), contents);
  return join(nodes.directory, name);
}

test.each<[string, (pem: string) => string | Buffer]>([
  ['DER', (pem) => new X509Certificate(pem).raw],
  ['DER in base64', (pem) => new X509Certificate(pem).raw.toString('base64')],
  ['PEM in base64', (pem) => `${btoa(pem).replace(/.{76}/g, '$&\n')}\n`],
  ['PEM in UTF-16', (pem) => Buffer.from(`\ufeff${pem}`, 'utf16le')],
])('a truststore may be %s', (_, encode) => {
  const sslTruststoreLocation = file(encode(readFileSync(authorityOf(nodes).file, 'utf8')));
  expect(contextOf({ sslTruststoreLocation }).truststore).toMatchObject([{ subject: 'CN=authority' }]);
});

test('PEM text in a setting may be in base64, and a key file may be DER', () => {
  const { key, certificate } = authorityOf(nodes).issue({ name: 'app' });
  const [sslKeystoreKey, sslKeystoreCertificateChain] = [key, certificate].map((path) => readFileSync(path, 'base64'));
  const der = createPrivateKey(readFileSync(key)).export({ type: 'pkcs8', format: 'der' });
  for (const options of [
    { sslKeystoreKey: sslKeystoreKey!, sslKeystoreCertificateChain: sslKeystoreCertificateChain! },
    { sslKeystoreLocation: certificate, sslKeystoreKeyLocation: file(der) },
  ])
    expect(contextOf(options).keystore?.chain[0].subject).toBe('CN=app');
});

test('the error explains an incomplete keystore or an unreadable truststore', () => {
  const { key, certificate } = authorityOf(nodes).issue({ name: 'app' });
  expect(() => contextOf({ sslKeystoreLocation: certificate })).toThrow('ssl.keystore.key.location');
  expect(() => contextOf({ sslKeystoreKeyLocation: key })).toThrow('ssl.keystore.location');
  expect(() => contextOf({ sslTruststoreLocation: file('') })).toThrow('is empty');
  expect(() => contextOf({ sslTruststoreLocation: file('<html>404</html>') })).toThrow('is not PEM, DER or PKCS12');
});

test('a node serves and reloads a key and a certificate from two files, and accepts a client without a subject', async () => {
  const { key, certificate } = authorityOf(nodes).issue({ name: 'node' });
  await nodes.startReady([1], {
    'listener.security.protocol.map': 'CLIENTS:SSL',
    'security.inter.broker.protocol': 'SSL',
    'ssl.keystore.location': certificate,
    'ssl.keystore.key.location': key,
    'ssl.truststore.location': authorityOf(nodes).file,
    'listener.name.clients.ssl.truststore.location': NO_SUBJECT,
    'ssl.client.auth': 'required',
    'authorizer.class.name': 'moldau',
  });
  await using client = await connect({
    bootstrap: nodes.address(1),
    securityProtocol: 'SSL',
    sslTruststoreLocation: authorityOf(nodes).file,
    sslKeystoreLocation: NO_SUBJECT,
  });
  await expect(client.admin.createTopic({ name: 'orders', partitions: 1 })).rejects.toThrow('User: needs CREATE');

  authorityOf(nodes).issue({ name: 'node' });
  await nodes.servers.get(1)!.reloadCertificates();
  const pem = readFileSync(NO_SUBJECT);
  const options = { host: '127.0.0.1', port: nodes.portsOf(1).client, ca: readFileSync(authorityOf(nodes).file) };
  const socket = connectTls({ ...options, key: pem, cert: pem });
  await once(socket, 'secureConnect');
  expect(socket.getPeerX509Certificate()?.raw).toEqual(new X509Certificate(readFileSync(certificate)).raw);
  socket.destroy();
});

test('both files can be replaced by changing their settings, but only within their directory', async () => {
  await using own = await securedNodes();
  const first = authorityOf(nodes).issue({ name: 'node' });
  await own.startReady([1], {
    'listener.security.protocol.map': 'CLIENTS:SSL',
    'ssl.keystore.location': first.certificate,
    'ssl.keystore.key.location': first.key,
  });
  const tls = { securityProtocol: 'SSL', sslTruststoreLocation: authorityOf(nodes).file } as const;
  await using client = await connect({ bootstrap: own.address(1), ...tls });
  const alter = (certificate: string, key: string) => {
    const prefix = 'listener.name.clients.ssl.keystore';
    const set = { [`${prefix}.location`]: certificate, [`${prefix}.key.location`]: key };
    return client.admin.alterConfigs({ type: 'broker', name: '1' }, { set });
  };
  const outside = alter(first.certificate, join(nodes.directory, 'other', 'tls.key'));
  await expect(outside).rejects.toThrow(/ssl.keystore.key.location.*is outside the directory/);

  const next = makeAuthority(join(nodes.directory, 'next')).issue({ name: 'node' });
  const certificate = readFileSync(next.certificate);
  await alter(file(certificate, 'next.crt'), file(readFileSync(next.key), 'next.key'));
  const presentedSerial = async () =>
    (await shownCertificate({ host: '127.0.0.1', port: own.portsOf(1).client }))?.serialNumber;
  await expect.poll(presentedSerial).toBe(new X509Certificate(certificate).serialNumber);
});

test('a node fails to start if its certificate has an empty subject', async () => {
  const start = nodes.start(1, { ...tlsSettings(nodes, 1), 'ssl.keystore.location': NO_SUBJECT });
  await expect(start).rejects.toThrow(/has an empty subject.*commonName/);
});

test('a client that offers ALPN has to include h2', async () => {
  await nodes.startReady([1], { ...tlsSettings(nodes, 1), 'listener.security.protocol.map': 'CLIENTS:SSL' });
  const options = { host: '127.0.0.1', port: nodes.portsOf(1).client, ca: readFileSync(authorityOf(nodes).file) };
  const outcomes = [['kafka'], ['kafka', 'h2'], []].map(async (ALPNProtocols) => {
    const socket = connectTls({ ...options, ALPNProtocols });
    const outcome = await once(socket, 'secureConnect').then(
      () => socket.alpnProtocol,
      ({ code }) => code,
    );
    socket.destroy();
    return outcome;
  });
  expect(await Promise.all(outcomes)).toEqual(['ERR_SSL_TLSV1_ALERT_NO_APPLICATION_PROTOCOL', 'h2', false]);
});
