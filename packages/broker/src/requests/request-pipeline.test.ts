import type { Metrics, StreamEnd, TopicId } from '@moldau/core';
import { type ApiName, apis, completed } from '@moldau/kafka-protocol';
import { ScenarioNode } from '@moldau/replication/testing';
import { type Method, methods, openStream } from '@moldau/rpc';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { BrokerCluster } from '../testing/broker-cluster.ts';
import type { ApiHandler } from './api-handler.ts';

/** The misbehavior that replaces each handler. */
const injected = vi.hoisted(() => ({ harm: undefined as ApiHandler['handle'] | undefined }));

vi.mock('../api/api-handlers.ts', async (original) => {
  const { apiHandlers } = await original<typeof import('../api/api-handlers.ts')>();
  const harmful = (handler: ApiHandler): ApiHandler => ({
    ...handler,
    handle: (...request) => (injected.harm ?? handler.handle)(...request),
  });
  return {
    apiHandlers: (...broker: Parameters<typeof apiHandlers>) =>
      new Map(Array.from(apiHandlers(...broker), ([key, handler]) => [key, harmful(handler)])),
  };
});

const measured: string[] = [];
const metrics: Metrics = {
  count: (name) => void measured.push(name),
  gauge: () => () => {},
  duration: (name, _ms, labels) => void measured.push(`${name} ${labels?.door}`),
};

const cluster = new BrokerCluster({ metrics });
cluster.createTopic({ id: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId, name: 'web', replicas: [1] });
const bystander = cluster.broker().connect();
const served = new Map(bystander.call('apiVersions', {}, 2).apiKeys.map((api) => [api.apiKey, api.maxVersion]));

const harms: Readonly<Record<string, ApiHandler['handle']>> = {
  'throws at once': () => {
    throw new Error('injected');
  },
  'throws later': (_request, context) => {
    const work = context.guard(() => {
      throw new Error('injected');
    });
    cluster.world.after(1, cluster.broker().node, work);
  },
};

/** Sends one request to the faulty handler, and checks that the rest of the node is unaffected. */
function expectOneFailure(protocol: 'kafka' | 'grpc', send: () => void): void {
  measured.length = 0;
  cluster.log.length = 0;
  send();
  cluster.run(20);
  injected.harm = undefined;
  expect(measured).toEqual(['requests', `request_ms ${protocol}`]);
  expect(cluster.log).toEqual([expect.stringMatching(/^client \S+: internal error while handling \w+ v\d+$/)]);
  expect(bystander.call('metadata', { topics: null }).topics).toHaveLength(1);
}

describe.each(Object.entries(harms))('a handler that %s fails its request and nothing else:', (_, harm) => {
  beforeEach(() => {
    injected.harm = harm;
  });

  const names = (Object.keys(apis) as ApiName[]).filter((name) => served.has(apis[name].key));
  test.each(names)('%s over Kafka', (name) => {
    const client = cluster.broker().connect();
    expectOneFailure('kafka', () =>
      client.send(name, completed(apis[name].request.fields, {}) as never, served.get(apis[name].key)),
    );
    const [response] = client.responses();
    if (response === undefined) expect(client.connection.state).toBe('destroyed');
    else expect(client.connection.state).toBe('open');
  });

  // These have no Kafka API, and so no handler.
  const withoutHandler = [methods.Admin.DescribeReplicas.path, methods.Admin.CheckOwnAccess.path];
  const request = Object.values({ ...methods.Data, ...methods.Admin, ...methods.Groups }).filter(
    ({ path }) => !withoutHandler.includes(path),
  ) as Method<unknown, object>[];
  test.each(request.map((method) => [method.path, method] as const))('%s over gRPC', (_path, method) => {
    const { transport } = new ScenarioNode(cluster.world, 'client');
    const ends: StreamEnd[] = [];
    const stream = openStream(transport, cluster.broker().node.name, method, 'control', {
      message: () => {},
      closed: (end) => ends.push(end),
    });
    expectOneFailure('grpc', () => stream.send(method.request.decode(Buffer.alloc(0)) as never));
    expect(ends).toEqual([expect.not.objectContaining({ kind: 'ok' })]);
  });
});

test('an API with a top-level error code returns UNKNOWN_SERVER_ERROR, and so does a forwarded one', () => {
  injected.harm = harms['throws at once'];
  const client = cluster.broker().connect();
  expect(client.call('initProducerId', { transactionalId: null, transactionTimeoutMs: 0 }, 5).errorCode).toBe(-1);
  const topic = { name: 'new', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
  expect(client.call('createTopics', { topics: [topic], timeoutMs: 100 }).topics).toMatchObject([
    { name: 'new', errorCode: -1 },
  ]);
  injected.harm = undefined;
});
