import type { Backoff, Codec, ConsumerRecord, EncodeContext, HandlerContext, OutgoingRecord } from '@moldau/client';

/** A codec that can encode every `Value`. */
export interface Accepts<Value> {
  /** The codec's own method. */
  readonly encode: (value: Value, context: EncodeContext) => unknown;
}

/** A type in whose context the compiler keeps literals and tuples. */
export type Literal = '' | 0 | boolean | [] | readonly Literal[] | { readonly [field: string]: Literal };

/** The same as `State`. Its form keeps a returned `{ status: 'paid' }` from being widened before `State` is inferred. */
export type NewState<State> = NoInfer<State> | ([State] extends [never] ? Literal : never);

/** Options for {@link Topology.stream}. */
export interface InputOptions<Value> {
  /**
   * Returns a record's event time, in milliseconds. Defaults to its timestamp, or to the original's timestamp for a
   * redriven record.
   */
  readonly time?: ((value: Value, record: ConsumerRecord) => number | Date) | undefined;
  /** Where a task begins when it first reads the topic. Defaults to `'beginning'`. */
  readonly from?: 'beginning' | 'end' | undefined;
}

/** What a function knows about a record besides its value. */
export interface RecordContext<Key> {
  /** The record's key. */
  readonly key: Key;
  /** The record's event time, in milliseconds since 1970. */
  readonly time: number;
  /** The headers of the input record. The output of a timer or of a final window has none. */
  readonly headers: ConsumerRecord['headers'];
}

/** Options for {@link Stream.to}. */
export interface OutputOptions<Key, Value, NewKey = Key> {
  /** Returns the key to write instead of the record's. */
  readonly key?: ((value: Value, context: RecordContext<Key>) => NewKey) | undefined;
  /** Returns headers to write. They replace those of the input record that have their names. */
  readonly headers?: ((value: Value, context: RecordContext<Key>) => OutgoingRecord['headers']) | undefined;
}

/** The second argument of the function of {@link Stream.mapAsync}. */
export interface AsyncContext<Key> extends RecordContext<Key>, HandlerContext {}

/** Options for {@link Stream.mapAsync}. */
export interface MapAsyncOptions {
  /**
   * The most calls that run at once in this process, also for one key. Defaults to 1. Below 32, tasks take fewer
   * records at a time, which can double their CPU time per record.
   */
  readonly concurrency?: number | undefined;
  /** How often a failed call is repeated, unless it throws a NonRetriableError. Defaults to 0. */
  readonly retries?: number | undefined;
  /** The delays before retries, as in `consumer.run`. */
  readonly backoff?: Backoff | undefined;
  /** Limits each call, whose signal then aborts. Defaults to 30,000. */
  readonly timeoutMs?: number | undefined;
}

/** The argument of a handler of {@link Stream.process}. */
export interface ProcessContext<Key, State> extends RecordContext<Key> {
  /** A copy of the key's state. */
  readonly state: State;
  /** When the key's timer is due. */
  readonly timerAt: number | undefined;
}

/** What a handler of {@link Stream.process} returns. */
export interface ProcessResult<State, Output> {
  /** The key's new state. Null deletes the state and the timer. If it is left out, the state stays. */
  readonly state?: State | null | undefined;
  /**
   * Sets the key's timer, which needs a state. Null cancels it. If it is left out, a timer that has not fired stays. In
   * `onTimer` it must be later than the one that fired.
   */
  readonly timerAt?: number | Date | null | undefined;
  /** The values to pass on. */
  readonly output?: readonly Output[] | undefined;
}

/** The type of the values in the `output` of a handler's result. */
export type OutputIn<Result> = Result extends { readonly output?: readonly (infer Output)[] | undefined }
  ? unknown extends Output
    ? never
    : Output
  : never;

/**
 * Options for {@link Stream.process}.
 *
 * A timer of event time also fires before a record of its key whose stream time has reached it. A record can overtake a
 * repeating timer that fires more than 10,000 times in ten minutes. A timer of the wall clock fires only after the step
 * has received the records that were written at least a second before its time.
 */
export interface ProcessOptions<Key, Value, State, Output, TimerOutput = Output> {
  /** The codec of the state. */
  readonly state: Codec<State, never>;
  /** Handles a record. */
  readonly handle: (
    value: Value,
    context: ProcessContext<Key, NoInfer<State> | undefined>,
  ) => ProcessResult<NewState<State>, Output> | undefined;
  /** Handles a due timer. `time` is the timer's own, or the current time with `clock: 'wall'`. */
  readonly onTimer?:
    | ((context: ProcessContext<Key, NoInfer<State>>) => ProcessResult<NewState<State>, TimerOutput> | undefined)
    | undefined;
  /** Whether timers fire by the watermark, which is the default, or by the clock of the process. */
  readonly clock?: 'event' | 'wall' | undefined;
}

