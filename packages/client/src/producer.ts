// The producer as a whole is only open, suspended (open-objects.ts) or closed. Each record passes through these states,
// and skips those that it need not wait in. The files are in producer/, where producer-machine.ts makes most transitions.
//
// | State     | Kept in            | When                                                        | Next         |
// |-----------|--------------------|-------------------------------------------------------------|--------------|
// | encoding  | encoding-queue.ts  | its codecs, and those of earlier records, have returned     | blocked      |
// |           |                    | a codec throws                                              | failed       |
// | blocked   | topic-queue.ts     | its topic is known, and `buffer.memory` has space           | waiting      |
// |           |                    | it is invalid, its topic is missing, or `max.block.ms` ends | failed       |
// | waiting   | partition-queue.ts | its batch is full, flushed or past `linger.ms`, and the     | in flight    |
// |           |                    | producer has an id and a leader that takes more requests    |              |
// | in flight | partition-queue.ts | the leader accepts the batch, or `acks` is 0                | acknowledged |
// |           |                    | the error is retriable, or the stream breaks                | waiting      |
// |           |                    | the batch must be split or renumbered (batch-action.ts)     | waiting      |
// |           |                    | any other error, or `retries` are used up                   | failed       |
//
// A waiting or in-flight record also fails after `delivery.timeout.ms`. Any record fails when its transaction aborts or
// `close` runs out of time. A transactional producer runs one transaction at a time, in producer/transactions.ts:
//
// | State                | When                                                                         | Next       |
// |----------------------|------------------------------------------------------------------------------|------------|
// | idle                 | `transaction` is called. The first call gets the producer id and epoch.      | open       |
// | open                 | the function has returned, and its records and offsets are acknowledged      | committing |
// |                      | the function throws, a record fails, or the transaction or `close` times out | aborting   |
// | committing           | the coordinator confirms the commit                                          | idle       |
// |                      | the coordinator has aborted the transaction                                  | aborting   |
// | aborting             | the coordinator confirms the abort                                           | idle       |
// | committing, aborting | the request fails without an outcome                                         | undecided  |
// | idle                 | it renews its transactional id, by aborting an empty transaction             | undecided  |
// | undecided            | the next `transaction` has repeated that request with success                | open       |
// |                      | a renewal has sent that request with success                                 | idle       |
// | any                  | another producer has taken the transactional id. This is final.              | fenced     |

import { EventEmitter } from 'node:events';
import type { Writable } from 'node:stream';
import {
  checkIsList,
  checkOptions,
  Errors,
  instantAfter,
  invalidConfig,
  MachineHost,
  MoldauError,
  type Offset,
  type ProducerClientOptions,
  type ProducerId,
  runAfter,
  type Timestamp,
} from '@moldau/core';
import { compress } from '@moldau/records';
import { type messages, methods } from '@moldau/rpc';
import type { ClientParts } from './client-parts.ts';
import type { ClientPorts } from './client-ports.ts';
import type { AnyBroker } from './cluster/any-broker.ts';
import { BrokerStreams } from './cluster/broker-streams.ts';
import type { MetadataCache } from './cluster/metadata-cache.ts';
import { CLOSE_TIMEOUT_MS, closeTimeoutOf } from './deadlines.ts';
import { sendChannel } from './diagnostics.ts';
import { AllSent } from './producer/all-sent.ts';
import { EncodingQueue, topicNameOf } from './producer/encoding-queue.ts';
import { warnOfNumber, warnOfOptions } from './producer/ignored-options.ts';
import { MisspelledFields } from './producer/misspelled-fields.ts';
import type { Listener } from './producer/pending-record.ts';
import {
  type Partitioner,
  type PendingPartition,
  type ProducerEffect,
  type ProducerInput,
  type ProducerMetrics,
  type Settled,
  suspend,
} from './producer/producer-contract.ts';
import { ProducerMachine } from './producer/producer-machine.ts';
import { producerStream, type StreamProducer, type WritableOptions } from './producer/producer-stream.ts';
import { abortedBy, checkSendOptions, type SendOptions, watchDeadline } from './producer/send-deadline.ts';
import { traceSend } from './producer/trace-send.ts';
import {
  type Claim,
  type ClaimableConsumer,
  claimRecords,
  type HandedOver,
  renewOffsets,
  type Transaction,
  type TransactionOptions,
} from './producer/transaction.ts';
import { Transactions } from './producer/transactions.ts';
import { Withdrawable } from './producer/waiting-records.ts';
import type { AnyProducerRecord, Delivery, RecordMetadata } from './record.ts';
import { isAuthorizationError } from './required-permission.ts';
import type { OutgoingRecord, Topic, TypedProducerRecord, UntypedProducerRecord } from './topic/topic.ts';
import { usageError } from './usage-error.ts';

