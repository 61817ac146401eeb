import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Cluster, Job, NewAcl } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { PASSWORD, SECURED, userOf } from '../../kit/plain-users.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { fill, lagOf, newQueue } from '../../kit/queues/scenarios.ts';
import { until } from '../../kit/until.ts';

let cluster: TestCluster;
let root: Cluster;
let worker: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { ...SECURED, 'offsets.topic.num.partitions': 1 } });
  [root, worker] = [await userOf(cluster, 'root'), await userOf(cluster, 'worker')];
});
afterAll(() => cluster.stop());

const acl = (operation: string, resourceType: 'topic' | 'group', resourceName: string) =>
  ({ permission: 'allow', principal: 'User:worker', operation, resourceType, resourceName }) as NewAcl;

async function set(name: string, acls: readonly NewAcl[]): Promise<void> {
  await newQueue({ client: root }, name, 1);
  await fill({ client: root }, name, 2);
  if (acls.length > 0) await root.admin.addAcls(acls);
}

test.each([
  ['no-group', 'describe', 'read', /READ on group no-group/],
  ['no-topic', 'read', 'describe', /READ on topic no-topic/],
])(
  'a worker without READ gets no record, and the error names the permission: %s',
  async (name, onGroup, onTopic, hint) => {
    await set(name, [acl(onGroup, 'group', name), acl(onTopic, 'topic', name)]);
    await using queue = worker.queue({ group: name, topics: [name] });
    await expect(queue.run({ handle() {} })).rejects.toThrow(hint);
    expect(await worker.admin.describeQueue(name)).toMatchObject({
      deadLetters: -1,
      partitions: [{ ready: 2, inflight: 0 }],
    });
  },
);

test.each(['topic', 'group'] as const)(
  'READ suffices to work, and revoking it on the %s stops deliveries and acknowledgements',
  async (type) => {
    const name = `revoked-${type}`;
    await set(name, [acl('read', 'group', name), acl('read', 'topic', name), acl('describe', type, name)]);
    await using queue = worker.queue({ group: name, topics: [name] });
    const jobs = queue[Symbol.asyncIterator]();
    const next = async () => (await jobs.next()).value as Job;
    await (await next()).reject('the broker writes this dead letter');
    const held = await next();
    const waiting = next().catch((error) => error);
    await until('the dead letter is written', async () => (await lagOf({ client: root }, name)) === 1);
    await root.admin.removeAcls([acl('read', type, name)]);
    await fill({ client: root }, name, 1);
    const error = `${type.toUpperCase()}_AUTHORIZATION_FAILED`;
    expect(await waiting).toMatchObject({ error });
    await expect(held.ack()).rejects.toMatchObject({ error });
    expect(await lagOf({ client: root }, name)).toBe(2);
  },
);

test('the admin calls need their permissions, and hide the topics that the user may not describe', async () => {
  await set('hidden', []);
  const { admin } = worker;
  const denied = { error: 'GROUP_AUTHORIZATION_FAILED' };
  await expect(admin.describeQueue('hidden')).rejects.toMatchObject(denied);
  await expect(admin.listInflight('hidden')).rejects.toMatchObject(denied);
  await root.admin.addAcls([acl('describe', 'group', 'hidden')]);
  expect((await admin.describeQueue('hidden')).partitions).toEqual([]);
  await expect(admin.resetQueue('hidden', [{ topic: 'hidden', partition: 0, offset: 2 }])).rejects.toThrow(
    /READ on group hidden/,
  );
  await expect(admin.deleteQueueOffsets('hidden', ['hidden'])).rejects.toThrow(/DELETE on group hidden/);
  expect(await lagOf({ client: root }, 'hidden')).toBe(2);
});

