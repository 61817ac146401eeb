import { AsyncLocalStorage } from 'node:async_hooks';
import {
  Errors,
  errorInfo,
  exponentialBackoffMs,
  instantAfter,
  MoldauError,
  NO_PRODUCER,
  type ProducerId,
  runAfter,
  sleep,
  type Timer,
} from '@moldau/core';
import { type messages, methods } from '@moldau/rpc';
import type { ClientParts } from '../client-parts.ts';
import { Coordinator } from '../cluster/coordinator.ts';
import { NO_TOPIC_ID } from '../consumer/group/group-member.ts';
import { MISSING_TOPIC_GRACE_MS } from '../consumer/group/offset-commits.ts';
import { traceWrapped, transactionChannel } from '../diagnostics.ts';
import { renewalIntervalMs } from '../renewal-interval.ts';
import { type AuthorizationDetail, isAuthorizationError, permissionHint } from '../required-permission.ts';
import { usageError } from '../usage-error.ts';
import {
  type Claim,
  commitOnly,
  type HandedOver,
  OpenTransaction,
  type Transact,
  type Transaction,
  type TransactionSender,
} from './transaction.ts';
import { TransactionScope } from './transaction-scope.ts';

interface Identity {
  readonly producerId: ProducerId;
  readonly epoch: number;
}

/** What transactions need of the producer that they belong to. */
export interface TransactionalProducer extends TransactionSender {
  identify(identity: Identity): void;
  flush(): Promise<void>;
  /** Fails all unacknowledged records. */
  abandon(error: MoldauError): void;
}

interface CoordinatorResponse {
  readonly error: number;
}

/** These errors mean that another producer has taken over the transactional id. */
const fencingErrors: readonly number[] = [
  Errors.PRODUCER_FENCED,
  Errors.INVALID_PRODUCER_EPOCH,
  Errors.INVALID_PRODUCER_ID_MAPPING,
];

/** The fraction of the close timeout that the transaction's function may use. The rest is reserved for the abort. */
const WORK_FRACTION = 0.9;

/** A renewal gives up on a silent coordinator early, so that the next one comes in time. */
const RENEWAL_TIMEOUT_MS = 5000;

/** Runs the transactions of one producer, one at a time. */
export class Transactions {
  readonly #parts: ClientParts;
  readonly #producer: TransactionalProducer;
  readonly #coordinator: Coordinator;
  #identity: Identity | undefined;
  #last: Promise<unknown> = Promise.resolve();
  /** The number of transactions that are running or queued. */
  #unfinished = 0;
  #open: OpenTransaction | undefined;
  #hasCommitted = false;
  /**
   * An EndTxn request with an unknown outcome. It must be retried with the same decision before the next transaction.
   */
  #undecided: { readonly commit: boolean; requests: number } | undefined;
  /** What the transaction of an undecided commit has taken from consumers. */
  #inDoubt: readonly HandedOver[] = [];
  #fenced: MoldauError | undefined;
  #renewalTimer: Timer | undefined;
  /** The identity that was due for a renewal while a transaction was running, which may turn out to be empty. */
  #overdue: Identity | undefined;
  #isClosing = false;
  /** Set when `close` has stopped waiting for transactions. No transaction begins after that. */
  #closed: MoldauError | undefined;
  /** Set when `close` has returned. No request is retried after that, because its timer would keep the process alive. */
  #hasStopped = false;
  /** Rejects the transaction whose function is running. */
  #interrupt: (error: MoldauError) => void = () => {};
  /** The transaction from whose function the current code was called. */
  readonly #within = new AsyncLocalStorage<OpenTransaction>();

  constructor(transactionalId: string, parts: ClientParts, producer: TransactionalProducer) {
    this.#parts = parts;
    this.#producer = producer;
    this.#coordinator = new Coordinator('transactional id', transactionalId, parts);
  }

  get isOpen(): boolean {
    return this.#open !== undefined;
  }

  /** Whether any transaction of this producer has been committed. */
  get hasCommitted(): boolean {
    return this.#hasCommitted;
  }

