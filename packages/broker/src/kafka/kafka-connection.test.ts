import { Errors, type Metrics, type TopicId } from '@moldau/core';
import { apis, decodeResponse } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../testing/broker-cluster.ts';
import { fetchRequest, produceRequest } from '../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

function clusterWithTopic({ brokers = 1, ...configuration } = {}) {
  const cluster = new BrokerCluster({ brokers, configuration });
  const replicas = Array.from({ length: brokers }, (_, i) => i + 1);
  cluster.createTopic({ id: WEB, name: 'web', replicas });
  return cluster;
}

describe('KafkaConnection', () => {
  test('responds to pipelined requests in order, although a later one is ready first', () => {
    const cluster = clusterWithTopic();
    const client = cluster.broker().connect();
    const slow = client.send('fetch', fetchRequest(WEB, 0, { maxWaitMs: 300 }));
    const quick = client.send('apiVersions', {});
    cluster.run(200);
    expect(client.responses()).toEqual([]);
    cluster.run(200);
    expect(client.responses().map(({ correlationId }) => correlationId)).toEqual([slow, quick]);
  });

  test('reuses the frame memory of a produce whose batches are appended', () => {
    const frames: unknown[] = [];
    const count: Metrics['count'] = (name, _, labels) => name === 'frames' && frames.push(labels!.memory);
    const cluster = new BrokerCluster({ metrics: { count, gauge: () => () => {}, duration() {} } });
    cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
    const client = cluster.broker().connect();
    for (const value of ['a', 'b']) client.send('produce', produceRequest(WEB, [value]));
    cluster.run(50);
    client.send('produce', produceRequest(WEB, ['c']));
    cluster.run(50);
    expect(frames).toEqual(['fresh', 'pool', 'pool']);
    expect(cluster.broker().log(WEB).values).toEqual(['a@1', 'b@1', 'c@1']);
  });

  test('sends no response to a produce with acks=0, and continues with the next request', () => {
    const cluster = clusterWithTopic();
    const client = cluster.broker().connect();
    client.send('produce', produceRequest(WEB, ['a'], { acks: 0 }));
    const next = client.send('apiVersions', {});
    cluster.run(50);
    expect(client.responses().map(({ correlationId }) => correlationId)).toEqual([next]);
    expect(cluster.broker().log(WEB).values).toEqual(['a@1']);
  });

  test('closes the connection when a produce with acks=0 fails, so that the client looks for the leader', () => {
    const cluster = clusterWithTopic();
    const client = cluster.broker().connect();
    client.send('produce', produceRequest(WEB, ['a'], { acks: 0, partition: 7 }));
    cluster.run(5);
    expect(client.connection.state).toBe('destroyed');
    expect(client.responses()).toEqual([]);
  });

  test('closes the connection when a response cannot be sent, so that the client does not wait for it', () => {
    const cluster = clusterWithTopic();
    const client = cluster.broker().connect();
    client.connection.write = () => {
      throw new Error('a bug');
    };
    client.send('fetch', fetchRequest(WEB, 0, { maxWaitMs: 0 }));
    cluster.run(50);
    expect(client.connection.state).toBe('destroyed');
  });

  test('returns the supported versions of ApiVersions to a newer client (KIP-511)', () => {
    const cluster = new BrokerCluster();
    const { connection } = cluster.broker().connect();
    // API 18, version 99, correlation id 7, client id 'new', no tags.
    connection.send(Buffer.from('0000000e' + '0012' + '0063' + '00000007' + '00036e6577' + '00', 'hex'));
    cluster.run(5);
    const response = connection.read();
    expect(response.readInt32BE(0)).toBe(response.length - 4);
    expect(response.readInt32BE(4)).toBe(7);
    const { min: minVersion, max: maxVersion } = apis.apiVersions.versions;
    expect(decodeResponse(apis.apiVersions, 0, response, 8)).toMatchObject({
      errorCode: Errors.UNSUPPORTED_VERSION,
      apiKeys: [{ apiKey: 18, minVersion, maxVersion }],
    });
    expect(connection.state).toBe('open');
  });

  test.each([
    ['an unknown version', '0000000c' + '0003' + '0063' + '00000007' + '0000' + '0000'],
    ['an unknown API', '0000000a' + '03e7' + '0000' + '00000007' + '0000'],
    ['a body that ends too early', '0000000a' + '0002' + '0001' + '00000007' + '0000'],
    ['no header', '00000002' + '0002'],
    ['an HTTP request', Buffer.from('GET / HTTP/1.1\r\n\r\n').toString('hex')],
  ])('closes the connection on %s, and says why in the log', (_, hex) => {
    const cluster = new BrokerCluster();
    const { connection } = cluster.broker().connect();
    expect(cluster.broker().broker.connections).toBe(1);
    connection.send(Buffer.from(hex, 'hex'));
    cluster.run(5);
    expect(connection.state).toBe('destroyed');
    expect(cluster.log.at(-1)).toMatch(/^client client.example:40000(: reading| sent) /);
    expect(cluster.broker().broker.connections).toBe(0);
  });

  test('stops reading while a client does not read its responses', () => {
    const cluster = new BrokerCluster();
    const client = cluster.broker().connect();
    client.connection.isBackpressured = true;
    client.send('apiVersions', {});
    cluster.run(5);
    expect(client.connection.isPaused).toBe(true);
    client.connection.drain();
    expect(client.connection.isPaused).toBe(false);
    expect(client.call('apiVersions', {}, 2).errorCode).toBe(Errors.NONE);
  });

  test('also stops responding to the requests that it has already read', () => {
    const cluster = new BrokerCluster();
    const client = cluster.broker().connect();
    client.connection.isBackpressured = true;
    const request = Buffer.from('0000000a' + '0012' + '0000' + '00000007' + '0000', 'hex'); // ApiVersions
    client.connection.send(Buffer.concat(Array.from({ length: 1000 }, () => request)));
    cluster.run(100);
    expect(client.connection.isPaused).toBe(true);
    const one = client.connection.read().length;
    client.connection.drain();
    cluster.run(100);
    expect(client.connection.read().length).toBe(999 * one);
  });

  test('stops reading while too many requests are in flight', () => {
    const cluster = clusterWithTopic();
    const client = cluster.broker().connect();
    for (let i = 0; i < 100; i++) client.send('fetch', fetchRequest(WEB, 0, { maxWaitMs: 100 }));
    cluster.run(50);
    expect(client.connection.isPaused).toBe(true);
    cluster.run(500);
    expect(client.responses()).toHaveLength(100);
  });

  test('cancels the fetches of a disconnected client', () => {
    const cluster = clusterWithTopic();
    const waiting = cluster.broker().broker.scheduler.waiting;
    const client = cluster.broker().connect();
    client.send('fetch', fetchRequest(WEB, 0, { maxWaitMs: 30_000 }));
    cluster.run(20);
    expect(cluster.broker().broker.scheduler.waiting).toBe(waiting + 2); // one of them for an idle connection
    client.connection.hangUp();
    cluster.run(5);
    expect(cluster.broker().broker.scheduler.waiting).toBe(waiting);
  });
});
