import type { PartitionResult, TopicPartition } from './failure.ts';

export type FindingKind =
  | 'no-controller'
  | 'no-leader'
  | 'writes-refused'
  | 'broker-gone'
  | 'broker-unreachable'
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
  /** May be empty. */
  readonly why: string;
  readonly do: string;
  /** To be copied into a shell. */
  readonly command: string | null;
  /** The page that shows it, as `#/brokers/2`. */
  readonly link: string | null;
}

/** `GET cluster`, and the one row of the view `cluster`. Needs Describe on the cluster, as all of this file does. */
export interface ClusterSummary {
  readonly clusterId: string;
  /** -1: there is none. */
  readonly controllerId: number;
  readonly brokers: number;
  /** Both without the internal topics, as the list of topics shows it. */
  readonly topics: number;
  readonly partitions: number;
  /** The worst first. */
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

/** `GET brokers` */
export interface BrokerList {
  readonly brokers: readonly BrokerRow[];
}

/** What a broker says of itself. Rates are null in the first look, and after a restart. */
export interface BrokerStats {
  readonly id: number;
  /** Else all that follows is null. */
  readonly answers: boolean;
  readonly version: string | null;
  readonly uptimeMs: number | null;
  readonly bytesIn: number | null;
  readonly bytesOut: number | null;
  readonly recordsIn: number | null;
  readonly diskTotalBytes: number | null;
  readonly diskUsableBytes: number | null;
  /** 1: a whole core. */
  readonly cpu: number | null;
  readonly memoryBytes: number | null;
  readonly loopDelayP99Ms: number | null;
  readonly flushP99Ms: number | null;
  readonly produceP99Ms: number | null;
  readonly connections: number | null;
}

/** `GET brokers/figures`, and the rows of the view `figures`. */
export interface BrokerStatsList {
  readonly brokers: readonly BrokerStats[];
}

export interface HostedReplica extends TopicPartition {
  readonly bytes: number;
  readonly leads: boolean;
  readonly inSync: boolean;
}

/** `GET brokers/ID/partitions`: the largest first. */
export interface BrokerPartitions {
  readonly partitions: readonly HostedReplica[];
}

export interface QuorumRow {
  readonly id: number;
  readonly directoryId: string;
  readonly logEndOffset: number;
  readonly lag: number;
  readonly lastCaughtUpMs: number;
}

/** `GET quorum` */
export interface Quorum {
  readonly clusterId: string;
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  readonly voters: readonly QuorumRow[];
  readonly observers: readonly QuorumRow[];
}

/** `POST elections`: without partitions all of them. Needs Alter on the cluster. */
export interface NewElections {
  readonly partitions?: readonly TopicPartition[];
}

/** A partition that has its preferred leader already is not among the results. */
export interface Elections {
  readonly elected: number;
  readonly results: readonly PartitionResult[];
}

export interface ClientRow {
  readonly broker: number;
  /** Tells it from the others of its broker. */
  readonly connection: number;
  readonly principal: string;
  readonly address: string;
  readonly clientId: string | null;
  /** Name and version of its library. */
  readonly software: string | null;
  readonly listener: string;
  readonly protocol: 'kafka' | 'grpc';
  readonly requests: number;
  readonly requestRate: number | null;
}

/** `GET clients[?broker=ID]` */
export interface ClientList {
  readonly clients: readonly ClientRow[];
  /** Brokers that did not answer. */
  readonly silent: readonly number[];
}
