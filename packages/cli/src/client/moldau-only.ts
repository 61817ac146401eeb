import type { Cluster } from '@moldau/client';
import { CommandFailure } from '../command-failure.ts';

/** What the command offers only over gRPC, each with its alternative on Apache Kafka. */
const alternatives = {
  'moldau acls': 'kafka-acls.sh',
  'moldau balance': 'kafka-reassign-partitions.sh',
  'moldau brokers': 'kafka-cluster.sh list-endpoints or kafka-broker-api-versions.sh',
  'moldau doctor': "kafka-topics.sh --describe --under-replicated-partitions, and the brokers' metrics",
  'moldau elect-leaders': 'kafka-leader-election.sh',
  'moldau grpc call': 'moldau topics, moldau groups or moldau configs',
  'moldau logdirs': 'kafka-log-dirs.sh and kafka-reassign-partitions.sh',
  'moldau mirror': 'moldau copy or MirrorMaker 2, or connect to the Moldau cluster that holds the mirror',
  'moldau node': 'kafka-cluster.sh, kafka-metadata-quorum.sh and kafka-reassign-partitions.sh',
  'moldau queues': 'kafka-share-groups.sh',
  'moldau quorum': 'kafka-metadata-quorum.sh',
  'moldau quotas': 'kafka-configs.sh --entity-type clients or users',
  'moldau reassign': 'kafka-reassign-partitions.sh',
  'moldau storage': "kafka-get-offsets.sh --time latest-tiered, and the brokers' metrics",
  'moldau users': 'kafka-configs.sh --entity-type users',
  'consume --queue': '--group, or kafka-console-share-consumer.sh',
  'topics describe --replicas': 'kafka-log-dirs.sh, which shows the lag of each replica',
} as const;

export type MoldauFeature = keyof typeof alternatives;

export type HasProtocol = Pick<Cluster, 'protocol'>;

/** Throws a CommandFailure over Kafka's protocol. */
export function requireMoldau(feature: MoldauFeature, protocol: string): void {
  if (protocol !== 'kafka') return;
  const onMoldau = process.env.MOLDAU_PROTOCOL ? '; on Moldau, unset MOLDAU_PROTOCOL' : '';
  throw new CommandFailure(
    'rejected',
    `${feature} is not available over Kafka's protocol; on Apache Kafka, use ${alternatives[feature]}${onMoldau}`,
  );
}

/** The remedy for a leader or a coordinator that is not available. */
export function outageHint({ protocol }: HasProtocol): string {
  return protocol === 'kafka' ? "check the brokers' logs" : 'run moldau doctor';
}
