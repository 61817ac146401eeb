import {
  type ConsumerClientOptions,
  checkIsList,
  checkOptions,
  type Instant,
  invalidCall,
  MachineHost,
  MoldauError,
} from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import type { ClientParts } from './client-parts.ts';
import { BrokerStreams } from './cluster/broker-streams.ts';
import type { LeaderCalls } from './cluster/leader-calls.ts';
import { listOffsets } from './cluster/list-offsets.ts';
import type { AssignmentOptions } from './consumer/assignment.ts';
import type { ConsumerEffect, ConsumerInput, PollOptions } from './consumer/consumer-contract.ts';
import { ConsumerMachine } from './consumer/consumer-machine.ts';
import { ConsumerRun, type RoomOf, type Took } from './consumer/consumer-run.ts';
import type { DeadLetters } from './consumer/dead-letters.ts';
import { type GroupOptions, GroupSession } from './consumer/group/group-session.ts';
import type { GroupHooks } from './consumer/group/rebalance-hooks.ts';
import { checkRunOptions, type ParallelRun, type RunOptions } from './consumer/parallel-run.ts';
import { checkStart, type SubscriptionOptions } from './consumer/subscription-options.ts';
import { type Claim, type ClaimableConsumer, claimRecords, type HandedOver } from './producer/transaction.ts';
import { TransactionScope } from './producer/transaction-scope.ts';
import type { ConsumerRecord, StartingPoint, TopicPartition } from './record.ts';
import { usageError } from './usage-error.ts';

/** Client settings by their names in camel case (`maxPollRecords`, `isolationLevel`), and where to read. */
export interface ConsumerOptions extends ConsumerClientOptions, SubscriptionOptions, GroupHooks {
  /** The same as `isolationLevel`. Left out: `read_committed`. */
  readonly isolation?: ConsumerClientOptions['isolationLevel'];
  /** Ends iterations; the consumer stays open. */
  readonly signal?: AbortSignal;
}

export interface ConsumerParts extends ClientParts {
  readonly leaders: LeaderCalls;
  readonly assignment: AssignmentOptions;
  readonly group: GroupOptions | undefined;
  readonly deadLetters: DeadLetters;
  readonly signal: AbortSignal | undefined;
}

/** To ask for more after each single record would cost more than the record. */
const RECORDS_UNTOLD = 100;

const CLOSE_TIMEOUT_MS = 30_000;
/** Of that, for the last commit and the farewell when handlers do not come back. */
const LEAVE_RESERVE_MS = 1000;

const runOptions = {
  handle: true,
  concurrency: true,
  by: true,
  retries: true,
  deadLetterTopic: true,
  signal: true,
} as const;

/**
 * Reads records of its partitions: `for await (const record of consumer)`. In order within a partition. In a group a record
 * counts as done when the next one is asked for, and what is done is committed every `auto.commit.interval.ms`.
 */
export class Consumer implements AsyncIterable<ConsumerRecord> {
  readonly #parts: ConsumerParts;
  readonly #machine: ConsumerMachine;
  readonly #host: MachineHost<ConsumerInput, ConsumerEffect>;
  readonly #streams: BrokerStreams<messages.client.FetchRequest, messages.client.FetchResponse>;
  readonly #deafen: () => void;
  readonly #group: GroupSession | undefined;
  readonly #problems: unknown[] = [];
  readonly #closing = new AbortController();
  #waiting: (() => void)[] = [];
  /** Records taken one by one that the machine has not been told of. */
  #untold = 0;
  #running: Promise<void> | undefined;
  #run: ParallelRun | undefined;
  #isInLoop = false;
  /** Since then nobody has asked for more. */
  #hasLeftLoop = false;
  #closed: Promise<void> | undefined;

