import { EventEmitter } from 'node:events';
import {
  checkIsList,
  checkOptions,
  Errors,
  type Instant,
  MachineHost,
  MoldauError,
  type Offset,
  type ProducerClientOptions,
  type ProducerId,
  type Timestamp,
} from '@moldau/core';
import { compress } from '@moldau/records';
import { type messages, methods } from '@moldau/rpc';
import type { ClientParts } from './client-parts.ts';
import type { ClientPorts } from './client-ports.ts';
import type { AnyBroker } from './cluster/any-broker.ts';
import { BrokerStreams } from './cluster/broker-streams.ts';
import type { MetadataCache } from './cluster/metadata-cache.ts';
import { AllSent } from './producer/all-sent.ts';
import { MisspelledFields } from './producer/misspelled-fields.ts';
import type { Listener } from './producer/pending-record.ts';
import type {
  Partitioner,
  PendingPartition,
  ProducerEffect,
  ProducerInput,
  ProducerMetrics,
  Settled,
} from './producer/producer-contract.ts';
import { ProducerMachine } from './producer/producer-machine.ts';
import {
  type Claim,
  type ClaimableConsumer,
  claimRecords,
  type Transaction,
  type TransactionOptions,
} from './producer/transaction.ts';
import { Transactions } from './producer/transactions.ts';
import type { AnyProducerRecord, Delivery, RecordMetadata } from './record.ts';
import { isAuthorizationError } from './required-permission.ts';
import { usageError } from './usage-error.ts';

/** Consumers unpack batches of up to 64 MiB. */
const READABLE_BYTES_MAX = 60 * 1024 * 1024;

/** Client settings by their names in camel case (`lingerMs`, `compressionType`), and what only code can say. */
export interface ProducerOptions extends ProducerClientOptions {
  /** Same as `enableIdempotence`. */
  readonly idempotent?: boolean;
  /**
   * For records without a partition. `default`: by the key, equal to Java's; without a key the same partition until a batch
   * is full. `round-robin`: one after the other, whatever the key.
   */
  readonly partitioner?: 'default' | 'round-robin' | Partitioner;
}

export interface ProducerEvents {
  /** Once for each batch that failed, with how many records it held. */
  error: [error: MoldauError, records: number];
  /** Records of a partition are not acknowledged for seconds, and why. They are tried until `delivery.timeout.ms`. */
  stalled: [error: MoldauError];
}

export interface ProducerParts extends ClientParts {
  readonly partitioner: ProducerOptions['partitioner'];
  /** The open consumers of the same client. */
  readonly consumers?: () => Iterable<ClaimableConsumer>;
}

const CLOSE_TIMEOUT_MS = 30_000;
/** Once every record is acknowledged or has failed, `close` does not wait longer for an unreachable broker to end its stream. */
const STREAM_END_MS = 1000;
const PRODUCER_ID_TIMEOUT_MS = 60_000;

/** Sends records. Any number of callers may use one producer at once; records of one partition keep their order. */
export class Producer extends EventEmitter<ProducerEvents> {
  readonly #ports: ClientPorts;
  readonly #metadata: MetadataCache;
  readonly #brokers: AnyBroker;
  readonly #machine: ProducerMachine;
  readonly #host: MachineHost<ProducerInput, ProducerEffect>;
  readonly #streams: BrokerStreams<messages.client.ProduceRequest, messages.client.ProduceResponse>;
  readonly #deafen: () => void;
  readonly #closed: () => void;
  readonly #getsAcknowledgements: boolean;
  readonly #consumers: ProducerParts['consumers'];
  readonly #misspelled: MisspelledFields;
  readonly #flushes: (() => void)[] = [];
  /** The wall clock costs more than the other, and records of one millisecond share its time. */
  #wall = 0 as Timestamp;
  #wallUntil = 0;
  #waitingForRoom: (() => void)[] = [];
  #initialising: { cancel(): void } | undefined;
  #closing: Promise<void> | undefined;
  /** While a transaction hands a record over. */
  #isTransactional = false;
  readonly #transactions: Transactions | undefined;

