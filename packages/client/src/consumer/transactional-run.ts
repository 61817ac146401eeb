import { MoldauError, retryDelayMs, runAfter } from '@moldau/core';
import { withinShutdown } from '../deadlines.ts';
import { isPromise } from '../maybe-promise.ts';
import { sizeOf } from '../producer/pending-record.ts';
import { isTooLarge } from '../producer/produce-errors.ts';
import type { Producer } from '../producer.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { CodecError } from '../topic/codec-error.ts';
import type { AnyConsumerRecord } from '../topic/topic.ts';
import type { Attempt } from './attempt.ts';
import { checkDeadLetterTopic } from './check-dead-letter-topic.ts';
import { CollectedOutput, type Output } from './collected-output.ts';
import type { RecordFailure } from './consumer-reporter.ts';
import { deadLetterRejected, isDeadLetter, uncompressedLetters } from './dead-letters.ts';
import type { GroupSession } from './group/group-session.ts';
import type { TrackedRecord } from './group/held-partitions.ts';
import { type Result, ResultWriter } from './result-writer.ts';
import { Retrier } from './retrier.ts';
import { precedes, type Run, type RunHost, withoutRecordPosition, withRecordPosition } from './run-host.ts';
import type {
  BatchRunOptions,
  Checked,
  HandlerContext,
  RunTransaction,
  TransactionalOptions,
  TransactionalRunOptions,
} from './run-options.ts';
import { TransactionSize } from './transaction-size.ts';

/** Slow handlers do not hold back finished results for much longer than this. */
const COMMIT_AFTER_MS = 1000;
/** Results wait in memory for their transaction, so this much output is committed at once. */
const COMMIT_AFTER_BYTES = 32 * 1024 * 1024;

/** It has either `handle` or `handleBatch`. */
export interface EitherHandlerOptions extends TransactionalOptions {
  readonly handle?: TransactionalRunOptions<AnyConsumerRecord>['handle'];
  readonly handleBatch?: BatchRunOptions<AnyConsumerRecord>['handleBatch'];
}

/** The input of one call of the handler. */
interface Work {
  readonly records: readonly ConsumerRecord[];
  /** Commits the results of earlier work if they would otherwise wait too long. Resolves to false if that fails. */
  readonly commitEarlier: (delayMs: number) => Promise<boolean>;
  /** The attempt that may still deliver its output. */
  current?: HandlerContext;
  outputs?: readonly Output[];
}

/**
 * A run that commits the output of its handlers, its dead letters and its offsets in transactions. It handles the
 * records of a poll in order, and commits only a prefix of them. All records of the poll count as unfinished until then,
 * so no automatic commit passes them. What is not committed is polled again.
 */
export class TransactionalRun implements Run {
  readonly #host: RunHost;
  readonly #session: GroupSession;
  readonly #options: Checked<EitherHandlerOptions>;
  readonly #writer: ResultWriter;
  readonly #retrier: Retrier<Work>;
  readonly #size: TransactionSize;
  readonly #ending: AbortSignal;
  /** The application's signals. `close` has a timeout of its own. */
  readonly #signal: AbortSignal;
  readonly #abandoned = Promise.withResolvers<void>();
  #isAbandoned = false;
  /** Whether a transaction with results has begun, and its outcome is not known. */
  #isWriting = false;
  /** The records of the current poll, of which the first `#committed` are committed. */
  #polled: readonly ConsumerRecord[] = [];
  #committed = 0;
  /** One record for each partition of the current poll. */
  #assignments: readonly TrackedRecord[] = [];
  /** Lets a rebalance take the partitions of the current poll. */
  #releasePoll = () => {};
  /** The number of transactions that have failed in a row. */
  #failures = 0;

