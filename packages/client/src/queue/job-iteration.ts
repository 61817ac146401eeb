import { checkOptions } from '@moldau/core';
import { describeFailure } from '../consumer/describe-failure.ts';
import { registryTimedOut } from '../topic/registry-codecs.ts';
import type { AnyConsumerRecord } from '../topic/topic.ts';
import { usageError } from '../usage-error.ts';
import { AckType, type Decision } from './acknowledgement.ts';
import { type ActiveJob, type JobHost, jobTimedOut } from './active-job.ts';
import type { Job } from './queue-contract.ts';
import type { Confirm } from './queue-effects.ts';
import type { QueueLoop } from './queue-loop.ts';
import { checkDelay } from './queue-options.ts';

/** Hands jobs to one `for await` loop. They outlive the loop, until the application or their timeout settles them. */
export class JobIteration implements QueueLoop {
  readonly finished = Promise.resolve();
  readonly #host: JobHost;
  readonly #timeoutMs: number;
  #resolve: ((job: Job<AnyConsumerRecord> | undefined) => void) | undefined;
  #failure: { readonly error: unknown } | undefined;
  #isEnding = false;

  constructor(host: JobHost, timeoutMs: number) {
    this.#host = host;
    this.#timeoutMs = timeoutMs;
  }

  /** Resolves to undefined when the loop has ended. */
  async next(): Promise<Job<AnyConsumerRecord> | undefined> {
    const job = this.#isEnding
      ? undefined
      : await new Promise<Job<AnyConsumerRecord> | undefined>((resolve) => {
          this.#resolve = resolve;
          this.#host.handle({ type: 'want', count: 1 });
        });
    if (job === undefined && this.#failure !== undefined) throw this.#failure.error;
    return job;
  }

  start(job: ActiveJob): void {
    const decoded = async () => job.decode();
    const skip = (error: unknown) => {
      if (!job.isSettled) this.#undecodable(job, error);
    };
    job.after(this.#timeoutMs, () => {
      const timedOut = registryTimedOut([job.record], this.#timeoutMs) ?? jobTimedOut(this.#timeoutMs);
      job.abort(timedOut);
      if (!job.hasStarted) skip(timedOut);
      else if (job.isLost) job.settle(undefined);
      else job.fail(timedOut);
    });
    decoded().then((record) => {
      if (this.#isEnding) job.settle({ type: AckType.return });
      if (job.isSettled) return;
      job.start(() => this.#resolve?.(new ManualJob(job, record)));
      if (!job.hasStarted) this.#host.handle({ type: 'want', count: 1 });
    }, skip);
  }

  end(failure?: { readonly error: unknown }): void {
    this.#failure ??= failure;
    if (!this.#isEnding) this.#host.handle({ type: 'end' });
    this.#isEnding = true;
    this.#resolve?.(undefined);
  }

  interrupt(): void {
    this.end();
  }

  /** The application never sees such a record, so it must not vanish without a dead letter. */
  #undecodable(job: ActiveJob, error: unknown): void {
    if (this.#host.settings().deadLetterTopic === '' || job.endsWorker(error)) this.end({ error });
    if (this.#isEnding) return job.settle({ type: AckType.return });
    job.fail(error);
    this.#host.handle({ type: 'want', count: 1 });
  }
}

/** The methods are fields, so that they survive destructuring. */
class ManualJob implements Job<AnyConsumerRecord> {
  readonly record: AnyConsumerRecord;
  readonly attempt: number;
  readonly isLastAttempt: boolean;
  readonly #job: ActiveJob;
  #decided: { readonly call: string; readonly outcome: Promise<void> } | undefined;

  constructor(job: ActiveJob, record: AnyConsumerRecord) {
    this.record = record;
    this.attempt = job.attempt;
    this.isLastAttempt = job.isLastAttempt;
    this.#job = job;
  }

  get signal(): AbortSignal {
    return this.#job.signal;
  }

  readonly ack = (): Promise<void> => this.#decide('ack', { type: AckType.accept });

  readonly release = (options: { readonly delayMs?: number | undefined } = {}): Promise<void> => {
    checkOptions(options, { delayMs: 'number' });
    checkDelay(options.delayMs, 'release() with delayMs');
    return this.#decide('release', { type: AckType.release, delayMs: options.delayMs ?? -1 });
  };

  readonly reject = (reason: unknown = ''): Promise<void> =>
    this.#decide('reject', { type: AckType.reject, reason: describeFailure(reason) });

  #decide(call: string, decision: Decision): Promise<void> {
    if (this.#decided !== undefined && this.#decided.call !== call) {
      const what = `${call}() was called after ${this.#decided.call}() for the same job`;
      throw usageError('INVALID_REQUEST', what, 'call only one of ack(), release() and reject()');
    }
    this.#decided ??= { call, outcome: this.#send(decision) };
    return this.#decided.outcome;
  }

  #send(decision: Decision): Promise<void> {
    const outcome = new Promise<void>((resolve, reject) => {
      const confirm: Confirm = (error) => (error === undefined ? resolve() : reject(error));
      if (this.#job.isSettled) reject(this.#job.abortReason);
      else if (decision.type === AckType.accept) this.#job.complete(undefined, confirm);
      else this.#job.settle(decision, confirm);
    });
    // A caller need not wait for the outcome, because the `lockLost` event reports a failure too.
    outcome.catch(() => {});
    return outcome;
  }
}
