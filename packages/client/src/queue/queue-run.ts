import { AsyncLocalStorage } from 'node:async_hooks';
import type { MoldauError } from '@moldau/core';
import { callWithTimeout, type HandlerTimeout } from '../consumer/handler-timeout.ts';
import { type ProcessMessage, processChannel, traceWrapped } from '../diagnostics.ts';
import { andThen } from '../maybe-promise.ts';
import { awaitsRegistry, registryTimedOut } from '../topic/registry-codecs.ts';
import type { AnyConsumerRecord } from '../topic/topic.ts';
import { AckType } from './acknowledgement.ts';
import { type ActiveJob, type JobHost, jobTimedOut } from './active-job.ts';
import type { JobContext, QueueRunOptions } from './queue-contract.ts';
import type { QueueLoop } from './queue-loop.ts';

type Options = QueueRunOptions<AnyConsumerRecord> & { readonly timeoutMs: number };
type Failure = { readonly error: unknown };

/** Calls the handler of one `Queue.run` for each job, and turns its outcome into an acknowledgement. */
export class QueueRun implements QueueLoop {
  /** What `run` must throw. */
  failure: Failure | undefined;
  readonly #host: JobHost;
  readonly #options: Options;
  readonly #identity: Pick<ProcessMessage, 'clientId' | 'group'>;
  /** Each handler begins in the async context of the call of `run`, not in that of the socket. */
  readonly #inCallersContext = AsyncLocalStorage.snapshot();
  readonly #running = new Set<ActiveJob>();
  readonly #finished = Promise.withResolvers<void>();
  #isEnding = false;

  constructor(host: JobHost, options: Options, identity: Pick<ProcessMessage, 'clientId' | 'group'>) {
    this.#host = host;
    this.#options = options;
    this.#identity = identity;
  }

  get finished(): Promise<void> {
    return this.#finished.promise;
  }

  start(job: ActiveJob): void {
    if (this.#isEnding) return job.settle({ type: AckType.return });
    this.#running.add(job);
    this.#inCallersContext(() => this.#traced(job)).then(
      (result) => this.#finish(job, undefined, result),
      (error) => this.#finish(job, { error }),
    );
  }

  end(failure?: Failure): void {
    this.failure ??= failure;
    const wasEnding = this.#isEnding;
    if (!wasEnding) this.#host.handle({ type: 'end' });
    this.#isEnding = true;
    // A schema registry's outage must not hold up a shutdown.
    for (const job of wasEnding ? [] : this.#running)
      if (awaitsRegistry(job.record)) this.#finish(job, { error: undefined });
    if (this.#running.size === 0) this.#finished.resolve();
  }

  interrupt(reason: MoldauError): void {
    for (const job of this.#running) {
      job.abort(reason);
      job.settle({ type: AckType.return });
    }
    this.#running.clear();
    this.end();
  }

  #traced(job: ActiveJob): Promise<unknown> {
    if (!processChannel.hasSubscribers) return this.#call(job);
    const message = { ...this.#identity, records: [job.record], attempt: job.attempt };
    return traceWrapped(processChannel, message, () => this.#call(job));
  }

  #call(job: ActiveJob): Promise<unknown> {
    const { timeoutMs, handle } = this.#options;
    const timeout: HandlerTimeout = {
      timeoutMs,
      after: (ms, expire) => job.after(ms, expire),
      error: () => registryTimedOut([job.record], timeoutMs) ?? jobTimedOut(timeoutMs),
      abort: (error) => job.abort(error),
      abandoned: () => this.#host.reporter.handlerAbandoned(job.record),
    };
    return callWithTimeout(timeout, (hasTimedOut) =>
      andThen(job.decode(), (record) =>
        hasTimedOut() ? undefined : job.start(() => handle(record, new Context(job))),
      ),
    );
  }

  #finish(job: ActiveJob, failure: Failure | undefined, result?: unknown): void {
    if (!this.#running.delete(job)) return;
    if (failure !== undefined && job.endsWorker(failure.error)) this.end(failure);
    // Finished work is worth an attempt even after its lock was lost: the broker accepts it unless another worker has it.
    if (failure === undefined && !job.wasInterrupted) job.complete(result);
    else if (job.isLost) job.settle(undefined);
    // The shutdown may have caused the failure.
    else if (this.#isEnding) job.settle({ type: AckType.return });
    else job.fail(failure?.error, this.#options.backoff);
    if (this.#isEnding) this.end();
    else this.#host.handle({ type: 'want', count: 1 });
  }
}

/** Keeps the methods of a job from its handler. */
class Context implements JobContext {
  readonly attempt: number;
  readonly isLastAttempt: boolean;
  readonly #job: ActiveJob;

  constructor(job: ActiveJob) {
    this.attempt = job.attempt;
    this.isLastAttempt = job.isLastAttempt;
    this.#job = job;
  }

  get signal(): AbortSignal {
    return this.#job.signal;
  }
}
