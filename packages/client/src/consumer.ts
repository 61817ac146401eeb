// The SDK's consumer. This file has its public methods, and connects three parts in `consumer/`:
//
//   brokers ─▶ ConsumerMachine ─▶ poll, loop, stream or run ─▶ application
//                    ▲                       │ delivered            │ processed
//     assign, seek   │                       ▼                      ▼
//               GroupSession ─▶ HeldPartitions ─▶ one PartitionProgress each ─▶ OffsetCommits, or a transaction
//
// - Fetching: `consumer-machine.ts`. A `PartitionReader` has a partition's position and its buffered records.
//   `memory-budget.ts` limits all buffers together.
// - Handlers: `consumer-run.ts`, or `transactional-run.ts` for exactly-once processing. `retrier.ts` calls them.
// - The group: `group/group-session.ts` runs the rebalances, and `group/group-member.ts` sends the heartbeats.
//   `group/partition-progress.ts` decides which offset may be committed, and `group/transaction-input.ts` which records
//   a transaction may commit.
//
// The states of a member:
//
//   | From            | To      | Cause                                           | Its partitions                     |
//   |-----------------|---------|-------------------------------------------------|------------------------------------|
//   | outside         | joining | The application reads the consumer              | It has none                        |
//   | joining         | member  | The coordinator gives it a member epoch         | It has none                        |
//   | member          | member  | The coordinator sends an assignment             | Some are assigned, others revoked  |
//   | member          | joining | The coordinator has fenced or removed it        | They are lost                      |
//   | joining, member | outside | It exceeds `max.poll.interval.ms`, the outcome  | They are lost                      |
//   |                 |         | of a transaction is unknown, or the coordinator |                                    |
//   |                 |         | responds with a fatal error                     |                                    |
//   | any             | closed  | The application calls `close`                   | They are revoked                   |
//
//   A consumer with `assignments` never joins. It assigns its partitions to itself, and only commits to the group.
//
// The states of each of its partitions, and of the records in it (`group/partition-progress.ts` has all transitions):
//
//   initializing ───▶ assigning ───▶ held ───────▶ revoking ─────────────────▶ gone
//   fetches the       calls          delivers      waits for the application,
//   committed offset  `onAssigned`   records       calls `onRevoked`, commits
//
//   A lost partition is gone at once, without a commit.
//
//   buffered ─▶ unfinished ─┬─▶ processed or marked ─────────▶ committed
//      ▲            │       └─▶ claimed by a transaction ─┬──▶ committed
//      └── rewind ──┴──────────────── failed ◀────────────┘
import { EventEmitter } from 'node:events';
import {
  type ConsumerClientOptions,
  checkOptions,
  instantAfter,
  invalidCall,
  MachineHost,
  MoldauError,
  partitionName,
} from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import { optional, satisfying } from './argument-rules.ts';
import { warnIfCapped } from './capped-backoff.ts';
import { checkSignal } from './check-signal.ts';
import type { ClientParts } from './client-parts.ts';
import { BrokerStreams } from './cluster/broker-streams.ts';
import type { LeaderCalls } from './cluster/leader-calls.ts';
import { listOffsetsWithTopicIds } from './cluster/list-offsets.ts';
import type { AssignmentOptions } from './consumer/assignment.ts';
import { BacklogCompactor } from './consumer/backlog-compactor.ts';
import type { ConsumerEffect, ConsumerInput, PollOptions } from './consumer/consumer-contract.ts';
import { ConsumerMachine } from './consumer/consumer-machine.ts';
import { type ConsumerEvents, ConsumerReporter } from './consumer/consumer-reporter.ts';
import { ConsumerRun } from './consumer/consumer-run.ts';
import {
  type ConsumerStream,
  checkStreamOptions,
  consumerStream,
  type StreamHost,
  type StreamOptions,
} from './consumer/consumer-stream.ts';
import { type DeadLetters, durable } from './consumer/dead-letters.ts';
import { ExistingTopics } from './consumer/existing-topics.ts';
import { type GroupOptions, GroupSession } from './consumer/group/group-session.ts';
import type { GroupHooks } from './consumer/group/rebalance-hooks.ts';
import { LIBRARY_CONSUMER, type LibraryConsumer } from './consumer/library-consumer.ts';
import type { PartitionReader } from './consumer/partition-reader.ts';
import type { PartitionSelection } from './consumer/pauses.ts';
import { RecordDecoder } from './consumer/record-decoder.ts';
import type { OnTaken, RoomOf, Run, RunHost } from './consumer/run-host.ts';
import {
  type AnyRunOptions,
  type BatchRunOptions,
  type Checked,
  checkRunOptions,
  type RunOptions,
  type TransactionalRunOptions,
} from './consumer/run-options.ts';
import { StallWatch } from './consumer/stall-watch.ts';
import {
  checkStart,
  namedPartitions,
  type SubscriptionOptions,
  selectedPartitions,
} from './consumer/subscription-options.ts';
import { TransactionalRun } from './consumer/transactional-run.ts';
import { CLOSE_TIMEOUT_MS, closeTimeoutOf, waitUntil } from './deadlines.ts';
import { type ConsumerMessage, consumerChannel, identityOf } from './diagnostics.ts';
import {
  type Claim,
  type ClaimableConsumer,
  claimRecords,
  type GroupReader,
  type HandedOver,
} from './producer/transaction.ts';
import { TransactionScope } from './producer/transaction-scope.ts';
import type { Producer, ProducerOptions } from './producer.ts';
import type { ConsumerRecord, StartingPoint, TopicPartition } from './record.ts';
import { type AnyConsumerRecord, rawOf, type Topic } from './topic/topic.ts';
import { type OrTopic, withNames } from './topic/topic-names.ts';
import { usageError } from './usage-error.ts';

