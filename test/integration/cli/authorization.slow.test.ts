import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Cluster } from '@moldau/client';
import type { Logger, TopicId } from '@moldau/core';
import { type ApiName, apis } from '@moldau/kafka-protocol';
import { aclInWords, type Grant, type TemplateName, templateEntries } from '@moldau/security';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { authorizationRequests } from '../../../packages/broker/src/testing/authorization-requests.ts';
import { HttpClient } from '../../kit/http-client.ts';
import { PASSWORD, PLAIN, SECURED, userOf } from '../../kit/plain-users.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { isDenied } from '../../kit/protocol/decisions.ts';
import { Peer } from '../../kit/protocol/peer.ts';

let cluster: TestCluster;
let root: Cluster;
let reader: Cluster;
let webId: TopicId;
const directory = mkdtempSync(join(tmpdir(), 'moldau-authorization-'));
const denials: string[] = [];
const creations: string[] = [];

async function grant(template: TemplateName, what: Grant): Promise<void> {
  const entries = templateEntries(template, what);
  if ('error' in entries) throw new Error(entries.error);
  await root.admin.addAcls(entries.map(aclInWords));
}

beforeAll(async () => {
  const info = (line: string) => {
    if (line.includes(' is Denied operation ')) denials.push(line);
    else if (line.includes('for request = CreateTopics')) creations.push(line);
  };
  const logger: Logger = { debug() {}, info, warn() {}, error() {}, child: () => logger };
  const settings = {
    ...SECURED,
    'offsets.topic.num.partitions': 2,
    'transaction.state.log.num.partitions': 2,
  };
  cluster = await startCluster({ brokers: 3, logger, settings });
  [root, reader] = await Promise.all([userOf(cluster, 'root'), userOf(cluster, 'reader')]);
  const [web] = await root.admin.createTopics([
    { name: 'web', partitions: 1 },
    { name: 'pay', partitions: 3 },
  ]);
  webId = web!.id;
  await root.admin.addAcls([
    { permission: 'allow', principal: 'User:reader', operation: 'read', resourceType: 'topic', resourceName: 'web' },
  ]);
  await using producer = root.producer();
  await producer.send({ topic: 'web', value: 'hello' });
  const jaas = `sasl.jaas.config=${PLAIN} username="reader" password="${PASSWORD}";`;
  writeFileSync(join(directory, 'reader'), `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n${jaas}\n`, {
    mode: 0o600,
  });
});

afterAll(async () => {
  await cluster.stop();
  rmSync(directory, { recursive: true });
});

async function firstValue(client: Cluster, options: Parameters<Cluster['consumer']>[0]): Promise<string | undefined> {
  await using consumer = client.consumer({ from: 'beginning', ...options });
  for await (const { value } of consumer) return String(value);
  return undefined;
}

describe('a user with Read on one topic can do that and nothing else', () => {
  test('over the Kafka protocol, and each denial is one line of the audit log', async () => {
    const peer = new Peer('moldau', cluster.bootstrap);
    await peer.request('saslHandshake', { mechanism: 'PLAIN' });
    await peer.request('saslAuthenticate', { authBytes: Buffer.from(`\0reader\0${PASSWORD}`) });
    const { apiKeys } = await peer.request('apiVersions', {}, 2);
    const allowed: string[] = [];
    for (const [name, buildRequest] of Object.entries(authorizationRequests)) {
      const version = apiKeys.find(({ apiKey }) => apiKey === apis[name as ApiName].key)!.maxVersion;
      const request = buildRequest({ topic: 'web', topicId: webId, group: 'g', transactionalId: 't' }, version);
      const before = denials.length;
      const response = await peer.request(name as ApiName, request as never, version);
      if (!isDenied(response)) allowed.push(name);
      const rejections = /^(?:describe|alter|incrementalAlter)Configs$/.test(name) ? 2 : 1; // a topic and a group
      expect(denials.length - before, name).toBe(isDenied(response) ? rejections : 0);
    }
    peer.close();
    expect(allowed).toEqual([
      'fetch',
      'listOffsets',
      'metadata',
      'describeTopicPartitions',
      'offsetForLeaderEpoch',
      'describeProducers',
    ]);
  });

  test('with the SDK, which names the missing permission', async () => {
    expect(await firstValue(reader, { topics: ['web'] })).toBe('hello');
    expect((await reader.admin.metadata()).topics).toMatchObject([{ name: 'web' }]);
    await using producer = reader.producer();
    await using careless = reader.producer({ enableIdempotence: false });
    await using transactional = reader.producer({ transactionalId: 't' });
    const rejected = {
      'READ on topic pay': firstValue(reader, { topics: ['pay'] }),
      'READ on topic absent': firstValue(reader, { topics: ['absent'] }),
      'READ on group g': firstValue(reader, { topics: ['web'], group: 'g' }),
      'this user needs WRITE on topic web': producer.send({ topic: 'web', value: 'a' }),
      'User:reader needs WRITE on topic web': careless.send({ topic: 'web', value: 'a' }),
      'WRITE on topic pay': careless.send({ topic: 'pay', value: 'a' }),
      'WRITE on transactional id t': transactional.transaction(() => {}),
      'CREATE on topic new': reader.admin.createTopic({ name: 'new' }),
      'ALTER_CONFIGS on topic web': reader.admin.alterConfigs(
        { type: 'topic', name: 'web' },
        { remove: ['retention.ms'] },
      ),
      'DESCRIBE on group g': reader.admin.groupOffsets('g'),
      'DESCRIBE on the cluster': reader.admin.describeQuorum(),
      'ALTER on the cluster': reader.admin.setUser('friend', 'password'),
    };
    await Promise.all(Object.entries(rejected).map(([permission, call]) => expect(call).rejects.toThrow(permission)));
  });

  test('on the command line', async () => {
    const run = (line: string) =>
      moldau([...line.split(' '), '--config', join(directory, 'reader')], 'a\n', cluster.bootstrap);
    expect(await run('consume web --from-beginning --max-messages 1')).toMatchObject({ code: 0, stdout: 'hello\n' });
    const rejected = {
      'produce web': 'WRITE on topic web',
      'consume pay': 'on topic pay',
      'topics delete web': 'User:reader needs DELETE on topic web',
      'acls grant owner --to User:reader --topic *': 'User:reader needs ALTER on the cluster',
    };
    for (const [line, permission] of Object.entries(rejected))
      expect(await run(line), line).toMatchObject({ code: 1, stderr: expect.stringContaining(permission) });
    expect((await run('doctor')).stdout).toContain('warning: the security settings of broker');
    const bundle = join(directory, 'bundle.tar.gz');
    const denied = await run(`doctor --bundle ${bundle}`);
    expect(denied).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('User:reader needs ALTER on the cluster'),
    });
    writeFileSync(join(directory, 'root'), readFileSync(join(directory, 'reader'), 'utf8').replace('reader', 'root'));
    await moldau(['doctor', '--bundle', bundle, '--config', join(directory, 'root')], '', cluster.bootstrap);
    const contents = gunzipSync(readFileSync(bundle)).toString();
    expect([contents.includes('node-3/settings.json'), contents.includes(PASSWORD)]).toEqual([true, false]);
  });

  test('over HTTP', async () => {
    const http = new HttpClient(cluster.http[1]!, { authorization: `Basic ${btoa(`reader:${PASSWORD}`)}` });
    expect((await http.send('GET topics/web/records/0/0/value')).text).toBe('hello');
    expect((await http.send('GET topics')).text).not.toContain('pay');
    const lines = [
      'GET topics/pay/records/0/0',
      'GET topics/absent',
      'DELETE topics/web',
      'GET cluster',
      'GET /metrics',
    ];
    const responses = await Promise.all(lines.map((line) => http.send(line)));
    expect(responses.map(({ status }) => status)).toEqual(lines.map(() => 403));
  });

  test('and `acls explain` names the deciding ACL', async () => {
    const question = { principal: 'User:reader', resourceType: 'topic', resourceName: 'web' } as const;
    const verdicts = (['describe', 'write'] as const).map((operation) =>
      root.admin.explainAccess({ ...question, operation }),
    );
    expect(await Promise.all(verdicts)).toMatchObject([
      { allowed: true, rule: 'MatchingAcl', entry: { operation: 'read' } },
      { allowed: false, rule: 'DefaultDeny' },
    ]);
  });
});

