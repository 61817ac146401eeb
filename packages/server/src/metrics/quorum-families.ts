// The metrics of the metadata quorum and the controller, under the names that Kafka's JMX metrics have in Prometheus.
import { type Clock, NO_LEADER } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { MoldauNode } from '../node.ts';
import { type Family, family } from './family.ts';
import { RecentWindow } from './recent-window.ts';

type Activity = MoldauNode['quorum']['activity'];

export type QuorumRates = RecentWindow<{
  readonly appended: number;
  readonly fetched: number;
  readonly commitMs: number;
}>;

/** Measures records per second and the mean commit latency, which is 0 without commits. */
export function quorumRates(activity: Activity, clock: Pick<Clock, 'now'>): QuorumRates {
  let before = { ...activity };
  const measure = (overMs: number) => {
    const perSecond = (count: number) => (overMs > 0 ? (1000 * count) / overMs : 0);
    const commits = activity.timedCommits - before.timedCommits;
    return {
      appended: perSecond(activity.appendedRecords - before.appendedRecords),
      fetched: perSecond(activity.fetchedRecords - before.fetchedRecords),
      commitMs: commits > 0 ? (activity.commitMs - before.commitMs) / commits : 0,
    };
  };
  return new RecentWindow(clock, measure, () => {
    before = { ...activity };
  });
}

export function* quorumFamilies({ quorum, quorumChannel }: MoldauNode, rates: QuorumRates): Generator<Family> {
  const { role, leader, epoch, highWatermark } = quorum.status();
  const { isVoter, votedFor, logEnd } = quorum.activity;
  const { appended, fetched, commitMs } = rates.read();
  const state = !isVoter && role === 'follower' ? 'observer' : role;
  yield family('kafka_server_raftmetrics_current_state', [[1, { current_state: state }]]);
  yield family('kafka_server_raftmetrics_current_leader', leader);
  yield family('kafka_server_raftmetrics_current_vote', votedFor);
  yield family('kafka_server_raftmetrics_current_epoch', epoch);
  yield family('kafka_server_raftmetrics_high_watermark', highWatermark);
  yield family('kafka_server_raftmetrics_log_end_offset', logEnd);
  yield family('kafka_server_raftmetrics_append_records_rate', appended);
  yield family('kafka_server_raftmetrics_fetch_records_rate', fetched);
  yield family('kafka_server_raftmetrics_commit_latency_avg', commitMs);
  const { requests, responses } = quorumChannel;
  yield family('kafka_server_raftchannelmetrics_request_total', requests.messages);
  yield family('kafka_server_raftchannelmetrics_outgoing_byte_total', requests.bytes);
  yield family('kafka_server_raftchannelmetrics_response_total', responses.messages);
  yield family('kafka_server_raftchannelmetrics_incoming_byte_total', responses.bytes);
}

export function* controllerFamilies({ controller, loader }: MoldauNode): Generator<Family> {
  if (controller === undefined) return;
  const { isActive, uncleanElections } = controller;
  yield family('kafka_controller_kafkacontroller_activecontrollercount', Number(isActive));
  yield family('kafka_controller_controllerstats_uncleanleaderelections_total', uncleanElections);
  if (!isActive) return; // so that a sum over all nodes is correct
  const { image } = loader;
  const { partitions, offline, imbalanced } = countPartitions(image);
  const fenced = [...image.brokers.values()].filter((broker) => broker.fenced).length;
  yield family('kafka_controller_kafkacontroller_offlinepartitionscount', offline);
  yield family('kafka_controller_kafkacontroller_globaltopiccount', image.topics.size);
  yield family('kafka_controller_kafkacontroller_globalpartitioncount', partitions);
  yield family('kafka_controller_kafkacontroller_activebrokercount', image.brokers.size - fenced);
  yield family('kafka_controller_kafkacontroller_fencedbrokercount', fenced);
  yield family('kafka_controller_kafkacontroller_preferredreplicaimbalancecount', imbalanced);
}

function countPartitions(image: ClusterImage): Record<'partitions' | 'offline' | 'imbalanced', number> {
  const counts = { partitions: 0, offline: 0, imbalanced: 0 };
  for (const { partitions } of image.topics.values())
    for (const { leader, replicas } of partitions) {
      counts.partitions++;
      if (leader === NO_LEADER) counts.offline++;
      if (leader !== replicas[0]) counts.imbalanced++;
    }
  return counts;
}
