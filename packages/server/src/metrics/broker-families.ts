// What a broker says of itself, under the names that Kafka's JMX metrics have after Strimzi's exporter rules.
import type { Broker, TrafficCounts } from '@moldau/broker';
import type { Labels } from '@moldau/core';
import type { Partition } from '@moldau/replication';
import { counter, type Family, gauge, type Sample, samplesOf } from './family.ts';
import { type MetricsRegistry, quantileOf } from './metrics-registry.ts';

/** Kafka's numbers: starting, recovery, running, pending controlled shutdown, shutting down. */
const STATES: Readonly<Record<Broker['state'], number>> = { registering: 1, fenced: 2, active: 3, leaving: 6, left: 7 };

const QUANTILES = ['0.50', '0.75', '0.95', '0.98', '0.99', '0.999'];

const TRAFFIC: readonly (readonly [name: string, count: keyof TrafficCounts, help: string])[] = [
  ['bytesin', 'bytesIn', 'Bytes that producers wrote'],
  ['bytesout', 'bytesOut', 'Bytes that consumers read'],
  ['messagesin', 'recordsIn', 'Records that producers wrote'],
  ['totalproducerequests', 'produces', 'Writes to a partition'],
  ['totalfetchrequests', 'fetches', 'Reads of a partition by consumers'],
  ['failedproducerequests', 'failedProduces', 'Writes to a partition that failed'],
  ['failedfetchrequests', 'failedFetches', 'Reads of a partition that failed'],
];

/** Of a partition that is led here. */
interface Led {
  readonly replicas: number;
  readonly inSync: number;
  readonly minimum: number;
}

const LED: readonly (readonly [name: string, read: (led: Led) => number | boolean, help: string])[] = [
  ['replicascount', ({ replicas }) => replicas, 'Replicas of the partition'],
  ['insyncreplicascount', ({ inSync }) => inSync, 'Its replicas that are in sync'],
  ['underreplicated', ({ inSync, replicas }) => inSync < replicas, '1 if a replica is out of sync'],
  ['underminisr', ({ inSync, minimum }) => inSync < minimum, '1 if too few are in sync for acks=all'],
  ['atminisr', ({ inSync, minimum }) => inSync === minimum, '1 if no more may fall out of sync'],
];

export function* brokerFamilies(broker: Broker, metrics: MetricsRegistry): Generator<Family> {
  const partitions = [...broker.replicas.partitions()];
  yield gauge('kafka_server_kafkaserver_brokerstate', 'State of the broker; 3 is running', STATES[broker.state]);
  yield* replicaFamilies(broker, partitions);
  yield* trafficFamilies(broker);
  for (const [name, read, help] of LED) {
    const sample = (partition: Partition): Sample | undefined => {
      const led = ledHere(partition);
      return led && [Number(read(led)), placeOf(partition)];
    };
    yield gauge(`kafka_cluster_partition_${name}`, help, samplesOf(partitions, sample));
  }
  const sizes = samplesOf(partitions, (partition) => [partition.log.bytes, placeOf(partition)]);
  yield gauge('kafka_log_log_size', 'Bytes of the replica on this broker', sizes);
  const noDirectory = 'Always 0: replicas fail one by one, and count as offline';
  yield gauge('kafka_log_logmanager_offlinelogdirectorycount', noDirectory, 0);
  const connections = metrics
    .read('connections')
    .map(([count, labels]): Sample => [count, { ...labels, networkProcessor: 0 }]);
  yield gauge('kafka_server_socket_server_metrics_connection_count', 'Open connections of clients', connections);
  yield gauge('kafka_network_requestmetrics_totaltimems', 'Milliseconds of the last requests', requestTimes(metrics));
}

function* replicaFamilies({ replicas, image }: Broker, partitions: readonly Partition[]): Generator<Family> {
  const name = (end: string) => `kafka_server_replicamanager_${end}`;
  const counts = replicas.counts();
  let [atMinimum, moving] = [0, 0];
  for (const partition of partitions) {
    const led = ledHere(partition);
    if (led === undefined) continue;
    const { adding = [], removing = [] } = image.partition(partition.topicId, partition.partition) ?? {};
    if (led.inSync === led.minimum) atMinimum++;
    if (adding.length + removing.length > 0) moving++;
  }
  yield gauge(name('leadercount'), 'Partitions led here', counts.leaders);
  yield gauge(name('partitioncount'), 'Replicas on this broker', counts.partitions);
  yield gauge(name('underreplicatedpartitions'), 'Led here with a replica out of sync', counts.underReplicated);
  yield gauge(name('underminisrpartitioncount'), 'Led here with too few in sync for acks=all', counts.underMinIsr);
  yield gauge(name('atminisrpartitioncount'), 'Led here with just enough in sync for acks=all', atMinimum);
  yield gauge(name('offlinereplicacount'), 'Replicas here that neither lead nor follow', counts.offline);
  yield gauge(name('reassigningpartitions'), 'Led here and on the move', moving);
  yield counter(name('isrshrinks_total'), 'Times that this leader took replicas out of sync', counts.isrShrinks);
  yield counter(name('isrexpands_total'), 'Times that this leader took replicas in', counts.isrExpands);
  yield counter(name('failedisrupdates_total'), 'Such changes refused or unanswered', replicas.failedIsrUpdates);
}

/** Once without a label and once for each topic: boards ask for either. */
function* trafficFamilies({ traffic, image }: Broker): Generator<Family> {
  const topics = [...traffic.topics];
  function* samples(count: keyof TrafficCounts): Generator<Sample> {
    yield [traffic[count]];
    for (const [topicId, counts] of topics) {
      const topic = image.topics.get(topicId)?.name;
      if (topic !== undefined) yield [counts[count], { topic }];
    }
  }
  for (const [name, count, help] of TRAFFIC)
    yield counter(`kafka_server_brokertopicmetrics_${name}_total`, help, samples(count));
}

function* requestTimes(metrics: MetricsRegistry): Generator<Sample> {
  for (const api of metrics.labelValues('request_ms', 'api')) {
    if (api === undefined) continue;
    const times = metrics.recent('request_ms', { api });
    // Followers do not come through the gate, so each fetch is a consumer's.
    for (const request of api === 'Fetch' ? [api, 'FetchConsumer'] : [api])
      for (const quantile of QUANTILES) yield [quantileOf(times, Number(quantile))!, { request, quantile }];
  }
}

function ledHere({ role, minInsyncReplicas: minimum }: Partition): Led | undefined {
  return role.kind === 'leader' ? { replicas: role.replicas.length, inSync: role.isr.isr.length, minimum } : undefined;
}

function placeOf({ topicName: topic, partition }: Partition): Labels {
  return { topic, partition };
}
