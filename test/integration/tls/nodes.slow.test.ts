// W13: the peer port serves only authenticated nodes.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect as connectPlain } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect } from '@moldau/client';
import { clientConfiguration, type StreamEnd } from '@moldau/core';
import { GrpcTransport, type Secure } from '@moldau/rpc/grpc';
import { clientTls } from '@moldau/security/tls';
import { WAIT } from '@moldau/test-kit';
import { expect, test, vi } from 'vitest';
import { makeAuthority } from '../../kit/certificates.ts';
import type { NodeCluster, Settings } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes, tlsSettings } from '../../kit/clusters/secured-nodes.ts';

const principals = { 'peer.principals': 'User:CN=node-1;User:CN=node-2;User:CN=node-3' };

/** Calls every method of the peer port and returns the distinct outcomes. */
async function callOutcomes(nodes: NodeCluster, secure?: Secure): Promise<Set<string>> {
  const outcomes = new Set<string>();
  for (const method of [...nodes.node(1).peerServices.keys(), '/moldau.lane.v1.Lanes/Open']) {
    const transport = new GrpcTransport({ secure });
    const stream = transport.open(`127.0.0.1:${nodes.portsOf(1).peer}`, method, 'control');
    const end = await new Promise<StreamEnd | 'responded'>((resolve) => {
      stream.receive({ message: () => resolve('responded'), closed: resolve });
      stream.send(Buffer.alloc(0));
    });
    outcomes.add(end === 'responded' ? end : end.kind === 'failed' ? end.message : end.kind);
    transport.close();
  }
  return outcomes;
}

/** Creates a topic and produces to each partition. Resolves when every replica has the records. */
async function replicate(nodes: NodeCluster, topic: string, replicationFactor: number): Promise<void> {
  await using client = await connect({ bootstrap: nodes.address(1) });
  const configs = { 'min.insync.replicas': String(replicationFactor) };
  const { error } = await client.admin.createTopic({
    name: topic,
    partitions: replicationFactor,
    replicationFactor,
    configs,
  });
  expect(error).toBeUndefined();
  const records = Array.from({ length: replicationFactor }, (_, partition) => ({
    topic,
    partition,
    value: Buffer.alloc(300_000),
  }));
  expect(await client.producer().sendMany(records)).toHaveLength(replicationFactor);
}

test('W13: a node without a certificate cannot join, vote or replicate', async () => {
  await using nodes = await securedNodes([1, 2, 3]);
  await nodes.startReady([1, 2], (id) => ({ ...tlsSettings(nodes, id), ...principals }));
  await replicate(nodes, 'authenticated', 2);

  const presenting = (sslKeystoreLocation: string | null) =>
    clientTls(clientConfiguration({ sslTruststoreLocation: authorityOf(nodes).file, sslKeystoreLocation }));
  const foreign = makeAuthority(join(nodes.directory, 'foreign')).issue({ name: 'node-3' });
  expect([...(await callOutcomes(nodes))]).toEqual([expect.stringContaining('does not prove itself by TLS')]);
  expect([...(await callOutcomes(nodes, presenting(null)))]).toEqual(['unreachable']);
  expect([...(await callOutcomes(nodes, presenting(foreign.keystore)))]).toEqual(['unreachable']);
  const alice = presenting(authorityOf(nodes).issue({ name: 'alice' }).keystore);
  expect([...(await callOutcomes(nodes, alice))]).toEqual([
    expect.stringContaining('is User:CN=alice, not in peer.principals'),
  ]);
  await nodes.logged('peer 127.0.0.1 presented a certificate that is not trusted');

  void nodes.start(3);
  await nodes.logged('rejects this node: peer 127.0.0.1 does not prove itself');
  const status = (id: number) => nodes.node(id).quorum.status();
  const leader = await vi.waitUntil(() => [1, 2].find((id) => status(id).voters.length > 1), WAIT);
  const follower = 3 - leader;
  await nodes.kill(follower); // The leader now needs node 3 for a majority.
  await expect.poll(() => status(leader).role).not.toBe('leader');
  expect(nodes.servers.has(3), 'node 3 has joined the cluster').toBe(false);

  await Promise.all([follower, 3].map((id) => nodes.start(id, { ...tlsSettings(nodes, id), ...principals })));
  await nodes.ready(3);
});

test('nodes authenticate with the passwords in their JAAS configuration, and never log them', async () => {
  await using nodes = await securedNodes();
  const saslSettings = (user: string, password: string, more: Settings = {}): Settings => ({
    'security.inter.broker.protocol': 'SASL_PLAINTEXT',
    'sasl.mechanism.inter.broker.protocol': 'PLAIN',
    'listener.name.sasl_plaintext.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required username="${user}" password="${password}" user_one="canary-1" user_two="canary-2" user_other="canary-3";`,
    ...more,
  });
  const both = { 'peer.principals': 'User:one; User:two' };
  await nodes.start(1, saslSettings('one', 'canary-1', both));
  void nodes.start(2, saslSettings('two', 'canary-wrong'));
  await nodes.logged('1: peer 127.0.0.1 failed SASL authentication: wrong password');
  await nodes.logged('2: cannot connect to another node', 'rejected the authentication of User:two');
  void nodes.start(2, saslSettings('other', 'canary-3'));
  await nodes.logged('is User:other, not in peer.principals');
  expect([...(await callOutcomes(nodes))]).toEqual([expect.stringContaining('did not authenticate with SASL')]);
  const oversized = connectPlain(nodes.portsOf(1).peer, '127.0.0.1');
  oversized.write(Buffer.from('MLS1\xff\xff', 'latin1'));
  await once(oversized.resume(), 'close');
  await nodes.start(2, saslSettings('two', 'canary-2', both));
  await nodes.ready(1, 2);
  await replicate(nodes, 'authenticated', 2);
  expect(nodes.log.join()).not.toContain('canary');
});