/** Keeps batches below the 64 MiB that a consumer will decompress. */
const BATCH_BYTES_MAX = 60 * 1024 * 1024;

/**
 * Options for {@link Cluster.producer}: the client settings under their camel-case names, such as `lingerMs` and
 * `compressionType`, and the options below. They override the options given to `connect`.
 */
export interface ProducerOptions extends ProducerClientOptions {
  /** An alias of `enableIdempotence`. */
  readonly idempotent?: boolean | undefined;
  /**
   * Chooses the partition for records that do not name one. Defaults to `'default'`.
   *
   * - `'default'` hashes the key as Kafka's Java client does. Records without a key stay on one partition until a batch
   *   is full.
   * - `'round-robin'` cycles through the partitions and ignores the key.
   * - A {@link Partitioner} function decides for each record.
   */
  readonly partitioner?: 'default' | 'round-robin' | Partitioner | undefined;
}

/** The events that a {@link Producer} emits. */
export interface ProducerEvents {
  /**
   * Emitted once for each failed batch, with the number of records in it. Listening is optional. While a listener is
   * registered, an ignored promise of `send` or `sendMany` causes no unhandled rejection.
   */
  error: [error: MoldauError, records: number];
  /**
   * Emitted once per cause when a partition has had no acknowledgement for 3 seconds (1 second after
   * KAFKA_STORAGE_ERROR). The producer keeps retrying until `delivery.timeout.ms` expires.
   */
  stalled: [error: MoldauError];
}

export interface ProducerParts extends ClientParts {
  readonly partitioner: ProducerOptions['partitioner'];
  /** The open consumers of the same client. */
  readonly consumers?: () => Iterable<ClaimableConsumer>;
  /** Called when a suspended producer is used again. Returns false if the client has closed meanwhile. */
  readonly resume: () => boolean;
}

/** How long `close` waits for the brokers to end their streams after every record is acknowledged or has failed. */
const STREAM_END_MS = 1000;
const PRODUCER_ID_TIMEOUT_MS = 60_000;

/**
 * Sends records to topics. Create one with {@link Cluster.producer}. Any number of callers may share a producer, and
 * the records of one partition keep their order. By default it waits for all in-sync replicas and is idempotent, so its
 * retries create no duplicates.
 *
 * @example
 * ```ts
 * const producer = client.producer();
 * const { partition, offset } = await producer.send({ topic: 'orders', key: 'table 4', value: 'tea' });
 * await producer.close();
 * ```
 */
