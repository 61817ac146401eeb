import type { Instant, Labels, Metrics, TopicId } from '@moldau/core';
import type { SharePartitionStatus } from '@moldau/share';
import { expect, test, vi } from 'vitest';
import { registerBrokerMetrics } from './broker-metrics.ts';
import { BrokerCluster } from './testing/broker-cluster.ts';
import { batchOf, fetchRequest, produceRequest } from './testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;

test('a broker reports its leader count and its traffic', () => {
  const cluster = new BrokerCluster({ brokers: 1 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1], partitions: 2 });
  const read = new Map<string, () => number>();
  const gauge: Metrics['gauge'] = (name, value) => {
    read.set(name, value);
    return () => read.delete(name);
  };
  const { broker } = cluster.broker();
  const end = registerBrokerMetrics(broker, { count() {}, duration() {}, gauge });
  const client = cluster.broker().connect();
  client.call('produce', produceRequest(WEB, ['a', 'b', 'c']));
  client.call('fetch', fetchRequest(WEB, 0));
  client.call('fetch', fetchRequest(WEB, 0));
  const bytes = batchOf(['a', 'b', 'c']).length;
  expect(Object.fromEntries([...read].map(([name, value]) => [name, value()]))).toMatchObject({
    leaders: 2,
    under_replicated_partitions: 0,
    bytes_in: bytes,
    records_in: 3,
    bytes_out: 2 * bytes,
    records_out: 6,
    kafka_connections: 1,
  });
  end();
  expect(read.size).toBe(0);
});

test('a silent leader shows in the metrics of its followers', () => {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2] });
  cluster.run(1000);
  const silentMs = (id: number) => cluster.broker(id).broker.replicas.stallTimes().fetcherSilentMs;
  expect(silentMs(2)).toBeLessThan(600); // an idle leader responds every 500 ms
  cluster.world.kill(cluster.broker(1).node);
  cluster.run(3000);
  expect(silentMs(2)).toBeGreaterThan(3000);
  expect(silentMs(1)).toBe(0); // it is not a follower
});

test('the counters of a queue are removed by the second sweep that finds it unused', () => {
  const { broker } = new BrokerCluster({ brokers: 1 }).broker();
  let series: (readonly [name: string, labels: Labels])[] = [];
  registerBrokerMetrics(broker, {
    count: (name, _by, labels) => void series.push([name, labels!]),
    removeSeries(removed, isGone) {
      series = series.filter(([name, labels]) => name !== removed || !isGone(labels));
    },
    duration() {},
    gauge: () => () => {},
  });
  vi.spyOn(broker.shares, 'statuses').mockImplementation(function* () {
    yield { groupId: 'loaded', topicName: 'web' } as SharePartitionStatus;
  });
  const groupsAfter = (hours: number, ...active: string[]) => {
    vi.spyOn(broker.scheduler, 'now').mockReturnValue((hours * 3_600_000) as Instant);
    for (const group of active) broker.shares.observer!.counted(group, 'web', 'accept', 1);
    return [...new Set(series.map(([, { group }]) => group))];
  };
  groupsAfter(0, 'gone', 'loaded', 'back', 'busy');
  expect(groupsAfter(2, 'busy', 'back')).toEqual(['gone', 'loaded', 'back', 'busy']);
  expect(groupsAfter(4, 'busy')).toEqual(['loaded', 'back', 'busy']);
});