/**
 * Options for {@link Cluster.consumer}: the client settings under their camel-case names, such as `maxPollRecords`, the
 * partitions to read, and the rebalance callbacks. They override the options given to `connect`.
 */
export interface ConsumerOptions extends ConsumerClientOptions, SubscriptionOptions, GroupHooks {
  /**
   * An alias of `isolationLevel`. With the default, `read_committed`, the consumer skips aborted transactions and waits
   * for open ones. With `read_uncommitted` it receives every record.
   */
  readonly isolation?: ConsumerClientOptions['isolationLevel'] | undefined;
  /** When it aborts, `for await` loops, polls and `run` end. The consumer stays open, so it can still commit. */
  readonly signal?: AbortSignal | undefined;
}

/** Options for a consumer of typed topics. */
export interface TypedConsumerOptions<From extends Topic>
  extends Omit<ConsumerOptions, 'topics' | 'pattern' | 'assignments'> {
  /** The topics to read, as {@link topic} defines them. */
  readonly topics: readonly From[];
}

/** Options for a consumer of individual partitions of typed topics. */
export interface TypedAssignmentOptions<From extends Topic>
  extends Omit<ConsumerOptions, 'topics' | 'pattern' | 'assignments'> {
  /** The partitions to read. A `from` here overrides the consumer's `from`. */
  readonly assignments: readonly {
    readonly topic: From;
    readonly partition: number;
    readonly from?: StartingPoint | undefined;
  }[];
}

export interface ConsumerParts extends ClientParts {
  readonly leaders: LeaderCalls;
  readonly assignment: AssignmentOptions;
  readonly group: GroupOptions | undefined;
  readonly deadLetters: DeadLetters;
  readonly newProducer: (options: ProducerOptions) => Producer;
  readonly typedTopics: readonly Topic[] | undefined;
  readonly signal: AbortSignal | undefined;
}

/**
 * The iterator notifies the state machine only once per this many records, because a notification costs more than
 * delivering a record.
 */
const REPORT_EVERY_RECORDS = 100;

/**
 * The part of the close timeout that is reserved for the last commit and for leaving the group, in case handlers hang.
 */
const LEAVE_RESERVE_MS = 1000;
/** A negative timeout is a deadline that has passed. */
const pollTimeout = optional(satisfying((ms) => typeof ms === 'number' && !Number.isNaN(ms), 'pass a number'));

/**
 * Reads records, in order within each partition. Create one with {@link Cluster.consumer}, and read with `for await`,
 * {@link Consumer.batches}, {@link Consumer.poll}, {@link Consumer.run} or {@link Consumer.stream}.
 *
 * In a group, a record counts as processed when the application requests the next one. By default the consumer commits
 * processed records every `auto.commit.interval.ms` (5 seconds), in a rebalance, and when it closes.
 *
 * @example
 * ```ts
 * const consumer = client.consumer({ group: 'billing', topics: ['orders'], from: 'beginning' });
 * for await (const { key, value } of consumer) console.log(String(key), String(value));
 * ```
 */
