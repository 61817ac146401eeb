import type { StreamEnd } from '@moldau/core';

const KAFKA_TOOL = "the SDK offers that only on Moldau; use Kafka's ";

/** Patterns of method paths, each with its feature and the alternative on Kafka. The first match applies. */
const features: readonly (readonly [path: RegExp, feature: string, alternative: string])[] = [
  [/\.Queues\//, 'queues', 'use a consumer group with run({ concurrency, retries, deadLetterTopic })'],
  [/\.Mirrors\//, 'mirrors', 'use MirrorMaker 2, or connect to the Moldau cluster that holds the mirror'],
  [/\.RemoteStorage\//, 'the calls for tiered storage', 'use kafka-configs.sh and the metrics of the brokers'],
  [/\.Operations\//, 'the calls for nodes and the balancer', 'use kafka-reassign-partitions.sh and kafka-cluster.sh'],
  [/\.Diagnostics\//, 'diagnostics', "use the brokers' metrics and logs"],
  [/DescribeQuorum$/, 'descriptions of the quorum', `${KAFKA_TOOL}kafka-metadata-quorum.sh`],
  [/ElectLeaders$/, 'leader elections', `${KAFKA_TOOL}kafka-leader-election.sh`],
  [/DescribeLogDirs$/, 'descriptions of log directories', `${KAFKA_TOOL}kafka-log-dirs.sh`],
  [/(?:Reassignments|ReplicaLogDir)$/, 'reassignments', `${KAFKA_TOOL}kafka-reassign-partitions.sh`],
  [/DescribeReplicas$/, 'descriptions of replicas', 'use admin.metadata() and admin.listOffsets()'],
  [/(?:Acls|Access|Roles)$/, 'the calls for ACLs and roles', `${KAFKA_TOOL}kafka-acls.sh`],
  [/Users?$/, 'the calls for users', `${KAFKA_TOOL}kafka-configs.sh --entity-type users`],
  [/Quota(?:s|Use)$/, 'the calls for quotas', `${KAFKA_TOOL}kafka-configs.sh --entity-type clients`],
];

/** The end of a stream whose method only Moldau serves. */
export function missingFeature(path: string): StreamEnd {
  const [, feature = `the calls of ${path}`, hint = 'connect to Moldau over gRPC'] =
    features.find(([pattern]) => pattern.test(path)) ?? [];
  return { kind: 'unimplemented', message: `${feature} are not available over Kafka's protocol`, hint };
}
