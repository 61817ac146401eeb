import type { AnyProducerRecord } from '@moldau/client';
import { isPromise } from '@moldau/client/internal';
import type { TaskStatus } from '../run-contract.ts';
import { retry } from '../runtime/retry.ts';
import type { Round } from '../stages/stage.ts';
import { changelogRecord } from '../state/changelog-record.ts';
import type { LocalState } from '../state/local-state.ts';
import type { Store } from '../state/store.ts';
import { StepError } from '../step-error.ts';
import { END_OF_TIME, NO_TIME } from '../topology/item.ts';
import type { Environment } from './environment.ts';
import { Input } from './input.ts';
import { type RoundResult, Stages, type StagesHost } from './stages.ts';
import { TaskOutput } from './task-output.ts';
import {
  continuation,
  needsReset,
  type TaskRecords,
  type TopicIds,
  type TopicProgress,
  writeRecord,
} from './task-records.ts';

/** A task without changes still commits this often. That stores its idle time, and keeps its checkpoint usable. */
const COMMIT_AT_LEAST_EVERY_MS = 60_000;

export interface TaskOptions {
  readonly partition: number;
  /** It must be restored. */
  readonly state: LocalState;
  readonly ids: TopicIds;
  readonly dropSteps: readonly string[];
  readonly acceptDataLoss?: boolean | undefined;
  /** The log start offset and the high watermark of each of the task's sources. */
  readonly bounds: ReadonlyMap<string, { readonly start: number; readonly end: number }>;
  readonly lost: AbortSignal;
}

/** Processes one partition of every input. It does no I/O: its owner adds the input, and commits the records. */
export class Task implements StagesHost {
  readonly environment: Environment;
  readonly partition: number;
  readonly state: LocalState;
  readonly inputs: Map<string, Input> = new Map();
  readonly output: TaskOutput;
  readonly lost: AbortSignal;
  readonly interrupted: AbortSignal;
  readonly #topology: TaskRecords['topology'];
  readonly #records: Store;
  #stages: Stages;
  /** Kept in memory, so that neither a rewind nor a commit can fail on the state file. */
  #progress: ReadonlyMap<string, TopicProgress>;
  #committedAt = Number.NEGATIVE_INFINITY;

  /** Throws INVALID_CONFIG if the topology or its topics do not fit the state. */
  constructor(
    environment: Environment,
    { partition, state, ids, dropSteps, acceptDataLoss, bounds, lost }: TaskOptions,
  ) {
    const { layout, idleMs, ending } = environment;
    const { progress: committed, topology } = continuation(layout, state, ids, dropSteps);
    this.environment = environment;
    this.partition = partition;
    this.state = state;
    this.lost = lost;
    this.interrupted = AbortSignal.any([lost, ending]);
    this.output = new TaskOutput(environment, this.interrupted);
    this.#topology = topology;
    this.#records = state.store(layout.plan.tasksTopic);
    this.#progress = committed;
    const reportLoss = (topic: string, from: number, to: number) => {
      const what = `${topic}-${partition} has lost the offsets ${from} to ${to - 1}, which '${layout.plan.name}' needs`;
      if (acceptDataLoss !== true)
        throw needsReset(
          what,
          'to continue without them, delete the state directory of every process, and run once with acceptDataLoss: true; or ',
        );
      environment.ports.warn?.(`${what}; it continues without them`);
    };
    for (const topic of layout.plan.changelogs) {
      const [end, needed] = [state.position({ topic, partition }), committed.get(topic)?.offset ?? 0];
      if (end < needed) reportLoss(topic, end, needed);
    }
    for (const { topic, from } of layout.sourcesOf(partition)) {
      const { start, end } = bounds.get(topic.name)!;
      const known = committed.get(topic.name);
      if (known?.isUnread && known.offset < start) {
        environment.ports.warn?.(
          `${topic.name}-${partition} has lost records since a version last read it, so it is read from its ${from}`,
        );
        committed.delete(topic.name);
      }
      const offset = committed.get(topic.name)?.offset ?? (from === 'end' ? end : start);
      if (offset < start) reportLoss(topic.name, offset, start);
      if (offset > end) reportLoss(topic.name, end, offset);
      const nearest = Math.min(Math.max(offset, start), end);
      this.inputs.set(topic.name, new Input({ topic: topic.name, partition }, nearest, end, idleMs));
    }
    this.#stages = new Stages(this, committed);
  }

  get hasWork(): boolean {
    return this.#stages.hasDueTimers || this.inputs.values().some(({ next }) => next !== undefined);
  }

  get needsCommit(): boolean {
    return (
      this.output.records.length > 0 ||
      this.inputs.values().some(({ offset, committedOffset }) => offset !== committedOffset) ||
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
    try {
      return await this.#stages.run(round);
    } catch (error) {
      this.rewind();
      if (this.interrupted.aborted && error === this.interrupted.reason) return 'empty';
      if (!(error instanceof StepError) || error.record === undefined) throw error;
      const input = this.inputs.get(error.record.topic)!;
      input.stopAt = error.record.offset;
      while (input.next !== undefined && (await this.process(round)) !== 'empty');
      throw error;
    }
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
    this.#committedAt = ports.clock.now();
    this.output.committed();
  }

  /** Returns to the last commit. */
  rewind(): void {
    for (const store of this.state.stores.values()) store.discard();
    for (const input of this.inputs.values()) input.rewind();
    this.output.discard();
    this.#stages = new Stages(this, this.#progress);
  }

  #currentProgress(): Map<string, TopicProgress> {
    const progress = new Map(this.#progress);
    for (const [topic, { times }] of this.#stages.timed) {
      const offset = this.inputs.get(topic)?.offset ?? this.state.position({ topic, partition: this.partition });
      progress.set(topic, { offset, times });
    }
    return progress;
  }
}