export class Producer extends EventEmitter<ProducerEvents> {
  readonly #ports: ClientPorts;
  readonly #metadata: MetadataCache;
  readonly #brokers: AnyBroker;
  readonly #machine: ProducerMachine;
  readonly #host: MachineHost<ProducerInput, ProducerEffect>;
  readonly #streams: BrokerStreams<messages.client.ProduceRequest, messages.client.ProduceResponse>;
  readonly #closed: () => void;
  readonly #resumeInClient: () => boolean;
  readonly #getsAcknowledgements: boolean;
  readonly #consumers: ProducerParts['consumers'];
  readonly #misspelled: MisspelledFields;
  readonly #encoding: EncodingQueue;
  readonly #clientId: string;
  readonly #flushes: (() => void)[] = [];
  /** Reading the wall clock costs more than reading the monotonic one, so its value is cached for a millisecond. */
  #wall = 0 as Timestamp;
  #wallUntil = 0;
  #waitingForRoom: (() => void)[] = [];
  #producerIdRequest: { cancel(): void } | undefined;
  #closing: Promise<void> | undefined;
  #unsubscribe = () => {};
  #isSuspended = false;
  /** True only during a call of `tx.send`. */
  #isTransactional = false;
  #hasWarned = false;
  readonly #transactions: Transactions | undefined;

