import { backoffDelay, MoldauError, runAfter, type Timer } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import { warnIfCapped } from '../capped-backoff.ts';
import type { ClientPorts } from '../client-ports.ts';
import { describeFailure } from '../consumer/describe-failure.ts';
import { isRetriable } from '../consumer/retrier.ts';
import type { Backoff } from '../consumer/run-options.ts';
import { andThen } from '../maybe-promise.ts';
import type { ConsumerRecord } from '../record.ts';
import type { AnyConsumerRecord } from '../topic/topic.ts';
import { isRegistryOutage, isUsageError } from '../usage-error.ts';
import { AckType, type Decision } from './acknowledgement.ts';
import type { Confirm, QueueInput } from './queue-effects.ts';
import type { Lock } from './queue-partition.ts';
import type { QueueReporter } from './queue-reporter.ts';

/** The parts of the queue that its jobs use. */
export interface JobHost {
  readonly ports: ClientPorts;
  readonly reporter: QueueReporter;
  /** The jobs that are not settled, by their locks. */
  readonly jobs: Map<Lock, ActiveJob>;
  readonly handle: (input: QueueInput) => void;
  readonly isPaused: () => boolean;
  /** Reports a job to the rate limit, exactly once. */
  readonly countJob: (outcome: 'started' | 'skipped') => void;
  readonly settings: () => messages.client.QueueSettings;
  /** Applies the codecs of a typed topic. Throws or rejects with a CodecError. */
  readonly decode: (record: ConsumerRecord) => AnyConsumerRecord | Promise<AnyConsumerRecord>;
}

const INITIAL_BACKOFF_MS = 1000;

/** One delivery of a record, from the moment that it starts until the worker has decided about it. */
export class ActiveJob {
  readonly #host: JobHost;
  readonly #lock: Lock;
  #timer: Timer | undefined;
  /** It is created on demand, because that costs more than handling a small record. */
  #controller: AbortController | undefined;
  #abortReason: MoldauError | undefined;
  #decoded: AnyConsumerRecord | undefined;
  #hasStarted = false;
  #isLost = false;
  #isSettled = false;

  constructor(host: JobHost, lock: Lock) {
    this.#host = host;
    this.#lock = lock;
    host.jobs.set(lock, this);
  }

  get record(): ConsumerRecord {
    return this.#lock.record;
  }

  get attempt(): number {
    return this.#lock.deliveryCount;
  }

  get isLastAttempt(): boolean {
    return this.attempt >= this.#host.settings().deliveryCountLimit;
  }

  get signal(): AbortSignal {
    this.#controller ??= new AbortController();
    if (this.#abortReason !== undefined) this.#controller.abort(this.#abortReason);
    return this.#controller.signal;
  }

  /** Whether the application may have stopped early because of its signal, so that a return proves nothing. */
  get wasInterrupted(): boolean {
    return this.#controller?.signal.aborted === true;
  }

  get abortReason(): MoldauError | undefined {
    return this.#abortReason;
  }

  get isLost(): boolean {
    return this.#isLost;
  }

  get isSettled(): boolean {
    return this.#isSettled;
  }

  /** Returns the record for the application. Throws or rejects with a CodecError. */
  decode(): AnyConsumerRecord | Promise<AnyConsumerRecord> {
    return andThen(this.#host.decode(this.record), (decoded) => {
      this.#decoded = decoded;
      return decoded;
    });
  }

  /** Gives the decoded job to the application with `call`, unless it has ended or the worker was paused meanwhile. */
  start<Result>(call: () => Result): Result | undefined {
    if (this.#host.isPaused()) this.settle(this.#isLost ? undefined : { type: AckType.return });
    if (this.#isSettled) return undefined;
    this.#hasStarted = true;
    try {
      return call();
    } finally {
      this.#host.countJob('started');
    }
  }

  /** A misuse of the SDK would recur for every record, and an outage must not use up the job's last attempt. */
  endsWorker(error: unknown): boolean {
    return isUsageError(error) || (this.isLastAttempt && isRegistryOutage(error));
  }

  get hasStarted(): boolean {
    return this.#hasStarted;
  }

  /** Sets the job's only timer, which ends when the job is settled. */
  after(ms: number, work: () => void): void {
    this.#timer = runAfter(this.#host.ports, ms, work);
  }

  abort(reason: MoldauError): void {
    this.#abortReason ??= reason;
    this.#controller?.abort(this.#abortReason);
  }

  lose(error: MoldauError): void {
    if (this.#isLost) return;
    this.#isLost = true;
    this.#host.reporter.lockLost(this.record, error);
    if (!this.#isSettled) this.abort(error);
  }

  /** Ends the job. Only the first call counts. `confirm` receives the broker's response to the decision. */
  settle(decision: Decision | undefined, confirm?: Confirm): void {
    if (this.#isSettled) return;
    this.#isSettled = true;
    this.#timer?.cancel();
    this.#host.jobs.delete(this.#lock);
    const confirmed: Confirm = (error) => {
      if (error !== undefined && decision!.type !== AckType.return) this.lose(error);
      confirm?.(error);
    };
    this.#host.handle({ type: 'settle', lock: this.#lock, ...(decision && { decision, confirm: confirmed }) });
    if (!this.#hasStarted) this.#host.countJob('skipped');
  }

  /** Accepts the record. `result` is what the handler returned. */
  complete(result: unknown, confirm?: Confirm): void {
    this.settle({ type: AckType.accept }, (error) => {
      const { record, attempt: attempts } = this;
      if (error === undefined) this.#host.reporter.completed({ record, decoded: this.#decoded, result, attempts });
      confirm?.(error);
    });
  }

  /** Releases the record for another attempt, or rejects it if none can succeed. */
  fail(error: unknown, backoff: Backoff = {}): void {
    const { ports, reporter, settings } = this.#host;
    const { deliveryCountLimit, deadLetterTopic, backoffMs, backoffMaxMs, backoffJitter } = settings();
    const failure = { record: this.record, decoded: this.#decoded, error, attempts: this.attempt };
    const { initialMs = backoffMs || INITIAL_BACKOFF_MS, maxMs = Math.max(backoffMaxMs, initialMs) } = backoff;
    warnIfCapped(ports.warn, { initialMs, maxMs }); // The first delay may be the group's, which `run` does not know.
    const jitter = backoff.jitter ?? (backoffJitter ? Number(backoffJitter) : undefined);
    const delayMs = backoffDelay({ initialMs, maxMs, jitter }, this.attempt, ports.random);
    const type = isRetriable(error) ? AckType.release : AckType.reject;
    this.settle({ type, delayMs, reason: describeFailure(error) }, (rejection) => {
      if (rejection !== undefined) return;
      if (type === AckType.release && failure.attempts < deliveryCountLimit) reporter.retry(failure, delayMs);
      else reporter.deadLetter(failure, deadLetterTopic || undefined);
    });
  }
}

export function jobTimedOut(timeoutMs: number): MoldauError {
  return new MoldauError('REQUEST_TIMED_OUT', `the job did not finish within ${timeoutMs} ms`, { isLocal: true });
}
