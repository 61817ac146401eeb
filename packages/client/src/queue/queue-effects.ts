import type { MoldauError } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import type { StreamEffect, StreamEvent } from '../cluster/broker-streams.ts';
import type { ClusterView } from '../cluster/cluster-view.ts';
import type { GroupPartition } from '../consumer/group/group-member.ts';
import type { Decision } from './acknowledgement.ts';
import type { Lock } from './queue-partition.ts';

/** Receives the outcome of an acknowledgement. */
export type Confirm = (error: MoldauError | undefined) => void;

export type QueueInput =
  | { readonly type: 'tick' }
  | { readonly type: 'metadata'; readonly view: ClusterView }
  | { readonly type: 'assign'; readonly partitions: readonly GroupPartition[] }
  /** A loop or a run begins. */
  | { readonly type: 'begin'; readonly prefetch: number; readonly needsDeadLetterTopic: boolean }
  /** The application is ready for this many further jobs. */
  | { readonly type: 'want'; readonly count: number }
  /** A job has reached the application, or never will. Only a rate limit needs this. */
  | { readonly type: 'started' | 'skipped' }
  | { readonly type: 'pause' | 'resume' }
  /** The loop or the run takes no more records. */
  | { readonly type: 'end' }
  /** A job is over. It has no decision if its lock was lost. */
  | { readonly type: 'settle'; readonly lock: Lock; readonly decision?: Decision; readonly confirm?: Confirm }
  /** Fails all acknowledgements that no broker has decided yet. */
  | { readonly type: 'abandon'; readonly error: MoldauError }
  | StreamEvent<messages.client.ConsumeResponse>;

export type QueueEffect =
  | StreamEffect<messages.client.ConsumeRequest>
  | { readonly type: 'refresh-metadata' }
  | { readonly type: 'start'; readonly lock: Lock }
  | { readonly type: 'lost'; readonly lock: Lock; readonly error: MoldauError }
  | { readonly type: 'confirm'; readonly confirm: Confirm; readonly error: MoldauError | undefined }
  /** A delivered batch is unreadable. Its records were released, so they end as dead letters. */
  | { readonly type: 'unreadable'; readonly error: MoldauError }
  /** The loop or the run cannot continue. */
  | { readonly type: 'failed'; readonly error: MoldauError }
  /** No loop runs, no broker may deliver, and every acknowledgement is decided. */
  | { readonly type: 'quiet' };
