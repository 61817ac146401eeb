import { type Metrics, type TopicId, uuidToBytes } from '@moldau/core';
import { metadataRecord, type ResponseOf } from '@moldau/kafka-protocol';
import { ScenarioNode } from '@moldau/replication/testing';
import { methods, openStream } from '@moldau/rpc';
import { entityParts, type QuotaEntity, type QuotaKey } from '@moldau/security';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../testing/broker-cluster.ts';
import { batchOf, fetchRequest, produceRequest } from '../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const VALUES = ['x'.repeat(930)];
/** The unit of the quotas in these tests: one batch per second. */
const BATCH = batchOf(VALUES).length;

class Limited extends BrokerCluster {
  readonly counted: string[];

  constructor() {
    const counted: string[] = [];
    const count: Metrics['count'] = (name, _by, labels) => void counted.push(`${name} ${labels?.quota}`);
    super({ metrics: { count, gauge: () => () => {}, duration() {} } });
    this.counted = counted;
    this.createTopic({ id: WEB, name: 'web', replicas: [1] });
  }

  /** The Kafka test client uses the client id `test`. */
  limit(key: QuotaKey, value: number | undefined, entity: QuotaEntity = { clientId: 'test' }): void {
    const quota = { entity: entityParts(entity), key, value: value ?? 0, remove: value === undefined };
    this.controller.publish(metadataRecord('ClientQuotaRecord', quota));
    this.run(5);
  }

  get stored(): number {
    return this.broker().log(WEB).endOffset;
  }
}

describe('bytes that are produced', () => {
  test('the response is sent at once with the throttle time, and later requests wait in order', () => {
    const cluster = new Limited();
    cluster.limit('producer_byte_rate', BATCH);
    const greedy = cluster.broker().connect();
    for (let sent = 0; sent < 5; sent++) greedy.send('produce', produceRequest(WEB, VALUES));
    cluster.run(20);
    const responses = () => greedy.responses().map(({ response }) => response as ResponseOf<'produce'>);
    expect([responses().length, cluster.stored]).toEqual([2, 2]);
    expect(responses()[1]!.throttleTimeMs).toBeGreaterThan(980);
    expect(cluster.counted).toContain('quota_throttled producer_byte_rate');
    for (const stored of [3, 4, 5]) {
      cluster.run(1000);
      expect(cluster.stored).toBe(stored);
    }
    expect(responses().map(({ responses }) => responses[0]!.partitionResponses[0]!.baseOffset)).toEqual([
      0, 1, 2, 3, 4,
    ]);
  });

  test('acks=0 is throttled too, without a response', () => {
    const cluster = new Limited();
    cluster.limit('producer_byte_rate', BATCH);
    const greedy = cluster.broker().connect();
    for (let sent = 0; sent < 9; sent++) greedy.send('produce', produceRequest(WEB, VALUES, { acks: 0 }));
    cluster.run(2500);
    expect([cluster.stored, greedy.responses().length]).toEqual([4, 0]);
  });

  test('a stream of gRPC shares the account of its client id; another id and a removed quota do not wait', () => {
    const cluster = new Limited();
    cluster.limit('producer_byte_rate', BATCH);
    const kafka = cluster.broker().connect();
    kafka.call('produce', produceRequest(WEB, VALUES));
    const waitsOf = (id: string) => {
      const waits: number[] = [];
      const { transport } = new ScenarioNode(cluster.world, 'client');
      const stream = openStream(transport, cluster.broker().node.name, methods.Data.Produce, 'data', {
        message: ({ throttle }) => void waits.push(Math.round((throttle?.waitMs ?? 0) / 1000)),
        closed() {},
      });
      for (const correlation of [1, 2, 3]) {
        const partitions = [{ topicId: uuidToBytes(WEB), partition: 0, records: batchOf(VALUES) }];
        stream.send({ correlation, acks: -1, timeoutMs: 1000, transactionalId: '', partitions, client: { id } });
      }
      cluster.run(50);
      return [...waits];
    };
    expect([waitsOf('test'), waitsOf('other')]).toEqual([[1], [0, 0, 0]]);
    expect(cluster.broker().broker.quotas.use()).toMatchObject([{ entity: { clientId: 'test' }, rate: 2 * BATCH }]);
    cluster.limit('producer_byte_rate', undefined);
    expect([waitsOf('test'), cluster.broker().broker.quotas.accounts]).toEqual([[0, 0, 0], 0]);
  });
});

describe('bytes that are fetched', () => {
  function filled(): Limited {
    const cluster = new Limited();
    const producer = cluster.broker().connect();
    for (let sent = 0; sent < 40; sent++) producer.call('produce', produceRequest(WEB, VALUES));
    cluster.limit('consumer_byte_rate', 2 * BATCH);
    return cluster;
  }
  const batchesIn = ({ responses }: ResponseOf<'fetch'>) => (responses[0]?.partitions[0]?.records?.length ?? 0) / BATCH;

  test('are limited to one second of quota per fetch, however much is requested', () => {
    const cluster = filled();
    const reader = cluster.broker().connect();
    const began = cluster.broker().broker.scheduler.now();
    for (let offset = 0; offset < 20; offset += 2)
      expect(batchesIn(reader.call('fetch', fetchRequest(WEB, offset)))).toBe(2);
    expect(Math.round((cluster.broker().broker.scheduler.now() - began) / 1000)).toBe(8);
  });

  test('a client that reconnects for each fetch eventually gets empty responses, and keeps its session', () => {
    const cluster = filled();
    const first = cluster
      .broker()
      .connect()
      .call('fetch', { ...fetchRequest(WEB, 0), sessionEpoch: 0 });
    const send = (more = {}) =>
      cluster
        .broker()
        .connect()
        .call('fetch', { ...fetchRequest(WEB, 0), ...more });
    expect(Array.from({ length: 14 }, () => batchesIn(send()))).toEqual([...Array(12).fill(2), 0, 0]);
    const { sessionId } = first;
    expect(send({ sessionEpoch: 0 })).toMatchObject({ errorCode: 0, sessionId: 0, responses: [] });
    const rejected = send({ sessionId, sessionEpoch: 1 });
    expect(rejected).toMatchObject({ errorCode: 0, sessionId, responses: [] });
    cluster.run(rejected.throttleTimeMs);
    expect(batchesIn(send({ sessionId, sessionEpoch: 2 }))).toBe(2);
  });
});

test('connections are limited per address, and rejected ones are not counted', () => {
  const cluster = new Limited();
  cluster.limit('connection_creation_rate', 2, { ip: '10.0.0.7' });
  const { quotas } = cluster.broker().broker;
  const waits = Array.from({ length: 30 }, () => quotas.connected('10.0.0.7'));
  expect(waits).toEqual([...Array(22).fill(0), ...Array(8).fill(500)]);
  cluster.run(500);
  expect([quotas.connected('10.0.0.7'), quotas.connected('10.0.0.8')]).toEqual([0, 0]);
});
