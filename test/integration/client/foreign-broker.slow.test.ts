import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { type AddressInfo, connect as connectTcp, createServer, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { connect } from '@moldau/client';
import type { ClientOptions } from '@moldau/core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { makeAuthority } from '../../kit/certificates.ts';
import type { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes, tlsSettings } from '../../kit/clusters/secured-nodes.ts';

const NOT_MOLDAU = /speaks Kafka's protocol but not gRPC.*set protocol to 'auto' or 'kafka'/;
let nodes: NodeCluster;

beforeAll(async () => {
  nodes = await securedNodes();
  await nodes.startReady([1]);
});
afterAll(() => nodes[Symbol.asyncDispose]());

/** Forwards to the node, but closes the first `rejections` HTTP/2 connections as Apache Kafka does. */
async function proxy(rejections: number, keystore?: string): Promise<string> {
  const forward = (near: Socket) =>
    near
      .on('error', () => {})
      .once('data', (first: Buffer) => {
        if (first.toString('latin1', 0, 4) === 'PRI ' && rejections-- > 0) return near.destroy();
        const far = connectTcp(nodes.portsOf(1).client, '127.0.0.1').on('error', () => {});
        far.write(first);
        near.pipe(far).pipe(near);
        return near.once('close', () => far.destroy());
      });
  const pem = keystore && readFileSync(keystore);
  const server = pem ? createTlsServer({ key: pem, cert: pem }, forward) : createServer(forward);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test("at a broker without gRPC, connect falls back to Kafka's protocol or fails, without waiting for its timeout", async () => {
  const secured = await proxy(Infinity, authorityOf(nodes).issue({ name: 'kafka' }).keystore);
  const tls = { securityProtocol: 'SSL', sslTruststoreLocation: authorityOf(nodes).file } as const;
  for (const target of [{ bootstrap: [await proxy(Infinity), nodes.address(2)] }, { bootstrap: secured, ...tls }]) {
    const options = { ...target, timeoutMs: 3_600_000 };
    await expect(connect({ ...options, protocol: 'moldau' })).rejects.toThrow(NOT_MOLDAU);
    await using client = await connect(options);
    expect(client.protocol).toBe('kafka');
  }
});

test('a Moldau broker that closes one connection, or follows a Kafka broker in the list, is still reached', async () => {
  for (const bootstrap of [[await proxy(1)], [await proxy(Infinity), nodes.address(1)]]) {
    await using client = await connect({ bootstrap });
    expect(client.protocol).toBe('moldau');
    expect((await client.admin.metadata({ topics: [] })).brokers).toHaveLength(1);
  }
});

test('a client certificate that the broker does not trust is named as the likely cause', async () => {
  await using secured = await securedNodes();
  const listener = { 'listener.security.protocol.map': 'CLIENTS:SSL', 'ssl.client.auth': 'required' };
  await secured.startReady([1], { ...tlsSettings(secured, 1), ...listener });
  const options = {
    bootstrap: secured.address(1),
    securityProtocol: 'SSL',
    sslTruststoreLocation: authorityOf(secured).file,
    sslKeystoreLocation: makeAuthority(secured.directory, 'other').issue({ name: 'app' }).keystore,
    timeoutMs: 300,
  } as const;
  await expect
    .poll(() => connect(options).catch(String))
    .toMatch(/closed the connection after the TLS handshake.*may not trust the client certificate/);
});

test('a TLS broker without a quorum is not reported as a certificate problem alone', async () => {
  await using secured = await securedNodes([1, 2]);
  const settings = {
    'listener.security.protocol.map': 'CLIENTS:SSL',
    'peer.principals': 'User:CN=node-1; User:CN=node-2',
  };
  const start = (id: number) => secured.start(id, { ...tlsSettings(secured, id), ...settings });
  await Promise.all([1, 2].map(start));
  await secured.ready(1, 2);
  await secured.kill(2);
  await start(1);
  const failure = (options: ClientOptions) =>
    connect({
      bootstrap: secured.address(1),
      securityProtocol: 'SSL',
      sslTruststoreLocation: authorityOf(secured).file,
      timeoutMs: 300,
      ...options,
    }).catch(String);
  await expect
    .poll(() => failure({}))
    .toMatch(/after the TLS handshake.*\(BROKER_NOT_AVAILABLE\); check that a majority of the controllers/);
  const sslKeystoreLocation = authorityOf(secured).issue({ name: 'app' }).keystore;
  await expect
    .poll(() => failure({ sslKeystoreLocation }))
    .toMatch(/may not trust the client certificate.*majority of the controllers/);
});
