import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { resolveConfiguration } from '@moldau/core';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { writeCommonSettings } from './common-settings.ts';
import { allSetsOf, assignedSets } from './node-process.ts';

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-plan-'));
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true });
});

/** What the last of `count` nodes runs with. Node N serves clients on port 20N00. No node is started. */
async function planned(sets: readonly string[], count = 1, host = '127.0.0.1') {
  const nodes = Array.from({ length: count }, (_, index) => {
    const [client, peer, http] = [0, 1, 2].map((step) => `${host}:${20_100 + index * 100 + step}`);
    const id = index + 1;
    return { id, pid: null, roles: ['broker', 'controller'], client: client!, peer: peer!, http: http!, dir: `/${id}` };
  });
  const cluster = { clusterId: 'A'.repeat(22), nodes };
  const machine = { brokers: count, rack: undefined, layout: { host, nodes } };
  const common = await writeCommonSettings(directory, machine, { file: undefined, sets });
  const sources = { sets: allSetsOf(cluster, nodes.at(-1)!, common), environment: process.env };
  return {
    configuration: resolveConfiguration(sources).configuration,
    warnings: () => common.plan!.warnings(nodes.map((node) => assignedSets(cluster, node, common))),
  };
}

async function listen() {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  return { server, port: (server.address() as AddressInfo).port };
}

test.each([
  [['listeners=SSL://:9092'], 'SSL'],
  [['advertised.listeners=SASL_SSL://localhost:9092'], 'SASL_SSL'],
  [['listeners=a://:1,C://:2', 'controller.listener.names=C', 'listener.security.protocol.map=A:SSL,C:PLAINTEXT'], 'A'],
])('%j keeps its protocol, which also secures the peer port', async (sets, name) => {
  expect((await planned(sets, 2)).configuration).toMatchObject({
    listeners: [`${name}://127.0.0.1:20200`],
    'inter.broker.listener.name': name,
  });
});

test.each([
  [['listeners=SSL://:1,PLAINTEXT://:2'], 'keep only SSL'],
  [['listeners=PLAINTEXT://:1', 'advertised.listeners=SSL://localhost:1'], 'keep only SSL'],
  [['listeners=C://:1', 'controller.listener.names=C', 'listener.security.protocol.map=C:SSL'], 'no client listener'],
  [['listeners="SSL://:1"'], 'NAME://host:port'],
])('%j is rejected', async (sets, message) => {
  await expect(planned(sets)).rejects.toMatchObject({ exitCode: 2, message: expect.stringContaining(message) });
});

test.each([
  'node.id=7',
  'broker.id=7',
  'log.dir=/data',
  'process.roles=broker',
  `cluster.id=${'B'.repeat(22)}`,
  'port=19092',
  'peer.listener=127.0.0.1:1',
  'advertised.peer.listener=127.0.0.1:1',
  'http.listener=127.0.0.1:1',
  'controller.quorum.voters=1@127.0.0.1:1',
])('%s is named in a warning', async (set) => {
  expect((await planned([set])).warnings()).toEqual([expect.stringContaining(set.split('=')[0]!)]);
});

test('settings that agree with the assigned ones cause no warning', async () => {
  const sets = [
    'node.id=1',
    'listeners=PLAINTEXT://127.0.0.1:20100',
    'advertised.listeners=PLAINTEXT://localhost:20100',
  ];
  expect((await planned(sets)).warnings()).toEqual([]);
});

test('a secured directory keeps its own security settings, and names those that it replaces', async () => {
  mkdirSync(join(directory, 'security'));
  writeFileSync(join(directory, 'security', 'stage'), 'secured');
  const { configuration, warnings } = await planned(['super.users=User:bob']);
  expect(configuration.listeners).toEqual(['SASL_SSL://127.0.0.1:20100']);
  expect(warnings()).toEqual([expect.stringMatching(/^super.users is not used: moldau secure/)]);
});

test('another port is advertised only by a single broker, and only while a proxy listens there', async () => {
  const { server, port } = await listen();
  onTestFinished(() => void server.close());
  const set = `advertised.listeners=PLAINTEXT://localhost:${port}`;
  const advertised = async (sets: string[], count = 1) =>
    (await planned(sets, count)).configuration['advertised.listeners'];
  expect(await advertised([set])).toEqual([`PLAINTEXT://localhost:${port}`]);
  expect(await advertised([set], 2)).toEqual(['PLAINTEXT://localhost:20200']);
  expect(await advertised([set, `listeners=PLAINTEXT://:${port}`])).toEqual(['PLAINTEXT://localhost:20100']);
  await once(server.close(), 'close');
  expect(await advertised([set])).toEqual(['PLAINTEXT://localhost:20100']);
});

test('a host on which the nodes do not listen is not advertised', async () => {
  const { configuration } = await planned(['advertised.listeners=PLAINTEXT://127.0.0.9:9092']);
  expect(configuration['advertised.listeners']).toEqual([]);
});

test('a single broker beyond loopback keeps a published port, with a warning', async () => {
  const { configuration, warnings } = await planned(['advertised.listeners=PLAINTEXT://localhost:19092'], 1, '0.0.0.0');
  expect(configuration['advertised.listeners']).toEqual(['PLAINTEXT://localhost:19092']);
  expect(warnings()).toEqual([expect.stringContaining('only if it is forwarded')]);
});

test('only the owner can read the stored variables', async () => {
  vi.stubEnv('KAFKA_SSL_KEY_PASSWORD', 'a-secret');
  await planned([]);
  expect(statSync(join(directory, 'cluster.environment.json')).mode & 0o777).toBe(0o600);
});

test('KAFKA_PORT does not turn the TLS listener of a file into a PLAINTEXT one', () => {
  const sources = { properties: 'listeners=SSL://:9092', environment: { KAFKA_PORT: '9092' } };
  expect(resolveConfiguration(sources)).toMatchObject({
    configuration: { listeners: ['SSL://:9092'] },
    notes: ['KAFKA_PORT: not used, listeners is set too'],
  });
});