/** Options for {@link Stream.aggregate}. */
export interface AggregateOptions<Key, Value, State, Deletion extends null = never> {
  /** The codec of the aggregate. */
  readonly state: Codec<State, never>;
  /** Returns the aggregate of no records. */
  readonly initial: () => NewState<State>;
  /** Returns the aggregate with one more record. */
  readonly add: (state: NoInfer<State>, value: Value, context: RecordContext<Key>) => NewState<State> | Deletion;
}

/**
 * The options of all windows.
 *
 * A window without records emits nothing. A final result has the event time `end - 1`, or `end` for a session. An
 * update has the time of its record, and does not retract the sessions that it has absorbed. A record that is late for
 * one hopping window still counts in its others.
 */
export interface WindowOptions<Key, Value, State> extends AggregateOptions<Key, Value, State> {
  /** For how much event time a window waits for records that are out of order. Defaults to 0. */
  readonly graceMs?: number | undefined;
  /** Whether a window is emitted once when it closes, which is the default, or after each of its records. */
  readonly emit?: 'final' | 'updates' | undefined;
}

/** Options for tumbling and hopping windows, which are aligned to 1970 in UTC. */
export interface FixedWindowOptions<Key, Value, State> extends WindowOptions<Key, Value, State> {
  /** The length of a window. */
  readonly sizeMs: number;
  /** The time between the starts of two windows. Defaults to `sizeMs`, and must be at least a thousandth of it. */
  readonly advanceMs?: number | undefined;
}

/** Options for windows of calendar days, weeks or months. They follow the changes of daylight saving time. */
export interface CalendarWindowOptions<Key, Value, State> extends WindowOptions<Key, Value, State> {
  /** The length of a window, which begins at midnight. */
  readonly period: 'day' | 'week' | 'month';
  /** An IANA name such as `'Europe/Prague'`. Defaults to `'UTC'`. */
  readonly timeZone?: string | undefined;
  /** Defaults to `'monday'`. */
  readonly firstDayOfWeek?:
    | 'monday'
    | 'tuesday'
    | 'wednesday'
    | 'thursday'
    | 'friday'
    | 'saturday'
    | 'sunday'
    | undefined;
}

/**
 * Options for session windows.
 *
 * A session closes when the watermark exceeds `end + gapMs + graceMs`. A record is late if its stream time exceeds its
 * own time by more than `gapMs + graceMs`.
 */
export interface SessionWindowOptions<Key, Value, State> extends WindowOptions<Key, Value, State> {
  /** Records that are at most this far apart belong to one session. */
  readonly gapMs: number;
  /** Returns the aggregate of two consecutive parts of a session. It is also called for input that is in order. */
  readonly merge: (earlier: NoInfer<State>, later: NoInfer<State>) => NewState<State>;
}

/** The result of a window. */
export interface Windowed<State> {
  /** The start of the window, or the time of a session's first record. */
  readonly start: number;
  /** The first time after the window, or the time of a session's last record. */
  readonly end: number;
  /** The aggregate. */
  readonly value: State;
}

/**
 * Options for {@link Stream.joinTable}.
 *
 * A change of a row emits nothing. The batches of concurrent producers interleave, so without `time` a record also sees
 * a row with an earlier timestamp among the next 256 KiB of the table. To rename the step, rename all joins with that
 * topic.
 */
export interface TableJoinOptions<Row, Left extends boolean> {
  /** Whether a record without a match is joined with undefined. By default it has no result. */
  readonly left?: Left | undefined;
  /** Returns a row's event time, which must not be in the future. Defaults to its timestamp. With `() => 0` the table is loaded first. */
  readonly time?: InputOptions<Row | null>['time'];
}

/**
 * Options for {@link Stream.join}.
 *
 * A pair has the later of its two times. A record is late if its stream time exceeds its own time by more than
 * `withinMs + graceMs`.
 *
 * In both kinds of join, a record fails if it is in the wrong partition for its key. If a third of a topic's records
 * and at least 100 are misplaced, `run` rejects, unless the topic has grown or `acceptDataLoss` is set.
 */
export interface JoinOptions<Value, Other, Left extends boolean> {
  /** Records match if their event times are at most this far apart. */
  readonly withinMs: number;
  /** For how much event time the join waits for records that are out of order. Defaults to 0. */
  readonly graceMs?: number | undefined;
  /** Whether a record of this stream is joined with undefined once it can no longer find a match. */
  readonly left?: Left | undefined;
  /** The codec of this stream's values. It is needed unless they are still those of a topic or of `keyBy`. */
  readonly value?: Codec<Value, never> | undefined;
  /** The same for the other stream. */
  readonly otherValue?: Codec<Other, never> | undefined;
}