  /** `Cluster.producer` makes them. */
  constructor(parts: ProducerParts) {
    super();
    const { ports, metadata, brokers, configuration, closed, partitioner = 'default' } = parts;
    compress(configuration['compression.type'], Buffer.alloc(1)); // throws where this codec is not installed
    this.#ports = ports;
    this.#metadata = metadata;
    this.#brokers = brokers;
    this.#closed = closed;
    this.#getsAcknowledgements = configuration.acks !== '0';
    this.#consumers = parts.consumers;
    this.#misspelled = new MisspelledFields(ports.warn);
    const readable = Math.min(configuration['max.request.size'], READABLE_BYTES_MAX);
    const bounded = { ...configuration, 'max.request.size': readable };
    this.#machine = new ProducerMachine({ configuration: bounded, partitioner, random: ports.random });
    this.#host = new MachineHost<ProducerInput, ProducerEffect>(this.#machine, ports, (effect) =>
      this.#perform(effect),
    );
    this.#streams = new BrokerStreams(ports.transport, methods.Data.Produce, (news) => this.#host.handle(news));
    this.#deafen = metadata.listen(
      (view) => this.#host.handle({ type: 'metadata', view }),
      (error) => this.#host.handle({ type: 'abandon', error }),
    );
    this.#host.handle({ type: 'metadata', view: metadata.view });
    const { 'transactional.id': transactionalId } = configuration;
    if (transactionalId === null) return;
    checkKeepsAll(configuration);
    this.#transactions = new Transactions(transactionalId, parts, {
      identify: (identity) => this.#host.handle({ type: 'producer-id', identity }),
      enqueue: (record) => this.#sendInTransaction(record),
      flush: () => this.flush(),
      abandon: (error) => this.#host.handle({ type: 'abandon', error }),
    });
  }

  /**
   * Runs `work` in a transaction, which commits its records and offsets atomically. The producer needs a `transactionalId`, and
   * runs one transaction at a time. After a rejection, the next poll of this client's group consumers redelivers the records
   * that they had in hand, unless those have been committed meanwhile; `options.consumer` names the consumers explicitly.
   *
   * @returns The result of `work`, once the transaction is committed.
   * @throws What `work` threw, or the reason for the abort. After REQUEST_TIMED_OUT and PRODUCER_FENCED the outcome is unknown.
   */
  transaction<Result>(
    work: (transaction: Transaction) => Promise<Result> | Result,
    options: TransactionOptions = {},
  ): Promise<Result> {
    const hint = "client.producer({ transactionalId: 'billing-1' })";
    if (this.#transactions === undefined)
      throw usageError('INVALID_TXN_STATE', 'transaction: the producer has no transactionalId', hint);
    if (typeof work !== 'function')
      throw usageError(
        'INVALID_REQUEST',
        'a transaction without its function',
        'write transaction((tx) => { tx.send(record) })',
      );
    checkOptions(options, { consumer: true });
    const claims = this.#claim(options.consumer, this.#transactions.hasCommitted);
    if (this.#closing === undefined) return this.#transactions.run(work, claims);
    const closed = usageError('INVALID_REQUEST', 'the producer is closed');
    for (const claim of claims) claim.rejected(closed);
    throw closed;
  }

  #claim(bound: TransactionOptions['consumer'], producerHasCommitted: boolean): Claim[] {
    const consumers = bound === undefined ? [...(this.#consumers?.() ?? [])] : [bound].flat();
    const hint = 'pass what client.consumer() returned';
    if (consumers.some((consumer) => typeof consumer?.[claimRecords] !== 'function'))
      throw usageError('INVALID_CONFIG', 'the option consumer of a transaction is not a consumer', hint);
    const how = { isBound: bound !== undefined, producerHasCommitted };
    return consumers.flatMap((consumer) => consumer[claimRecords](how) ?? []);
  }

  /**
   * Resolves when the record is acknowledged as `acks` asks; rejects with a MoldauError. May be fired and forgotten when
   * somebody listens to `error`: rejections are then taken care of. The record may be used again for another one, a Buffer in
   * it only after the acknowledgement.
   */
  send(record: AnyProducerRecord): Promise<RecordMetadata> {
    const outcome = Promise.withResolvers<RecordMetadata>();
    try {
      this.#take({ ...record }, this.#settle, outcome);
    } catch (error) {
      if (this.#closing === undefined) outcome.reject(error);
      else this.#settle(error as MoldauError, undefined, outcome);
    }
    return outcome.promise;
  }

  /** All or the first error; records that did not fail are sent all the same. */
  sendMany(records: Iterable<AnyProducerRecord>): Promise<RecordMetadata[]> {
    checkIsList(records, "sendMany([{ topic: 'web', value: 'a' }, { topic: 'web', value: 'b' }])");
    const sent = new AllSent();
    for (const record of records) {
      const index = sent.expect();
      try {
        this.#take({ ...record }, sent.listener, index);
      } catch (error) {
        sent.listener(error as MoldauError, undefined, index);
      }
    }
    const all = sent.end();
    if (this.listenerCount('error') > 0) all.catch(() => {});
    return all;
  }

  /**
   * The cheap way for many records: no promise, and one `delivery` function may serve them all. False: the buffer is full;
   * wait for `room()` before the next, or it waits in memory for `max.block.ms` at most. The record must stay as it is until
   * its delivery.
   */
  enqueue<Sent extends AnyProducerRecord>(record: Sent, delivery?: Delivery<Sent>): boolean {
    this.#take(record, delivery, record);
    return !this.#machine.isFull;
  }

  #take<Token>(record: AnyProducerRecord, listener: Listener<Token> | undefined, token: Token): void {
    if (this.#closing !== undefined && !this.#isTransactional)
      throw usageError('INVALID_REQUEST', 'the producer is closed');
    if (this.#transactions !== undefined && !this.#isTransactional)
      throw usageError(
        'INVALID_TXN_STATE',
        'a producer with a transactionalId sends in transactions only',
        'await producer.transaction(async (tx) => { tx.send(record); })',
      );
    this.#misspelled.check(record);
    const { clock } = this.#ports;
    const now = clock.now();
    if (now >= this.#wallUntil) {
      this.#wall = clock.wall();
      this.#wallUntil = now + 1;
    }
    const ready = this.#machine.take(record, listener as Listener | undefined, token, now, this.#wall);
    if (ready) this.#host.handle({ type: 'ready' });
  }

  /** Resolves when the buffer has room again. */
  room(): Promise<void> {
    if (!this.#machine.isFull) return Promise.resolve();
    return new Promise((resolve) => this.#waitingForRoom.push(resolve));
  }

  /** Sends what waits, without lingering. Resolves when every record taken before has been acknowledged or has failed. */
  flush(): Promise<void> {
    return this.#closing !== undefined && !this.#transactions?.isOpen ? this.#closing : this.#flush();
  }

  get metrics(): ProducerMetrics {
    const { records, acknowledged, failed, retries, longestGapMs } = this.#machine.tally;
    return { records, acknowledged, failed, retries, longestGapMs };
  }

  /** The partitions whose records wait for an acknowledgement, with the leader and the last error of each. */
  get pending(): readonly PendingPartition[] {
    return this.#machine.pending;
  }

  /**
   * Sends what it has, for at most `timeoutMs` (30 s unless told); the rest fails, and a transaction that is open then is aborted.
   * Always resolves.
   */
  close({ timeoutMs = CLOSE_TIMEOUT_MS }: { readonly timeoutMs?: number } = {}): Promise<void> {
    this.#closing ??= this.#close(timeoutMs);
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  readonly #settle: Listener<PromiseWithResolvers<RecordMetadata>> = (error, at, { promise, resolve, reject }) => {
    if (error === undefined) return resolve(at as RecordMetadata);
    if (this.listenerCount('error') > 0) promise.catch(() => {});
    reject(error);
  };

  #sendInTransaction(record: AnyProducerRecord): Promise<RecordMetadata> {
    this.#isTransactional = true;
    try {
      return this.send(record);
    } finally {
      this.#isTransactional = false;
    }
  }

  #flush(): Promise<void> {
    return new Promise((resolve) => {
      this.#flushes.push(resolve);
      this.#host.handle({ type: 'flush' });
    });
  }

  async #close(timeoutMs: number): Promise<void> {
    const { clock, timers } = this.#ports;
    const timer = timers.at((clock.now() + timeoutMs) as Instant, () => {
      this.#host.handle({ type: 'abandon' });
      this.#streams.cancel();
    });
    await this.#transactions?.close(timeoutMs);
    await this.#flush();
    this.#initialising?.cancel();
    this.#deafen();
    this.#host.close();
    const cancelAt = (clock.now() + STREAM_END_MS) as Instant;
    const impatience = this.#getsAcknowledgements ? timers.at(cancelAt, () => this.#streams.cancel()) : undefined;
    await new Promise<void>((resolve) => this.#streams.close(resolve));
    impatience?.cancel();
    timer.cancel();
    this.#closed();
  }

  #perform(effect: ProducerEffect): void {
    switch (effect.type) {
      case 'settled':
        return this.#deliver(effect);
      case 'connect':
        return this.#streams.connect(effect.connection, effect.address);
      case 'send':
        return this.#streams.send(effect.connection, effect.message);
      case 'disconnect':
        return this.#streams.disconnect(effect.connection);
      case 'refresh-metadata':
        return this.#metadata.refresh(effect.topics);
      case 'init-producer-id':
        return this.#initProducerId();
      case 'stalled':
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
    records.forEach((note, index, token) => {
      if (note.listener === undefined) return;
      const offset = (baseOffset < 0 ? baseOffset : baseOffset + index) as Offset;
      const timestamp = appendTime ?? note.timestamp;
      tell(note.listener, error, error === undefined ? { topic, partition, offset, timestamp } : undefined, token);
    });
    if (error === undefined || this.listenerCount('error') === 0) return;
    tell(() => this.emit('error', error, records.length), error, undefined, undefined);
  }

  #initProducerId(): void {
    const request = { transactionalId: '', transactionTimeoutMs: 0, producerId: -1, producerEpoch: -1 };
    const options = {
      timeoutMs: PRODUCER_ID_TIMEOUT_MS,
      again: ({ error }: messages.client.InitProducerIdResponse) =>
        error !== Errors.NONE && !isAuthorizationError(error),
    };
    this.#initialising = this.#brokers.call(methods.Data.InitProducerId, request, options, (_error, response) => {
      if (response !== undefined && isAuthorizationError(response.error))
        return this.#host.handle({ type: 'producer-id-refused' });
      if (response?.error !== Errors.NONE) return this.#initProducerId();
      const identity = { producerId: response.producerId as ProducerId };
      this.#host.handle({ type: 'producer-id', identity });
    });
  }
}

/** A transaction counts whole: none of its records may be lost or come twice. */
function checkKeepsAll(configuration: ProducerParts['configuration']): void {
  const { acks, 'enable.idempotence': isIdempotent } = configuration;
  if (isIdempotent && acks === 'all') return;
  const setting = acks === 'all' ? 'enableIdempotence: false' : `acks: '${acks}'`;
  const hint = 'leave it out, or the transactionalId';
  throw new MoldauError('INVALID_CONFIG', `${setting} does not go with a transactionalId`, { hint });
}

/** What the user's code throws is the user's, and does not stop the producer. */
function tell(listener: Listener, ...news: Parameters<Listener>): void {
  try {
    listener(...news);
  } catch (error) {
    queueMicrotask(() => {
      throw error;
    });
  }
}
