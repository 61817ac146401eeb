import { shardOf } from '@moldau/coordinator';
import { Errors, type TopicId } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { expect, test, vi } from 'vitest';
import { OFFSETS_TOPIC } from '../coordination/groups/group-coordinator.ts';
import { BrokerCluster } from '../testing/broker-cluster.ts';
import { batchOf, fetchRequest, produceRequest } from '../testing/requests.ts';
import { LagHistory } from './lag-history.ts';
import type { ClusterOffsets } from './leader-offsets.ts';
import { type ClusterGroups, type GroupStatsQuery, StatsCollector } from './stats-collector.ts';

const web = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const offsets = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
const SHARDS = 4;

/** Broker 1 is the coordinator, broker 2 leads both partitions of `web`, and broker 3 collects the stats. */
class Scene {
  readonly cluster = new BrokerCluster({ brokers: 3 });
  readonly #calls: StatsCollector;
  readonly #clients = [1, 2].map((id) => this.cluster.broker(id).connect());

  constructor() {
    const { cluster } = this;
    cluster.createTopic({ id: web, name: 'web', replicas: [2], partitions: 2 });
    cluster.createTopic({ id: offsets, name: OFFSETS_TOPIC, replicas: [1, 3], partitions: SHARDS });
    for (let shard = 0; shard < SHARDS; shard++) cluster.elect(offsets, shard, 1);
    cluster.run(100);
    const { node, broker } = cluster.broker(3);
    this.#calls = new StatsCollector({ ...node, image: broker.image }, broker.stats);
  }

  write(records: number): void {
    this.#clients[1]!.call('produce', produceRequest(web, new Array<string>(records).fill('x')));
  }

  commit(groupId: string, committedOffset: number): void {
    const topics = [{ topicId: web, partitions: [{ partitionIndex: 0, committedOffset, committedMetadata: '' }] }];
    const response = this.#clients[0]!.call('offsetCommit', { groupId, memberId: '', topics });
    expect(response.topics[0]!.partitions[0]!.errorCode).toBe(Errors.NONE);
  }

  groups(request: GroupStatsQuery = {}): ClusterGroups {
    let found: ClusterGroups | undefined;
    this.#calls.groups(request, (groups) => {
      found = groups;
    });
    while (found === undefined) this.cluster.run(5);
    return found;
  }

  statuses(): Record<string, string> {
    return Object.fromEntries(this.groups().groups.map(({ group, verdict }) => [group, verdict]));
  }
}

test('any broker can collect the current lag of a group', () => {
  const scene = new Scene();
  scene.write(10);
  scene.commit('shop', 4);
  scene.commit('other', 10);
  const partitions = [
    { partition: 0, committed: 4, highWatermark: 10, lag: 6 },
    { partition: 1, committed: -1, committedAt: -1, highWatermark: 0, lag: -1 },
  ];
  expect(scene.groups({ groups: ['shop', 'missing'], partitions: true })).toMatchObject({
    groups: [
      { group: 'shop', coordinator: 1, state: 'Empty', members: 0, lag: 6, topics: [{ name: 'web', partitions }] },
    ],
    missing: [],
  });
  expect(scene.statuses()).toEqual({ shop: 'ok', other: 'ok' });
});

test('the coordinator classifies consumers by the trend of their lag', () => {
  const scene = new Scene();
  scene.write(10);
  scene.commit('gone', 10);
  for (let step = 1; step <= 30; step++) {
    scene.write(10);
    scene.commit('quick', 10 * step); // always a little behind
    scene.commit('slow', step);
    scene.commit('stuck', 3);
    scene.commit('again', step < 28 ? 10 * step : step);
    scene.cluster.run(5000);
  }
  expect(scene.statuses()).toEqual({ gone: 'stopped', quick: 'ok', slow: 'slow', stuck: 'stalled', again: 'rewound' });
  const [topic] = scene.groups({ groups: ['slow'], partitions: true, history: true }).groups[0]!.topics;
  expect(topic!.partitions[0]!.commits).toHaveLength(10);
  expect(topic!.lags).toHaveLength(15);
  expect(topic!.lags).toEqual(topic!.lags.toSorted((a, b) => a - b));
  expect(topic).toMatchObject({ written: 120, read: 12, overMs: 60_000 });
});

test('lag is kept for an hour, and a new coordinator starts a new history', () => {
  const scene = new Scene();
  const lags = () => scene.groups({ history: true }).groups[0]!.topics[0]!.lags;
  scene.write(3);
  scene.commit('shop', 1);
  scene.cluster.run(3_700_000);
  expect(lags()).toEqual(new Array(360).fill(2));
  scene.cluster.elect(offsets, shardOf('shop', SHARDS), 3);
  scene.cluster.run(25_000);
  expect(lags()).toEqual([2, 2]);
});

