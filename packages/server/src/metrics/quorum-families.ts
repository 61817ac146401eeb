// What a member of the metadata quorum and a controller say, under the names that Kafka's JMX metrics have in Prometheus.
import { type Clock, NO_LEADER } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { MoldauNode } from '../node.ts';
import { counter, type Family, gauge } from './family.ts';
import { RecentWindow } from './recent-window.ts';

type Activity = MoldauNode['quorum']['activity'];

export type QuorumRates = RecentWindow<{
  readonly appended: number;
  readonly fetched: number;
  readonly commitMs: number;
}>;

/** Records a second, and the mean time of a commit: 0 where there was none. */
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
  const name = (end: string) => `kafka_server_raftmetrics_${end}`;
  const { role, leader, epoch, highWatermark } = quorum.status();
  const { isVoter, votedFor, logEnd } = quorum.activity;
  const { appended, fetched, commitMs } = rates.read();
  const state = !isVoter && role === 'follower' ? 'observer' : role;
  yield gauge(name('current_state'), 'Role in the quorum', [[1, { current_state: state }]]);
  yield gauge(name('current_leader'), 'Leader of the quorum; -1: none is known', leader);
  yield gauge(name('current_vote'), 'Whom this node voted for in this epoch; -1: nobody', votedFor);
  yield gauge(name('current_epoch'), 'Epoch of the quorum', epoch);
  yield gauge(name('high_watermark'), 'End of the committed metadata', highWatermark);
  yield gauge(name('log_end_offset'), 'End of the metadata log here', logEnd);
  yield gauge(name('append_records_rate'), 'Records a second written as the leader', appended);
  yield gauge(name('fetch_records_rate'), 'Records a second copied from the leader', fetched);
  yield gauge(name('commit_latency_avg'), 'Milliseconds from a write to its commit', commitMs);
  const channel = (end: string) => `kafka_server_raftchannelmetrics_${end}_total`;
  const { requests, responses } = quorumChannel;
  yield counter(channel('request'), 'Requests sent to voters', requests.messages);
  yield counter(channel('outgoing_byte'), 'Bytes of those requests', requests.bytes);
  yield counter(channel('response'), 'Answers of voters', responses.messages);
  yield counter(channel('incoming_byte'), 'Bytes of those answers', responses.bytes);
}

export function* controllerFamilies({ controller, loader }: MoldauNode): Generator<Family> {
  if (controller === undefined) return;
  const name = (end: string) => `kafka_controller_kafkacontroller_${end}`;
  const { isActive, uncleanElections } = controller;
  yield gauge(name('activecontrollercount'), '1 on the active controller', Number(isActive));
  const unclean = 'Elections decided here that may have lost records';
  yield counter('kafka_controller_controllerstats_uncleanleaderelections_total', unclean, uncleanElections);
  if (!isActive) return; // so that sums over all nodes are right
  const { image } = loader;
  const { partitions, offline, elsewhere } = countPartitions(image);
  const fenced = [...image.brokers.values()].filter((broker) => broker.fenced).length;
  yield gauge(name('offlinepartitionscount'), 'Partitions without a leader', offline);
  yield gauge(name('globaltopiccount'), 'Topics of the cluster', image.topics.size);
  yield gauge(name('globalpartitioncount'), 'Partitions of the cluster', partitions);
  yield gauge(name('activebrokercount'), 'Brokers that take part', image.brokers.size - fenced);
  yield gauge(name('fencedbrokercount'), 'Brokers that are registered and do not take part', fenced);
  yield gauge(name('preferredreplicaimbalancecount'), 'Partitions not led by their first replica', elsewhere);
}

function countPartitions(image: ClusterImage): Record<'partitions' | 'offline' | 'elsewhere', number> {
  const counts = { partitions: 0, offline: 0, elsewhere: 0 };
  for (const { partitions } of image.topics.values())
    for (const { leader, replicas } of partitions) {
      counts.partitions++;
      if (leader === NO_LEADER) counts.offline++;
      if (leader !== replicas[0]) counts.elsewhere++;
    }
  return counts;
}