  constructor(host: RunHost, producer: Producer, options: Checked<EitherHandlerOptions>) {
    const session = host.session!;
    this.#host = host;
    this.#session = session;
    this.#options = options;
    this.#writer = new ResultWriter(producer, session);
    this.#size = new TransactionSize(
      options.producer?.transactionTimeoutMs ?? host.configuration['transaction.timeout.ms'],
    );
    this.#signal = AbortSignal.any([host.signal, options.signal].filter((one) => one !== undefined));
    this.#ending = AbortSignal.any([host.closing, this.#signal]);
    this.#retrier = new Retrier<Work>(host, options, {
      call: (work, context) => this.#call(work, context),
      recordsOf: ({ records }) => records,
      isHeld: () => this.#isHeld,
      isLost: () => this.#assignments.some((assignment) => session.held.isLost(assignment)),
      isPaused: ({ records }) => records.some((record) => host.isPaused(record)),
      isEnding: () => this.#isEnding,
      beforeRetry: (work, delayMs) => work.commitEarlier(delayMs),
    });
  }

  async run(): Promise<void> {
    const recheck = () => this.recheck();
    this.#ending.addEventListener('abort', recheck);
    this.#session.automatic.useTransactions((handOver) => this.#writer.commitOffsets(handOver));
    this.#session.renewal.useTransactions((handOver) => this.#writer.renewOffsets(handOver));
    try {
      await Promise.race([this.#loop().finally(() => this.#commitPositions()), this.#abandoned.promise]);
    } finally {
      this.#isAbandoned = true;
      this.#session.automatic.endTransactions();
      this.#session.renewal.endTransactions();
      this.#ending.removeEventListener('abort', recheck);
      if (this.#isWriting) this.#giveUpTransaction();
      this.#settlePoll();
      this.#session.pollEnded();
      await this.#writer.close();
    }
  }

  recheck(): void {
    this.#retrier.recheck();
  }

  /** The seek has ended the poll's generation, so the run stops after the current handler and polls again. */
  sought(): void {
    this.recheck();
  }

  waiting({ topic, partition }: TopicPartition): number {
    const uncommitted = this.#polled.slice(this.#committed);
    return uncommitted.filter((record) => record.partition === partition && record.topic === topic).length;
  }

  timedOut(error: Error): void {
    this.#abandoned.reject(error);
  }

  interrupt(reason: Error): void {
    this.#retrier.interrupt(reason);
  }

  abandon(): void {
    this.#abandoned.resolve();
  }

  get #isEnding(): boolean {
    return this.#ending.aborted || this.#isAbandoned;
  }

  get #isHeld(): boolean {
    return this.#assignments.every((assignment) => this.#session.held.has(assignment));
  }

  async #loop(): Promise<void> {
    const { deadLetterTopic } = this.#options;
    if (deadLetterTopic !== undefined) await checkDeadLetterTopic(this.#host, deadLetterTopic, this.#ending);
    this.#session.pollStarted({ joins: false });
    await this.#prepare();
    while (!this.#isEnding) {
      this.#session.ensureJoined();
      const limits = { maxRecords: this.#size.maxRecords, roomOf: () => Number.POSITIVE_INFINITY };
      await this.#host.poll({ signal: this.#ending, ...limits }, (records) => {
        this.#session.markDelivered(records);
        this.#polled = records;
        this.#assignments = this.#session.held.assignmentsOf(records);
        if (records.length > 0) this.#releasePoll = this.#session.held.keepLastPoll();
      });
      const polled = this.#polled;
      if (polled.length > 0) await this.#process(this.#options.handleBatch ? [polled] : polled.map((one) => [one]));
      if (this.#isAbandoned) return;
      this.#settlePoll();
      if (this.#failures > 0) await this.#prepare();
    }
  }

  /** Runs also after a handler has failed, or a restart would apply `from` again and skip that record. */
  async #commitPositions(): Promise<void> {
    if (this.#isWriting || this.#isAbandoned) return;
    const { automatic, renewal } = this.#session;
    let isConfirmed = false;
    const flushed = automatic.flushTransactions().then(() => {
      isConfirmed = true;
      return renewal.flushTransactions();
    });
    if ((await withinShutdown(this.#host.ports, this.#signal, flushed)) !== 'late' || isConfirmed) return;
    const what = `the run of ${this.#options.transactionalId} has ended before the brokers confirmed its position`;
    const hint = 'in a partition without a committed offset, the next run begins at `from` again';
    this.#host.reporter.commitFailed(new MoldauError('REQUEST_TIMED_OUT', what, { hint, isLocal: true }));
  }

  /** Rewinds to the first uncommitted record of each partition, and lets a waiting rebalance continue. */
  #settlePoll(): void {
    this.#session.settleLastPoll(this.#committed === this.#polled.length);
    this.#releasePoll();
    this.#polled = this.#assignments = [];
    this.#committed = 0;
  }

  /** Resolves when the producer can begin a transaction, or the run is ending. */
  async #prepare(): Promise<void> {
    const { configuration, ports } = this.#host;
    while (!this.#isEnding) {
      if (this.#failures > 0) {
        const { promise, resolve } = Promise.withResolvers<void>();
        const timer = runAfter(ports, retryDelayMs(configuration, this.#failures), resolve);
        await this.#unlessEnding(promise);
        timer.cancel();
        if (this.#isEnding) return;
      }
      const outcome = await this.#unlessEnding(this.#writer.prepare());
      if (outcome === undefined || outcome.is === 'committed') return;
      this.#noteFailure(outcome.error);
    }
  }

  /** Resolves to undefined as soon as the run is ending. */
  async #unlessEnding<Value>(work: Promise<Value>): Promise<Value | undefined> {
    const { promise, resolve } = Promise.withResolvers<undefined>();
    const end = () => resolve(undefined);
    this.#ending.addEventListener('abort', end);
    try {
      return await Promise.race([work, promise]);
    } finally {
      this.#ending.removeEventListener('abort', end);
    }
  }

  /** Calls the handler for each input in turn, and commits the results. Resolves to whether all were committed. */
  async #process(inputs: readonly Work['records'][]): Promise<boolean> {
    const { clock } = this.#host.ports;
    const stack = inputs.toReversed();
    const results: Result[] = [];
    let commitAt = clock.now() + COMMIT_AFTER_MS;
    let isCommitting = false;
    let bytes = 0;
    const commitEarlier = async (delayMs: number) => {
      if (clock.now() + delayMs < commitAt && bytes < COMMIT_AFTER_BYTES) return true;
      isCommitting = true;
      bytes = 0;
      const isCommitted = await this.#commit(results.splice(0));
      isCommitting = false;
      commitAt = clock.now() + COMMIT_AFTER_MS;
      return isCommitted;
    };
    while (stack.length > 0 && !this.#isEnding && this.#isHeld) {
      const records = stack.at(-1)!;
      if (records.some((record) => this.#host.isPaused(record))) break;
      const work: Work = { records, commitEarlier };
      const outcome = await this.#retrier.process(work).catch(async (error) => {
        if (isCommitting) throw error;
        const index = undecodableIndex(records, error);
        if (index > 0) return index;
        await this.#commit(results).catch(() => {}); // The handler's error is the one to report.
        throw records.length === 1 || index === 0 ? this.#errorOf(records[0]!, error) : error;
      });
      if (outcome === 'unfinished' || outcome === 'paused') break;
      stack.pop();
      if (outcome === 'done') results.push({ records, outputs: work.outputs! });
      else if (typeof outcome === 'number') stack.push(records.slice(outcome), records.slice(0, outcome));
      else if (records.length === 1) results.push(this.#deadLetters(outcome)[0]!);
      else for (const half of halvesOf(records).reverse()) stack.push(half);
      for (const { record } of outcome === 'done' ? work.outputs! : []) bytes += sizeOf(record) || 0;
      if ((clock.now() >= commitAt || bytes >= COMMIT_AFTER_BYTES) && !(await commitEarlier(0))) return false;
    }
    return (await this.#commit(results)) && stack.length === 0;
  }

  #errorOf(record: ConsumerRecord, error: unknown): unknown {
    const followsUnfinished = this.#polled.slice(this.#committed).some((other) => precedes(other, record));
    return (followsUnfinished ? withoutRecordPosition : withRecordPosition)(error, record);
  }

  async #call(work: Work, context: Attempt<Work>): Promise<void> {
    const { handle, handleBatch } = this.#options;
    const output = new CollectedOutput(this.#host.ports.warn, work.records[0]!);
    work.current = context;
    const outputs = await output.collect(
      () =>
        this.#retrier.afterDecoding(context, this.#decode(work.records), (records) =>
          handleBatch
            ? handleBatch(records, output.tx, context)
            : handle!(records[0]!, withTransaction(context, output.tx)),
        ),
      (wait) => this.#retrier.afterCodec(context, wait, () => {}),
    );
    // An attempt that has timed out may end during or after its successor.
    if (work.current === context) work.outputs = outputs;
  }

  #decode(records: readonly ConsumerRecord[]): AnyConsumerRecord[] | Promise<AnyConsumerRecord[]> {
    const { decoder } = this.#host;
    if (decoder === undefined) return [...records];
    const decoded = records.map((record) => {
      try {
        return decoder.decode(record);
      } catch (error) {
        return Promise.reject(error); // Throwing here would leave the promises of earlier records unhandled.
      }
    });
    return decoded.some(isPromise) ? Promise.all(decoded) : (decoded as AnyConsumerRecord[]);
  }

  /** Resolves to whether all results were committed. If not, no later record of this poll may be committed. */
  async #commit(results: readonly Result[]): Promise<boolean> {
    if (results.length === 0) return true;
    const outcome = await this.#write(results);
    if (typeof outcome === 'boolean') return outcome;
    if (results.length === 1) return await this.#replaceRejected(results[0]!, outcome);
    // A broker rejects a whole batch of outputs, so only smaller transactions can show which input is at fault.
    const [first, second] = halvesOf(results);
    return (await this.#commit(first)) && (await this.#commit(second));
  }

  /** Resolves to whether the transaction was committed, or to the error with which an output was rejected. */
  async #write(results: readonly Result[]): Promise<boolean | MoldauError> {
    if (this.#isAbandoned) return false;
    const { clock } = this.#host.ports;
    const beganAt = clock.now();
    this.#isWriting = true;
    const writing = this.#writer
      .write(results, () => this.#reportDeadLetters(results))
      .finally(() => {
        this.#isWriting = false;
      });
    const outcome = await withinShutdown(this.#host.ports, this.#signal, writing);
    if (outcome === 'late') return false;
    this.#size.note(countOf(results), clock.now() - beganAt, outcome.is === 'committed');
    if (outcome.is === 'rejected') return outcome.error;
    if (outcome.is !== 'committed') {
      this.#noteFailure(outcome.error);
      return false;
    }
    this.#failures = 0;
    this.#committed += countOf(results);
    this.#reportDeadLetters(results);
    return true;
  }

  /** The transaction may still commit, so only the group coordinator knows where a later run must continue. */
  #giveUpTransaction(): void {
    this.#session.leaveSilently();
    const what = `the outcome of the last transaction of ${this.#options.transactionalId} is unknown, because the run has ended before the brokers responded`;
    const hint = 'its outputs and offsets are committed or aborted together, so the next run continues correctly';
    this.#host.reporter.commitFailed(new MoldauError('REQUEST_TIMED_OUT', what, { hint, isLocal: true }));
  }

  #reportDeadLetters(results: readonly Result[]): void {
    for (const { failure } of results)
      if (failure !== undefined) this.#host.reporter.deadLetter(failure, this.#options.deadLetterTopic!);
  }

  /** Commits a dead letter in place of an output that cannot be written, or a smaller one in place of a dead letter. */
  async #replaceRejected({ records, failure }: Result, error: MoldauError): Promise<boolean> {
    const { deadLetterTopic } = this.#options;
    const record = records[0]!;
    if (deadLetterTopic === undefined) throw records.length === 1 ? withRecordPosition(error, record) : error;
    if (records.length > 1) return await this.#process(halvesOf(records));
    if (record.topic === deadLetterTopic && isDeadLetter(record)) throw withRecordPosition(error, record);
    const cause = failure ?? { record, error, attempts: 1 };
    let rejection = error;
    for (const letter of this.#deadLetters(cause).slice(failure === undefined ? 0 : 1)) {
      const outcome = await this.#write([letter]);
      if (typeof outcome === 'boolean') return outcome;
      rejection = outcome;
      if (!isTooLarge(rejection)) break;
    }
    throw withRecordPosition(deadLetterRejected(cause, deadLetterTopic, rejection), record);
  }

  /** The versions of a record's dead letter, from the complete one to the smallest. */
  #deadLetters(failure: RecordFailure): Result[] {
    const { deadLetterTopic: topic } = this.#options;
    const letters = uncompressedLetters({ ...failure, topic: topic!, group: this.#host.configuration['group.id'] });
    return letters.map((record) => ({ records: [failure.record], outputs: [{ record }], failure }));
  }

  #noteFailure(error: MoldauError): void {
    this.#failures++;
    if (!this.#isAbandoned) this.#host.reporter.commitFailed(error);
  }
}

/** The index of the record that a codec's error names, or -1. The records before it are committed before the run fails. */
function undecodableIndex(records: readonly ConsumerRecord[], error: unknown): number {
  return error instanceof CodecError && error.record !== undefined ? records.indexOf(error.raw!) : -1;
}

function countOf(results: readonly Result[]): number {
  return results.reduce((sum, { records }) => sum + records.length, 0);
}

function halvesOf<Item>(items: readonly Item[]): [Item[], Item[]] {
  return [items.slice(0, items.length >> 1), items.slice(items.length >> 1)];
}

/** Spreading the context would create its signal. */
function withTransaction(
  context: HandlerContext,
  tx: RunTransaction,
): HandlerContext & { readonly tx: RunTransaction } {
  return {
    tx,
    attempt: context.attempt,
    isLastAttempt: context.isLastAttempt,
    get signal() {
      return context.signal;
    },
  };
}