test('with SASL_SSL, nodes present a server certificate and authenticate with SASL', async () => {
  await using nodes = await securedNodes();
  const sasl = {
    'listener.security.protocol.map': 'CLIENTS:PLAINTEXT,PEER:SASL_SSL',
    'listener.name.peer.scram-sha-512.sasl.jaas.config':
      'org.apache.kafka.common.security.scram.ScramLoginModule required username=node password=canary;',
  };
  await nodes.startReady([1, 2], (id) => ({ ...tlsSettings(nodes, id), ...sasl }));
  await replicate(nodes, 'both', 2);
  const trusting = clientTls(clientConfiguration({ sslTruststoreLocation: authorityOf(nodes).file }));
  expect([...(await callOutcomes(nodes, trusting))]).toEqual([
    expect.stringContaining('did not authenticate with SASL'),
  ]);
});

test('a standalone node reports to another node why it cannot join', async () => {
  await using nodes = await securedNodes();
  const sasl = { 'listener.security.protocol.map': 'CLIENTS:SASL_PLAINTEXT', 'sasl.enabled.mechanisms': 'PLAIN' };
  await nodes.start(1, { ...sasl, 'controller.quorum.voters': '' });
  void nodes.start(2);
  await nodes.logged(
    'rejects this node',
    'this node accepts no other node until both have security.inter.broker.protocol',
  );
});

test('a cluster migrates to TLS one node at a time', async () => {
  await using nodes = await securedNodes();
  const migrating = (id: number) => ({ ...tlsSettings(nodes, id), ...principals, 'peer.security.migration': true });
  await Promise.all([nodes.start(1, {}), nodes.start(2, migrating(2))]);
  await nodes.ready(1, 2);
  await replicate(nodes, 'half', 2);
  await nodes.logged('2: peer.security.migration allows unauthenticated connections');
  await nodes.stop(1);
  await nodes.start(1, { ...tlsSettings(nodes, 1), ...principals });
  await nodes.ready(1, 2);
  await replicate(nodes, 'nearly', 2);
});

test('W12: a node fails to start with a security setting that it cannot apply, and names the fix', async () => {
  await using nodes = await securedNodes();
  const good = tlsSettings(nodes, 1);
  const twoVoters = `1@127.0.0.1:${nodes.portsOf(1).peer},2@127.0.0.1:${nodes.portsOf(1).http}`;
  const cases: readonly (readonly [Settings, string])[] = [
    [
      { 'security.inter.broker.protocol': 'PLAINTEXT', 'controller.quorum.voters': twoVoters },
      'set security.inter.broker.protocol to SSL',
    ],
    [{ 'ssl.keystore.location': '' }, 'listener CLIENTS uses TLS but has no certificate; set ssl.keystore.location'],
    [{ 'ssl.keystore.location': authorityOf(nodes).issue({ name: 'late', days: -1 }).keystore }, 'late.pem expired on'],
    [{ 'ssl.truststore.location': '' }, 'it would trust every public CA; set ssl.truststore.location'],
    [{ 'ssl.client.auth': 'yes' }, 'ssl.client.auth is yes; write required, requested or none'],
    [
      { 'listener.name.clients.ssl.engine.factory.class': 'a.B' },
      'listener.name.clients.ssl.engine.factory.class names a Java class',
    ],
    [{ 'ssl.principal.mapping.rules': 'RULE:(/x/' }, 'ssl.principal.mapping.rules: Invalid regular expression'],
    [{ 'security.inter.broker.protocol': 'SASL_SSL' }, 'set listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config='],
    [{ 'peer.principals': 'User:CN=node-2' }, "peer.principals does not include this node's principal, User:CN=node-1"],
    [{ 'listener.security.protocol.map': 'OTHER:SSL' }, 'listener CLIENTS has no protocol'],
  ];
  for (const [overrides, why] of cases)
    await expect(
      nodes.start(1, { ...good, 'listener.security.protocol.map': 'CLIENTS:SSL', ...overrides }),
    ).rejects.toThrow(why);
  await expect(text(connectPlain(nodes.portsOf(1).peer, '127.0.0.1'))).rejects.toThrow('ECONNREFUSED');
});

test('a node warns about an old Node.js version, and about a certificate that has expired since its start', async () => {
  await using nodes = await securedNodes();
  const overrides = tlsSettings(nodes, 1);
  authorityOf(nodes).issue({ name: 'node-1', days: -1 });
  const real = Object.getOwnPropertyDescriptor(process.versions, 'node')!;
  Object.defineProperty(process.versions, 'node', { value: '24.9.0', configurable: true });
  vi.setSystemTime(Date.now() - 2 * 86_400_000); // OpenSSL still uses the real time.
  await nodes.start(1, overrides).finally(() => {
    vi.useRealTimers();
    Object.defineProperty(process.versions, 'node', real);
  });
  await nodes.logged('Node 24.9.0 has known vulnerabilities');
  await nodes.logged('cannot connect to another node', 'certificate has expired');
});

test('the lockfile has no grpc-js version that a single message can crash', () => {
  const lock = readFileSync(new URL('../../../pnpm-lock.yaml', import.meta.url), 'utf8');
  const versions = [...lock.matchAll(/@grpc\/grpc-js@([\d.]+)/g)].map(([, version]) => version!);
  expect(versions).not.toEqual([]);
  expect(versions.filter((version) => version.localeCompare('1.14.5', 'en', { numeric: true }) < 0)).toEqual([]);
});
