// The metrics of the whole cluster, under the names of kafka_exporter.
import type { ClusterOffsets } from '@moldau/broker';
import { minOf, type NodeId } from '@moldau/core';
import type { BrokerRegistration, ClusterImage, PartitionRegistration, TopicImage } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { type Family, family, type Sample, samplesOf } from './family.ts';

type Group = messages.peer.GroupFigures;

/** The limit on group series in one page. Clients create groups, and must not be able to flood Prometheus. */
const GROUP_SERIES_MAX = 500_000;
const SERIES_PER_QUEUE = 6;

export interface ClusterState {
  readonly image: ClusterImage;
  /** The topics that match the filter of the request. `groups` is filtered in the same way. */
  readonly topics: readonly TopicImage[];
  readonly offsets: ClusterOffsets;
  readonly groups: readonly Group[];
  /** Coordinators that did not report all their groups. */
  readonly missing: readonly NodeId[];
}

/** Returns the broker that reports the cluster metrics: the active one with the lowest id. */
export function reportingBroker(image: ClusterImage): NodeId | undefined {
  const ids = activeBrokers(image).map(({ id }) => id);
  return ids.length === 0 ? undefined : (minOf(ids) as NodeId);
}

export function* clusterFamilies(state: ClusterState, groupSeriesMax = GROUP_SERIES_MAX): Generator<Family> {
  const brokers = activeBrokers(state.image);
  yield family('kafka_brokers', brokers.length);
  const addresses = samplesOf(brokers, (broker) => [1, { address: addressOf(broker), id: broker.id }]);
  yield family('kafka_broker_info', addresses);
  yield* topicFamilies(state);
  const groups = withinLimit(state, groupSeriesMax);
  const wanted = new Set(state.topics.map(({ name }) => name));
  const isShare = ({ protocol }: Group) => protocol === 'share';
  yield* groupFamilies(
    groups.filter((group) => !isShare(group)),
    wanted,
  );
  yield* shareFamilies(groups.filter(isShare), wanted);
  yield family('moldau_cluster_groups_left_out', state.groups.length - groups.length);
  yield family('moldau_cluster_coordinators_missing', state.missing.length);
}

function* topicFamilies({ topics, offsets }: ClusterState): Generator<Family> {
  type Read = (partition: PartitionRegistration, topic: string) => number | boolean | undefined;
  function* samples(read: Read): Generator<Sample> {
    for (const { name: topic, partitions } of topics)
      for (const each of partitions) {
        const value = read(each, topic);
        if (value !== undefined) yield [Number(value), { partition: each.partition, topic }];
      }
  }
  // An offset that no leader has reported gets no sample, because -1 would look like a jump to rate().
  const offset =
    (which: 'highWatermarks' | 'logStartOffsets'): Read =>
    ({ partition }, topic) => {
      const reported = offsets.get(topic)?.[which][partition] ?? -1;
      return reported < 0 ? undefined : reported;
    };
  const counts = samplesOf(topics, ({ name, partitions }) => [partitions.length, { topic: name }]);
  yield family('kafka_topic_partitions', counts);
  yield family('kafka_topic_partition_current_offset', samples(offset('highWatermarks')));
  yield family('kafka_topic_partition_oldest_offset', samples(offset('logStartOffsets')));
  yield family(
    'kafka_topic_partition_leader',
    samples(({ leader }) => leader),
  );
  yield family(
    'kafka_topic_partition_leader_is_preferred',
    samples(({ leader, replicas }) => leader === replicas[0]),
  );
  yield family(
    'kafka_topic_partition_replicas',
    samples(({ replicas }) => replicas.length),
  );
  yield family(
    'kafka_topic_partition_in_sync_replica',
    samples(({ isr }) => isr.length),
  );
  yield family(
    'kafka_topic_partition_under_replicated_partition',
    samples(({ isr, replicas, adding }) => isr.length < replicas.length - adding.length),
  );
}

