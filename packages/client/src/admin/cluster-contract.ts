// Some fields here are not `readonly`. They were released as mutable, and programs may sort or change them.
import type { MoldauError, Uuid } from '@moldau/core';
import type { TopicPartition } from '../record.ts';
import type { CallOptions } from './admin-contract.ts';

/** The options of {@link Admin.metadata}. */
export interface MetadataOptions extends CallOptions {
  /** The topics to describe. By default all topics are described, and with an empty list none. */
  topics?: readonly string[] | undefined;
  /** Includes internal topics such as `__consumer_offsets`. */
  internal?: boolean | undefined;
}

/** The brokers and topics of a cluster. */
export interface ClusterDescription {
  /** The cluster id. */
  readonly clusterId: string;
  /** The node id of the active controller, or -1 if there is none. */
  readonly controllerId: number;
  /** The registered brokers, including fenced ones. */
  readonly brokers: readonly BrokerDescription[];
  /** The requested topics, sorted by name. */
  readonly topics: readonly TopicDescription[];
}

/** A registered broker. */
export interface BrokerDescription {
  /** The node id. */
  id: number;
  /** The host that the broker advertises to this client. */
  host: string;
  /** The port that the broker advertises to this client. */
  port: number;
  /** The broker's `broker.rack`, or an empty string. */
  rack: string;
  /** `active`, `fenced` or `shutting-down`. */
  state: string;
  /** The broker epoch, which increases whenever the broker registers after a restart. */
  epoch: number;
}

/** A topic and its partitions. */
export interface TopicDescription {
  /** The topic name. */
  readonly name: string;
  /** The topic id. A topic that is deleted and created again gets a new id. */
  readonly id: Uuid;
  /** Whether the cluster itself uses the topic, like `__consumer_offsets`. */
  readonly internal: boolean;
  /** The partitions of the topic. */
  readonly partitions: readonly PartitionDescription[];
  /** Set if the topic does not exist or the client is not authorized to describe it. */
  readonly error: MoldauError | undefined;
}

/** The leader and replicas of a partition. Replicas are identified by broker id. */
export interface PartitionDescription {
  /** The partition number. */
  partition: number;
  /** The leader, or -1 if the partition has none. */
  leader: number;
  /** Increases whenever the leader changes. */
  leaderEpoch: number;
  /** Increases whenever the leader, the ISR or the replicas change. */
  partitionEpoch: number;
  /** All replicas, preferred leader first. */
  replicas: number[];
  /** The in-sync replicas. */
  isr: number[];
  /** The eligible leader replicas (KIP-966), which are outside the ISR but have every committed record. */
  elr: number[];
  /** Former eligible leader replicas whose brokers shut down uncleanly (KIP-966). */
  lastKnownElr: number[];
  /** The replicas that a reassignment in progress is adding. */
  adding: number[];
  /** The replicas that a reassignment in progress is removing. */
  removing: number[];
}

/** A topic, broker or group that has settings. */
export interface ConfigResource {
  /** The kind of resource. */
  readonly type: 'topic' | 'broker' | 'group';
  /** The topic name, group id or broker id. An empty broker name selects the cluster-wide defaults. */
  readonly name: string;
}

/** The settings of one resource. */
export interface ConfigDescription extends ConfigResource {
  /** The settings with their effective values. */
  readonly entries: readonly ConfigEntry[];
  /** Why the resource could not be described, or undefined. */
  readonly error: MoldauError | undefined;
}

/** One setting and its effective value. */
export interface ConfigEntry {
  /** The Kafka name of the setting, such as `retention.ms`. */
  name: string;
  /** The effective value. */
  value: string;
  /** Where the value comes from, such as `topic`, `broker`, `cluster`, `static` or `default`. */
  source: string;
  /** Whether the setting cannot be changed at run time. */
  readOnly: boolean;
  /** Whether the setting is a secret, whose value the broker withholds. */
  sensitive: boolean;
}

/** A change to the settings of one resource. Other settings keep their values. */
export interface ConfigChange {
  /** The new values, by the Kafka names of the settings. */
  set?: Readonly<Record<string, string>> | undefined;
  /** The names of the settings to reset to their defaults. */
  remove?: readonly string[] | undefined;
}

/** The state of the metadata quorum. */
export interface QuorumDescription {
  /** The cluster id. */
  readonly clusterId: string;
  /** The node id of the quorum leader, which is the active controller. */
  readonly leaderId: number;
  /** The epoch of the quorum leader. */
  readonly leaderEpoch: number;
  /** The offset up to which the metadata log is committed. */
  readonly highWatermark: number;
  /** The controllers that vote. */
  readonly voters: readonly QuorumMember[];
  /** The nodes that replicate the metadata log without voting. */
  readonly observers: readonly QuorumMember[];
}

