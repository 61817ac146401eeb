import type { AnyProducerRecord } from '@moldau/client';
import { isPromise } from '@moldau/client/internal';
import { partitionName } from '@moldau/core';
import type { TaskStatus } from '../run-contract.ts';
import { retry } from '../runtime/retry.ts';
import { RoundTooLarge } from '../stages/output-budget.ts';
import type { Wait } from '../stages/source-merge.ts';
import type { Round } from '../stages/stage.ts';
import { changelogRecord } from '../state/changelog-record.ts';
import type { LocalState } from '../state/local-state.ts';
import type { Store } from '../state/store.ts';
import { StepError } from '../step-error.ts';
import { END_OF_TIME, NO_TIME } from '../topology/item.ts';
import type { Step } from '../topology/step.ts';
import type { EndQuery } from './catch-up.ts';
import type { Environment } from './environment.ts';
import type { Input } from './input.ts';
import { type OpenOptions, openInputs } from './open-inputs.ts';
import { type RoundResult, Stages, type StagesHost } from './stages.ts';
import { TaskOutput } from './task-output.ts';
import { continuation, type TaskRecords, type TopicIds, type TopicProgress, writeRecord } from './task-records.ts';

/** A task without changes still commits this often. That stores its idle time, and keeps its checkpoint usable. */
const COMMIT_AT_LEAST_EVERY_MS = 60_000;

export interface TaskOptions extends OpenOptions {
  readonly ids: TopicIds;
  readonly dropSteps: readonly string[];
  readonly lost: AbortSignal;
}

/** Processes its partitions of every input. It does no I/O: its owner adds the input, and commits the records. */
export class Task implements StagesHost {
  readonly environment: Environment;
  readonly partition: number;
  readonly state: LocalState;
  /** By the name of their partition. */
  readonly inputs: ReadonlyMap<string, Input>;
  readonly output: TaskOutput;
  readonly lost: AbortSignal;
  readonly interrupted: AbortSignal;
  /** By the monotonic clock. */
  readonly startedAt: number;
  readonly #topology: TaskRecords['topology'];
  readonly #records: Store;
  #stages: Stages;
  /** Kept in memory, so that neither a rewind nor a commit can fail on the state file. */
  #progress: ReadonlyMap<string, TopicProgress>;
  /** Lowered when a round has collected too many results. */
  #roundSizeMax = Number.POSITIVE_INFINITY;
  #committedAt = Number.NEGATIVE_INFINITY;

  /** Throws INVALID_CONFIG if the topology or its topics do not fit the state. */
  constructor(environment: Environment, options: TaskOptions) {
    const { layout, ending } = environment;
    const { partition, state, ids, dropSteps, lost } = options;
    const continued = continuation(environment, state, ids, dropSteps);
    const { progress: committed, topology } = continued;
    this.environment = environment;
    this.partition = partition;
    this.state = state;
    this.lost = lost;
    this.startedAt = environment.ports.clock.now();
    this.interrupted = AbortSignal.any([lost, ending]);
    this.output = new TaskOutput(environment, this.interrupted);
    this.#topology = topology;
    this.#records = state.store(layout.plan.tasksTopic);
    this.#progress = committed;
    this.inputs = openInputs(environment, options, continued);
    this.#stages = new Stages(this, committed);
  }

  get hasWork(): boolean {
    return this.#stages.hasDueTimers || this.inputs.values().some(({ hasWaiting }) => hasWaiting);
  }