export class Consumer<Received extends AnyConsumerRecord = ConsumerRecord>
  extends EventEmitter<ConsumerEvents>
  implements AsyncIterable<Received>
{
  readonly #parts: ConsumerParts;
  readonly #machine: ConsumerMachine;
  readonly #compactor: BacklogCompactor;
  readonly #host: MachineHost<ConsumerInput, ConsumerEffect>;
  readonly #streams: BrokerStreams<messages.client.FetchRequest, messages.client.FetchResponse>;
  readonly #unsubscribe: () => void;
  readonly #group: GroupSession | undefined;
  readonly #decoder: RecordDecoder | undefined;
  readonly #reporter: ConsumerReporter;
  readonly #stalls: StallWatch;
  #errors: { readonly error: unknown; readonly partition: string | undefined }[] = [];
  readonly #closing = new AbortController();
  #waiting: (() => void)[] = [];
  /** The number of records that the iterator has taken since the last report to the state machine. */
  #unreported = 0;
  #running: Promise<void> | undefined;
  #run: Run | undefined;
  #isInLoop = false;
  #isStreaming = false;
  /** True from the end of a `for await` loop or of `run` until the next poll. */
  #hasLeftLoop = false;
  #closed: Promise<void> | undefined;

  /** @internal Applications call {@link Cluster.consumer} instead. */
  constructor(parts: ConsumerParts) {
    super();
    this.#parts = parts;
    const { ports, metadata, configuration, assignment } = parts;
    this.#reporter = new ConsumerReporter(this as EventEmitter, ports, configuration['group.id']);
    this.#decoder = parts.typedTopics && new RecordDecoder(parts, parts.typedTopics, () => this.#wake());
    const existing = parts.group?.pattern ? new ExistingTopics(parts, this.#closing.signal) : undefined;
    void existing?.list();
    const isNewTopic = (topic: string) => existing?.isNew(topic) === true;
    this.#machine = new ConsumerMachine(configuration, { ...assignment, isNewTopic }, ports.random);
    this.#compactor = new BacklogCompactor(this.#machine.budget);
    this.#host = new MachineHost<ConsumerInput, ConsumerEffect>(this.#machine, ports, (effect) =>
      this.#perform(effect),
    );
    this.#streams = new BrokerStreams(ports.transport, methods.Data.Fetch, (event) => {
      if (event.type === 'response') metadata.noteResponse(event.message);
      this.#host.handle(event);
    });
    this.#unsubscribe = metadata.listen({
      topics: () => this.#machine.assignment.topics,
      changed: (view) => {
        this.#host.handle({ type: 'metadata', view });
        this.#group?.metadataChanged(view);
        void existing?.list();
      },
      authenticationFailed: (error) => this.#errors.length === 0 && this.#fail(error),
    });
    this.#host.handle({ type: 'metadata', view: metadata.view });
    this.#group =
      parts.group &&
      new GroupSession(parts, parts.group, {
        reporter: this.#reporter,
        handle: (input) => {
          this.#host.handle(input);
          this.#run?.recheck();
        },
        position: (partition) => this.#machine.assignment.get(partition)?.position,
        leaderEpochBefore: (partition, offset) =>
          this.#machine.assignment.get(partition)?.leaderEpochBefore(offset) ?? -1,
        reportError: (error) => this.#fail(error),
        wake: () => this.#wake(),
        timedOut: (error) => this.#run?.timedOut(error),
        released: () => this.#run?.recheck(),
        commitsStart: () => this.#isStreaming || this.#run instanceof TransactionalRun,
      });
    const watched = { unserved: () => this.unserved, isJoining: () => this.#group?.isJoining ?? false };
    this.#stalls = new StallWatch(ports, watched, this.#reporter);
    if (ports.log !== undefined) this.#stalls.start();
    this.#stalls.startWithListener(this as EventEmitter);
    Object.defineProperty(this, LIBRARY_CONSUMER, { value: this.#forLibraries() });
    this.#announce(false);
  }

  #forLibraries(): LibraryConsumer {
    const machine = this.#machine;
    return {
      fetchedAt: (partition) => machine.assignment.get(partition)?.fetchedAt ?? Number.NEGATIVE_INFINITY,
      lastSeek: (partition) => machine.assignment.get(partition)?.lastSeek,
      positionOf: (partition) => machine.assignment.get(partition)?.fullPosition,
      committedPosition: (partition) => machine.assignment.get(partition)?.committedPosition,
      takeLoss: (partition) => machine.assignment.get(partition)?.takeLoss(),
      gapTo: (partition) => machine.assignment.get(partition)?.gapTo ?? 0,
      wasReplaced: (topic) => machine.assignment.wasReplaced(topic),
      keepAlive: () => this.#group?.pollEnded(),
      limitPolls: (intake) => {
        machine.intake = intake;
      },
      wake: () => this.#wake(),
      compact: (waiting) => this.#compactor.compact(waiting),
    };
  }

  /** Removes the application's listeners, of one event or of all. */
  override removeAllListeners(...event: [name?: string | symbol]): this {
    EventEmitter.prototype.removeAllListeners.apply(this, event);
    this.#stalls.startWithListener(this as EventEmitter);
    return this;
  }

  /**
   * Yields one record at a time, until the consumer is closed or its signal aborts. In a group, a loop that is left by
   * `break` or an exception has not processed its current record, which is delivered again unless it is committed.
   *
   * @throws INVALID_REQUEST if another loop is reading from this group consumer. For other errors, see {@link
   *   Consumer.poll}.
   */
  async *[Symbol.asyncIterator](): AsyncGenerator<Received, void> {
    const ended = this.#beginLoop();
    try {
      while (!this.#closing.signal.aborted) {
        const record = this.#takeOne() ?? (await this.#pollInGroup(1, {}))[0];
        if (record === undefined) return;
        yield record;
      }
    } finally {
      ended();
    }
  }

  /**
   * Yields arrays of 1 to `max.poll.records` records (default 500), which costs far less per record than iterating over
   * the consumer. It ends and throws as that iteration does.
   *
   * @example
   * ```ts
   * for await (const records of consumer.batches()) console.log(`${records.length} records`);
   * ```
   */
  async *batches(): AsyncGenerator<Received[], void> {
    const ended = this.#beginLoop();
    try {
      while (!this.#closing.signal.aborted) {
        const records = await this.poll();
        if (records.length === 0) return;
        yield records;
      }
    } finally {
      ended();
    }
  }

  /**
   * Waits for records. In a group, this call marks the records of the previous poll as processed.
   *
   * @param options Limits the wait, which is unlimited by default.
   * @returns Up to `max.poll.records` records (default 500). The array is empty if the timeout expires, a signal
   *   aborts, or the consumer is closed during the wait.
   * @throws OFFSET_OUT_OF_RANGE (with `auto.offset.reset=none`) or CORRUPT_MESSAGE. That partition stops until a
   *   `seek`.
   * @throws UNKNOWN_TOPIC_OR_PARTITION, TOPIC_AUTHORIZATION_FAILED or GROUP_AUTHORIZATION_FAILED if a topic or the
   *   group cannot be read.
   * @throws UNKNOWN_MEMBER_ID if the consumer left its group because it exceeded `max.poll.interval.ms`. Polling again
   *   rejoins it.
   * @throws INVALID_RECORD, as a {@link CodecError}, if the next record of a typed topic cannot be decoded. Its
   *   partition stays at that record until a `seek`.
   * @throws INVALID_REQUEST if the consumer is already closed.
   * @example
   * ```ts
   * const records = await consumer.poll({ timeoutMs: 1000 });
   * ```
   */
  poll(options: PollOptions = {}): Promise<Received[]> {
    checkOptions(options, { timeoutMs: 'number', signal: true });
    checkSignal(options, 'poll()');
    pollTimeout(options.timeoutMs, { path: 'options.timeoutMs', method: 'poll' });
    return this.#pollInGroup(this.#parts.configuration['max.poll.records'], options);
  }

  /**
   * Calls `options.handle` for each record: up to `concurrency` at once, but in order within a partition or key. In a
   * group it never commits beyond a record that is not processed yet.
   *
   * With a `transactionalId` it commits the handlers' output, the dead letters and the offsets in transactions, so that
   * each record takes effect exactly once. It repeats a transaction that fails, with new calls of the handler.
   *
   * A transactional run writes the results of a poll in one transaction, or about once a second if the handlers are
   * slow. No transaction is open while a handler runs. After a transaction has timed out, the run halves their size. In
   * a partition without a committed offset, it commits the position at which it begins.
   *
   * The consumer leaves its group if handlers are running and none returns for `max.poll.interval.ms`. After a signal,
   * the run waits up to 30 seconds for the brokers to confirm its last results. It reports an unconfirmed transaction
   * or dead letter as `commitFailed`, although the transaction may still commit.
   *
   * @param options The handler, its concurrency, and what happens when it throws.
   * @returns A promise that resolves when the consumer is closed, or when a signal has aborted and the handlers have
   *   returned.
   * @throws The error that `handle` threw after all `retries`, unless a `deadLetterTopic` receives the record.
   * @throws UNKNOWN_TOPIC_OR_PARTITION if the `deadLetterTopic` does not exist, and the errors of {@link
   *   Consumer.poll}.
   * @throws PRODUCER_FENCED if another producer has taken over the `transactionalId`.
   * @throws INVALID_CONFIG for an invalid option, and INVALID_REQUEST if the consumer is already running or is closed.
   * @example
   * ```ts
   * await consumer.run({
   *   concurrency: 16,
   *   by: 'key',
   *   retries: 3,
   *   deadLetterTopic: 'orders.failed',
   *   handle: async ({ value }) => console.log(String(value)),
   * });
   * ```
   */
  run(options: TransactionalRunOptions<Received>): Promise<void>;
  run(options: BatchRunOptions<Received>): Promise<void>;
  run(options: RunOptions<Received>): Promise<void>;
  // The compiler reports a wrong option against the last overload, so that one has the options of all kinds.
  run(
    options:
      | ((TransactionalRunOptions<Received> | BatchRunOptions<Received>) & {
          readonly concurrency?: undefined;
          readonly by?: undefined;
        })
      | (RunOptions<Received> & { readonly transactionalId?: never; readonly producer?: never }),
  ): Promise<void>;
  run(options: AnyRunOptions<Received>): Promise<void> {
    if (this.#running !== undefined || this.#closing.signal.aborted)
      throw usageError('INVALID_REQUEST', `the consumer ${this.#running ? 'is already running' : 'is closed'}`);
    const checked = checkRunOptions(options as AnyRunOptions<AnyConsumerRecord>);
    this.#checkNoLoop();
    const { initialMs = this.#parts.configuration['retry.backoff.ms'], maxMs } = checked.backoff ?? {};
    warnIfCapped(this.#parts.ports.warn, { initialMs, maxMs });
    const run = this.#newRun(checked);
    const ended = this.#beginLoop();
    this.#running = this.#runHandlers(run).finally(() => {
      this.#running = undefined;
      ended();
    });
    return this.#running;
  }

  /**
   * Returns the records as a Readable with back-pressure. In a group, call {@link Consumer.commitLater} for **each**
   * record when it is finished, in any order. No commit passes a record that has not been named so.
   *
   * The stream ends when the consumer is closed or a signal aborts, and is destroyed by the errors of {@link
   * Consumer.poll}. Destroying it leaves the consumer open, whose next read begins with the first unfinished record.
   *
   * An error destroys the stream once the earlier records have finished, or have made no progress for 5 seconds. For an
   * undecodable record, the stream's error is a {@link CodecError} only in a group whose earlier records are all
   * finished, and otherwise has one as its `cause`. The consumer leaves its group if the stream is not read and
   * finishes no record for `max.poll.interval.ms`.
   *
   * @param options How far the stream reads ahead, a signal that ends it, and what happens to undecodable records.
   * @throws INVALID_REQUEST if the consumer is closed, or another loop is reading from this group consumer.
   * @example
   * ```ts
   * await pipeline(consumer.stream(), async (records) => {
   *   for await (const record of records) consumer.commitLater(record);
   * });
   * ```
   */
  stream(options: StreamOptions = {}): ConsumerStream<Received> {
    if (this.#closing.signal.aborted) throw usageError('INVALID_REQUEST', 'the consumer is closed');
    checkStreamOptions(options);
    const group = this.#group;
    const ended = this.#beginLoop();
    this.#settleLastPoll();
    this.#isStreaming = true;
    const poll = async (maxRecords: number, signal: AbortSignal) => {
      if (this.#closing.signal.aborted) return [];
      group?.pollStarted();
      try {
        return await this.#poll(maxRecords, { signal }, (records) => group?.streamed.add(records));
      } finally {
        if (!signal.aborted) group?.pollEnded();
      }
    };
    const end = () => {
      this.#isStreaming = false;
      group?.pollEnded();
      ended();
    };
    const host: StreamHost<Received> = {
      ports: this.#parts.ports,
      poll,
      unfinished: () => group?.streamed.open ?? 0,
      isFirstUnfinished: (record) => this.#isNext(record) && group?.streamed.hasOpen(record) === false,
      skip: (record) => this.#skipInStream(record),
      ended: end,
    };
    return consumerStream(host, options);
  }

  #isNext(record: ConsumerRecord): boolean {
    return this.#machine.assignment.get(record)?.peek(1)[0] === record;
  }

  /** A seek would forget the earlier records that the stream has not finished, so the record is taken as bytes. */
  #skipInStream(record: ConsumerRecord): void {
    if (this.#closing.signal.aborted || !this.#isNext(record)) return;
    const reader = this.#machine.assignment.get(record);
    const streamed = this.#group?.streamed;
    this.#take(
      1,
      (partition) => (partition === reader ? 1 : 0),
      (records) => streamed?.add(records),
    );
    streamed?.finish(record);
  }

  /**
   * Commits offsets, and resolves when the group coordinator has stored them.
   *
   * @param offsets For each partition, the offset of the next record to read (`record.offset + 1`). By default it
   *   commits all records delivered so far, including those of the current poll. During `run` and for a stream it
   *   commits only the processed ones.
   * @throws UNKNOWN_MEMBER_ID if a partition is not assigned to this consumer, or was lost since its records were
   *   delivered.
   * @throws REQUEST_TIMED_OUT if the coordinator does not respond within `default.api.timeout.ms` (default 1 minute).
   * @throws INVALID_GROUP_ID without a group, and INVALID_REQUEST if an offset is invalid, the consumer is closed,
   *   or it is in a transactional `run`.
   */
  async commit(offsets?: readonly OrTopic<TopicPartition & { readonly offset: number }>[]): Promise<void> {
    const named =
      offsets &&
      namedPartitions<TopicPartition & { readonly offset: number }>(offsets, 'commit', ', offset: record.offset + 1');
    const hint = 'the run commits its offsets in its transactions';
    if (this.#run instanceof TransactionalRun)
      throw usageError('INVALID_REQUEST', 'commit() is not allowed during a transactional run()', hint);
    await this.#requireGroup('commit').commit(named);
  }

  /**
   * Passes offsets to a transaction. Applications call {@link Transaction.commit}, which calls this method.
   *
   * @param records The records to commit. Defaults to all delivered so far. They are delivered again unless the
   *   transaction commits.
   */
  handOver(records?: readonly ConsumerRecord[]): HandedOver {
    return this.#forTransaction().handOver(records);
  }

  /**
   * Names offsets for {@link Transaction.commit}, for an application that tracks its own positions. The transaction
   * commits only while the consumer owns these partitions, even if no offset has changed. That fences output without
   * new input, such as that of a timer. If the transaction fails, the application must seek back itself.
   *
   * @param offsets For each partition, the offset of the next record to read.
   * @example
   * ```ts
   * await producer.transaction((tx) => tx.commit(consumer.atOffsets([{ topic: 'orders', partition: 0, offset: 7 }])));
   * ```
   */
  atOffsets(offsets: readonly OrTopic<TopicPartition & { readonly offset: number }>[]): GroupReader {
    const named = namedPartitions<TopicPartition & { readonly offset: number }>(offsets, 'atOffsets', ', offset: 7');
    return { handOver: () => this.#forTransaction().handOverOffsets(named) };
  }

  /** @internal Called when a transaction starts, so that this consumer can redeliver its records if it fails. */
  [claimRecords](how: Parameters<ClaimableConsumer[typeof claimRecords]>[0]): Claim | undefined {
    if (!how.isBound) return this.#group?.input.claim(how.producerHasCommitted);
    const { input } = this.#forTransaction();
    const hint =
      'create it with enableAutoCommit: false, or an earlier poll could be committed outside of the transaction';
    if (this.#parts.configuration['enable.auto.commit'])
      throw usageError('INVALID_CONFIG', 'a transaction cannot bind a consumer that commits automatically', hint);
    return input.bind();
  }

  #forTransaction(): GroupSession {
    const hint = 'use run({ transactionalId, handle }), or consumer.batches() with a transaction for each batch';
    if (this.#isStreaming || this.#group?.streamed.isLatestReader)
      throw usageError('INVALID_REQUEST', 'a transaction cannot commit the offsets of a stream', hint);
    if (this.#running !== undefined)
      throw usageError('INVALID_REQUEST', 'a transaction cannot commit the offsets of a consumer during run()', hint);
    return this.#requireGroup('commit in a transaction');
  }

  /**
   * Marks this record, and all earlier ones of its partition, as processed. The consumer commits them in the background
   * within `auto.commit.interval.ms`, even with `enableAutoCommit: false`. It ignores a record whose partition it has
   * lost.
   *
   * For a record of {@link Consumer.stream} it marks only that record, and does nothing after `close`.
   *
   * @throws INVALID_GROUP_ID without a group, and INVALID_REQUEST during `run` or after `close`.
   */
  commitLater(record: AnyConsumerRecord): void {
    if (this.#running !== undefined)
      throw usageError(
        'INVALID_REQUEST',
        'commitLater() is not allowed during run()',
        'run() commits processed records automatically',
      );
    if (this.#group?.streamed.finish(rawOf(record))) return;
    this.#requireGroup('commitLater').commitLater(rawOf(record));
  }

  /**
   * Fetches the group's committed offsets.
   *
   * @param partitions They need not be assigned to this consumer.
   * @returns The offsets in the order of `partitions`, with undefined where the group has not committed one.
   * @throws INVALID_GROUP_ID without a group, and INVALID_REQUEST after `close`.
   */
  async committed(partitions: readonly OrTopic<TopicPartition>[]): Promise<(number | undefined)[]> {
    const named = namedPartitions<TopicPartition>(partitions, 'committed');
    const { configuration, ports } = this.#parts;
    const deadline = ports.clock.now() + configuration['default.api.timeout.ms'];
    const isWanted = () => ports.clock.now() < deadline && !this.#closing.signal.aborted;
    const offsets = await this.#requireGroup('committed').committed(named, isWanted);
    return named.map((each) => offsets.get(partitionName(each))?.offset);
  }

  /**
   * Returns the consumer lag as of the last fetch response: the number of offsets between the position and the end of
   * the readable log. During `run` it includes the records that wait for a handler.
   *
   * @param partition Defaults to the sum over all assigned partitions.
   * @returns Undefined until the lag is known. It is 0 for a group member that has no partitions.
   */
  lag(partition?: OrTopic<TopicPartition>): number | undefined {
    let lag = 0;
    const readers = this.#machine.assignment.select(partition && [withNames<TopicPartition>(partition)]);
    if (readers.length === 0 && this.#group?.isIdle !== true) return undefined;
    for (const reader of readers) {
      const { end } = reader;
      const position = this.position(reader);
      if (position === undefined || end === undefined) return undefined;
      lag += Math.max(end - position, 0) + (this.#run?.waiting(reader) ?? 0);
    }
    return lag;
  }

  /**
   * Returns a partition's high watermark as of the last fetch response. Unlike {@link Consumer.lag}, it includes the
   * records that an open transaction holds back.
   *
   * @returns Undefined if the partition is not assigned, or has not been fetched yet.
   */
  highWatermark(partition: OrTopic<TopicPartition>): number | undefined {
    return this.#machine.assignment.get(withNames<TopicPartition>(partition))?.highWatermark;
  }

  /**
   * Registers a reading loop, and returns the function to call when it ends. A group consumer allows only one loop,
   * because each poll marks all earlier records as processed, including those that another loop is still working on.
   */
  #beginLoop(): () => void {
    this.#checkNoLoop();
    this.#isInLoop = true;
    return () => {
      this.#isInLoop = false;
      this.#hasLeftLoop = true;
    };
  }

  #checkNoLoop(): void {
    const hint = 'use run({ concurrency: 16, handle }) to process records concurrently';
    if (this.#isInLoop && this.#group !== undefined)
      throw usageError('INVALID_REQUEST', 'another loop is already reading from this consumer', hint);
  }

  /**
   * Marks the records of the last poll as processed. If their loop has ended, perhaps by an exception, they are
   * redelivered instead.
   */
  #settleLastPoll(): void {
    this.#group?.settleLastPoll(!this.#hasLeftLoop);
    this.#hasLeftLoop = false;
  }

  /** Like `#pollInGroup` for one record, but synchronous, because the promises would dominate the cost per record. */
  #takeOne(): Received | undefined {
    const group = this.#group;
    if (this.#parts.signal?.aborted || this.#running !== undefined || this.#errors.length > 0) return undefined;
    if (this.#decoder?.hasFailure) return undefined;
    if (TransactionScope.current?.interrupted.aborted) return undefined;
    this.#settleLastPoll();
    group?.pollStarted();
    const record = this.#take(1, undefined, this.#markDelivered)[0] as Received | undefined;
    if (record !== undefined) group?.pollEnded();
    return record;
  }

  readonly #markDelivered: OnTaken = (records) => this.#group?.markDelivered(records);

  async #pollInGroup(maxRecords: number, options: PollOptions): Promise<Received[]> {
    const group = this.#group;
    if (group === undefined || this.#closing.signal.aborted) return this.#poll(maxRecords, options);
    if (this.#running !== undefined)
      throw usageError('INVALID_REQUEST', 'poll() is not allowed', 'run() is already reading from this consumer');
    if (this.#isStreaming)
      throw usageError('INVALID_REQUEST', 'poll() is not allowed', 'a stream is already reading from this consumer');
    // The callback of a timed-out transaction may still be running. It must not take records, as it cannot commit them.
    const interrupted = TransactionScope.current?.interrupted;
    interrupted?.throwIfAborted();
    this.#settleLastPoll();
    group.pollStarted();
    try {
      return await this.#poll(maxRecords, { ...options, interrupted }, this.#markDelivered);
    } finally {
      group.pollEnded();
    }
  }

  #newRun(options: Checked<AnyRunOptions<AnyConsumerRecord>>): Run {
    const { assignment } = this.#machine;
    const maxRecords = this.#parts.configuration['max.poll.records'];
    const host: RunHost = {
      ...this.#parts,
      subscription: {
        topics: assignment.topics.concat(this.#parts.group?.partitions.map(({ topic }) => topic) ?? []),
        pattern: this.#parts.group?.pattern ?? '',
      },
      session: this.#group,
      decoder: this.#decoder,
      compactor: this.#compactor,
      reporter: this.#reporter,
      closing: this.#closing.signal,
      poll: (limits, onTaken) => this.#poll(Math.min(limits.maxRecords ?? maxRecords, maxRecords), limits, onTaken),
      wake: () => this.#wake(),
      isPaused: (partition) => assignment.get(partition)?.isPaused === true,
      seek: (partition, offset) => this.#seek(partition, { offset }),
    };
    if (!('transactionalId' in options)) return new ConsumerRun(host, options);
    this.#requireGroup('a transactional run()');
    if (this.#parts.configuration['isolation.level'] !== 'read_committed')
      throw usageError(
        'INVALID_CONFIG',
        'a transactional run() would process aborted records',
        "use isolation: 'read_committed'",
      );
    const { transactionalId, producer } = options;
    return new TransactionalRun(host, this.#parts.newProducer({ ...durable, ...producer, transactionalId }), options);
  }

  async #runHandlers(run: Run): Promise<void> {
    this.#settleLastPoll();
    this.#run = run;
    this.#machine.intake = run.intake;
    try {
      await run.run();
    } catch (error) {
      // A poll timeout is also queued for the next poll, which must not report it a second time.
      if (this.#errors[0]?.error === error) this.#errors.shift();
      throw error;
    } finally {
      this.#run = this.#machine.intake = undefined;
    }
  }

  #requireGroup(what: string): GroupSession {
    const name = "name a group: client.consumer({ group: 'billing', … })";
    const end =
      'uncommitted records are delivered again; to finish a loop first, abort its signal and then call close()';
    if (this.#group === undefined) throw usageError('INVALID_GROUP_ID', `cannot use ${what} without a group`, name);
    if (this.#closing.signal.aborted) throw usageError('INVALID_REQUEST', `${what}: the consumer is closed`, end);
    return this.#group;
  }

  async #poll(
    maxRecords: number,
    {
      timeoutMs,
      signal,
      roomOf,
      interrupted,
    }: PollOptions & { roomOf?: RoomOf; interrupted?: AbortSignal | undefined },
    onTaken?: OnTaken,
  ): Promise<Received[]> {
    if (this.#closing.signal.aborted) throw invalidCall('the consumer is closed');
    const { clock, timers } = this.#parts.ports;
    const signals = [this.#closing.signal, this.#parts.signal, signal, interrupted].filter((one) => one !== undefined);
    const isOver = () => signals.some(({ aborted }) => aborted);
    const deadline = timeoutMs === undefined ? undefined : instantAfter(clock.now(), timeoutMs);
    while (!isOver()) {
      // Errors come first: a backlog in one partition must not hide the failure of another.
      if (this.#errors.length > 0) throw this.#errors.shift()!.error;
      if (roomOf === undefined) this.#decoder?.throwFailure(this.#isAssigned);
      const records = this.#take(maxRecords, roomOf, onTaken);
      if (records.length > 0) return records as Received[];
      if (this.#errors.length > 0 || (roomOf === undefined && this.#decoder?.hasFailure)) continue;
      if (deadline !== undefined && clock.now() >= deadline) break;
      const timer = deadline === undefined ? undefined : timers.at(deadline, () => this.#wake());
      await this.#nextWake(signals);
      timer?.cancel();
    }
    interrupted?.throwIfAborted();
    return [];
  }

  readonly #isAssigned = (reader: PartitionReader) => this.#machine.assignment.get(reader) === reader;

  /** With `roomOf` it returns records as bytes, because `run` has its own way to handle undecodable ones. */
  #take(maxRecords: number, roomOf: RoomOf | undefined, onTaken: OnTaken | undefined): AnyConsumerRecord[] {
    this.#group?.beforeTake();
    const decoder = roomOf === undefined ? this.#decoder : undefined;
    const records = this.#machine.take(maxRecords, decoder === undefined ? roomOf : decoder.roomFor(maxRecords));
    onTaken?.(records);
    this.#unreported += records.length;
    if (maxRecords > 1 || records.length === 0 || this.#unreported >= REPORT_EVERY_RECORDS) {
      this.#unreported = 0;
      this.#host.handle({ type: 'taken' });
    }
    return decoder === undefined ? records : decoder.resultsOf(records);
  }

  /** The partitions that this consumer reads. In a group the list is empty until the consumer has polled and joined. */
  get assignment(): readonly TopicPartition[] {
    return Array.from(this.#machine.assignment, ({ topic, partition }) => ({ topic, partition }));
  }

  /**
   * Returns the offset of the next record that the consumer will deliver from this partition.
   *
   * @returns Undefined if the partition is not assigned, or while its offset is being looked up.
   */
  position(partition: OrTopic<TopicPartition>): number | undefined {
    const named = withNames<TopicPartition>(partition);
    return this.#group?.rewindOffset(named) ?? this.#machine.assignment.get(named)?.position;
  }

  /**
   * The partitions for which no fetch has succeeded for `fetch.max.wait.ms` plus 1 second, except those that are paused
   * or have buffered records. While there are any, an empty poll does not prove that all records have been read.
   */
  get unserved(): readonly TopicPartition[] {
    const readers = this.#machine.unserved(this.#parts.ports.clock.now());
    return readers.map(({ topic, partition }) => ({ topic, partition }));
  }

  /**
   * Moves the position in a partition, and discards its buffered records. In a group, call it in `onAssigned` or after
   * a poll has returned records.
   *
   * `run` finishes the handlers that it has started, without retries. A stream still emits the records that it has read
   * ahead.
   *
   * @param partition A partition that this consumer reads.
   * @param to The log start, the log end, an offset or a timestamp.
   * @throws UNKNOWN_MEMBER_ID if the group has not assigned the partition to this consumer.
   * @throws INVALID_CONFIG if `to` is not a starting point.
   * @example
   * ```ts
   * consumer.seek({ topic: 'orders', partition: 0 }, { timestamp: Date.now() - 60_000 });
   * ```
   */
  seek(partition: OrTopic<TopicPartition>, to: StartingPoint): void {
    checkStart(to);
    const named = namedPartitions<TopicPartition>([partition], 'seek')[0]!;
    // The errors of the former position are obsolete. One that also applies to the new position occurs again.
    this.#errors = this.#errors.filter((queued) => queued.partition !== partitionName(named));
    this.#seek(named, to);
    this.#run?.sought(named);
  }

  #seek({ topic, partition }: TopicPartition, to: StartingPoint): void {
    if (this.#group?.seek({ topic, partition }, to) === false) return;
    this.#host.handle({ type: 'seek', topic, partition, to });
  }

  /**
   * Stops delivering records until {@link Consumer.resume}. The partitions stay assigned, and stay paused through a
   * rebalance unless they move to another member, or their member loses them. A pause may precede the assignment.
   *
   * In `run`, a record whose handler has been called still gets its retries.
   *
   * @param partitions Each is `{ topic, partition }`, `{ topic, partitions }`, or `{ topic }` for a whole topic. Defaults
   *   to all topics.
   * @throws INVALID_CONFIG if a partition is not a number.
   */
  pause(partitions?: readonly OrTopic<PartitionSelection>[]): void {
    this.#host.handle({ type: 'pause', partitions: partitions && selectedPartitions(partitions, 'pause') });
  }

  /**
   * Resumes delivering records after {@link Consumer.pause}.
   *
   * @param partitions As for `pause`. Defaults to all topics.
   */
  resume(partitions?: readonly OrTopic<PartitionSelection>[]): void {
    this.#host.handle({ type: 'resume', partitions: partitions && selectedPartitions(partitions, 'resume') });
    this.#run?.recheck();
  }

  /**
   * Waits for the running handlers of `run`, commits the processed records, leaves the group, and closes the consumer.
   * It never rejects, and may be called more than once.
   *
   * The current record of a loop does not count as processed. To commit it, end the loop with a signal first, or call
   * `commit`.
   *
   * @param options `timeoutMs` limits the wait (default 30 seconds). Records that are not processed by then are
   *   delivered again.
   */
  close({ timeoutMs = CLOSE_TIMEOUT_MS }: { readonly timeoutMs?: number | undefined } = {}): Promise<void> {
    this.#closed ??= this.#close(closeTimeoutOf(timeoutMs, this.#parts.ports.warn));
    return this.#closed;
  }

  /** Closes the consumer at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(timeoutMs: number): Promise<void> {
    this.#closing.abort();
    this.#stalls.stop();
    this.#decoder?.stop();
    if (this.#running !== undefined || this.#group !== undefined) await this.#leave(timeoutMs);
    this.#unsubscribe();
    this.#host.close();
    this.#streams.cancel();
    this.#parts.closed();
    this.#announce(true);
  }

  #announce(isClosed: boolean): void {
    if (!consumerChannel.hasSubscribers) return;
    consumerChannel.publish({
      ...identityOf(this.#parts.configuration),
      consumer: this,
      isClosed,
    } satisfies ConsumerMessage);
  }

  async #leave(timeoutMs: number): Promise<void> {
    const group = this.#group;
    const end = this.#parts.ports.clock.now() + timeoutMs;
    const reserve = group === undefined ? 0 : Math.min(timeoutMs / 4, LEAVE_RESERVE_MS);
    const running = this.#running?.catch(() => {}); // The caller of `run` receives the error.
    if (running !== undefined) await waitUntil(this.#parts.ports, end - reserve, running);
    this.#run?.interrupt(new MoldauError('REQUEST_TIMED_OUT', 'close() has run out of time', { isLocal: true }));
    // Kafka ignores a closed connection, so some time is kept for leaving even if the last commit gets no response.
    const { isKafka } = this.#parts.ports;
    if (group !== undefined) await waitUntil(this.#parts.ports, isKafka ? end - reserve / 2 : end, group.close());
    if (group !== undefined && isKafka) await waitUntil(this.#parts.ports, end, group.closeAtOnce());
    group?.abandon();
    this.#run?.abandon();
    await running;
  }

  #fail(error: unknown, partition?: TopicPartition): void {
    this.#errors.push({ error, partition: partition && partitionName(partition) });
    this.#wake();
  }

  #perform(effect: ConsumerEffect): void {
    switch (effect.type) {
      case 'connect':
      case 'send':
      case 'disconnect':
        return this.#streams.perform(effect);
      case 'refresh-metadata':
        return this.#parts.metadata.refresh(effect.topics);
      case 'locate':
        void this.#locate(effect);
        return;
      case 'failed':
        return this.#fail(effect.error, effect.partition);
      case 'records':
        return this.#wake();
    }
  }

  async #locate({ topic, partition, seek, at }: Extract<ConsumerEffect, { type: 'locate' }>): Promise<void> {
    const { configuration, leaders } = this.#parts;
    const lookup = { topic, partition, seek };
    const options = { timeoutMs: configuration['default.api.timeout.ms'], signal: this.#closing.signal };
    const readCommitted = configuration['isolation.level'] === 'read_committed';
    try {
      const [found] = await listOffsetsWithTopicIds(leaders, [{ topic, partition, at }], readCommitted, options);
      if (found?.error !== undefined) throw found.error;
      this.#host.handle({ type: 'located', ...lookup, offset: found!.offset, topicId: found!.topicId });
      this.#group?.located({ topic, partition });
    } catch (error) {
      if (error instanceof MoldauError) this.#host.handle({ type: 'not-located', ...lookup, error });
      else if (!this.#closing.signal.aborted) throw error;
    }
  }

  /** Resolves at the next `#wake`, or when a signal aborts. */
  async #nextWake(signals: readonly AbortSignal[]): Promise<void> {
    const wake = () => this.#wake();
    for (const signal of signals) signal.addEventListener('abort', wake);
    await new Promise<void>((resolve) => this.#waiting.push(resolve));
    for (const signal of signals) signal.removeEventListener('abort', wake);
  }

  #wake(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const resolve of waiting) resolve();
  }
}