/** A voter or observer of the metadata quorum, as the quorum leader sees it. */
export interface QuorumMember {
  /** The node id. */
  id: number;
  /** The id of the node's data directory. */
  readonly directoryId: Uuid;
  /** The end offset of the node's copy of the metadata log. */
  logEndOffset: number;
  /** When the node was last caught up with the leader, in milliseconds since 1970, or -1 if it never was. */
  lastCaughtUpMs: number;
  /** When the node last fetched from the leader, in milliseconds since 1970, or -1 if it never did. */
  lastFetchMs: number;
  /** A voter's peer address in the metadata log. Observers and the voters of a static quorum have none. */
  readonly address?: string;
}

/** The options of {@link Admin.electLeaders}. */
export interface ElectLeadersOptions extends CallOptions {
  /** The partitions for which to elect a leader. Defaults to all partitions. */
  partitions?: readonly TopicPartition[] | undefined;
  /** Elects an out-of-sync replica for a leaderless partition. This can lose acknowledged records. */
  unclean?: boolean | undefined;
}

/** The outcome of the leader election in one partition. */
export interface ElectionResult extends TopicPartition {
  /** Why no leader was elected, such as `ELECTION_NOT_NEEDED`, or undefined if one was. */
  readonly error: MoldauError | undefined;
}

/** The log and replicas of a partition, as its leader sees them. The offsets are -1 if no leader responded. */
export interface ReplicasDescription {
  /** The topic name. */
  topic: string;
  /** The partition number. */
  partition: number;
  /** The first offset in the leader's log. */
  logStartOffset: number;
  /** The offset up to which records are committed. */
  highWatermark: number;
  /** The offset of the next record that the leader appends. */
  logEndOffset: number;
  /** The progress of each replica. */
  replicas: ReplicaProgress[];
  /** The size of the leader's log in bytes. */
  bytes: number;
  /** Absent if the topic is not compacted, or if the broker is too old to report compaction. */
  compaction?: CompactionProgress | undefined;
  /** Absent unless the topic has tiered storage. */
  remote?: RemoteProgress | undefined;
  /** Why the partition could not be described, or undefined. */
  readonly error: MoldauError | undefined;
}

/** The progress of one replica, as the partition's leader sees it. */
export interface ReplicaProgress {
  /** The broker id. */
  id: number;
  /** The end offset of the replica's log, or -1 if the replica has not reported it to this leader. */
  logEndOffset: number;
  /** The offset up to which the replica has written records to its files. */
  writtenOffset: number;
  /** The offset up to which the replica has flushed records to disk. */
  flushedOffset: number;
  /** Whether the replica is in the ISR. */
  inSync: boolean;
  /** The milliseconds since the replica was last caught up with the leader, or -1 if it never was. */
  caughtUpMsAgo: number;
}

/** The part of a tiered partition that is in the object store. */
export interface RemoteProgress {
  /** The first offset on the leader's disk. */
  localStartOffset: number;
  /** The next offset to upload. */
  endOffset: number;
  /** The size of the records in the store. */
  bytes: number;
  /** The bytes that are due for upload. */
  lagBytes: number;
  /** For how long the oldest of them have been due. */
  lagMs: number;
}

/** The progress of compaction in the leader's log. */
export interface CompactionProgress {
  /** The size of the closed segments that have never been compacted. */
  dirtyBytes: number;
  /** The size of the segments that have been compacted. */
  cleanBytes: number;
  /** When the log was last compacted, in milliseconds since 1970, or -1 if not since the broker started. */
  lastCompactedMs: number;
  /** The bytes that compaction has freed since the broker started. */
  savedBytes: number;
  /** Why the last compaction failed, or an empty string. */
  error: string;
}

/** A log directory of a broker, and the usage of its disk. */
export interface LogDirDescription {
  /** The broker id. */
  readonly broker: number;
  /** The path of the directory, or an empty string if the broker did not report it. */
  path: string;
  /** The size of the disk in bytes, or -1 if it is unknown. */
  totalBytes: number;
  /** The free space on the disk in bytes, or -1 if it is unknown. */
  usableBytes: number;
  /** Whether `cordoned.log.dirs` names this directory. A broker with one directory reports false. */
  readonly cordoned: boolean;
  /** Empty unless the option `replicas` is set. */
  readonly replicas: readonly LogDirReplica[];
  /** Set if the directory has failed, or if the broker did not respond or rejected the request. */
  readonly error: MoldauError | undefined;
}

/** The options of {@link Admin.describeLogDirs}. */
export interface DescribeLogDirsOptions extends CallOptions {
  /** Whether to list the replicas in each directory. The default is false. */
  readonly replicas?: boolean | undefined;
}

/** A replica in a log directory. */
export interface LogDirReplica extends TopicPartition {
  /** The size of its segments, or -1 if the directory is offline. */
  readonly bytes: number;
  /** True for the unfinished copy of a replica that is moving to this directory. */
  readonly future: boolean;
}

/** A replica, and the log directory that should have it. */
export interface ReplicaLogDir extends TopicPartition {
  /** The broker that has the replica. */
  readonly broker: number;
  /** One of the broker's directories, as `describeLogDirs` reports it. */
  readonly path: string;
}