  /** `Cluster.consumer` makes them. */
  constructor(parts: ConsumerParts) {
    this.#parts = parts;
    const { ports, metadata, configuration, assignment } = parts;
    this.#machine = new ConsumerMachine(configuration, assignment);
    this.#host = new MachineHost<ConsumerInput, ConsumerEffect>(this.#machine, ports, (effect) =>
      this.#perform(effect),
    );
    this.#streams = new BrokerStreams(ports.transport, methods.Data.Fetch, (news) => this.#host.handle(news));
    this.#deafen = metadata.listen(
      (view) => this.#host.handle({ type: 'metadata', view }),
      (error) => this.#problems.length === 0 && this.#fail(error),
    );
    this.#host.handle({ type: 'metadata', view: metadata.view });
    this.#group =
      parts.group &&
      new GroupSession(parts, parts.group, {
        handle: (input) => {
          this.#host.handle(input);
          this.#run?.lookAgain();
        },
        position: (partition) => this.#machine.assignment.get(partition)?.position,
        leaderEpochBefore: (partition, offset) =>
          this.#machine.assignment.get(partition)?.leaderEpochBefore(offset) ?? -1,
        problem: (problem) => this.#fail(problem),
        wake: () => this.#wake(),
        timedOut: (error) => {
          if (this.#run?.isEnding) this.#run.abandon({ error }); // it no longer polls, so it would wait for ever
        },
      });
  }

  /** One record at a time. Ends when the consumer is closed or its signal aborts; throws a MoldauError. */
  async *[Symbol.asyncIterator](): AsyncGenerator<ConsumerRecord, void> {
    const ended = this.#beginLoop();
    try {
      while (!this.#closing.signal.aborted) {
        const record = this.#nextAtOnce() ?? (await this.#pollInGroup(1, {}))[0];
        if (record === undefined) return;
        yield record;
      }
    } finally {
      ended();
    }
  }

  /** The same in arrays of 1 to `max.poll.records`, which costs far less for each record. */
  async *batches(): AsyncGenerator<ConsumerRecord[], void> {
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
   * The next records, at most `max.poll.records`. None when `timeoutMs` have passed (waits for ever unless told), when a
   * signal aborts, or when the consumer is closed meanwhile. Throws a MoldauError where a partition cannot go on without a
   * seek, and when the consumer was closed before.
   */
  poll(options: PollOptions = {}): Promise<ConsumerRecord[]> {
    checkOptions(options, { timeoutMs: true, signal: true });
    return this.#pollInGroup(this.#parts.configuration['max.poll.records'], options);
  }

  /**
   * Gives each record to `handle`: up to `concurrency` at once, but in order within a partition or key. In a group only what
   * is finished is committed, without a hole. Resolves when the consumer is closed, or when a signal has aborted and the handlers have returned. Rejects with what
   * `handle` threw after all `retries`, unless there is a `deadLetterTopic` to take the record; that must exist.
   */
  run(options: RunOptions): Promise<void> {
    if (this.#running !== undefined || this.#closing.signal.aborted)
      throw usageError('INVALID_REQUEST', `the consumer ${this.#running ? 'runs already' : 'is closed'}`);
    checkOptions(options, runOptions);
    checkRunOptions(options);
    const ended = this.#beginLoop();
    this.#running = this.#work(options).finally(() => {
      this.#running = undefined;
      ended();
    });
    return this.#running;
  }

  /**
   * Resolves when the group will go on behind all records given so far, those in hand included; during `run`, behind those
   * that are finished. Or at the given offsets, each that of the next record to read.
   */
  async commit(offsets?: readonly (TopicPartition & { readonly offset: number })[]): Promise<void> {
    checkIsList(offsets ?? [], 'commit([{ topic, partition, offset: record.offset + 1 }]), or commit()');
    await this.#inGroup('commit').commit(offsets);
  }

  /**
   * For `tx.commit`: these records, or all given so far, are committed with a transaction. They are given again unless that
   * counts.
   */
  handOver(records?: readonly ConsumerRecord[]): HandedOver {
    return this.#forTransaction().handOver(records);
  }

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
    const hint = 'for await (const records of consumer.batches()), with a transaction for each batch';
    if (this.#running !== undefined)
      throw usageError('INVALID_REQUEST', 'a transaction commits what run works on', hint);
    return this.#inGroup('commit in a transaction');
  }

  /** This record and all before it in its partition are done: the next commit that comes by itself says so. */
  commitLater(record: ConsumerRecord): void {
    if (this.#running !== undefined)
      throw usageError('INVALID_REQUEST', 'commitLater is not allowed', 'run commits by itself what is finished');
    this.#inGroup('commitLater').commitLater(record);
  }

  /** Where the group goes on in these partitions, in their order; undefined where it has committed nothing. */
  async committed(partitions: readonly TopicPartition[]): Promise<(number | undefined)[]> {
    checkIsList(partitions, 'committed([{ topic, partition }])');
    const { configuration, ports } = this.#parts;
    const deadline = ports.clock.now() + configuration['default.api.timeout.ms'];
    const isWanted = () => ports.clock.now() < deadline && !this.#closing.signal.aborted;
    const offsets = await this.#inGroup('committed').committed(partitions, isWanted);
    return partitions.map(({ topic, partition }) => offsets.get(`${topic}-${partition}`)?.offset);
  }

  /**
   * Records that are there and were not given yet, as of the last answer; of all partitions unless told. Undefined until it is
   * known. 0 for a member without partitions, when the group has more members than those.
   */
  lag(partition?: TopicPartition): number | undefined {
    let lag = 0;
    const readers = this.#machine.assignment.select(partition && [partition]);
    if (readers.length === 0 && this.#group?.isIdle !== true) return undefined;
    for (const reader of readers) {
      const { end } = reader;
      const position = this.position(reader);
      if (position === undefined || end === undefined) return undefined;
      lag += Math.max(end - position, 0) + (this.#run?.waiting(reader) ?? 0);
    }
    return lag;
  }

  /** In a group to ask for more says that the last records are done: two loops would say it for each other. */
  #beginLoop(): () => void {
    const hint = 'run({ concurrency: 16, handle }) works on many records at once';
    if (this.#isInLoop && this.#group !== undefined)
      throw usageError('INVALID_REQUEST', 'another loop takes the records of this consumer', hint);
    this.#isInLoop = true;
    return () => {
      this.#isInLoop = false;
      this.#hasLeftLoop = true;
    };
  }

  /** What a loop was left with is not done: an exception may have ended it. */
  #settleHand(): void {
    this.#group?.settleHand(!this.#hasLeftLoop);
    this.#hasLeftLoop = false;
  }

  /** What `#pollInGroup` would give without waiting, and without its promises: they cost more than a record. */
  #nextAtOnce(): ConsumerRecord | undefined {
    const group = this.#group;
    if (this.#parts.signal?.aborted || this.#running !== undefined || this.#problems.length > 0) return undefined;
    if (TransactionScope.current?.interrupted.aborted) return undefined;
    this.#settleHand();
    group?.asks();
    const record = this.#take(1, undefined, this.#putInHand)[0];
    if (record !== undefined) group?.answered();
    return record;
  }

  readonly #putInHand: Took = (records) => this.#group?.putInHand(records);

  async #pollInGroup(full: number, options: PollOptions): Promise<ConsumerRecord[]> {
    const group = this.#group;
    if (group === undefined || this.#closing.signal.aborted) return this.#poll(full, options);
    if (this.#running !== undefined)
      throw usageError('INVALID_REQUEST', 'poll is not allowed', 'run takes the records of this consumer');
    // The function of a transaction that has timed out must not take records: no transaction would process them.
    const interrupted = TransactionScope.current?.interrupted;
    interrupted?.throwIfAborted();
    this.#settleHand();
    group.asks();
    try {
      return await this.#poll(full, { ...options, interrupted }, this.#putInHand);
    } finally {
      group.answered();
    }
  }

  async #work(options: RunOptions): Promise<void> {
    const { assignment } = this.#machine;
    const run = new ConsumerRun(
      {
        ...this.#parts,
        subscription: {
          topics: assignment.topics.concat(this.#parts.group?.partitions.map(({ topic }) => topic) ?? []),
          pattern: this.#parts.group?.pattern ?? '',
        },
        session: this.#group,
        closing: this.#closing.signal,
        poll: (wanted, took) => this.#poll(this.#parts.configuration['max.poll.records'], wanted, took),
        wake: () => this.#wake(),
        isPaused: (partition) => assignment.get(partition)?.isPaused === true,
        seek: (partition, offset) => this.seek(partition, { offset }),
      },
      options,
    );
    this.#settleHand();
    this.#run = run.work;
    try {
      await run.run();
    } finally {
      this.#run = undefined;
    }
  }

  #inGroup(what: string): GroupSession {
    const name = "name a group: client.consumer({ group: 'billing', … })";
    const end = 'what was not committed comes again; to finish a loop first, abort its signal, and close afterwards';
    if (this.#group === undefined) throw usageError('INVALID_GROUP_ID', `${what} without a group`, name);
    if (this.#closing.signal.aborted) throw usageError('INVALID_REQUEST', `${what}: the consumer is closed`, end);
    return this.#group;
  }

  async #poll(
    full: number,
    {
      timeoutMs,
      signal,
      roomOf,
      interrupted,
    }: PollOptions & { roomOf?: RoomOf; interrupted?: AbortSignal | undefined },
    took?: Took,
  ): Promise<ConsumerRecord[]> {
    if (this.#closing.signal.aborted) throw invalidCall('the consumer is closed');
    const { clock, timers } = this.#parts.ports;
    const signals = [this.#closing.signal, this.#parts.signal, signal, interrupted].filter((one) => one !== undefined);
    const isOver = () => signals.some(({ aborted }) => aborted);
    const deadline = timeoutMs === undefined ? undefined : ((clock.now() + timeoutMs) as Instant);
    while (!isOver()) {
      // Errors come first: a backlog in one partition must not hide the failure of another.
      if (this.#problems.length > 0) throw this.#problems.shift();
      const records = this.#take(full, roomOf, took);
      if (records.length > 0) return records;
      if (this.#problems.length > 0) continue;
      if (deadline !== undefined && clock.now() >= deadline) break;
      const timer = deadline === undefined ? undefined : timers.at(deadline, () => this.#wake());
      await this.#news(signals);
      timer?.cancel();
    }
    interrupted?.throwIfAborted();
    return [];
  }

  #take(full: number, roomOf: RoomOf | undefined, took: Took | undefined): ConsumerRecord[] {
    this.#group?.beforeTake();
    const records = this.#machine.take(full, roomOf);
    took?.(records);
    this.#untold += records.length;
    if (full > 1 || records.length === 0 || this.#untold >= RECORDS_UNTOLD) {
      this.#untold = 0;
      this.#host.handle({ type: 'taken' });
    }
    return records;
  }

  get assignment(): readonly TopicPartition[] {
    return Array.from(this.#machine.assignment, ({ topic, partition }) => ({ topic, partition }));
  }

  /** Offset of the next record; undefined until it is known. */
  position(partition: TopicPartition): number | undefined {
    return this.#group?.rewindOffset(partition) ?? this.#machine.assignment.get(partition)?.position;
  }

  /**
   * Partitions that no leader has answered for in the last seconds. While there are any, a `poll` without records does not
   * mean that all has been read.
   */
  get unserved(): readonly TopicPartition[] {
    const readers = this.#machine.unserved(this.#parts.ports.clock.now());
    return readers.map(({ topic, partition }) => ({ topic, partition }));
  }

  /** Reads on from there. In a group the partition must be this member's. */
  seek({ topic, partition }: TopicPartition, to: StartingPoint): void {
    checkStart(to);
    if (this.#group?.seek({ topic, partition }, to) === false) return;
    this.#host.handle({ type: 'seek', topic, partition, to });
  }

  /** Gives nothing from these partitions (all, when left out) until `resume`. */
  pause(partitions?: readonly TopicPartition[]): void {
    checkIsList(partitions ?? [], 'pause([{ topic, partition }])');
    this.#host.handle({ type: 'pause', partitions });
  }

  resume(partitions?: readonly TopicPartition[]): void {
    checkIsList(partitions ?? [], 'resume([{ topic, partition }])');
    this.#host.handle({ type: 'resume', partitions });
    this.#run?.lookAgain();
  }

  /**
   * Waits for what `run` has begun, commits what is done, and leaves the group; for all that at most `timeoutMs` (30 s unless
   * told). What is not finished by then comes again. The record that a loop is at is not done: end the loop with a signal first, or call `commit`. Always resolves.
   */
  close({ timeoutMs = CLOSE_TIMEOUT_MS }: { readonly timeoutMs?: number } = {}): Promise<void> {
    this.#closed ??= this.#close(timeoutMs);
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(timeoutMs: number): Promise<void> {
    this.#closing.abort();
    if (this.#running !== undefined || this.#group !== undefined) await this.#leave(timeoutMs);
    this.#deafen();
    this.#host.close();
    this.#streams.cancel();
    this.#parts.closed();
  }

  async #leave(timeoutMs: number): Promise<void> {
    const group = this.#group;
    const end = this.#parts.ports.clock.now() + timeoutMs;
    const reserve = group === undefined ? 0 : Math.min(timeoutMs / 4, LEAVE_RESERVE_MS);
    const running = this.#running?.catch(() => {}); // the caller of `run` hears of it
    if (running !== undefined) await this.#waitUntil(end - reserve, running);
    if (group !== undefined) await this.#waitUntil(end, group.close());
    group?.abandon();
    this.#run?.abandon();
    await running;
  }

  /** Resolves when the work has ended, or then. */
  #waitUntil(at: number, work: Promise<void>): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#parts.ports.timers.at(at as Instant, resolve);
      void work.finally(() => {
        timer.cancel();
        resolve();
      });
    });
  }

  #fail(problem: unknown): void {
    this.#problems.push(problem);
    this.#wake();
  }

  #perform(effect: ConsumerEffect): void {
    switch (effect.type) {
      case 'connect':
        return this.#streams.connect(effect.connection, effect.address);
      case 'send':
        return this.#streams.send(effect.connection, effect.message);
      case 'disconnect':
        return this.#streams.disconnect(effect.connection);
      case 'refresh-metadata':
        return this.#parts.metadata.refresh(effect.topics);
      case 'locate':
        void this.#locate(effect);
        return;
      case 'failed':
        return this.#fail(effect.error);
      case 'records':
        return this.#wake();
    }
  }

  async #locate({ topic, partition, seek, at }: Extract<ConsumerEffect, { type: 'locate' }>): Promise<void> {
    const { configuration, leaders } = this.#parts;
    const place = { topic, partition, seek };
    const options = { timeoutMs: configuration['default.api.timeout.ms'], signal: this.#closing.signal };
    const readCommitted = configuration['isolation.level'] === 'read_committed';
    try {
      const [found] = await listOffsets(leaders, [{ topic, partition, at }], readCommitted, options);
      if (found?.error !== undefined) throw found.error;
      this.#host.handle({ type: 'located', ...place, offset: found!.offset });
      this.#group?.located({ topic, partition });
    } catch (error) {
      if (error instanceof MoldauError) this.#host.handle({ type: 'not-located', ...place, error });
      else if (!this.#closing.signal.aborted) throw error;
    }
  }

  /** Resolves at the next `#wake`, or when a signal aborts. */
  async #news(signals: readonly AbortSignal[]): Promise<void> {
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
