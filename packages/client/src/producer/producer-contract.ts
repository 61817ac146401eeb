import type { MoldauError, Offset, StreamEnd, Timestamp } from '@moldau/core';
import type { messages, Sendable } from '@moldau/rpc';
import type { ClusterView } from '../cluster/cluster-view.ts';
import type { ProducerRecord } from '../record.ts';
import type { BatchCallbacks } from './batch-callbacks.ts';
import type { ProducerIdentity } from './partition-queue.ts';

/** Answers the partition of a record: an integer from 0 to below `partitions`. It receives each Uint8Array as a Buffer. */
export type Partitioner = (record: ProducerRecord, partitions: number) => number;

export interface ProducerMetrics {
  /** Records taken so far; `acknowledged`, `failed` and those still on their way add up to it. */
  readonly records: number;
  readonly acknowledged: number;
  readonly failed: number;
  /** Batches sent again. */
  readonly retries: number;
  /** Longest time in ms without an acknowledgement while records waited for one. */
  readonly longestGapMs: number;
}

/** A partition with records that are not acknowledged yet. */
export interface PendingPartition {
  readonly topic: string;
  readonly partition: number;
  /** The broker that the producer takes for the leader; -1 when it knows none. */
  readonly leader: number;
  readonly leaderEpoch: number;
  /** Batches that were sent and have no response. */
  readonly inFlight: number;
  /** The last error of the oldest batch; undefined when no attempt has failed with one. */
  readonly error: MoldauError | undefined;
}

export type ProducerInput =
  | { readonly type: 'metadata'; readonly view: ClusterView }
  | { readonly type: 'producer-id'; readonly identity: ProducerIdentity }
  | { readonly type: 'producer-id-refused' }
  | { readonly type: 'answered'; readonly connection: number; readonly message: messages.client.ProduceResponse }
  | { readonly type: 'clogged' | 'drained'; readonly connection: number }
  | { readonly type: 'closed'; readonly connection: number; readonly end: StreamEnd }
  /** Something can go that could not before. */
  | { readonly type: 'ready' }
  /** Everything taken so far goes without lingering; `flushed` tells when it is settled. */
  | { readonly type: 'flush' }
  /** Everything not settled fails. */
  | { readonly type: 'abandon'; readonly error?: MoldauError }
  | { readonly type: 'tick' };

/** Records whose fate is known, told to each one's listener. */
export interface Settled {
  readonly type: 'settled';
  readonly records: BatchCallbacks;
  readonly error: MoldauError | undefined;
  readonly topic: string;
  readonly partition: number;
  /** Of the first; -1 when not told. */
  readonly baseOffset: Offset;
  /** Of all, where the topic gives its own. */
  readonly appendTime: Timestamp | undefined;
}

export type ProducerEffect =
  | Settled
  | { readonly type: 'connect'; readonly connection: number; readonly address: string }
  | {
      readonly type: 'send';
      readonly connection: number;
      readonly message: Sendable<messages.client.ProduceRequest>;
    }
  | { readonly type: 'disconnect'; readonly connection: number }
  | { readonly type: 'refresh-metadata'; readonly topics: readonly string[] }
  | { readonly type: 'init-producer-id' }
  /** Records of a partition stand still, and go on being tried. */
  | { readonly type: 'stalled'; readonly error: MoldauError }
  /** The buffer was full and is not any more. */
  | { readonly type: 'room' }
  /** One for each `flush`, in order. */
  | { readonly type: 'flushed' };