  /**
   * Queues a transaction. Its consumers learn the outcome through `claims`, before the caller does and before the next
   * transaction begins.
   */
  run<Result>(work: (transaction: Transaction) => Promise<Result> | Result, claims: readonly Claim[]): Promise<Result> {
    if (!transactionChannel.hasSubscribers) return this.#enqueue(work, claims);
    const message = { clientId: this.#parts.configuration['client.id'], transactionalId: this.#coordinator.name };
    return traceWrapped(transactionChannel, message, () => this.#enqueue(work, claims));
  }

  #enqueue<Result>(
    work: (transaction: Transaction) => Promise<Result> | Result,
    claims: readonly Claim[],
  ): Promise<Result> {
    if (this.#isWithinOpen) {
      const hint = 'nested transactions would deadlock: use the outer one, or begin the next after it has ended';
      const error = usageError('INVALID_TXN_STATE', 'a transaction cannot be nested in another', hint);
      for (const claim of claims) claim.rejected(error);
      return Promise.reject(error);
    }
    return this.#afterLast(async () => {
      try {
        const result = await this.#run(work, new TransactionScope(claims));
        this.#hasCommitted = true;
        for (const claim of claims) claim.committed();
        return result;
      } catch (error) {
        for (const claim of claims) claim.rejected(error);
        throw error;
      }
    });
  }

  /** Queues a transaction that the application has not requested, so it is neither traced nor counted as committed. */
  readonly renewOffsets: Transact = async (handOver) => {
    if (!this.#isClosing) await this.#afterLast(() => this.#run(commitOnly(handOver), new TransactionScope([])));
  };

  #afterLast<Result>(transact: () => Promise<Result>): Promise<Result> {
    const finished = () => this.#unfinished--;
    this.#unfinished++;
    const run = this.#last.then(transact);
    this.#last = run.then(finished, finished);
    return run;
  }

  /**
   * Resolves when no transaction is open or queued, or after `timeoutMs`. A transaction whose function is still running
   * shortly before the timeout is aborted.
   */
  async close(timeoutMs: number): Promise<void> {
    const { clock, timers } = this.#parts.ports;
    const now = clock.now();
    this.#isClosing = true;
    this.#renewalTimer?.cancel();
    const end = () => {
      this.#closed = new MoldauError('TRANSACTION_ABORTABLE', 'the producer was closed before the transaction ended');
      this.#interrupt(this.#closed);
    };
    const timedOut = Promise.withResolvers<void>();
    const running = [
      timers.at(instantAfter(now, timeoutMs * WORK_FRACTION), end),
      timers.at(instantAfter(now, timeoutMs), timedOut.resolve),
    ];
    if (this.#isWithinOpen) end();
    await Promise.race([this.#last, timedOut.promise]);
    for (const timer of running) timer.cancel();
    this.#hasStopped = true;
    this.#within.disable(); // Before Node 24, each enabled storage slows down every promise of the process.
  }

  /** Whether the caller was started by a transaction's function that is still running, and so may wait for it. */
  get #isWithinOpen(): boolean {
    return this.#within.getStore()?.hasEnded === false;
  }

  async #run<Result>(
    work: (transaction: Transaction) => Promise<Result> | Result,
    scope: TransactionScope,
  ): Promise<Result> {
    await this.#begin();
    const transaction = new OpenTransaction(this.#producer);
    this.#open = transaction;
    let result: Result;
    try {
      result = await this.#runWithTimeout(scope, () => this.#within.run(transaction, () => work(transaction)));
      transaction.end();
      await this.#producer.flush();
      if (transaction.failure !== undefined) throw transaction.failure;
      for (const handedOver of transaction.handedOver) await this.#commitOffsets(handedOver, transaction);
      for (const { confirm } of transaction.handedOver) if (confirm !== undefined) await confirm();
      // The offsets are now pending at the group coordinator, so any later owner of these partitions waits for the
      // outcome. It is therefore enough to check now that the consumer has not lost them.
      for (const handedOver of transaction.handedOver) handedOver.verify?.();
    } catch (cause) {
      transaction.end();
      await this.#abort(transaction, cause);
      throw cause;
    } finally {
      this.#open = undefined;
    }
    await this.#commit(transaction);
    return result;
  }

  async #begin(): Promise<void> {
    const reason = this.#fenced ?? this.#closed;
    if (reason !== undefined) throw reason;
    if (this.#overdue !== undefined && this.#overdue === this.#identity)
      this.#undecided ??= { commit: false, requests: 0 };
    const undecided = this.#undecided;
    if (undecided !== undefined)
      await this.#end(undecided.commit).then(
        () => this.#decided(undecided.commit),
        (error) => this.#abortIfTimedOut(error),
      );
    this.#inDoubt = [];
    if (this.#identity === undefined) {
      const { configuration } = this.#parts;
      const transactionTimeoutMs = configuration['transaction.timeout.ms'];
      const transactionalId = this.#coordinator.name;
      const request = {
        transactionalId,
        transactionTimeoutMs,
        producerId: NO_PRODUCER,
        producerEpoch: -1,
        fencesOnly: false,
      };
      const response = await this.#callWithRetries('the initialization of the producer', (timeoutMs) =>
        this.#coordinator.call(methods.Data.InitProducerId, request, timeoutMs),
      );
      this.#setIdentity(response);
      this.#scheduleRenewal();
    }
  }

  #decided(isCommitted: boolean): void {
    if (isCommitted) for (const handedOver of this.#inDoubt) handedOver.committedLate?.();
  }

  /** Renews the transactional id after each interval in which no transaction has ended at the coordinator. */
  #scheduleRenewal(): void {
    if (this.#isClosing || this.#fenced !== undefined) return;
    const identity = this.#identity;
    this.#renewalTimer = runAfter(this.#parts.ports, renewalIntervalMs(this.#parts.ports), async () => {
      if (this.#unfinished > 0) this.#overdue = identity;
      else if (this.#identity === identity && this.#fenced === undefined) await this.#renew();
      this.#scheduleRenewal();
    });
  }

  /**
   * Aborts an empty transaction, or repeats an undecided EndTxn request (X13). The coordinator accepts that only from the
   * current producer, whereas InitProducerId would take back an id that was fenced and has then expired. A transaction
   * that begins meanwhile does not wait, but repeats the request.
   */
  async #renew(): Promise<void> {
    this.#undecided ??= { commit: false, requests: 0 };
    const undecided = this.#undecided;
    const timeoutMs = Math.min(this.#parts.configuration['request.timeout.ms'], RENEWAL_TIMEOUT_MS);
    const request = this.#endRequest(undecided.commit);
    const response = await this.#coordinator.call(methods.Transactions.End, request, timeoutMs).catch(() => undefined);
    if (response === undefined || this.#undecided !== undecided) return;
    if (response.error === Errors.NONE) {
      this.#undecided = undefined;
      this.#setIdentity(response);
      this.#decided(undecided.commit);
    } else if (response.error === Errors.TRANSACTION_ABORTABLE) this.#undecided = { commit: false, requests: 0 };
    else if (fencingErrors.includes(response.error)) this.#fence(response.error);
  }

  /**
   * Runs the transaction's function, and rejects after `transaction.timeout.ms`, because the coordinator aborts the
   * transaction at that time.
   */
  #runWithTimeout<Result>(scope: TransactionScope, work: () => Promise<Result> | Result): Promise<Result> {
    const { configuration, ports } = this.#parts;
    const until = instantAfter(ports.clock.now(), configuration['transaction.timeout.ms']);
    return new Promise((resolve, reject) => {
      if (this.#closed !== undefined) return reject(this.#closed);
      const interrupt = (error: MoldauError) => {
        timer.cancel();
        reject(error);
        scope.interrupt(error);
      };
      this.#interrupt = interrupt;
      const timer = ports.timers.at(until, () =>
        interrupt(this.#toError('the function of the transaction', Errors.TRANSACTION_ABORTABLE)),
      );
      scope
        .run(work)
        .then(resolve, reject)
        .finally(() => timer.cancel());
    });
  }

  async #commit(transaction: OpenTransaction): Promise<void> {
    try {
      if (transaction.hasBegun) await this.#end(true);
    } catch (error) {
      const isAborted = (error as MoldauError).error === 'TRANSACTION_ABORTABLE';
      // If the request was retried, an earlier attempt may have committed the transaction before the producer was
      // fenced.
      const isRejected = this.#fenced !== undefined && this.#undecided?.requests === 1;
      if (isAborted) await this.#end(false).catch(() => {});
      const how = isAborted || isRejected ? 'aborted' : 'unknown';
      if (how === 'unknown') this.#inDoubt = [...transaction.handedOver];
      for (const handedOver of transaction.handedOver) handedOver.ended(how);
      throw how === 'unknown' && this.#fenced === undefined ? this.#unknownOutcome(error) : error;
    }
    for (const handedOver of transaction.handedOver) handedOver.ended('committed');
  }

  /** Aborts the transaction. Throws only if the response shows that the producer is fenced. */
  async #abort(transaction: OpenTransaction, cause: unknown): Promise<void> {
    this.#producer.abandon(new MoldauError('TRANSACTION_ABORTABLE', 'the transaction was aborted', { cause }));
    try {
      if (transaction.hasBegun) await this.#end(false);
    } catch (error) {
      if (this.#fenced !== undefined) throw error;
      // The abort is retried before the next transaction. The coordinator also aborts it at its timeout.
    } finally {
      for (const handedOver of transaction.handedOver) handedOver.ended('aborted');
    }
  }

  async #end(commit: boolean): Promise<void> {
    const request = this.#endRequest(commit);
    const undecided = { commit, requests: 0 };
    this.#undecided = undecided;
    const response = await this.#callWithRetries(commit ? 'the commit' : 'the abort', (timeoutMs) => {
      undecided.requests++;
      return this.#coordinator.call(methods.Transactions.End, request, timeoutMs);
    });
    this.#undecided = undefined;
    this.#setIdentity(response);
  }

  #endRequest(commit: boolean): messages.client.EndTransactionRequest {
    const { producerId, epoch: producerEpoch } = this.#identity!;
    return { transactionalId: this.#coordinator.name, producerId, producerEpoch, commit };
  }

  async #commitOffsets(handedOver: HandedOver, transaction: OpenTransaction): Promise<void> {
    handedOver.takenBy?.(this.renewOffsets);
    await handedOver.after;
    const { group, memberEpoch, resolveMemberId } = handedOver;
    const offsets = handedOver.offsets.map(({ leaderEpoch = -1, topicId = NO_TOPIC_ID, ...offset }) => {
      return { ...offset, topicId, leaderEpochPlusOne: leaderEpoch + 1 };
    });
    const coordinator = new Coordinator('group', group, this.#parts);
    const { producerId, epoch: producerEpoch } = this.#identity!;
    const request = {
      transactionalId: this.#coordinator.name,
      producerId,
      producerEpoch,
      group,
      memberEpoch,
      offsets,
    };
    transaction.hasBegun = true;
    const { clock } = this.#parts.ports;
    const graceEnd = clock.now() + MISSING_TOPIC_GRACE_MS;
    await this.#callWithRetries(`the offsets of group ${group}`, async (timeoutMs) => {
      const memberId = resolveMemberId === undefined ? handedOver.memberId : await resolveMemberId();
      if (memberId === undefined) return { error: Errors.UNKNOWN_MEMBER_ID };
      const { CommitOffsets } = methods.Transactions;
      const { error, partitions } = await coordinator.call(CommitOffsets, { ...request, memberId }, timeoutMs);
      const { error: failed, topic } = partitions.find((partition) => partition.error !== Errors.NONE) ?? {
        error,
        topic: '',
      };
      if (isAuthorizationError(failed))
        throw this.#toError('the offsets', failed, [
          ['READ', 'group', group],
          ['READ', 'topic', topic],
        ]);
      if (failed === Errors.UNKNOWN_TOPIC_ID && clock.now() >= graceEnd) throw inputDeleted(topic);
      if (coordinator.hasMoved(failed)) coordinator.forget();
      // These errors also follow a transaction timeout. The abort will show whether the producer is really fenced.
      return { error: fencingErrors.includes(failed) ? Errors.TRANSACTION_ABORTABLE : failed };
    });
  }

  /** Sends a request, and retries retriable errors until `default.api.timeout.ms` expires. */
  async #callWithRetries<Response extends CoordinatorResponse>(
    what: string,
    send: (timeoutMs: number) => Promise<Response>,
  ): Promise<Response> {
    const { configuration, ports } = this.#parts;
    const deadline = ports.clock.now() + configuration['default.api.timeout.ms'];
    const timeoutMs = configuration['request.timeout.ms'];
    const firstBackoffMs = configuration['retry.backoff.ms'] / 4;
    for (let attempts = 1; ; attempts++) {
      const response = await send(timeoutMs).catch((error: MoldauError) => error);
      if (!(response instanceof MoldauError) && response.error === Errors.NONE) return response;
      const error = response instanceof MoldauError ? response : this.#toError(what, response.error);
      const isRetriable = error.retriable || error.error === 'BROKER_NOT_AVAILABLE';
      if (!isRetriable || this.#hasStopped || ports.clock.now() >= deadline) throw error;
      await sleep(ports, exponentialBackoffMs(firstBackoffMs, configuration['retry.backoff.max.ms'], attempts));
    }
  }

  #toError(what: string, code: number, permissions: readonly AuthorizationDetail[] = []): MoldauError {
    const { name } = errorInfo(code);
    const id = this.#coordinator.name;
    const options = {
      ...hintFor(code),
      // bounded: a few permissions
      ...permissionHint(code, ['WRITE', 'transactional id', id], ...permissions, this.#coordinator),
    };
    if (fencingErrors.includes(code)) return this.#fence(code);
    return new MoldauError(name, `${what}, transactional id ${id}`, options);
  }

  #fence(code: number): MoldauError {
    const expiry =
      code === Errors.INVALID_PRODUCER_ID_MAPPING
        ? 'an id expires if its producer is stopped or cut off for transactional.id.expiration.ms, and '
        : '';
    const hint = `create a new producer to continue; ${expiry}producers that run concurrently each need their own transactionalId`;
    this.#fenced = new MoldauError('PRODUCER_FENCED', `transactional id ${this.#coordinator.name}`, { hint });
    return this.#fenced;
  }

  #unknownOutcome(cause: unknown): MoldauError {
    const what = `the outcome of the last transaction of ${this.#coordinator.name} is unknown`;
    const hint = 'it is either committed or aborted as a whole: check which before you send it again';
    return new MoldauError('REQUEST_TIMED_OUT', what, { hint, cause });
  }

  /**
   * Handles a failed retry of the previous transaction's EndTxn. If that transaction has timed out meanwhile, this
   * aborts it. Any other error is rethrown.
   */
  async #abortIfTimedOut(error: unknown): Promise<void> {
    if ((error as MoldauError).error !== 'TRANSACTION_ABORTABLE') throw error;
    await this.#end(false);
  }

  #setIdentity({ producerId, producerEpoch }: { readonly producerId: number; readonly producerEpoch: number }): void {
    this.#identity = { producerId: producerId as ProducerId, epoch: producerEpoch };
    this.#producer.identify(this.#identity);
  }
}

function inputDeleted(topic: string): MoldauError {
  const what = `topic ${topic} was deleted after the transaction's input was read from it`;
  const hint = 'poll again: the consumer reads a new topic of that name from the beginning';
  return new MoldauError('TRANSACTION_ABORTABLE', what, { hint });
}

function hintFor(code: number): { hint?: string } {
  if (code === Errors.TRANSACTION_ABORTABLE)
    return { hint: 'it was open for longer than transactionTimeoutMs: shorten it, or raise that option' };
  if (code === Errors.INVALID_TRANSACTION_TIMEOUT)
    return { hint: 'lower transactionTimeoutMs, or raise transaction.max.timeout.ms on the brokers' };
  if (code === Errors.UNKNOWN_MEMBER_ID || code === Errors.ILLEGAL_GENERATION || code === Errors.STALE_MEMBER_EPOCH)
    return { hint: 'another member owns the partitions now, and reads these records again' };
  return {};
}