test('nothing is sampled before a group commits, nor after the last is gone', () => {
  const scene = new Scene();
  const sampled = vi.spyOn(LagHistory.prototype, 'choose');
  const samplesIn = (ms: number) => {
    sampled.mockClear();
    scene.cluster.run(ms);
    return sampled.mock.calls.length;
  };
  expect(samplesIn(35_000)).toBe(0);
  scene.commit('shop', 0);
  expect(samplesIn(35_000)).toBe(3);
  scene.cluster
    .broker(1)
    .connect()
    .call('deleteGroups', { groupsNames: ['shop'] });
  expect([samplesIn(10_000), samplesIn(35_000)]).toEqual([1, 0]);
  sampled.mockRestore();
});

test('the stats of an unresponsive broker are unknown, and the rest is reported', () => {
  const scene = new Scene();
  scene.write(3);
  scene.commit('shop', 1);
  scene.cluster.world.kill(scene.cluster.broker(2).node);
  scene.cluster.run(15_000);
  const topics = [{ lags: [-1], partitions: [{ committed: 1, highWatermark: -1, lag: -1 }, {}] }];
  expect(scene.groups({ partitions: true, history: true })).toMatchObject({
    groups: [{ lag: -1, topics }],
    missing: [],
  });
  scene.cluster.world.kill(scene.cluster.broker(1).node);
  expect(scene.groups()).toEqual({ groups: [], missing: [1] });
});

test('a huge offset in one group does not affect other groups', () => {
  const scene = new Scene();
  scene.commit('wild', 2 ** 62);
  scene.commit('shop', 0);
  scene.cluster.run(25_000);
  expect(scene.groups({ partitions: true, history: true }).groups.map(({ lag }) => lag)).toEqual([0, 0]);
});

test('at the history limits, groups that commit have priority', () => {
  const scene = new Scene();
  const { broker } = scene.cluster.broker(1);
  const history = new LagHistory({ pairs: 2, partitions: 1 });
  const ends: ClusterOffsets = new Map([['web', { logStartOffsets: [0, 0], highWatermarks: [5, 0] }]]);
  const sample = (now: number) => {
    const choosing = history.choose(broker.groups.surveys(), now);
    for (let step = choosing.next(); ; step = choosing.next())
      if (step.done) return Array.from(history.sample(step.value, ends, now));
  };
  const kept = () => ['a', 'b', 'c'].map((id) => history.of(id, broker.image.topics.get(web)!));
  for (const id of ['a', 'b']) scene.commit(id, 1);
  sample(broker.clock.wall());
  scene.cluster.run(1000);
  const between = broker.clock.wall();
  scene.cluster.run(1000);
  for (const id of ['b', 'c']) scene.commit(id, 2);
  sample(broker.clock.wall());
  expect(kept().map((progress) => progress?.lags)).toEqual([[4, 4], [4, 3], undefined]);
  sample(between + 3_600_000);
  expect(kept().map((progress) => progress?.lags)).toEqual([undefined, [4, 3, 3], [3]]);
  expect(kept().reduce((sum, progress) => sum + (progress?.size ?? 0), 0)).toBe(1);
});

test('traffic is counted by topic, and only for topics that exist', () => {
  const { cluster } = new Scene();
  const { broker } = cluster.broker(2);
  const client = cluster.broker(2).connect();
  client.call('produce', produceRequest(web, ['a', 'b']));
  client.call('produce', produceRequest('AAAAAAAAAAAAAAAAAAAACg' as TopicId, ['a']));
  client.call('fetch', fetchRequest(web, 0));
  client.call('fetch', fetchRequest(web, 9));
  const bytes = batchOf(['a', 'b']).length;
  const counts = { bytesIn: bytes, bytesOut: bytes, recordsIn: 2, recordsOut: 2 };
  expect(broker.stats.topicStats('web')).toMatchObject({
    ...counts,
    records: 2,
    leaderBytes: bytes,
    replicaBytes: bytes,
  });
  expect([...broker.traffic.topics]).toEqual([
    [web, { ...counts, produces: 1, fetches: 2, failedProduces: 0, failedFetches: 1 }],
  ]);
  cluster.controller.publish(metadataRecord('RemoveTopicRecord', { topicId: web }));
  cluster.run(20);
  expect([broker.traffic.topics.size, broker.traffic.bytesIn]).toEqual([0, bytes]);
});
