import { isOversizedBatch } from '@moldau/client/internal';
import { isRecordError, maxOf, retryDelayMs, sleep, within } from '@moldau/core';
import type { CommitFailure } from '../runtime/committer.ts';
import { mayPass, retry, sleepUnlessAborted } from '../runtime/retry.ts';
import { reportIntervalMs } from '../stages/report-pace.ts';
import { CALLS_PER_SLOT_MAX } from '../stages/stage.ts';
import { CHECKPOINT_AT } from '../state/local-state.ts';
import type { Task } from '../task/task.ts';
import type { AsyncStep } from '../topology/step.ts';
import type { Assignment } from './assignment.ts';
import { commitTasks } from './commit-tasks.ts';
import { OrderWaits } from './order-waits.ts';
import type { RunParts } from './run-parts.ts';

const COMMIT_BYTES = { min: 16 * 1024, max: 8 * 1024 * 1024 } as const;
/** A transaction that takes this fraction of its timeout makes the next ones smaller. */
const SLOW_COMMIT = 0.5;
/** Tasks without input run this often, for their timers and their idleness. */
const TICK_MS = 100;
const YIELD_EVERY_MS = 10;
const ROUND_SIZE_MAX = 500;
/** A round waits for its slowest async call, so it should have many more calls than run at once. */
const ROUND_MS = { synchronous: 20, async: 500 } as const;
/** Every task reports its progress to every other, so with more tasks than this it does so half as often. */
const PROGRESS = { everyMs: 500, tasksMax: 16 } as const;

type LoopParts = RunParts & { readonly assignment: Assignment };

/** Polls, processes and commits in turn. Only the writing of a checkpoint overlaps these. */
export class ProcessingLoop {
  readonly #parts: LoopParts;
  readonly #waits: OrderWaits;
  /** The highest concurrency of an async step, or 0. */
  readonly #concurrency: number;
  readonly #roundSizeMax: number;
  /** When each periodic action is next due. */
  readonly #due = { tick: 0, progress: 0, commit: 0, checkpoint: 0, yield: 0 };
  #roundSize = 1;
  #commitBytes: number = COMMIT_BYTES.max;
  #failures = 0;
  #wasRejected = false;

  constructor(parts: LoopParts) {
    const { plan } = parts.environment.layout;
    this.#parts = parts;
    this.#waits = new OrderWaits(parts);
    this.#concurrency = maxOf([0, ...plan.stepsOf('async').map(({ options }) => options.concurrency)]);
    // After a stretch that a filter has dropped, every record of the next round may need a call.
    const calls = CALLS_PER_SLOT_MAX * this.#concurrency;
    this.#roundSizeMax = Math.max(Math.min(2 * calls || ROUND_SIZE_MAX, ROUND_SIZE_MAX), calls);
  }

