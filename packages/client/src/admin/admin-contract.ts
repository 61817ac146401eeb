import type { MoldauError, Uuid } from '@moldau/core';
import type { StartingPoint, TopicPartition } from '../record.ts';

/** The fields of `Given`, each of which may be absent or undefined. */
export type Optional<Given> = { [Field in keyof Given]?: Given[Field] | undefined };

/** The options that every admin method accepts. */
export interface CallOptions {
  /** The time limit of the call, including retries. Defaults to `default.api.timeout.ms`. */
  readonly timeoutMs?: number | undefined;
  /** Aborts the call, which then rejects with the signal's reason. The cluster may still apply the change. */
  readonly signal?: AbortSignal | undefined;
}

export const callOptions = { timeoutMs: 'number', signal: true } as const;

/** The options of a change that the cluster can validate without applying it. */
export interface ChangeOptions extends CallOptions {
  /** Validates the request and changes nothing. */
  validateOnly?: boolean | undefined;
}

/** A topic to create. A typed topic is one too, and `{ ...orders, partitions: 6 }` adds options to it. */
export interface NewTopic {
  /** The topic name: up to 249 ASCII letters, digits, dots, underscores and hyphens. */
  readonly name: string;
  /** The number of partitions. Defaults to the cluster's `num.partitions`. */
  readonly partitions?: number | undefined;
  /** The number of replicas of each partition. Defaults to the cluster's `default.replication.factor`. */
  readonly replicationFactor?: number | undefined;
  /** Topic settings by their Kafka names, such as `retention.ms`. */
  readonly configs?: Readonly<Record<string, string>> | undefined;
  /** The broker ids of each partition's replicas, preferred leader first. Replaces `partitions` and `replicationFactor`. */
  readonly assignment?: readonly (readonly number[])[] | undefined;
}

/** The outcome of creating, deleting or expanding one topic. */
export interface TopicResult {
  /** The topic name. */
  readonly name: string;
  /** The topic id. */
  readonly id: Uuid;
  /** The number of partitions of a created topic. */
  readonly partitions: number;
  /** The replication factor of a created topic. */
  readonly replicationFactor: number;
  /** Why the operation failed for this topic, or undefined if it succeeded. */
  readonly error: MoldauError | undefined;
}

/** The options of {@link Admin.createPartitions}. */
export interface CreatePartitionsOptions extends CallOptions {
  /** The broker ids of each new partition's replicas, preferred leader first. By default the controller chooses. */
  assignment?: readonly (readonly number[])[] | undefined;
}

/** An offset to look up. */
export interface OffsetQuery extends TopicPartition {
  /** The start of the log, its end, or the first record at or after a timestamp. */
  readonly at: Exclude<StartingPoint, { offset: number }>;
}

/** The options of {@link Admin.listOffsets}. */
export interface ListOffsetsOptions extends CallOptions {
  /** Treats the last stable offset as the end of the log, instead of the high watermark. */
  readCommitted?: boolean | undefined;
}

/** An offset that {@link Admin.listOffsets} looked up. */
export interface OffsetResult extends TopicPartition {
  /** The offset, or -1 if no record is as recent as the requested timestamp. */
  readonly offset: number;
  /** The timestamp of the record that a search by time found, otherwise -1. */
  readonly timestamp: number;
  /** The leader epoch at this offset, or -1 if it is unknown. */
  readonly leaderEpoch: number;
  /** Why the lookup failed for this partition, or undefined if it succeeded. */
  readonly error: MoldauError | undefined;
}

/** The records of one partition that {@link Admin.deleteRecords} deletes. */
export interface RecordsToDelete extends TopicPartition {
  /** The offset of the first record to keep, from 0 to the high watermark. */
  readonly offset: number;
}

/** The outcome of {@link Admin.deleteRecords} for one partition. */
export interface DeletedRecords extends TopicPartition {
  /** The offset at which the partition now starts, or -1 after an error. */
  readonly logStartOffset: number;
  /** Why the deletion failed for this partition, or undefined if it succeeded. */
  readonly error: MoldauError | undefined;
}
