import { defaultConfiguration, FramePool, MemoryBudget, type Metrics, type TopicId } from '@moldau/core';
import { apis } from '@moldau/kafka-protocol';
import { describe, expect, test, vi } from 'vitest';
import { accessRules } from '../api/access-rules.ts';
import type { ApiHandler } from '../requests/api-handler.ts';
import { RequestPipeline } from '../requests/request-pipeline.ts';
import { BrokerCluster } from '../testing/broker-cluster.ts';
import { KafkaClient } from '../testing/kafka-client.ts';
import { MemoryConnection } from '../testing/memory-connection.ts';
import { fetchRequest } from '../testing/requests.ts';
import { ClientConnections } from './client-connections.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const metrics: Metrics = { count() {}, gauge: () => () => {}, duration() {} };

/** Creates connections that serve only ApiVersions, with the given handler. */
function serving(handle: ApiHandler<'apiVersions'>['handle']) {
  const cluster = new BrokerCluster();
  const { broker, node } = cluster.broker();
  const errors: string[] = [];
  const logger = { ...broker.logger, error: (message: string) => void errors.push(message) };
  const { key, versions } = apis.apiVersions;
  const handlers = new Map([[key, { name: 'apiVersions', versions, handle } as unknown as ApiHandler]]);
  const { scheduler, requestScheduler } = broker;
  const pipeline = new RequestPipeline({
    handlers,
    rules: accessRules,
    broker,
    requestScheduler,
    quotas: broker.quotas,
    memory: new MemoryBudget({ ...node, metrics }),
    now: () => scheduler.now(),
    logger,
    metrics,
  });
  const frames = new FramePool({ ...node, metrics });
  const connections = new ClientConnections({
    pipeline,
    configuration: defaultConfiguration(),
    frames,
    scheduler,
    logger,
  });
  const connect = () => {
    const stream = new MemoryConnection(node);
    connections.accept(stream, 'CLIENT');
    return new KafkaClient(stream, (ms) => cluster.run(ms));
  };
  return { connect, connections, errors, cluster };
}

describe('ClientConnections', () => {
  test.each<[string, ApiHandler<'apiVersions'>['handle']]>([
    [
      'gets a response that cannot be written',
      (_request, _context, reply) => reply({ errorCode: 0, apiKeys: [null] } as never),
    ],
    [
      'gets such a response later',
      (_request, { requester }, reply) => void Promise.resolve(requester).then(() => reply(undefined as never)),
    ],
  ])('a request that %s costs its own connection, and an error in the log', async (_, handle) => {
    const { connect, errors, cluster } = serving((request, context, reply) =>
      context.requester.clientId === 'test' && request.clientSoftwareName === 'bad'
        ? handle(request, context, reply)
        : reply({ errorCode: 0, apiKeys: [] }),
    );
    const [harmful, other] = [connect(), connect()];
    harmful.send('apiVersions', { clientSoftwareName: 'bad' });
    cluster.run(5);
    await Promise.resolve();
    cluster.run(5);
    expect(harmful.connection.state).toBe('destroyed');
    expect(errors).toEqual([
      expect.stringMatching(/^client client.example:40000: internal error while responding to ApiVersions v\d$/),
    ]);
    expect(other.call('apiVersions', {}).errorCode).toBe(0);
  });

  test('an idle connection is closed after connections.max.idle.ms', () => {
    const cluster = new BrokerCluster({ configuration: { 'connections.max.idle.ms': 1000 } });
    cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
    const [silent, busy, waiting] = [1, 2, 3].map(() => cluster.broker().connect()) as [KafkaClient, ...KafkaClient[]];
    waiting!.send('fetch', fetchRequest(WEB, 0, { maxWaitMs: 1500 }));
    cluster.run(700);
    busy!.call('apiVersions', {});
    cluster.run(600);
    expect([silent, busy, waiting].map((client) => client!.connection.state)).toEqual(['ended', 'open', 'open']);
    cluster.run(2000);
    expect(cluster.broker().broker.connections).toBe(0);
  });

  test('a request is not executed if its response can no longer be sent', () => {
    const handle = vi.fn();
    const { connect, connections, cluster } = serving(handle);
    const client = connect();
    connections.end();
    client.send('apiVersions', {});
    cluster.run(5);
    expect(handle).not.toHaveBeenCalled();
  });
});
