import type { PartitionResult, TopicPartition } from './failure.ts';

export type FindingKind =
  | 'no-controller'
  | 'no-leader'
  | 'writes-refused'
  | 'broker-gone'
  | 'broker-unreachable'
  | 'log-dir-offline'
  | 'part-stopped'
  | 'replicas-behind'
  | 'disk-full'
  | 'node-slow'
  | 'group-stands'
  | 'shared-rack'
  | 'leaders-elsewhere'
  | 'throttle-left'
  | 'security';

export interface Finding {
  readonly severity: 'bad' | 'warn';
  readonly finding: FindingKind;
  readonly what: string;
  /** The cause of the problem. May be empty. */
  readonly why: string;
  readonly do: string;
  /** A shell command that helps to solve the problem. */
  readonly command: string | null;
  /** The console page that shows the problem, such as `#/brokers/2`. */
  readonly link: string | null;
}

/**
 * The response to `GET cluster`, and the only row of the `cluster` view. The read routes in this file need Describe on
 * the cluster.
 */
export interface ClusterSummary {
  readonly clusterId: string;
  /** -1 if there is no active controller. */
  readonly controllerId: number;
  readonly brokers: number;
  /** Internal topics and their partitions are not counted. */
  readonly topics: number;
  readonly partitions: number;
  /** The most severe first. */
  readonly findings: readonly Finding[];
}

export interface BrokerRow {
  readonly id: number;
  readonly host: string;
  readonly port: number;
  readonly rack: string | null;
  /** `active`, `fenced` or `shutting-down`. */
  readonly state: string;
  readonly epoch: number;
  readonly leaders: number;
  readonly replicas: number;
}

/** The response to `GET brokers`. */
export interface BrokerList {
  readonly brokers: readonly BrokerRow[];
}

/** The stats that a broker reports. Rates are null in the first sample and after a restart. */
export interface BrokerStats {
  readonly id: number;
  /** Whether the broker responded. If not, all following fields are null. */
  readonly answers: boolean;
  readonly version: string | null;
  readonly uptimeMs: number | null;
  readonly bytesIn: number | null;
  readonly bytesOut: number | null;
  readonly recordsIn: number | null;
  readonly diskTotalBytes: number | null;
  readonly diskUsableBytes: number | null;
  /** CPU use, where 1 is one full core. */
  readonly cpu: number | null;
  readonly memoryBytes: number | null;
  readonly loopDelayP99Ms: number | null;
  readonly flushP99Ms: number | null;
  readonly produceP99Ms: number | null;
  readonly connections: number | null;
}

/** The response to `GET brokers/figures`. The `figures` view has the same rows. */
export interface BrokerStatsList {
  readonly brokers: readonly BrokerStats[];
}

export interface HostedReplica extends TopicPartition {
  readonly bytes: number;
  readonly leads: boolean;
  readonly inSync: boolean;
}

/** `GET brokers/ID/partitions`, largest first. */
export interface BrokerPartitions {
  readonly partitions: readonly HostedReplica[];
}

export interface QuorumRow {
  readonly id: number;
  readonly directoryId: string;
  readonly logEndOffset: number;
  readonly lag: number;
  readonly lastCaughtUpMs: number;
  /** A voter's peer address, if the metadata log records the voters. */
  readonly address?: string;
}

/** The response to `GET quorum`. */
export interface Quorum {
  readonly clusterId: string;
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly voters: readonly QuorumRow[];
  readonly observers: readonly QuorumRow[];
}

/** The results omit partitions that already have their preferred leader. */
export interface Elections {
  readonly elected: number;
  readonly results: readonly PartitionResult[];
}

export interface ClientRow {
  readonly broker: number;
  /** The connection's id, unique within its broker. */
  readonly connection: number;
  readonly principal: string;
  readonly address: string;
  readonly clientId: string | null;
  /** The name and version of the client library. */
  readonly software: string | null;
  readonly listener: string;
  readonly protocol: 'kafka' | 'grpc';
  readonly requests: number;
  readonly requestRate: number | null;
}

/** The response to `GET clients[?broker=ID]`. */
export interface ClientList {
  readonly clients: readonly ClientRow[];
  /** Brokers that did not respond. */
  readonly silent: readonly number[];
}
