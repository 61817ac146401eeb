import { MoldauError, type TopicPartition } from '@moldau/client';
import { isUsageError } from '@moldau/client/internal';
import { partitionName, within } from '@moldau/core';
import { Backoff, MISMATCHES_MAX, ProgressWatch, type TaskSnapshot } from '@moldau/processing/runtime';
import { type ConnectorRun, outageOf } from './connector-run.ts';

/** How long a rebalance or a shutdown waits for a write or a commit. */
const STOP_TIMEOUT_MS = 5000;

/** The work on a partition during one assignment. A member that regains the partition starts a new task. */
export abstract class PartitionTask {
  /** It never rejects. */
  protected done: Promise<void> = Promise.resolve();
  protected readonly run: ConnectorRun;
  protected readonly partition: TopicPartition;
  protected readonly watch: ProgressWatch = new ProgressWatch();
  readonly #stopping = new AbortController();
  readonly #lost = new AbortController();
  /** Aborts when the task must begin no more work. */
  protected readonly stopping: AbortSignal = this.#stopping.signal;
  /** Aborts when the task must also abandon the work that it has begun. */
  protected readonly lost: AbortSignal = this.#lost.signal;
  readonly #backoff: Backoff;
  readonly #stalls = new Map<object, MoldauError>();
  #change: PromiseWithResolvers<void> | undefined;
  #mismatches = 0;

  constructor(run: ConnectorRun, partition: TopicPartition) {
    this.run = run;
    this.partition = partition;
    const stalled = (error: MoldauError) => run.reporter.stalled(error, [partition]);
    const recovered = (ms: number) => run.reporter.recovered(ms);
    this.#backoff = new Backoff({ ...run, reporter: { stalls: this.#stalls, stalled, recovered } });
  }

  /** Continues from what is stored, until the task is stopping. It is called again after a temporary error. */
  protected abstract attempt(): Promise<void>;

  /** What the task reports unless its attempts keep failing. */
  protected abstract describe(): TaskSnapshot;

  /** Returns undefined once the task has stopped. */
  snapshot(): TaskSnapshot | undefined {
    if (this.stopping.aborted) return undefined;
    const [cause] = this.#stalls.values();
    return { ...this.describe(), ...(cause && { state: 'stalled', cause }) };
  }

  start(predecessor: PartitionTask | undefined): void {
    predecessor?.abandon();
    this.done = this.#work(predecessor?.done).catch((error) => {
      if (!this.lost.aborted && error !== this.stopping.reason) this.run.lifetime.fail(error);
    });
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    this.wake();
    await within(this.run.ports, STOP_TIMEOUT_MS, this.finished());
    this.abandon();
  }

  abandon(): void {
    const what = `'${this.run.name}' has given up ${partitionName(this.partition)} in this process`;
    this.#lost.abort(new MoldauError('UNKNOWN_MEMBER_ID', what, { isLocal: true }));
    this.#stopping.abort();
    this.wake();
  }

  /** What `stop` waits for. */
  protected finished(): Promise<void> {
    return this.done;
  }

  protected progressed(): void {
    this.#mismatches = 0;
    this.#backoff.succeeded();
  }

  /** Resolves at the next call of `wake`. */
  protected changed(): Promise<void> {
    this.#change ??= Promise.withResolvers();
    return this.#change.promise;
  }

  protected wake(): void {
    this.#change?.resolve();
    this.#change = undefined;
  }

  async #work(after: Promise<void> | undefined): Promise<void> {
    await after;
    while (!this.stopping.aborted)
      try {
        return await this.attempt();
      } catch (error) {
        const mayBeStale = error instanceof MoldauError && isUsageError(error) && ++this.#mismatches < MISMATCHES_MAX;
        const outage = mayBeStale ? error : outageOf(error);
        if (outage === undefined) throw error ?? new Error(`'${this.run.name}' has thrown ${error}`);
        if (!this.stopping.aborted) await this.#backoff.failed(outage, this.stopping);
      }
  }
}
