import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { connect } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { serverProgram } from '../../packages/cli/src/cluster/server-program.ts';
import { freePorts } from '../../packages/testing/src/free-ports.ts';
import { makeAuthority } from '../kit/certificates.ts';
import { unpackFormerVersion } from '../kit/clusters/former-version.ts';
import { startNode } from '../kit/clusters/node-process.ts';
import { until } from '../kit/until.ts';

const today = fileURLToPath(serverProgram());

/** Three voters, each a process of either version. Node 2 is no broker, so only its fetches tell its version. */
async function threeNodes(directory: string) {
  const ports = await freePorts(9);
  const portOf = (id: number, kind: number) => `127.0.0.1:${ports[3 * (id - 1) + kind]}`;
  const start = (id: number, program: string, { data = `node-${id}`, more = {} } = {}) => {
    const settings = {
      'node.id': id,
      'process.roles': id === 2 ? 'controller' : 'broker,controller',
      'controller.quorum.voters': [1, 2, 3].map((voter) => `${voter}@${portOf(voter, 1)}`).join(),
      listeners: `PLAINTEXT://${portOf(id, 0)}`,
      'peer.listener': portOf(id, 1),
      'http.listener': portOf(id, 2),
      'log.dirs': join(directory, data),
      'min.insync.replicas': 1,
      ...more,
    };
    return startNode(program, settings);
  };
  return { start, bootstrap: portOf(1, 0), metricsOf: (id: number) => `http://${portOf(id, 2)}/metrics` };
}

test('the former version takes part until the first user, and is refused after it', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-former-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const former = unpackFormerVersion(join(directory, 'sources'), 4);
  const { start, bootstrap, metricsOf } = await threeNodes(directory);
  const others = [start(1, today), start(2, today)];
  const old = start(3, former);
  await using client = await connect({ bootstrap, timeoutMs: 50_000 });
  const { admin } = client;
  const isActive = async () => (await admin.metadata()).brokers.some(({ id, state }) => id === 3 && state === 'active');
  await until('node 3 takes part', isActive);
  await admin.createTopic({ name: 'web', assignment: [[3, 1]] });

  const refusal = { error: 'UNSUPPORTED_VERSION', message: expect.stringContaining('an earlier version on node 3') };
  await expect(admin.setUser('alice', 'secret')).rejects.toMatchObject(refusal);
  await expect(admin.alterQuotas({ user: 'alice' }, { set: { producer_byte_rate: 1 } })).rejects.toMatchObject(refusal);
  await client.producer().send({ topic: 'web', value: 'beside the former version' });
  expect(await (await fetch(metricsOf(3))).text()).toContain('moldau_requests');
  expect(old.child.exitCode).toBeNull();

  await old.stop();
  cpSync(join(directory, 'node-3'), join(directory, 'before-upgrade'), { recursive: true });
  const upgraded = start(3, today);
  await until('the first user is accepted', () => admin.setUser('alice', 'secret').then(() => true));
  await until('node 3 takes part again', isActive);
  await upgraded.stop();

  const rolledBack = start(3, former);
  expect(await rolledBack.ended).toEqual([1, null]);
  expect(rolledBack.output).toContain('node 3 with users, ACLs or quotas, which need a later version of Moldau');

  const restored = start(3, former, { data: 'before-upgrade' });
  await until('it is refused', () => restored.output.includes('the version of broker 3 cannot read the users'));
  await admin.setUser('bob', 'secret');
  await client.producer().send({ topic: 'web', value: 'without it' });
  expect(others.map(({ output }) => output).join()).toContain('node 3 gets no metadata');
  expect([...others, restored].map(({ child }) => child.exitCode)).toEqual([null, null, null]);
});

test('the former version votes, leads and copies while the others change over to TLS, until the last step', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-former-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  const former = unpackFormerVersion(join(directory, 'sources'), 4);
  const authority = makeAuthority(directory);
  const { start, bootstrap } = await threeNodes(directory);
  const proving = (isMigrating: boolean) => ({
    more: {
      'security.inter.broker.protocol': 'SSL',
      'ssl.keystore.location': authority.issue({ name: 'node' }).keystore,
      'ssl.truststore.location': authority.file,
      'peer.security.migration': isMigrating,
    },
  });
  const nodes = [start(1, today, proving(true)), start(2, today, proving(true)), start(3, former)];
  const close = async (id: number) => {
    await nodes[id - 1]!.stop();
    const node = start(id, today, proving(false));
    nodes[id - 1] = node;
    await until(`node ${id} is back`, () => node.output.includes(id === 2 ? 'listening' : 'taking part'));
  };
  await until('both brokers take part', () => [0, 2].every((at) => nodes[at]!.output.includes('taking part')));
  await using client = await connect({ bootstrap, timeoutMs: 50_000 });
  const topics: string[] = [];
  /** Each broker leads a partition, and the other has to copy it. */
  const write = async (topic: string) => {
    const assignment = [
      [1, 3],
      [3, 1],
    ];
    await client.admin.createTopic({ name: topic, assignment, configs: { 'min.insync.replicas': '2' } });
    await client.producer().sendMany([0, 1].map((partition) => ({ topic, partition, value: topic })));
    topics.push(topic);
  };
  await write('beside');
  await nodes[1]!.stop();
  await write('by-its-vote');

  await close(2);
  await close(1);
  await until('it is refused', () => nodes.some(({ output }) => output.includes('does not prove itself by TLS')));
  await close(3);
  await write('after');
  const consumer = client.consumer({ topics, from: 'beginning' });
  const values: string[] = [];
  await until('all is read', async () => {
    values.push(...(await consumer.poll({ timeoutMs: 1000 })).map(({ value }) => String(value)));
    return values.length >= 2 * topics.length;
  });
  expect(values.sort()).toEqual([...topics, ...topics].sort());
});
