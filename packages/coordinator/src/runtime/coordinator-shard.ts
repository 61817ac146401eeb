import type { Instant, LogFields, Offset, ProducerId, Timestamp } from '@moldau/core';
import type { ImageDelta } from '@moldau/metadata';

declare const caller: unique symbol;
/** Stands for a request that waits for its answer, until it gets one. */
export type Caller = number & { readonly [caller]: true };

/** The clocks as a decision sees them. */
export interface Moment {
  /** For deadlines. */
  readonly now: Instant;
  /** For what is written. */
  readonly wall: Timestamp;
  /** Tells how old stored things are. Stands at 0 for an hour after the wall clock jumped: then nothing is old. */
  readonly ageing: Timestamp;
}

export type CoordinatorEffect<Reply> =
  | {
      readonly type: 'answer';
      readonly caller: Caller;
      readonly reply: Reply;
      /**
       * An answer that does harm when a deposed coordinator gives it from old memory: it first proves that it still
       * leads. Answers to a decision with records need no proof.
       */
      readonly proven?: boolean;
      /** The response needs a proof unless the shard has given one within this time. */
      readonly provenWithinMs?: number;
    }
  /** What the decision leads to beyond this shard. */
  | { readonly type: 'work'; begin(): void }
  /** A line for the log of this node. */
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

/** Nothing has changed yet. All that does change is in `records`. */
export interface CoordinatorDecision<Entry, Reply> {
  /** The records count once this producer's transaction is committed. */
  readonly producer?: TransactionalProducer;
  /**
   * One batch where it fits. A larger decision becomes several, so each prefix has to be a lawful state: the record that
   * makes the others count comes last.
   */
  readonly records: readonly Entry[];
  /** In order, when everything this decision has seen is committed. */
  readonly whenCommitted: readonly CoordinatorEffect<Reply>[];
}

/** The end of a transaction that may have written to the partition of a shard. */
export interface ShardMarker {
  readonly offset: Offset;
  readonly producerId: ProducerId;
  readonly committed: boolean;
}

export type ShardEntry<Entry> = { readonly offset: Offset } & (
  | {
      readonly type: 'record';
      readonly record: Entry;
      /** Of the transaction that the record belongs to; NO_PRODUCER where there is none. */
      readonly producerId: ProducerId;
    }
  | ({ readonly type: 'marker' } & Pick<ShardMarker, 'producerId' | 'committed'>)
);

/**
 * The logic of a coordinator for the keys of one partition of its internal topic: a replicated machine that lives on the
 * partition's leader and ends with the leadership.
 */
export interface CoordinatorShard<Input, Entry, Reply> {
  /**
   * Total for whatever a client sent. Changes no replicated state, and soft state (who waits, until when) only in ways that
   * stay right when the append is refused.
   */
  decide(input: Input, at: Moment): CoordinatorDecision<Entry, Reply>;
  /** The shard's deadline has come, or the image has changed. Called again at once while it gives records. */
  tick(at: Moment): CoordinatorDecision<Entry, Reply>;
  /** The only writer of replicated state: while loading, and in the turn of the append. Never throws. */
  replay(entry: ShardEntry<Entry>): void;
  /** Loaded and committed: begins all timers afresh, with their full length. */
  lead(at: Moment): void;
  /** Topics came, went or grew. What follows is decided at the next tick, which is due at once. */
  imageChanged(delta: ImageDelta): void;
  nextDeadline(): Instant | undefined;
}
