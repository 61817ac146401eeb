import type { MoldauError, Offset, Timestamp } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { StreamEffect, StreamEvent } from '../cluster/broker-streams.ts';
import type { ClusterView } from '../cluster/cluster-view.ts';
import type { ProducerRecord } from '../record.ts';
import type { BatchCallbacks } from './batch-callbacks.ts';
import type { ProducerIdentity } from './partition-queue.ts';

/**
 * Chooses the partition for a record that does not name one. If it throws, the record fails with INVALID_REQUEST.
 *
 * @param record The record, in which each Uint8Array appears as a Buffer.
 * @param partitions The number of partitions of the record's topic.
 * @returns An integer from 0 to `partitions - 1`.
 */
export type Partitioner = (record: ProducerRecord, partitions: number) => number;

/** The counters of a producer since it was created. */
export interface ProducerMetrics {
  /** The number of records submitted: the sum of the acknowledged, failed and pending ones. */
  readonly records: number;
  /** The number of acknowledged records. */
  readonly acknowledged: number;
  /** The number of records that have failed. */
  readonly failed: number;
  /** The number of times that a batch was sent again. */
  readonly retries: number;
  /** The longest time without an acknowledgement while records were pending, in milliseconds. */
  readonly longestGapMs: number;
}

/** A partition with records that are not acknowledged yet. */
export interface PendingPartition {
  /** The topic's name. */
  readonly topic: string;
  /** The partition's number. */
  readonly partition: number;
  /** The id of the leader according to the producer's metadata, or -1 if it knows none. */
  readonly leader: number;
  /** The epoch of that leader, or -1 if it is unknown. */
  readonly leaderEpoch: number;
  /** The number of batches that were sent and await a response. */
  readonly inFlight: number;
  /** The last error of the oldest batch, or undefined if no attempt has failed with an error. */
  readonly error: MoldauError | undefined;
}

export type ProducerInput =
  | { readonly type: 'metadata'; readonly view: ClusterView }
  | { readonly type: 'producer-id'; readonly identity: ProducerIdentity }
  | { readonly type: 'producer-id-denied' }
  | StreamEvent<messages.client.ProduceResponse>
  /** A batch has become ready to send. */
  | { readonly type: 'ready' }
  /**
   * Sends all records accepted so far without lingering. A `flushed` effect follows when each is acknowledged or has
   * failed.
   */
  | { readonly type: 'flush' }
  /** Fails all pending records. */
  | { readonly type: 'abandon'; readonly error?: MoldauError }
  | { readonly type: 'tick' };

/** Records that were acknowledged or have failed. The producer calls the listener of each. */
export interface Settled {
  readonly type: 'settled';
  readonly records: BatchCallbacks;
  readonly error: MoldauError | undefined;
  readonly topic: string;
  readonly partition: number;
  /** The offset of the first record, or -1 if it is unknown. */
  readonly baseOffset: Offset;
  /** The timestamp of all the records, if the topic uses LogAppendTime. */
  readonly appendTime: Timestamp | undefined;
}

export type ProducerEffect =
  | Settled
  | StreamEffect<messages.client.ProduceRequest>
  | { readonly type: 'refresh-metadata'; readonly topics: readonly string[] }
  | { readonly type: 'init-producer-id' }
  /** A partition makes no progress. Its records are still being retried. */
  | { readonly type: 'stalled'; readonly error: MoldauError }
  /** The buffer was full, and is now at most half full. */
  | { readonly type: 'room' }
  /** Emitted once for each `flush` input, in order. */
  | { readonly type: 'flushed' };

/** @internal The method by which a client suspends an idle producer. See open-objects.ts. */
export const suspend = Symbol('suspend');
