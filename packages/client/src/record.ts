import type { MoldauError, Offset, Timestamp } from '@moldau/core';

/**
 * A record to send. Strings are encoded as UTF-8. `ProducerRecord<Uint8Array>` accepts any Uint8Array, not only
 * Buffers.
 */
export interface ProducerRecord<Bytes extends Uint8Array = Buffer> {
  /** The topic to write to. It must exist. */
  readonly topic: string;
  /** The payload. Null is a tombstone: in a compacted topic it deletes the key. */
  readonly value: string | Bytes | null;
  /** With the default partitioner, records with the same key go to the same partition and stay in order. */
  readonly key?: string | Bytes | null;
  /** Pairs of name and value, such as `[['trace', '7']]`. A name may occur more than once. */
  readonly headers?: readonly (readonly [name: string, value: string | Bytes | null])[];
  /** The partition to write to. By default the producer's partitioner chooses it. */
  readonly partition?: number;
  /** The record's time in milliseconds since 1970. Defaults to the current time. */
  readonly timestamp?: number;
}

/** A record whose bytes are Buffers or other Uint8Arrays, as protobuf libraries and `TextEncoder` return them. */
export type AnyProducerRecord = ProducerRecord<Uint8Array>;

/** The position at which a record was written. */
export interface RecordMetadata {
  /** The topic that the record was written to. */
  readonly topic: string;
  /** The partition that the record was written to. */
  readonly partition: number;
  /**
   * The record's offset. It is -1 with `acks: '0'`, and when the broker recognized a retry as a duplicate but no longer
   * knew its offset.
   */
  readonly offset: Offset;
  /** The record's timestamp, or the broker's append time if the topic has `message.timestamp.type=LogAppendTime`. */
  readonly timestamp: Timestamp;
}

/**
 * The callback of {@link Producer.enqueue}. The producer calls it once for each record.
 *
 * @param error Why the record failed, or undefined if it was acknowledged.
 * @param at Where the record was written, or undefined if it failed.
 * @param record The object that was passed to `enqueue`.
 */
export type Delivery<Sent = ProducerRecord> = (
  error: MoldauError | undefined,
  at: RecordMetadata | undefined,
  record: Sent,
) => void;

/**
 * A record that a consumer has read. Its Buffers share memory with the fetched batch, so copy any that you keep for
 * long. A transfer of that memory to a worker thread throws, so transfer a copy, such as `new Uint8Array(value)`.
 */
export interface ConsumerRecord {
  /** The topic that the record was read from. */
  readonly topic: string;
  /** The partition that the record was read from. */
  readonly partition: number;
  /** The record's offset in its partition. To continue after this record, commit or seek to `offset + 1`. */
  readonly offset: Offset;
  /** The producer's timestamp or the broker's append time, in milliseconds since 1970. */
  readonly timestamp: Timestamp;
  /** The epoch of the leader that appended the record. */
  readonly leaderEpoch: number;
  /** The key, or null if the record has none. */
  readonly key: Buffer | null;
  /** The payload, or null for a tombstone. */
  readonly value: Buffer | null;
  /** Pairs of name and value, in the order in which the producer wrote them. */
  readonly headers: readonly (readonly [name: string, value: Buffer | null])[];
}

/** One partition of a topic. */
export interface TopicPartition {
  /** The topic's name. */
  readonly topic: string;
  /** The partition's number, starting at 0. */
  readonly partition: number;
}

/**
 * A position to read from: the log start (`'beginning'`), the log end (`'end'`), an offset, or the first record at or
 * after a timestamp in milliseconds since 1970. A timestamp later than every record means the log end.
 *
 * `lastEpoch` is the `leaderEpoch` of the record before the offset. With it, the consumer detects a truncation below the offset.
 */
export type StartingPoint =
  | 'beginning'
  | 'end'
  | { readonly offset: number; readonly lastEpoch?: number | undefined }
  | { readonly timestamp: number };

/** Formats an invalid offset for an error message. KafkaJS has offsets as strings, which would look valid. */
export function shownOffset(given: unknown): string {
  return typeof given === 'string' ? `"${given}" (a string)` : String(given);
}
