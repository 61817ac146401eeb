import { uuidToBytes } from '@moldau/core';
import { type ApiName, apis } from '@moldau/kafka-protocol';
import { ScenarioNode } from '@moldau/replication/testing';
import { type Method, messages, methods, openStream } from '@moldau/rpc';
import { isDenial } from '@moldau/security';
import { describe, expect, test } from 'vitest';
import { authorizationRequests, type Resources } from '../testing/authorization-requests.ts';
import { AuthorizingCluster, WEB } from '../testing/authorizing-cluster.ts';
import { batchOf } from '../testing/requests.ts';

const cluster = new AuthorizingCluster();
const client = cluster.broker().connect();
let reachedController = 0;
const { forward, allocate } = cluster;
cluster.forward = (request) => {
  reachedController++;
  return forward(request);
};
cluster.allocate = () => {
  reachedController++;
  return allocate();
};

const present: Resources = { topic: 'web', topicId: WEB, group: 'web', transactionalId: 'web' };
/** Keeps the topic id, because the existence of an id is not secret. */
const absent: Resources = { topic: 'xyz', topicId: WEB, group: 'xyz', transactionalId: 'xyz' };

const denials = (response: string) =>
  [...response.matchAll(/"(?:error|errorCode|partitionErrorCode)":(\d+)/g)].filter(([, code]) =>
    isDenial(Number(code)),
  );

/** Sends the request for resources that exist and for ones that do not. */
function expectDenial(send: (resources: Resources) => unknown, lines = 1, hasCode = true): void {
  cluster.takeAuditLines();
  const before = { reachedController, endOffset: cluster.broker().log(WEB).endOffset };
  const response = JSON.stringify(send(present));
  expect(cluster.takeAuditLines(), response).toEqual(Array(lines).fill(expect.stringContaining(' is Denied ')));
  expect(denials(response).length > 0, response).toBe(hasCode);
  expect(JSON.stringify(send(absent)).replaceAll('xyz', 'web')).toBe(response);
  expect({ reachedController, endOffset: cluster.broker().log(WEB).endOffset }).toEqual(before);
}

describe('without a permission a client is denied, learns nothing (W11), changes nothing (W15), and is audited:', () => {
  /** These APIs authenticate, or return only what the client may see. */
  const forAll = [
    'apiVersions',
    'saslHandshake',
    'saslAuthenticate',
    'describeCluster',
    'listGroups',
    'listTransactions',
  ];
  const nameByKey = new Map(Object.entries(apis).map(([name, { key }]) => [key, name as ApiName]));
  const served = client.call('apiVersions', {}, 2).apiKeys.map(({ apiKey, maxVersion }) => {
    return [nameByKey.get(apiKey)!, maxVersion] as const;
  });

  test.each(served.filter(([name]) => !forAll.includes(name)))('%s', (name, max) => {
    const buildRequest = authorizationRequests[name];
    expect(buildRequest, 'its line in authorization-requests.ts').toBeDefined();
    for (let version = apis[name].versions.min; version <= max; version++) {
      const send = (resources: Resources) => client.call(name, buildRequest!(resources, version) as never, version);
      const lines = /^(?:describe|alter|incrementalAlter)Configs$/.test(name) ? 2 : 1; // a topic and a group
      expectDenial(send, lines, name !== 'describeLogDirs' || version >= 3);
    }
  });

  const grpcQuestions: Readonly<Record<string, (resources: Resources) => object>> = {
    'Data/Produce': ({ topicId }) => ({
      acks: 1,
      partitions: [{ topicId: uuidToBytes(topicId), partition: 0, records: batchOf(['a']) }],
    }),
    'Data/Fetch': ({ topicId }) => ({ partitions: [{ ...nothingRead, topicId: uuidToBytes(topicId) }] }),
    'Admin/Metadata': ({ topic }) => ({ topics: [topic], createMissing: true }),
    'Admin/CreateTopics': ({ topic }) => ({
      topics: [{ name: topic, partitions: 1, replicationFactor: 1, assignment: [], configs: new Map() }],
    }),
    'Admin/DeleteTopics': ({ topic }) => ({ topics: [topic] }),
    'Admin/DescribeConfigs': ({ topic }) => ({ resources: [{ type: 'topic', name: topic }] }),
    'Admin/AlterConfigs': ({ topic }) => ({ resource: { type: 'topic', name: topic } }),
    'Admin/CreateAcls': ({ topic }) => ({ entries: [entryOn(topic)] }),
    'Admin/DeleteAcls': ({ topic }) => ({ filters: [entryOn(topic)] }),
    'Admin/AlterUser': () => ({ name: 'alice', remove: ['SCRAM-SHA-256'] }),
    'Groups/FindCoordinators': ({ group }) => ({ groups: [group] }),
    'Groups/Describe': ({ group }) => ({ groups: [group] }),
    'Groups/Delete': ({ group }) => ({ groups: [group] }),
    'Groups/FetchOffsets': ({ group }) => ({ groups: [group] }),
    'Membership/Member': ({ group }) => ({ group, memberId: 'member', heartbeat: 1 }),
    'Queues/Member': ({ group }) => ({ group, memberId: 'member', heartbeat: 1 }),
    'Queues/Consume': ({ group }) => ({ group, memberId: 'member', deliveryLimit: 1 }),
    'Transactions/Describe': ({ transactionalId }) => ({ transactionalIds: [transactionalId] }),
  };
  const entryOn = (resourceName: string) =>
    messages.client.AccessEntry.create({
      permission: 'allow',
      principal: 'User:ANONYMOUS',
      operation: 'all',
      resourceType: 'topic',
      resourceName,
    });
  const nothingRead = { partition: 0, leaderEpoch: -1, fetchOffset: 0, lastFetchedEpoch: -1, maxBytes: 100 };
  /** The request fields that most methods need. */
  const usual = ({ topic, group, transactionalId }: Resources, path: string) => {
    const topicPartition = {
      topic,
      partition: 0,
      timestamp: -1,
      offset: 0,
      metadata: '',
      leaderEpoch: 0,
      replicas: [1],
      cancel: false,
    };
    const partitions = path.endsWith('/CreatePartitions') ? 2 : [topicPartition];
    return { topic, group, transactionalId, partitions, offsets: [topicPartition] };
  };
  const all = Object.values(methods).flatMap((service) => Object.values(service)) as Method<object, object>[];
  const paths = cluster
    .broker()
    .broker.clientServices('CLIENT')
    .map(([path]) => path.replace('/moldau.client.v1.', ''));

  // DescribeFeatures is part of ApiVersions, which needs no permission. CheckOwnAccess reveals only the caller's own.
  const unrestricted = ['Groups/List', 'Transactions/List', 'Admin/DescribeFeatures', 'Admin/CheckOwnAccess'];

  test.each(paths.filter((path) => !unrestricted.includes(path)))('%s', (path) => {
    const method = all.find((one) => one.path === `/moldau.client.v1.${path}`)!;
    expectDenial((resources) => {
      const heard: unknown[] = [];
      const { transport } = new ScenarioNode(cluster.world, 'client');
      const handler = { message: (message: object) => void heard.push(message), closed() {} };
      const stream = openStream(transport, cluster.broker().node.name, method, 'control', handler);
      const fields = grpcQuestions[path]?.(resources) ?? usual(resources, path);
      stream.send({ ...method.request.decode(Buffer.alloc(0)), ...fields } as never);
      cluster.run(20);
      stream.cancel();
      return heard;
    });
  });
});
