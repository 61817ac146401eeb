import type { Failure, Paged, PartitionResult, TopicPartition } from './failure.ts';
import type { Operation } from './session.ts';

/** A row of `GET topics` and of the `topics` view. `underReplicated` and the fields after it are percentages. */
export interface TopicRow {
  readonly name: string;
  readonly id: string;
  readonly internal: boolean;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** The number of partitions without a leader. */
  readonly leaderless: number;
  readonly underReplicated: number;
  readonly skew: number;
  readonly leaderSkew: number;
  readonly spread: number;
  readonly preferred: number;
}

/** Sorted by name. Includes internal topics. */
export interface TopicList extends Paged {
  readonly topics: readonly TopicRow[];
}

/**
 * `GET topics/figures?names=a,b` returns a list of these, for at most 100 names. Rates are computed between two
 * requests, so they are null unless the topic was also requested within the last 30 s.
 */
export interface TopicStats {
  readonly name: string;
  readonly records: number | null;
  /** The total size of the leaders' logs. */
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

/** Where the records of a tiered partition are. The local values are the leader's. */
export interface RemotePart {
  readonly localStartOffset: number;
  readonly localBytes: number;
  /** The next offset to upload, and the size of the records in the object store. */
  readonly endOffset: number;
  readonly bytes: number;
  /** What is due for upload, and for how long it has been. */
  readonly lagBytes: number;
  readonly lagMs: number;
}

export interface PartitionRow {
  readonly partition: number;
  /** -1 if there is no leader. */
  readonly leader: number;
  readonly leaderEpoch: number;
  readonly partitionEpoch: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly elr: readonly number[];
  readonly lastKnownElr: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
  /** -1 if no leader reported it. */
  readonly logStartOffset: number;
  readonly highWatermark: number;
  readonly compaction?: Compaction;
  readonly remote?: RemotePart;
}

export interface DescribedTopic {
  readonly name: string;
  readonly id: string;
  readonly partitionCount: number;
  readonly replicationFactor: number;
  /** The topic's overrides. Empty if the caller may not describe its configs. */
  readonly configs: Readonly<Record<string, string>>;
  readonly partitions: readonly PartitionRow[];
}

/** The response to `GET topics/NAME`, which has one topic. The caller's permissions are in `TopicStats.allowed`. */
export interface DescribedTopics {
  readonly topics: readonly DescribedTopic[];
}

export interface ReplicaRow {
  readonly id: number;
  /** -1 if the leader has not heard from the replica. */
  readonly logEndOffset: number;
  readonly writtenOffset: number;
  readonly flushedOffset: number;
  readonly inSync: boolean;
  /** -1 if it has never caught up. */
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

/** `GET topics/NAME/replicas`. Partitions without a leader are omitted. */
export interface TopicReplicas {
  readonly partitions: readonly PartitionReplicas[];
}

/**
 * `GET topics/NAME/offsets?at=`, with `beginning`, `end` or a time. The offset is -1 if no record is at or after that
 * time.
 */
export interface TopicOffsets {
  readonly offsets: readonly (TopicPartition & { readonly offset: number })[];
}

/** The body of `POST topics`. */
export interface NewTopic {
  readonly name: string;
  readonly partitions?: number;
  readonly replicationFactor?: number;
  readonly configs?: Readonly<Record<string, string>>;
  readonly validateOnly?: boolean;
}

/** The response to `POST topics`, and to `PATCH` and `DELETE topics/NAME`. */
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
  /** With `?defaults=true`, the setting's default value. `about` is its description. */
  readonly default?: string | null;
  readonly about?: string;
}

/**
 * `GET configs/topic/NAME`, `configs/group/NAME`, `configs/broker/ID` or `configs/broker`. `?all=true` includes
 * defaults.
 */
export interface Settings {
  readonly type: 'topic' | 'broker' | 'group';
  readonly name: string;
  readonly entries: readonly SettingRow[];
}

/** The body of `PATCH` on the `configs/…` paths. The change is atomic, and the response is `{}`. */
export interface SettingsChange {
  readonly set?: Readonly<Record<string, string>>;
  readonly remove?: readonly string[];
  readonly validateOnly?: boolean;
}

/** `DELETE topics/NAME/records`. A `before` of -1 deletes all committed records. */
export interface RecordsToDelete {
  readonly partitions: readonly { readonly partition: number; readonly before: number }[];
}

export interface DeletedRecords {
  readonly partitions: readonly (PartitionResult & { readonly logStartOffset: number })[];
}
