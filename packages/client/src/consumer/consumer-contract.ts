import type { MoldauError, StreamEnd } from '@moldau/core';
import type { messages, Sendable } from '@moldau/rpc';
import type { ClusterView } from '../cluster/cluster-view.ts';
import type { StartingPoint, TopicPartition } from '../record.ts';
import type { GroupPartition } from './group/held-partition.ts';

export interface PollOptions {
  /** How long to wait for records. By default there is no limit. */
  readonly timeoutMs?: number;
  /** Ends the wait, and the poll resolves with no records. */
  readonly signal?: AbortSignal;
}

export interface AssignedPartition extends GroupPartition {
  readonly from?: StartingPoint;
  /** The leader epoch that the group committed with its offset; -1: none. */
  readonly committedEpoch: number;
}

export type ConsumerInput =
  | { readonly type: 'metadata'; readonly view: ClusterView }
  | { readonly type: 'answered'; readonly connection: number; readonly message: messages.client.FetchResponse }
  | { readonly type: 'clogged' | 'drained'; readonly connection: number }
  | { readonly type: 'closed'; readonly connection: number; readonly end: StreamEnd }
  /** Answers `locate`; -1: no record that late. */
  | ({ readonly type: 'located'; readonly seek: number; readonly offset: number } & TopicPartition)
  | ({ readonly type: 'not-located'; readonly seek: number; readonly error: MoldauError } & TopicPartition)
  | ({ readonly type: 'seek'; readonly to: StartingPoint } & TopicPartition)
  /** Of these partitions, or of all. */
  | {
      readonly type: 'pause' | 'resume';
      readonly partitions: readonly TopicPartition[] | undefined;
    }
  /** Read these too, but give nothing of them yet; `from` left out: as `auto.offset.reset` says. */
  | { readonly type: 'assign'; readonly partitions: readonly AssignedPartition[] }
  /** Give records of these, or give none any more, or forget them. */
  | { readonly type: 'give' | 'withhold' | 'unassign'; readonly partitions: readonly TopicPartition[] }
  /** Records were taken, so there is room for more. */
  | { readonly type: 'taken' }
  | { readonly type: 'tick' };

export type ConsumerEffect =
  | { readonly type: 'connect'; readonly connection: number; readonly address: string }
  | { readonly type: 'send'; readonly connection: number; readonly message: Sendable<messages.client.FetchRequest> }
  | { readonly type: 'disconnect'; readonly connection: number }
  | { readonly type: 'refresh-metadata'; readonly topics: readonly string[] }
  /** Find the offset of a place or time. */
  | ({
      readonly type: 'locate';
      readonly seek: number;
      readonly at: Exclude<StartingPoint, { readonly offset: number }>;
    } & TopicPartition)
  /** `take` has something to give. */
  | { readonly type: 'records' }
  /** One partition cannot go on without a seek. */
  | { readonly type: 'failed'; readonly error: MoldauError };