  /** The high watermarks without which waiting records cannot continue. */
  get endQueries(): EndQuery[] {
    return [...this.#stages.merges.values()].flatMap(({ endQuery }) => endQuery ?? []);
  }

  get waits(): Wait[] {
    return [...this.#stages.merges.values()].flatMap(({ wait }) => wait ?? []);
  }

  get needsCommit(): boolean {
    return (
      this.output.records.length > 0 ||
      this.#stages.senders.some(({ isReportDue }) => isReportDue) ||
      this.inputs
        .values()
        .some(({ offset, committedOffset, takenBytes }) => offset !== committedOffset || takenBytes > 0) ||
      this.state.stores.values().some(({ uncommitted }) => uncommitted.size > 0) ||
      this.environment.ports.clock.now() >= this.#committedAt + COMMIT_AT_LEAST_EVERY_MS
    );
  }

  get uncommittedBytes(): number {
    let { bytes } = this.output;
    for (const input of this.inputs.values()) bytes += input.takenBytes;
    for (const store of this.state.stores.values()) bytes += store.uncommittedBytes;
    return bytes;
  }

  get status(): Pick<TaskStatus, 'lag' | 'watermark' | 'heldBy'> {
    const [slowest] = this.#stages.stateful
      .flatMap(({ step, progress }) => (step.operator.clock === 'event' && progress) || [])
      .filter(({ watermark }) => watermark < END_OF_TIME)
      .sort((a, b) => a.watermark - b.watermark);
    const lag = this.inputs.values().reduce((sum, input) => sum + (input.lag ?? input.backlogEnd - input.offset), 0);
    return { lag, watermark: slowest?.watermark === NO_TIME ? undefined : slowest?.watermark, heldBy: slowest?.heldBy };
  }

  /** The watermark of each step that waits for event time. */
  get watermarks(): Map<Step, number> {
    const timed = this.#stages.stateful.filter(({ step }) => step.operator.clock === 'event');
    return new Map(timed.map(({ step, progress }) => [step, progress?.watermark ?? NO_TIME]));
  }

  convert<Result>(work: () => Result | Promise<Result>): Result | Promise<Result> {
    let first: Result | Promise<Result>;
    try {
      first = work();
      if (!isPromise(first)) return first;
    } catch (error) {
      first = Promise.reject(error);
    }
    return retry(this.environment, this.interrupted, (attempt) => (attempt === 1 ? first : work()));
  }

  /**
   * Runs one round. If it rejects, the task can still be committed: it has returned to its last commit, and has processed
   * the records before a failed one again.
   */
  async process(round: Round): Promise<RoundResult> {
    const size = Math.min(round.size, this.#roundSizeMax);
    try {
      return await this.#stages.run({ ...round, size });
    } catch (error) {
      this.rewind();
      if (error instanceof RoundTooLarge) {
        this.#roundSizeMax = Math.ceil(size / 4);
        return await this.process(round);
      }
      if (this.interrupted.aborted && error === this.interrupted.reason) return 'empty';
      if (!(error instanceof StepError) || error.record === undefined) throw error;
      this.inputs.get(partitionName(error.record))!.stopAt = error.record.offset;
      while (!this.#hasReached(error.record) && (await this.process(round)) !== 'empty');
      throw error;
    }
  }

  #hasReached(record: NonNullable<StepError['record']>): boolean {
    return this.inputs.get(partitionName(record))!.queues.some(({ offset }) => offset === record.offset);
  }

  /** Returns the output to commit, after adding the reports that are due. */
  outputRecords(): readonly AnyProducerRecord[] {
    for (const sender of this.#stages.senders) if (sender.isReportDue) sender.report();
    return this.output.records;
  }

  /** Returns the changes of each changelog, including the progress. One transaction writes them with the output (SP1). */
  changelogRecords(): AnyProducerRecord[][] {
    const { partition, state } = this;
    if (this.#committedAt === Number.NEGATIVE_INFINITY) writeRecord(this.#records, 'topology', this.#topology);
    writeRecord(this.#records, 'progress', [...this.#currentProgress()]);
    return Array.from(state.stores, ([topic, { uncommitted }]) =>
      Array.from(uncommitted, ([key, entry]) => changelogRecord({ topic, partition }, key, entry)),
    );
  }

  committed(): void {
    const { ports, reporter, layout } = this.environment;
    for (const store of this.state.stores.values()) store.commit();
    for (const input of this.inputs.values()) {
      if (!layout.plan.isInternal(input.topic)) reporter.counts.processed += input.taken;
      input.commit();
    }
    this.#progress = this.#currentProgress();
    this.#roundSizeMax = Math.ceil(this.#roundSizeMax * 1.25);
    this.#committedAt = ports.clock.now();
    this.output.committed();
  }

  /** Returns to the last commit. */
  rewind(): void {
    for (const store of this.state.stores.values()) store.discard();
    for (const input of this.inputs.values()) input.rewind();
    this.output.discard();
    this.#stages = new Stages(this, this.#progress, this.#stages);
  }

  #currentProgress(): Map<string, TopicProgress> {
    return new Map([...this.#progress, ...this.#stages.progress]);
  }
}
