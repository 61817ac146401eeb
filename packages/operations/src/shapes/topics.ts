import type { Failure, Paged, PartitionResult, TopicPartition } from './failure.ts';
import type { Operation } from './session.ts';

/** Of `GET topics`, and of the view `topics`. From `underReplicated` on it is per cent; `figures/topic-balance.ts` tells their colours. */
export interface TopicRow {
  readonly name: string;
  readonly id: string;
  readonly internal: boolean;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** So many partitions have no leader. */
  readonly leaderless: number;
  readonly underReplicated: number;
  readonly skew: number;
  readonly leaderSkew: number;
  readonly spread: number;
  readonly preferred: number;
}

/** By name, the cluster's own too. */
export interface TopicList extends Paged {
  readonly topics: readonly TopicRow[];
}

/** `GET topics/figures?names=a,b` answers a list of these, for 100 names at most. Rates need an earlier look of the last 30 s. */
export interface TopicStats {
  readonly name: string;
  readonly records: number | null;
  /** Of the leaders' logs. */
  readonly bytes: number | null;
  readonly bytesIn: number | null;
  readonly recordsIn: number | null;
  readonly allowed: readonly Operation[];
  readonly error?: Failure;
}

export interface Compaction {
  readonly dirtyBytes: number;
  readonly cleanBytes: number;
  readonly lastCompactedMs: number;
  readonly savedBytes: number;
  readonly error: string;
}

export interface PartitionRow {
  readonly partition: number;
  /** -1: none. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly elr: readonly number[];
  readonly lastKnownElr: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
  /** -1: no leader tells. */
  readonly logStartOffset: number;
  readonly highWatermark: number;
  readonly compaction?: Compaction;
}

export interface DescribedTopic {
  readonly name: string;
  readonly id: string;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** Those set on the topic; none for whom may not see them. */
  readonly configs: Readonly<Record<string, string>>;
  readonly partitions: readonly PartitionRow[];
}

/** `GET topics/NAME`: one topic. What the visitor may do with it is in its `TopicFigures`. */
export interface DescribedTopics {
  readonly topics: readonly DescribedTopic[];
}

export interface ReplicaRow {
  readonly id: number;
  /** -1: not heard of. */
  readonly logEndOffset: number;
  readonly writtenOffset: number;
  readonly flushedOffset: number;
  readonly inSync: boolean;
  /** -1: never. */
  readonly caughtUpMsAgo: number;
}

export interface PartitionReplicas {
  readonly partition: number;
  readonly logStartOffset: number;
  readonly highWatermark: number;
  readonly logEndOffset: number;
  readonly bytes: number;
  readonly replicas: readonly ReplicaRow[];
  readonly error?: Failure;
}

/** `GET topics/NAME/replicas`: partitions without a leader are left out. */
export interface TopicReplicas {
  readonly partitions: readonly PartitionReplicas[];
}

/** `GET topics/NAME/offsets?at=`: `beginning`, `end` or a time. -1: no record is that late. */
export interface TopicOffsets {
  readonly offsets: readonly (TopicPartition & { readonly offset: number })[];
}

/** `POST topics` */
export interface NewTopic {
  readonly name: string;
  readonly partitions?: number;
  readonly replicationFactor?: number;
  readonly configs?: Readonly<Record<string, string>>;
  readonly validateOnly?: boolean;
}

/** `PATCH topics/NAME`: the new total. */
export interface MorePartitions {
  readonly partitions: number;
}

/** What `POST topics`, `PATCH` and `DELETE topics/NAME` answer. */
export interface ChangedTopic {
  readonly name: string;
  readonly id: string;
  readonly partitions: number;
  readonly replicationFactor: number;
}

export interface SettingRow {
  readonly name: string;
  readonly value: string;
  /** `topic`, `group`, `broker`, `cluster`, `static` or `default`. */
  readonly source: string;
  readonly readOnly: boolean;
  readonly sensitive: boolean;
  /** With `?defaults=true`: what Moldau takes where nobody sets it, and what it means. */
  readonly default?: string | null;
  readonly about?: string;
}

/** `GET configs/topic/NAME`, `configs/group/NAME`, `configs/broker/ID`, `configs/broker`. With `?all=true` defaults too. */
export interface Settings {
  readonly type: 'topic' | 'broker' | 'group';
  readonly name: string;
  readonly entries: readonly SettingRow[];
}

/** `PATCH` of the same: all of it or nothing. It answers `{}`. */
export interface SettingsChange {
  readonly set?: Readonly<Record<string, string>>;
  readonly remove?: readonly string[];
  readonly validateOnly?: boolean;
}

/** `DELETE topics/NAME/records`. `before` -1: all that is committed. */
export interface RecordsToDelete {
  readonly partitions: readonly { readonly partition: number; readonly before: number }[];
}

export interface DeletedRecords {
  readonly partitions: readonly (PartitionResult & { readonly logStartOffset: number })[];
}
