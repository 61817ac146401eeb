// Dynamic settings that switch a listener to another keystore or truststore.
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import { connect } from '@moldau/client';
import { silentLogger } from '@moldau/core';
import { PeerAccess, readAppliedStores } from '@moldau/server/io';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ListenerKeys } from '../../../packages/server/src/io/authentication/listener-keys.ts';
import type { NodeCluster, Settings } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes, tlsSettings } from '../../kit/clusters/secured-nodes.ts';
import { moldau } from '../../kit/programs/moldau.ts';

const KEYSTORE = 'listener.name.clients.ssl.keystore.location';
const TRUSTSTORE = 'listener.name.clients.ssl.truststore.location';

let nodes: NodeCluster;
let settings: Record<number, Settings>;

beforeAll(async () => {
  nodes = await securedNodes();
  const of = (id: number) => ({
    ...tlsSettings(nodes, id),
    'peer.principals': 'User:CN=node-1;User:CN=node-2',
    'listener.security.protocol.map': 'CLIENTS:SSL,HTTP:SSL',
  });
  settings = { 1: of(1), 2: of(2) };
  await nodes.startReady([1, 2], (id) => settings[id]!);
});

afterAll(() => nodes[Symbol.asyncDispose]());

async function alter(broker: string, set: Record<string, string>): Promise<string | undefined> {
  const sslTruststoreLocation = authorityOf(nodes).file;
  await using client = await connect({ bootstrap: nodes.address(1), securityProtocol: 'SSL', sslTruststoreLocation });
  return await client.admin.alterConfigs({ type: 'broker', name: broker }, { set }).catch(({ message }) => message);
}

const whereIs = (id: number, port: 'client' | 'http') => ({
  host: '127.0.0.1',
  port: nodes.portsOf(id)[port],
  ca: readFileSync(authorityOf(nodes).file),
});

async function presentedSerial(id: number): Promise<string | undefined> {
  const socket = connectTls(whereIs(id, 'client'));
  await once(socket, 'secureConnect');
  const serial = socket.getPeerX509Certificate()?.serialNumber;
  socket.destroy();
  return serial;
}

test.each(['1', '2', ''])("a store that a node cannot use is rejected for broker '%s'", async (broker) => {
  expect(await alter(broker, { [KEYSTORE]: join(nodes.directory, 'missing.pem') })).toMatch(/cannot apply.*missing/);
  expect(await alter(broker, { [TRUSTSTORE]: join(nodes.directory, 'other', 'ca.pem') })).toContain('is outside');
});

test('a mistyped listener name is rejected', async () => {
  expect(await alter('2', { 'listener.name.client.ssl.keystore.location': 'x' })).toContain('no such listener');
});

test('headers that are too large get 431 with the reason', async () => {
  const headers = { authorization: `Bearer ${'x'.repeat(100_000)}` };
  const request = get({ ...whereIs(1, 'http'), path: '/metrics', headers, agent: false });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  expect([response.statusCode, await text(response)]).toEqual([431, expect.stringContaining('use a smaller token')]);
});

test('a node restarts with the keystore that it was switched to, and doctor reports when that is lost', async () => {
  const next = join(nodes.directory, 'next.pem');
  copyFileSync(authorityOf(nodes).issue({ name: 'node-2', days: 9 }).keystore, next);
  const { serialNumber } = new X509Certificate(readFileSync(next));
  const everywhere = ['clients', 'http', 'ssl'].map((name) => [KEYSTORE.replace('clients', name), next]);
  expect(await alter('2', Object.fromEntries(everywhere))).toBeUndefined();
  await expect.poll(() => presentedSerial(2)).toBe(serialNumber);
  await nodes.servers.get(2)!.reloadCertificates();
  await nodes.stop(2);
  expect(await alter('2', { [TRUSTSTORE]: authorityOf(nodes).file })).toContain('node 2 does not respond');

  authorityOf(nodes).issue({ name: 'node-2', days: -1 }); // This replaces the file of the static setting.
  await nodes.startReady([2], settings[2]);
  expect(await presentedSerial(2)).toBe(serialNumber);

  (await PeerAccess.open(nodes.configuration(2, settings[2]), silentLogger)).close(); // This is what --as-node does.

  rmSync(next);
  await nodes.servers.get(2)!.reloadCertificates();
  const tls = [
    'security.protocol=SSL',
    `ssl.truststore.location=${authorityOf(nodes).file}`,
    'ssl.truststore.type=PEM',
  ];
  const file = join(nodes.directory, 'client.properties');
  writeFileSync(file, tls.join('\n'));
  const { stdout } = await moldau(['doctor', '--production', '--bootstrap', nodes.address(1), '--config', file]);
  expect(stdout).toContain('production: listener CLIENTS of node 2 still uses its previous certificates');
  expect(stdout).toContain('production: broker 2: a certificate expires on');
});

test('a node never returns to the truststore that it was switched from', () => {
  const [keystore, truststore] = [join(nodes.directory, 'keys.pem'), join(nodes.directory, 'trust.pem')];
  copyFileSync(String(settings[1]!['ssl.keystore.location']), keystore);
  copyFileSync(authorityOf(nodes).file, truststore);
  const stores: Record<string, string> = { [KEYSTORE]: keystore, [TRUSTSTORE]: truststore };
  const load = () => new ListenerKeys(nodes.configuration(1, settings[1]), 'CLIENTS', (name) => stores[name]);
  expect(load().applied).toEqual(stores);
  rmSync(keystore);
  expect(load().applied).toEqual({ [TRUSTSTORE]: truststore });
  rmSync(truststore);
  expect(load).toThrow(/was switched to other stores.*trust\.pem/);
  writeFileSync(join(nodes.directory, 'tls-stores.json'), '{"settings":');
  expect(() => readAppliedStores(nodes.directory)).toThrow('the truststore in use is unknown');
});
