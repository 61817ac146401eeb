import type { MoldauError, Offset, Timestamp } from '@moldau/core';

/** What a producer takes. Strings travel as UTF-8. `ProducerRecord<Uint8Array>` may hold any Uint8Array, not only Buffers. */
export interface ProducerRecord<Bytes extends Uint8Array = Buffer> {
  readonly topic: string;
  /** Null is a tombstone. */
  readonly value: string | Bytes | null;
  readonly key?: string | Bytes | null;
  readonly headers?: readonly (readonly [name: string, value: string | Bytes | null])[];
  /** Left out: chosen by the producer's partitioner. */
  readonly partition?: number;
  /** Milliseconds since 1970; now, when left out. */
  readonly timestamp?: number;
}

/** A record whose bytes are Buffers or other Uint8Arrays, as protobuf libraries and `TextEncoder` return them. */
export type AnyProducerRecord = ProducerRecord<Uint8Array>;

/** Where a record is. */
export interface RecordMetadata {
  readonly topic: string;
  readonly partition: number;
  /** -1 where nobody told: with acks 0, and when a broker only remembers that it has the record. */
  readonly offset: Offset;
  /** The record's own, or the time of its append where the topic says so. */
  readonly timestamp: Timestamp;
}

/** Told once for each record. Without an error the record is where `at` says. `record` is the one that was given. */
export type Delivery<Sent extends AnyProducerRecord = ProducerRecord> = (
  error: MoldauError | undefined,
  at: RecordMetadata | undefined,
  record: Sent,
) => void;

/** What a consumer gives. */
export interface ConsumerRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: Offset;
  readonly timestamp: Timestamp;
  readonly leaderEpoch: number;
  readonly key: Buffer | null;
  readonly value: Buffer | null;
  readonly headers: readonly (readonly [name: string, value: Buffer | null])[];
}

export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** The first record, the one after the last, a given offset, or the first at or after a time (ms since 1970). */
export type StartingPoint = 'beginning' | 'end' | { readonly offset: number } | { readonly timestamp: number };