  /** @internal Applications call {@link Cluster.producer} instead. */
  constructor(parts: ProducerParts) {
    super();
    const { ports, metadata, brokers, configuration, closed, partitioner = 'default' } = parts;
    compress(configuration['compression.type'], Buffer.alloc(1)); // Throws if the codec is not installed.
    this.#ports = ports;
    this.#metadata = metadata;
    this.#brokers = brokers;
    this.#closed = closed;
    this.#resumeInClient = parts.resume;
    this.#clientId = configuration['client.id'];
    this.#getsAcknowledgements = configuration.acks !== '0';
    this.#consumers = parts.consumers;
    this.#misspelled = new MisspelledFields(ports.warn);
    this.#encoding = new EncodingQueue(parts, {
      append: (record, listener, token) => this.#append(record, listener, token),
      reject: (topic, error, listener, token) => {
        this.#machine.reject(topic, error, listener, token, ports.clock.now());
        this.#host.handle({ type: 'ready' });
      },
    });
    const requestBytesMax = Math.min(configuration['max.request.size'], BATCH_BYTES_MAX);
    const bounded = { ...configuration, 'max.request.size': requestBytesMax };
    this.#machine = new ProducerMachine({
      configuration: bounded,
      partitioner,
      random: ports.random,
      isKafka: ports.isKafka,
    });
    this.#host = new MachineHost<ProducerInput, ProducerEffect>(this.#machine, ports, (effect) =>
      this.#perform(effect),
    );
    this.#streams = new BrokerStreams(ports.transport, methods.Data.Produce, (event) => {
      if (event.type === 'response') metadata.noteResponse(event.message);
      this.#host.handle(event);
    });
    this.#subscribe();
    const { 'transactional.id': transactionalId } = configuration;
    if (transactionalId === null) return;
    checkTransactionalSettings(configuration);
    this.#transactions = new Transactions(transactionalId, parts, {
      identify: (identity) => this.#host.handle({ type: 'producer-id', identity }),
      enqueue: (record, unexpected) => this.#sendInTransaction(record, unexpected),
      enqueueAll: (records, delivery) => this.#enqueueInTransaction(records, delivery),
      flush: () => this.flush(),
      abandon: (error) => this.#abandon(error),
    });
  }

  /**
   * Runs `work` in a transaction, which commits its records and offsets atomically. The producer needs a
   * `transactionalId`. It runs one transaction at a time, and queues further calls.
   *
   * If the transaction fails, the next poll of this client's group consumers redelivers the records of their last poll,
   * unless those have been committed meanwhile.
   *
   * If the outcome is unknown (REQUEST_TIMED_OUT), a consumer whose offsets it carried leaves its group, and its next
   * poll throws. The poll after that continues at the group's committed offsets.
   *
   * An idle producer keeps its id from expiring by aborting an empty transaction every 15 seconds, so the id shows as
   * `CompleteAbort`. If the process is frozen or cut off for `transactional.id.expiration.ms`, it is fenced.
   *
   * @param work Sends records and commits offsets through its argument. It must finish within `transaction.timeout.ms`
   *   (default 1 minute). If it throws, the transaction is aborted.
   * @param options Names the consumers whose records the transaction processes.
   * @returns The result of `work`, once the transaction is committed.
   * @throws The error that `work` threw, or the reason for the abort, such as TRANSACTION_ABORTABLE.
   * @throws REQUEST_TIMED_OUT or PRODUCER_FENCED. The transaction may or may not be committed.
   * @throws INVALID_TXN_STATE if the producer has no `transactionalId`, or if the call is nested in another transaction
   *   of this producer.
   * @example
   * ```ts
   * const billing = client.producer({ transactionalId: 'billing-1' });
   * const orders = client.consumer({ group: 'billing', topics: ['orders'] });
   * for await (const records of orders.batches())
   *   await billing.transaction((tx) => {
   *     for (const { key, value } of records) tx.send({ topic: 'bills', key, value });
   *     tx.commit(orders, records);
   *   });
   * ```
   */
  transaction<Result>(
    work: (transaction: Transaction) => Promise<Result> | Result,
    options: TransactionOptions = {},
  ): Promise<Result> {
    const hint = "client.producer({ transactionalId: 'billing-1' })";
    if (this.#transactions === undefined)
      throw usageError('INVALID_TXN_STATE', 'cannot begin a transaction: the producer has no transactionalId', hint);
    if (typeof work !== 'function')
      throw usageError(
        'INVALID_REQUEST',
        'transaction() was called without a function',
        'write transaction((tx) => { tx.send(record) })',
      );
    checkOptions(options, { consumer: true });
    const claims = this.#claim(options.consumer, this.#transactions.hasCommitted);
    if (this.#closing === undefined) return this.#transactions.run(work, claims);
    const closed = usageError('INVALID_REQUEST', 'the producer is closed');
    for (const claim of claims) claim.rejected(closed);
    throw closed;
  }

  /** @internal */
  [renewOffsets](handOver: () => HandedOver): Promise<void> {
    return this.#transactions!.renewOffsets(handOver);
  }

  /**
   * @internal Ends the streams, unless the producer is busy. Returns whether it did. Calls `release` once the client need
   * not close it. A transactional producer is never released, because it keeps renewing its id.
   */
  [suspend](release: () => void): boolean {
    if (this.#closing !== undefined || !this.#encoding.isEmpty || !this.#machine.suspend()) return false;
    this.#isSuspended = true;
    this.#host.handle({ type: 'tick' }); // This cancels the timer.
    if (this.#transactions === undefined) this.#unsubscribe();
    this.#streams.close(() => {
      if (this.#isSuspended && this.#transactions === undefined) release();
    });
    return true;
  }

  #resume(): void {
    this.#isSuspended = false;
    if (this.#transactions === undefined) this.#subscribe();
    if (!this.#resumeInClient()) void this.close();
  }

  #subscribe(): void {
    this.#unsubscribe = this.#metadata.listen({
      topics: () => this.#machine.topics,
      changed: (view) => this.#host.handle({ type: 'metadata', view }),
      authenticationFailed: (error) => this.#abandon(error),
    });
    this.#host.handle({ type: 'metadata', view: this.#metadata.view });
  }

  #claim(bound: TransactionOptions['consumer'], producerHasCommitted: boolean): Claim[] {
    const consumers = bound === undefined ? [...(this.#consumers?.() ?? [])] : [bound].flat();
    const hint = 'pass what client.consumer() returned';
    if (consumers.some((consumer) => typeof consumer?.[claimRecords] !== 'function'))
      throw usageError('INVALID_CONFIG', 'the `consumer` option of a transaction is not a consumer', hint);
    const how = { isBound: bound !== undefined, producerHasCommitted };
    return consumers.flatMap((consumer) => consumer[claimRecords](how) ?? []);
  }

  /**
   * Sends one record. Records that are sent without awaiting each one share batches. If an `error` listener is
   * registered, the promise may be ignored.
   *
   * @param record The object may be reused at once, but its Buffers must not change until the promise settles.
   * @param options Ends the wait early, with a {@link SendAbortedError} that says whether the record may be written.
   * @returns The record's position, once it is acknowledged as `acks` requires.
   * @throws REQUEST_TIMED_OUT if the record is not acknowledged within `delivery.timeout.ms` (default 2 minutes), in
   *   which case it may still have been written. Also if it waits for metadata or buffer space for `max.block.ms`
   *   (default 1 minute).
   * @throws UNKNOWN_TOPIC_OR_PARTITION, TOPIC_AUTHORIZATION_FAILED or MESSAGE_TOO_LARGE if the record cannot be
   *   written.
   * @throws INVALID_RECORD, as a {@link CodecError}, if a typed topic rejects the key or value. Nothing is sent then.
   * @throws INVALID_REQUEST if a field has the wrong type, or the producer is closed.
   * @throws INVALID_TXN_STATE if the producer has a `transactionalId`. Use {@link Transaction.send} then.
   * @example
   * ```ts
   * await producer.send({ topic: 'orders', key: 'table 4', value: 'tea', headers: [['trace', '7']] });
   * ```
   */
  send<To extends Topic = never>(record: OutgoingRecord<To>, options?: SendOptions): Promise<RecordMetadata>;
  send(record: OutgoingRecord, options?: SendOptions, list?: unknown): Promise<RecordMetadata> {
    if (options !== undefined) warnOfNumber(this.#ports.warn, options, list);
    const outcome = Promise.withResolvers<RecordMetadata>();
    try {
      if (typeof options === 'object' && options !== null) this.#acceptUntil({ ...record }, options, outcome);
      else this.#accept({ ...record }, this.#settlePromise, outcome);
    } catch (error) {
      if (this.#closing === undefined) outcome.reject(error);
      else this.#settlePromise(error as MoldauError, undefined, outcome);
    }
    return outcome.promise;
  }

  /**
   * Sends several records with one promise. This is not atomic: if one record fails, the others are still sent.
   *
   * @param records The records, which may belong to different topics.
   * @returns The position of each record, in the order of `records`.
   * @throws The error of the first record that fails. See {@link Producer.send}.
   */
  sendMany<To extends Topic = never>(records: Iterable<OutgoingRecord<To>>): Promise<RecordMetadata[]>;
  sendMany(records: Iterable<OutgoingRecord>, unexpected?: unknown): Promise<RecordMetadata[]> {
    if (unexpected !== undefined) warnOfOptions(this.#ports.warn, 'sendMany()', unexpected);
    checkIsList(records, "sendMany([{ topic: 'web', value: 'a' }, { topic: 'web', value: 'b' }])");
    const sent = new AllSent();
    for (const record of records) {
      const index = sent.expect();
      try {
        this.#accept({ ...record }, sent.listener, index);
      } catch (error) {
        sent.listener(error as MoldauError, undefined, index);
      }
    }
    const all = sent.end();
    if (this.listenerCount('error') > 0) all.catch(() => {});
    return all;
  }

  /**
   * Sends one record without creating a promise, which is the fastest way to send many.
   *
   * @param record It must not change until it is acknowledged or has failed.
   * @param delivery Called with the outcome. One function may serve all records.
   * @returns False if `buffer.memory` is used up. The record is still accepted, but await {@link Producer.room} before
   *   the next one. Otherwise further records pile up in memory, and fail after `max.block.ms`.
   * @throws INVALID_REQUEST if the producer is closed, and INVALID_TXN_STATE if it has a `transactionalId`.
   * @example
   * ```ts
   * producer.on('error', (error, records) => console.error(`${records} records failed`, error));
   * for (const value of ['tea', 'cake']) if (!producer.enqueue({ topic: 'orders', value })) await producer.room();
   * await producer.flush();
   * ```
   */
  enqueue<To extends Topic>(record: TypedProducerRecord<To>, delivery?: Delivery<TypedProducerRecord<To>>): boolean;
  enqueue<Sent extends UntypedProducerRecord>(record: Sent, delivery?: Delivery<Sent>): boolean;
  enqueue(record: OutgoingRecord, delivery?: Delivery<never>): boolean {
    if (typeof delivery === 'object') warnOfOptions(this.#ports.warn, 'enqueue()', delivery);
    this.#accept(record, typeof delivery === 'function' ? delivery : undefined, record as never);
    return !this.#machine.isFull && !this.#encoding.isFull;
  }

  /**
   * Returns a Writable in object mode that sends the records written to it, with back-pressure from `buffer.memory`. It
   * finishes when all are acknowledged, and is destroyed by the first that fails. The producer stays open.
   *
   * @param options A callback for acknowledged records.
   * @example
   * ```ts
   * await pipeline(Readable.from([{ topic: 'orders', value: 'tea' }]), producer.writable());
   * ```
   */
  writable<Sent = OutgoingRecord>(options: WritableOptions<Sent> = {}): Writable {
    return producerStream(this as StreamProducer<unknown> as StreamProducer<Sent>, options);
  }

  #acceptUntil(record: OutgoingRecord, options: SendOptions, outcome: PromiseWithResolvers<RecordMetadata>): void {
    checkSendOptions(options);
    const topic = topicNameOf(record);
    if (options.signal?.aborted)
      return this.#settlePromise(abortedBy(options.signal, topic)(false), undefined, outcome);
    const settle: Listener = (error, at) => {
      stopWatching();
      this.#settlePromise(error, at, outcome);
    };
    const token = new Withdrawable();
    const stopWatching = watchDeadline(this.#ports, topic, options, (reason) => {
      let error: MoldauError | undefined;
      const unsent = () => (error = reason(false));
      const isWithdrawn =
        this.#encoding.withdraw(token, unsent) || this.#machine.withdraw(topic, token, unsent, this.#ports.clock.now());
      if (isWithdrawn) this.#host.handle({ type: 'ready' });
      this.#settlePromise(error ?? reason(true), undefined, outcome);
    });
    try {
      this.#accept(record, settle, token);
    } catch (error) {
      stopWatching();
      throw error;
    }
  }

  #accept<Token>(record: OutgoingRecord, listener: Listener<Token> | undefined, token: Token): void {
    if (this.#isSuspended && this.#closing === undefined) this.#resume();
    if (this.#closing !== undefined && !this.#isTransactional)
      throw usageError('INVALID_REQUEST', 'the producer is closed');
    if (this.#transactions !== undefined && !this.#isTransactional)
      throw usageError(
        'INVALID_TXN_STATE',
        'a producer with a transactionalId can send only in a transaction',
        'await producer.transaction(async (tx) => { tx.send(record); })',
      );
    this.#misspelled.check(record);
    if (sendChannel.hasSubscribers)
      return traceSend({ queue: this.#encoding, clientId: this.#clientId }, record, listener as Listener, token);
    const isEncoded =
      typeof record.topic === 'string' && (record.headers === undefined || Array.isArray(record.headers));
    if (isEncoded && this.#encoding.isEmpty) this.#append(record as AnyProducerRecord, listener as Listener, token);
    else this.#encoding.add(record, listener as Listener, token);
  }

  #append(record: AnyProducerRecord, listener: Listener | undefined, token: unknown): void {
    const { clock } = this.#ports;
    const now = clock.now();
    if (now >= this.#wallUntil) {
      this.#wall = clock.wall();
      this.#wallUntil = now + 1;
    }
    const ready = this.#machine.append(record, listener, token, now, this.#wall);
    if (ready) this.#host.handle({ type: 'ready' });
  }

  /**
   * Waits for buffer space. Resolves at once if the buffer is not full, and otherwise when half of `buffer.memory` is
   * free.
   */
  room(): Promise<void> {
    if (this.#encoding.isFull) return new Promise((resolve) => this.#encoding.afterAll(() => resolve(this.room())));
    if (!this.#machine.isFull) return Promise.resolve();
    return new Promise((resolve) => this.#waitingForRoom.push(resolve));
  }

  /**
   * Sends all buffered records without waiting for `linger.ms`. Resolves when every record sent before this call has
   * been acknowledged or has failed. It never rejects: each record reports its own failure.
   */
  flush(): Promise<void> {
    return this.#closing !== undefined && !this.#transactions?.isOpen ? this.#closing : this.#flush();
  }

  /** A snapshot of the producer's counters since it was created. */
  get metrics(): ProducerMetrics {
    const { records, acknowledged, failed, retries, longestGapMs } = this.#machine.stats;
    return { records, acknowledged, failed, retries, longestGapMs };
  }

  /** The partitions whose records wait for an acknowledgement, with the leader and the last error of each. */
  get pending(): readonly PendingPartition[] {
    return this.#machine.pending;
  }

  /**
   * Sends the buffered records, and closes the producer. It never rejects, and may be called more than once.
   *
   * @param options `timeoutMs` limits the wait (default 30 seconds). Records that are still unacknowledged then fail
   *   with REQUEST_TIMED_OUT, and a transaction that is still open is aborted.
   */
  close({ timeoutMs = CLOSE_TIMEOUT_MS }: { readonly timeoutMs?: number | undefined } = {}): Promise<void> {
    this.#closing ??= this.#close(closeTimeoutOf(timeoutMs, this.#ports.warn));
    return this.#closing;
  }

  /** Closes the producer at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  readonly #settlePromise: Listener<PromiseWithResolvers<RecordMetadata>> = (
    error,
    at,
    { promise, resolve, reject },
  ) => {
    if (error === undefined) return resolve(at as RecordMetadata);
    if (this.listenerCount('error') > 0) promise.catch(() => {});
    reject(error);
  };

  #sendInTransaction(record: OutgoingRecord, unexpected: unknown): Promise<RecordMetadata> {
    warnOfOptions(this.#ports.warn, 'tx.send()', unexpected);
    this.#isTransactional = true;
    try {
      return this.send(record);
    } finally {
      this.#isTransactional = false;
    }
  }

  #enqueueInTransaction(records: readonly OutgoingRecord[], delivery: Listener): void {
    this.#isTransactional = true;
    try {
      for (const record of records) this.#accept(record, delivery, undefined);
    } finally {
      this.#isTransactional = false;
    }
  }

  #flush(): Promise<void> {
    return new Promise((resolve) => {
      this.#encoding.afterAll(() => {
        this.#flushes.push(resolve);
        this.#host.handle({ type: 'flush' });
      });
    });
  }

  /** Fails all pending records. Without an error, the reason is that `close` has run out of time. */
  #abandon(error?: MoldauError): void {
    if (!this.#encoding.isEmpty)
      this.#encoding.abandon(
        error ?? new MoldauError('REQUEST_TIMED_OUT', 'the producer was closed before the record was encoded'),
      );
    this.#host.handle({ type: 'abandon', ...(error && { error }) });
  }

  async #close(timeoutMs: number): Promise<void> {
    const { clock, timers } = this.#ports;
    const timer = runAfter(this.#ports, timeoutMs, () => {
      this.#abandon();
      this.#streams.cancel();
    });
    await this.#transactions?.close(timeoutMs);
    await this.#flush();
    this.#producerIdRequest?.cancel();
    this.#unsubscribe();
    this.#host.close();
    const cancelAt = instantAfter(clock.now(), STREAM_END_MS);
    const cancelTimer = this.#getsAcknowledgements ? timers.at(cancelAt, () => this.#streams.cancel()) : undefined;
    await new Promise<void>((resolve) => this.#streams.close(resolve));
    cancelTimer?.cancel();
    timer.cancel();
    this.#closed();
  }

  #perform(effect: ProducerEffect): void {
    switch (effect.type) {
      case 'settled':
        return this.#deliver(effect);
      case 'connect':
      case 'send':
      case 'disconnect':
        return this.#streams.perform(effect);
      case 'refresh-metadata':
        return this.#metadata.refresh(effect.topics);
      case 'init-producer-id':
        return this.#initProducerId();
      case 'stalled':
        this.#ports.log?.warn({ err: effect.error }, 'the producer is stalled');
        this.emit('stalled', effect.error);
        return;
      case 'room': {
        const waiting = this.#waitingForRoom;
        this.#waitingForRoom = [];
        for (const resolve of waiting) resolve();
        return;
      }
      case 'flushed':
        this.#flushes.shift()?.();
    }
  }

  #deliver({ records, error, topic, partition, baseOffset, appendTime }: Settled): void {
    records.forEach((group, index, token) => {
      if (group.listener === undefined) {
        if (error !== undefined) this.#warnIfUnnoticed(topic, error);
        return;
      }
      const offset = (baseOffset < 0 ? baseOffset : baseOffset + index) as Offset;
      const timestamp = appendTime ?? group.timestamp;
      invokeCallback(
        group.listener,
        error,
        error === undefined ? { topic, partition, offset, timestamp } : undefined,
        token,
      );
    });
    if (error === undefined) return;
    if (error.error !== 'TRANSACTION_ABORTABLE')
      this.#ports.log?.error({ topic, partition, records: records.length, err: error }, 'records could not be sent');
    if (this.listenerCount('error') === 0) return;
    invokeCallback(() => this.emit('error', error, records.length), error, undefined, undefined);
  }

  /** `flush` and `close` resolve although records have failed, so nothing else would notify the application. */
  #warnIfUnnoticed(topic: string, error: MoldauError): void {
    if (this.#hasWarned || this.#ports.log !== undefined || this.listenerCount('error') > 0) return;
    this.#hasWarned = true;
    const advice =
      "to learn of every such record, listen for the producer's 'error' event or pass a callback to enqueue()";
    this.#ports.warn?.(`a record for ${topic} was not acknowledged: ${error.message}; ${advice}`);
  }

  #initProducerId(): void {
    const request = {
      transactionalId: '',
      transactionTimeoutMs: 0,
      producerId: -1,
      producerEpoch: -1,
      fencesOnly: false,
    };
    const options = {
      timeoutMs: PRODUCER_ID_TIMEOUT_MS,
      again: ({ error }: messages.client.InitProducerIdResponse) =>
        error !== Errors.NONE && !isAuthorizationError(error),
    };
    this.#producerIdRequest = this.#brokers.call(methods.Data.InitProducerId, request, options, (_error, response) => {
      if (response !== undefined && isAuthorizationError(response.error))
        return this.#host.handle({ type: 'producer-id-denied' });
      if (response?.error !== Errors.NONE) return this.#initProducerId();
      const identity = { producerId: response.producerId as ProducerId };
      this.#host.handle({ type: 'producer-id', identity });
    });
  }
}

/** A transaction must neither lose nor duplicate a record, so it requires `acks=all` and idempotence. */
function checkTransactionalSettings(configuration: ProducerParts['configuration']): void {
  const { acks, 'enable.idempotence': isIdempotent } = configuration;
  if (isIdempotent && acks === 'all') return;
  const setting = acks === 'all' ? 'enableIdempotence: false' : `acks: '${acks}'`;
  const hint = 'remove either this option or the transactionalId';
  throw invalidConfig(`${setting} cannot be combined with a transactionalId`, hint);
}

/**
 * Rethrows an exception of the application's callback as an uncaught one, so that it does not interrupt the producer.
 */
function invokeCallback(listener: Listener, ...args: Parameters<Listener>): void {
  try {
    listener(...args);
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
  }
}