function* groupFamilies(groups: readonly Group[], wanted: ReadonlySet<string>): Generator<Family> {
  type Topic = Group['topics'][number];
  function* pairs(): Generator<readonly [string, Topic]> {
    for (const { group, topics } of groups)
      for (const topic of topics) if (wanted.has(topic.name)) yield [group, topic];
  }
  function* rows(read: (row: Topic['partitions'][number]) => number | undefined): Generator<Sample> {
    for (const [consumergroup, { name: topic, partitions }] of pairs())
      yield* samplesOf(partitions, (row) => {
        const value = read(row);
        return value === undefined ? undefined : [value, { consumergroup, partition: row.partition, topic }];
      });
  }
  const sums = (read: (topic: Topic) => number) =>
    samplesOf(pairs(), ([consumergroup, topic]) =>
      read(topic) < 0 ? undefined : [read(topic), { consumergroup, topic: topic.name }],
    );
  const committedSum = ({ partitions }: Topic) =>
    partitions.reduce((sum, { committed }) => sum + Math.max(0, committed), 0);
  yield family(
    'kafka_consumergroup_members',
    samplesOf(groups, ({ group, members }) => [members, { consumergroup: group }]),
  );
  yield family(
    'kafka_consumergroup_current_offset',
    rows(({ committed }) => committed),
  );
  const lags = rows(({ committed, lag }) => (committed >= 0 && lag < 0 ? undefined : lag));
  yield family('kafka_consumergroup_lag', lags);
  yield family('kafka_consumergroup_current_offset_sum', sums(committedSum));
  yield family(
    'kafka_consumergroup_lag_sum',
    sums(({ lag }) => lag),
  );
}

function* shareFamilies(groups: readonly Group[], wanted: ReadonlySet<string>): Generator<Family> {
  const rows = groups.flatMap(({ group, queues }) =>
    queues.filter(({ name }) => wanted.has(name)).map((queue) => ({ ...queue, labels: { group, topic: queue.name } })),
  );
  yield family(
    'moldau_share_members',
    samplesOf(groups, ({ group, members }) => [members, { group }]),
  );
  yield family(
    'moldau_share_lag',
    samplesOf(rows, ({ lag, labels }) => (lag < 0 ? undefined : [lag, labels])),
  );
  const byState = rows.flatMap(({ ready, acquired: inflight, delayed, archiving, labels }) =>
    Object.entries({ ready, inflight, delayed, archiving }).map(
      ([state, count]): Sample => [count, { ...labels, state }],
    ),
  );
  yield family('moldau_share_records', byState);
  yield family(
    'moldau_share_oldest_age_seconds',
    samplesOf(rows, ({ oldestAgeMs, labels }) => [oldestAgeMs / 1000, labels]),
  );
}

/** Selects whole groups within the limit, and the same ones at each scrape: those with members first, then by name. */
function withinLimit({ groups, topics }: ClusterState, seriesMax: number): readonly Group[] {
  const wanted = new Set(topics.map(({ name }) => name));
  const seriesOf = (group: Group) =>
    group.topics.reduce((sum, { name, partitions }) => sum + (wanted.has(name) ? 2 + 2 * partitions.length : 0), 1) +
    SERIES_PER_QUEUE * group.queues.filter(({ name }) => wanted.has(name)).length;
  if (groups.reduce((sum, group) => sum + seriesOf(group), 0) <= seriesMax) return groups;
  let remaining = seriesMax;
  return groups
    .toSorted((a, b) => Number(b.members > 0) - Number(a.members > 0) || (a.group < b.group ? -1 : 1))
    .filter((group) => {
      const fits = seriesOf(group) <= remaining;
      if (fits) remaining -= seriesOf(group);
      return fits;
    });
}

function activeBrokers({ brokers }: ClusterImage): BrokerRegistration[] {
  return [...brokers.values()].filter(({ fenced }) => !fenced);
}

/**
 * Returns the port of the first listener, with the first host that any endpoint advertises. The peer endpoint is last.
 */
function addressOf({ endpoints }: BrokerRegistration): string {
  return `${endpoints.find(({ host }) => host !== '')?.host ?? ''}:${endpoints[0]?.port}`;
}
