import type { Instant, LogFields, Offset, ProducerId, Timestamp } from '@moldau/core';
import type { ImageDelta } from '@moldau/metadata';

declare const caller: unique symbol;
/** A handle for a request that waits for its response. */
export type Caller = number & { readonly [caller]: true };

/** The clock readings that the coordinator uses while it handles one request or timer. */
export interface Moment {
  /** Monotonic time, for deadlines. */
  readonly now: Instant;
  /** Wall-clock time, for timestamps in records. */
  readonly wall: Timestamp;
  /** Wall-clock time for retention checks. It is 0 for an hour after the wall clock jumps, so that nothing expires. */
  readonly retentionTime: Timestamp;
}

export type CoordinatorEffect<Reply> =
  | {
      readonly type: 'response';
      readonly caller: Caller;
      readonly reply: Reply;
      /**
       * The coordinator must confirm that it still leads before it responds, because stale state would do harm. A
       * decision with records needs no such check: their commit proves the leadership.
       */
      readonly proven?: boolean;
      /** Like `proven`, but the check is skipped if one has succeeded within this many milliseconds. */
      readonly provenWithinMs?: number;
    }
  /** An action outside this shard, such as writing transaction markers. */
  | { readonly type: 'work'; begin(): void }
  /** A line for this node's application log. */
  | {
      readonly type: 'report';
      readonly level: 'info' | 'warn' | 'error';
      readonly message: string;
      readonly fields: LogFields;
    };

export interface TransactionalProducer {
  readonly producerId: ProducerId;
  readonly producerEpoch: number;
}

/** A proposed change. Replicated state changes only when `records` are replayed. */
export interface CoordinatorDecision<Entry, Reply> {
  /** If set, the records take effect when this producer's transaction commits. */
  readonly producer?: TransactionalProducer;
  /**
   * The records are written as one batch if they fit. Otherwise they are split, so every prefix must be a valid state:
   * the record that puts the others into effect comes last.
   */
  readonly records: readonly Entry[];
  /** Performed in order, once all records that this decision depends on are committed. */
  readonly whenCommitted: readonly CoordinatorEffect<Reply>[];
}

/** A commit or abort marker in the shard's partition. */
export interface ShardMarker {
  readonly offset: Offset;
  readonly producerId: ProducerId;
  readonly committed: boolean;
}

export type ShardEntry<Entry> = { readonly offset: Offset } & (
  | {
      readonly type: 'record';
      readonly record: Entry;
      /** The producer of the record's transaction, or NO_PRODUCER if it is not transactional. */
      readonly producerId: ProducerId;
    }
  | ({ readonly type: 'marker' } & Pick<ShardMarker, 'producerId' | 'committed'>)
);

/**
 * The coordinator state machine for one partition of an internal topic. It runs on the partition's leader and is
 * discarded when the leadership ends.
 */
export interface CoordinatorShard<Input, Entry, Reply> {
  /**
   * Handles a request, and must not throw for any client input. It changes no replicated state. It may change soft
   * state, such as pending requests and deadlines, only in ways that stay correct if the append fails.
   */
  decide(input: Input, at: Moment): CoordinatorDecision<Entry, Reply>;
  /**
   * Decides like `decide` on a request that changes nothing, not even soft state, and whose only effect is its response.
   * Returns undefined for any other request. The host can serve such a query with less work.
   */
  query?(input: Input, wall: Timestamp): CoordinatorDecision<Entry, Reply> | undefined;
  /** Called when a deadline has passed or the metadata has changed, and again as long as it returns records. */
  tick(at: Moment): CoordinatorDecision<Entry, Reply>;
  /** The only writer of replicated state. It is called during loading and right after each append. It never throws. */
  replay(entry: ShardEntry<Entry>): void;
  /** Called once the loaded state is committed. Starts all timers with their full timeouts. */
  lead(at: Moment): void;
  /** Reports a metadata change. `tick` is called right afterward, and writes any records that the change requires. */
  imageChanged(delta: ImageDelta): void;
  nextDeadline(): Instant | undefined;
}