  /** Resolves when the run is ending, after a last commit. */
  async run(): Promise<void> {
    const { assignment, environment } = this.#parts;
    for (let isBusy = false; !environment.ending.aborted;) {
      assignment.reconcile();
      const commitAt = assignment.running.some((task) => task.needsCommit) ? this.#due.commit : this.#due.tick;
      const timeoutMs = isBusy ? 0 : Math.max(Math.min(this.#due.tick, commitAt) - this.#now, 0);
      const { lookup } = this.#waits;
      if (lookup !== undefined && timeoutMs > 0) await within(environment.ports, timeoutMs, lookup);
      await assignment.poll(lookup !== undefined || this.#waits.takeNews() ? 0 : timeoutMs, isBusy);
      if (environment.ending.aborted) break;
      isBusy = await this.#process();
      this.#waits.serve(assignment.running);
      const { isRevoking } = assignment;
      if (isRevoking || this.#now >= this.#due.commit || this.#uncommittedBytes >= this.#commitBytes)
        await this.#commit();
      if (isRevoking) assignment.endRevocations();
      await this.#checkpoint();
      if (this.#isDue('yield', YIELD_EVERY_MS)) await sleep(environment.ports, 0);
    }
    await this.#commit();
  }

  get #now(): number {
    return this.#parts.environment.ports.clock.now();
  }

  get #uncommittedBytes(): number {
    return this.#parts.assignment.running.reduce((sum, task) => sum + task.uncommittedBytes, 0);
  }

  #isDue(action: 'tick' | 'progress' | 'checkpoint' | 'yield', everyMs: number): boolean {
    if (this.#now < this.#due[action]) return false;
    this.#due[action] = Math.ceil(this.#now) + everyMs;
    return true;
  }

  /** Runs a round of each task that has work. Resolves to whether any did something. */
  async #process(): Promise<boolean> {
    const { assignment, environment } = this.#parts;
    const progressMs = PROGRESS.everyMs * (environment.layout.tasks > PROGRESS.tasksMax ? 2 : 1);
    const sendsProgress = this.#isDue('progress', progressMs);
    const isTick = this.#isDue('tick', TICK_MS) || sendsProgress;
    const tasks = assignment.running.filter((task) => isTick || task.hasWork);
    const [size, calls] = [this.#roundSize, new Map<AsyncStep, number>()];
    const [beganAt, bytesBefore] = [this.#now, this.#uncommittedBytes];
    const intervalMs = reportIntervalMs(environment.layout, assignment.running.length);
    const round = this.#each(tasks, (task) =>
      task.process({ size, sendsProgress, reportIntervalMs: intervalMs, calls }),
    );
    const results = await (this.#concurrency > 0 ? assignment.keepAliveDuring(round) : round);
    const perSlot = maxOf([0, ...Array.from(calls, ([{ options }, count]) => count / options.concurrency)]);
    const time = (this.#now - beganAt) / (perSlot > 0 ? ROUND_MS.async : ROUND_MS.synchronous);
    const bytes = (this.#uncommittedBytes - bytesBefore) / this.#commitBytes;
    // While all calls run at once, fewer would take no less time.
    const load = Math.max(perSlot > 0 ? Math.min(time, perSlot / 2) : time, bytes, perSlot / CALLS_PER_SLOT_MAX);
    if (load > 1) this.#roundSize = Math.ceil(size / Math.ceil(load));
    else if (load <= 0.5 && results.includes('full')) this.#roundSize = Math.min(2 * size, this.#roundSizeMax);
    return results.some((result) => result !== 'empty');
  }

  async #commit(): Promise<void> {
    const { assignment, committer, topics, options, environment } = this.#parts;
    const tasks = assignment.running.filter((task) => task.needsCommit);
    if (assignment.running.length === 0) environment.reporter.stalls.delete(this);
    if (tasks.length === 0) return;
    const [beganAt, bytes] = [this.#now, this.#uncommittedBytes];
    const failure = await commitTasks(this.#parts, assignment.consumer, tasks);
    const slowness = (this.#now - beganAt) / (SLOW_COMMIT * committer.timeoutMs);
    const isSlow = slowness > 1;
    const next = isSlow
      ? Math.min(this.#commitBytes, bytes) / (2 * slowness)
      : Math.max(this.#commitBytes, Math.min(this.#commitBytes, bytes) * 1.1);
    this.#commitBytes = Math.min(Math.max(next, COMMIT_BYTES.min), COMMIT_BYTES.max);
    if (isSlow) this.#roundSize = 1;
    if (failure === undefined) {
      [this.#failures, this.#wasRejected] = [0, false];
      environment.reporter.stalls.delete(this);
      topics.committed();
    } else await this.#recover(tasks, failure);
    this.#due.commit = Math.ceil(this.#now) + options.commitIntervalMs;
  }

  /** Rejects if no later transaction can avoid the error. */
  async #recover(tasks: readonly Task[], { error, isUnknown, rejected }: CommitFailure): Promise<void> {
    const { assignment, committer, environment, topics } = this.#parts;
    const { ports, configuration, ending, reporter } = environment;
    await this.#each(tasks, async (task) => (isUnknown ? assignment.of(task).stop() : task.rewind()));
    const learned = rejected.filter(([{ topic }, cause]) => topics.rejected(topic, cause));
    const isHandled = isOversizedBatch(error) || learned.length > 0;
    const isRejection = !isHandled && !mayPass(error);
    // With the topic's current limits, the next attempt finds the record that it rejects.
    if (isRejection && (this.#wasRejected || !isRecordError(error))) throw error;
    this.#wasRejected ||= isRejection;
    reporter.commitFailed(error);
    if (this.#failures > 0) reporter.stalls.set(this, error);
    await sleepUnlessAborted(ports, this.#failures++ === 0 ? 0 : retryDelayMs(configuration, this.#failures), ending);
    if (isRejection) await retry(environment, ending, () => topics.refresh());
    await retry(environment, ending, () => committer.prepare());
  }

  async #checkpoint(): Promise<void> {
    const tasks = this.#parts.assignment.running;
    if (tasks.reduce((sum, { state }) => sum + state.load(), 0) >= 1) this.#due.checkpoint = 0;
    if (!this.#isDue('checkpoint', CHECKPOINT_AT.ms)) return;
    await this.#commit(); // Uncommitted timers would stay in memory.
    await this.#each(this.#parts.assignment.running, ({ state }) => state.beginCheckpoint());
  }

  /** Waits for all tasks, even if one fails. */
  #each<Result>(tasks: readonly Task[], work: (task: Task) => Promise<Result>): Promise<(Result | undefined)[]> {
    const { assignment } = this.#parts;
    return Promise.all(tasks.map((task) => work(task).catch((error) => void assignment.of(task).failed(error))));
  }
}