test('createQueue needs the permissions that the manual lists, and leaves a running queue where it is', async () => {
  await root.admin.createTopic({ name: 'own', partitions: 1 });
  await root.admin.addAcls([
    ...(['read', 'alter-configs', 'describe-configs'] as const).map((operation) => acl(operation, 'group', 'own')),
    ...(['create', 'describe-configs', 'write'] as const).map((operation) => acl(operation, 'topic', 'dlq.own')),
    acl('read', 'topic', 'own'),
  ]);
  const own = { group: 'own', topics: ['own'] };
  await worker.admin.createQueue(own);
  await fill({ client: root }, 'own', 2);
  await using queue = worker.queue(own);
  await (await queue[Symbol.asyncIterator]().next()).value!.ack();
  await worker.admin.createQueue(own);
  expect(await lagOf({ client: root }, 'own')).toBe(1);
});

test('createQueue needs no permission to list the queues that might have its default dead-letter topic', async () => {
  const [group, letters] = ['eu-mail', 'dlq.eu-mail'];
  await root.admin.createTopics([group, letters].map((name) => ({ name, partitions: 1 })));
  await root.admin.addAcls([
    ...(['read', 'alter-configs', 'describe-configs'] as const).map((operation) => acl(operation, 'group', group)),
    ...(['alter-configs', 'write'] as const).map((operation) => acl(operation, 'topic', letters)),
    acl('read', 'topic', group),
  ]);
  await worker.admin.createQueue({ group, topics: [group] });
  expect(await root.admin.describeQueue(group)).toMatchObject({ deadLetterTopic: letters });
});

/** Creates a topic, and a dead-letter topic with three letters for it, which the worker may read. */
async function withLetters(name: string): Promise<void> {
  await root.admin.createTopics([name, `dlq.${name}`].map((topic) => ({ name: topic, partitions: 1 })));
  await using producer = root.producer();
  const letter = { topic: `dlq.${name}`, value: 'job', headers: { 'x-original-topic': name } };
  await producer.sendMany([letter, letter, letter]);
  await root.admin.addAcls([acl('read', 'topic', `dlq.${name}`), acl('read', 'topic', name)]);
}

test('the preview of a redrive names the missing permissions, and a denied redrive leaves its letters', async () => {
  await withLetters('denied');
  const directory = mkdtempSync(join(tmpdir(), 'moldau-test-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const config = join(directory, 'worker.properties');
  const login = `org.apache.kafka.common.security.plain.PlainLoginModule required username="worker" password="${PASSWORD}";`;
  writeFileSync(config, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=${login}\n`);
  const redrive = (...flags: string[]) =>
    moldau(['redrive', 'dlq.denied', '--config', config, ...flags], '', cluster.bootstrap);
  await root.admin.addAcls([acl('describe', 'group', 'redrive.dlq.denied')]);
  const both = /Read on group 'redrive.dlq.denied'.*\n.*Write on topic 'denied'/;
  expect(await redrive()).toMatchObject({ code: 2, stderr: expect.stringMatching(both) });
  await root.admin.addAcls([acl('read', 'group', 'redrive.dlq.denied')]);
  expect(await redrive('--execute')).toMatchObject({ code: 2, stderr: expect.stringContaining('Write on topic') });
  await root.admin.addAcls([acl('write', 'topic', 'denied')]);
  expect(await redrive('--execute')).toMatchObject({ code: 0, stdout: expect.stringContaining('3 records sent') });
});

test('a redrive stops at an error that is not the fault of one record', async () => {
  await withLetters('revoked');
  const group = 'redrive.dlq.revoked';
  await root.admin.addAcls([acl('read', 'group', group), acl('write', 'topic', 'another')]);
  await expect((await worker.planRedrive('dlq.revoked')).execute()).rejects.toThrow(/needs Write on topic 'revoked'/);
  await root.admin.addAcls([acl('write', 'topic', 'revoked')]);
  const { execute: redrive } = await worker.planRedrive('dlq.revoked');
  await root.admin.removeAcls([acl('write', 'topic', 'revoked')]);
  await expect(redrive()).rejects.toThrow(/stopped at dlq.revoked-0 offset 0.*TOPIC_AUTHORIZATION_FAILED/);
  await root.admin.addAcls([acl('write', 'topic', 'revoked')]);
  expect(await redrive()).toEqual({ sent: 3, rejected: 0 });
});
