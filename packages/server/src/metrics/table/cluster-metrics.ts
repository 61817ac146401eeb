// The metrics of `/metrics/cluster`, under the names of kafka_exporter.
import { gauge } from './definition.ts';

/** Reported by the active broker with the lowest id. */
export const clusterMetrics = {
  kafka_brokers: gauge('Registered brokers that are not fenced.'),
  kafka_broker_info: gauge('Always 1. The labels identify a broker that is not fenced.', ['address', 'id']),
  kafka_topic_partitions: gauge('Number of partitions.', ['topic']),
  kafka_topic_partition_current_offset: gauge('High watermark.', ['topic', 'partition']),
  kafka_topic_partition_oldest_offset: gauge('Log start offset.', ['topic', 'partition']),
  kafka_topic_partition_leader: gauge('Id of the leader, or -1 if there is none.', ['topic', 'partition']),
  kafka_topic_partition_leader_is_preferred: gauge('1 if the preferred replica is the leader.', ['topic', 'partition']),
  kafka_topic_partition_replicas: gauge('Number of replicas.', ['topic', 'partition']),
  kafka_topic_partition_in_sync_replica: gauge('Size of the ISR.', ['topic', 'partition']),
  kafka_topic_partition_under_replicated_partition: gauge('1 if a replica is outside the ISR.', ['topic', 'partition']),
  kafka_consumergroup_members: gauge('Members of the consumer group.', ['consumergroup']),
  kafka_consumergroup_current_offset: gauge('Committed offset, or -1 if there is none.', [
    'consumergroup',
    'topic',
    'partition',
  ]),
  kafka_consumergroup_lag: gauge(
    'Consumer lag: the high watermark minus the committed offset, or -1 without a committed offset.',
    ['consumergroup', 'topic', 'partition'],
  ),
  kafka_consumergroup_current_offset_sum: gauge('Sum of the committed offsets.', ['consumergroup', 'topic']),
  kafka_consumergroup_lag_sum: gauge('Sum of the consumer lag of the partitions for which it is known.', [
    'consumergroup',
    'topic',
  ]),
  moldau_share_members: gauge('Members of the share group.', ['group']),
  moldau_share_lag: gauge('Offsets that the share group has not finished.', ['group', 'topic']),
  moldau_share_records: gauge(
    'Those offsets by state: ready, inflight, delayed, or archiving until their dead letters are written.',
    ['group', 'topic', 'state'],
  ),
  moldau_share_oldest_age_seconds: gauge(
    'Time since a scrape first saw the oldest unfinished offset. It starts again when the coordinator changes.',
    ['group', 'topic'],
  ),
  moldau_cluster_groups_left_out: gauge(
    'Consumer groups that are omitted because the page has reached its limit of series.',
  ),
  moldau_cluster_coordinators_missing: gauge(
    'Group coordinators that did not respond or are loading. Their groups are omitted.',
  ),
};