test('the templates suffice for groups and transactions, because brokers authorize their own internal requests', async () => {
  await root.admin.alterConfigs({ type: 'broker', name: '' }, { set: { 'role.members': 'billing:app' } });
  await grant('reader', { principal: 'Role:billing', topic: 'web', group: 'billing' });
  await grant('writer', { principal: 'Role:billing', topic: 'pay', transactionalId: 'billing-*' });
  const app = await userOf(cluster, 'app');
  const before = denials.length;
  await using producer = app.producer({ transactionalId: 'billing-1' });
  await using consumer = app.consumer({ group: 'billing', topics: ['web'], from: 'beginning' });
  for await (const records of consumer.batches()) {
    await producer.transaction((transaction) => {
      for (const partition of [0, 1, 2]) transaction.send({ topic: 'pay', partition, value: 'bill' });
      transaction.commit(consumer, records);
    });
    break;
  }
  expect(await firstValue(root, { topics: ['pay'], isolationLevel: 'read_committed' })).toBe('bill');
  expect(denials.slice(before)).toEqual([]);
  expect(await app.admin.listGroups()).toMatchObject([{ group: 'billing' }]);
  expect(await reader.admin.listGroups()).toEqual([]);
});

test('a drain fails if the broker has replicas of topics that the user may not describe', async () => {
  const allow = { permission: 'allow', principal: 'User:reader', operation: 'describe' } as const;
  await root.admin.addAcls([{ ...allow, resourceType: 'cluster', resourceName: 'kafka-cluster' }]);
  const web = (await root.admin.metadata({ topics: ['web'] })).topics[0]!.partitions[0]!;
  const others = [1, 2, 3].filter((id) => id !== web.leader);
  await root.admin.alterPartitionReassignments([{ topic: 'web', partition: 0, replicas: [web.leader] }]);
  const words = ['reassign', 'drain', '--broker', `${others[0]}`, '--config', join(directory, 'reader')];
  await expect
    .poll(() => moldau(words, '', cluster.bootstrap))
    .toMatchObject({ code: 1, stderr: expect.stringMatching(/the plan leaves \d+ of the replicas on broker/) });
});

test('concurrent requests that create one topic cause one line of the audit log', async () => {
  const peers = Array.from({ length: 30 }, () => new Peer('moldau', cluster.bootstrap));
  for (const peer of peers) {
    await peer.request('saslHandshake', { mechanism: 'PLAIN' });
    await peer.request('saslAuthenticate', { authBytes: Buffer.from(`\0root\0${PASSWORD}`) });
  }
  const before = creations.length;
  const request = { topics: [{ name: 'wanted' }], allowAutoTopicCreation: true };
  await Promise.all(peers.map((peer) => peer.request('metadata', request as never, 9)));
  for (const peer of peers) peer.close();
  expect(creations.slice(before)).toEqual([expect.stringMatching(/result = NONE: create topic wanted$/)]);
});
