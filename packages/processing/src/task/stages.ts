import { identityOf, processChannel, traceWrapped } from '@moldau/client/internal';
import { minOf, partitionName } from '@moldau/core';
import { InputSource } from '../stages/input-source.ts';
import { RepartitionSource } from '../stages/repartition-source.ts';
import { ReportPace } from '../stages/report-pace.ts';
import { SendStage } from '../stages/send-stage.ts';
import { sinkStage } from '../stages/sinks.ts';
import type { Source } from '../stages/source.ts';
import { SourceMerge } from '../stages/source-merge.ts';
import type { Round, Stage, StageHost } from '../stages/stage.ts';
import { StatefulStage } from '../stages/stateful-stage.ts';
import { asyncStage, mergeStage, transformStage } from '../stages/stateless-stages.ts';
import type { LocalState } from '../state/local-state.ts';
import { type Batch, END_OF_TIME } from '../topology/item.ts';
import type { SendStep, SourceStep, Step } from '../topology/step.ts';
import type { Input } from './input.ts';
import type { TopicProgress } from './task-records.ts';

/** The batch of an input that has no partition of the task's number. */
const ABSENT: Batch = { items: [], watermark: END_OF_TIME, heldBy: '', idleUpTo: undefined, readUpTo: END_OF_TIME };
/** A sender no longer waits for a receiver that has taken nothing for this long, because that may be waiting for it. */
const ALIGNMENT_MS = 1000;

export interface StagesHost extends StageHost {
  readonly state: LocalState;
  readonly inputs: ReadonlyMap<string, Input>;
}

/** `full`: the round's size was its limit. `partial`: it took some records. */
export type RoundResult = 'full' | 'partial' | 'empty';

/** The stages of one task. They begin at its committed progress, so a rewind replaces them. */
export class Stages {
  readonly stateful: StatefulStage[] = [];
  readonly senders: SendStage[] = [];
  readonly merges: Map<readonly SourceStep[], SourceMerge> = new Map();
  readonly #host: StagesHost;
  readonly #sources = new Map<SourceStep, Source>();
  readonly #stages = new Map<Step, Stage>();

  constructor(host: StagesHost, committed: ReadonlyMap<string, TopicProgress>, former?: Stages) {
    const { plan } = host.environment.layout;
    this.#host = host;
    for (const step of plan.steps) {
      const stage = this.#stageOf(step, committed);
      if (stage !== undefined) this.#stages.set(step, stage);
    }
    for (const steps of plan.ordering.subtopologies) {
      const merge = new SourceMerge(host, steps, this.#sources, this.#statefulIn(steps));
      merge.catchUp = former?.merges.get(steps)?.catchUp;
      this.merges.set(steps, merge);
    }
  }

  get hasDueTimers(): boolean {
    return this.stateful.some(({ hasDueTimers }) => hasDueTimers);
  }

  /** What the task commits for its sources and changelogs. */
  get progress(): Map<string, TopicProgress> {
    const { state, partition } = this.#host;
    const progress = new Map<string, TopicProgress>();
    for (const source of this.#sources.values()) source.save(progress);
    for (const { step, times } of this.stateful)
      progress.set(step.changelog, { offset: state.position({ topic: step.changelog, partition }), times });
    return progress;
  }

  async run(round: Round): Promise<RoundResult> {
    // More input would only make more timers of event time due. It may cancel those of the wall clock.
    const waits = this.stateful.some(({ hasDueTimers, step }) => hasDueTimers && step.operator.clock === 'event');
    let taken = 0;
    for (const [steps, merge] of this.merges)
      taken = Math.max(taken, await merge.take(waits || this.#isAhead(steps) ? 0 : round.size));
    const batches = new Map<Step, Batch>(Array.from(this.#sources, ([step, source]) => [step, source.takeBatch()]));
    const batchOf = (step: Step) => batches.get(step) ?? ABSENT;
    await this.#traced(batches, async () => {
      for (const [step, stage] of this.#stages) batches.set(step, await stage(step.parents.map(batchOf), round));
    });
    for (const [step, { items }] of batches)
      if (items.length > 0) this.#host.environment.reporter.countsOf(step).records += items.length;
    return taken === round.size || this.hasDueTimers ? 'full' : taken > 0 || waits ? 'partial' : 'empty';
  }

  /**
   * Whether the subtopology has sent more than its receivers can hold while they wait for slower senders. They would drop
   * those records and fetch them again. This task's own receiver stands for all, because each gets the same reports.
   */
  #isAhead(steps: readonly SourceStep[]): boolean {
    const { layout, ports } = this.#host.environment;
    const { ordering } = layout.plan;
    return this.senders.some(({ step, sentBytes }) => {
      const receive = ordering.subtopologyOf(step) === steps ? ordering.orderedReceiverOf(step) : undefined;
      if (receive === undefined) return false;
      const { ownSentBytes, input } = this.#sources.get(receive) as RepartitionSource;
      const { tookAt } = this.merges.get(ordering.subtopologyOf(receive))!;
      return sentBytes - ownSentBytes > input.limitBytes / 2 && ports.clock.now() < tookAt + ALIGNMENT_MS;
    });
  }

  #statefulIn(steps: readonly SourceStep[]): StatefulStage[] {
    const { ordering } = this.#host.environment.layout.plan;
    return this.stateful.filter(({ step }) => ordering.subtopologyOf(step) === steps);
  }

  #traced(inputs: ReadonlyMap<Step, Batch>, work: () => Promise<void>): Promise<void> {
    if (!processChannel.hasSubscribers) return work();
    const records = [...inputs.values()].flatMap(({ items }) => items.map(({ origin }) => origin));
    const message = { ...identityOf(this.#host.environment.configuration), records, attempt: 1 };
    return records.length === 0 ? work() : traceWrapped(processChannel, message, work);
  }

  /** Registers a source instead of returning a stage. */
  #stageOf(step: Step, committed: ReadonlyMap<string, TopicProgress>): Stage | undefined {
    const host = this.#host;
    const { layout } = host.environment;
    const { ordering } = layout.plan;
    switch (step.kind) {
      case 'transform':
        return transformStage(host, step);
      case 'async':
        return asyncStage(host, step);
      case 'merge':
        return mergeStage(ordering.holdBackMs(step));
      case 'send': {
        const own = host.inputs.get(partitionName({ topic: step.topic.name, partition: host.partition }))!;
        const pace = new ReportPace(host, own);
        const stage = new SendStage(host, step, pace, ordering.orderedReceiverOf(step) && this.#offsetsBefore(step));
        this.senders.push(stage);
        return ([batch], round) => stage.run(batch!, round);
      }
      case 'sink':
        return sinkStage(host, step);
      case 'stateful': {
        const earlier = this.#statefulIn(ordering.subtopologyOf(step));
        const stage = new StatefulStage(
          host,
          step,
          host.state.store(step.changelog),
          committed.get(step.changelog)?.times ?? [],
        );
        this.stateful.push(stage);
        return ([batch], round) => stage.run(batch!, round, minOf(earlier.map(({ leftFrom }) => leftFrom)));
      }
    }
    const inputs = layout
      .partitionsOf(host.partition, [step])
      .map((partition) => host.inputs.get(partitionName(partition))!);
    if (step.kind === 'receive')
      this.#sources.set(step, new RepartitionSource(host, step, inputs[0]!, committed.get(step.topic.name)));
    else if (inputs.length > 0) this.#sources.set(step, new InputSource(host, step, inputs, committed));
    return undefined;
  }

  /** The results of a record are incomplete while timers that it has made due wait for a later round. */
  #offsetsBefore(send: SendStep): () => Source['offsets'] | undefined {
    const { plan } = this.#host.environment.layout;
    const sources = plan.sourcesOf(send).flatMap((step) => this.#sources.get(step) ?? []);
    const timed = this.#statefulIn(plan.ordering.subtopologyOf(send)).filter(
      ({ hasOrderedTimers }) => hasOrderedTimers,
    );
    return () =>
      timed.some(({ hasDueTimers }) => hasDueTimers) ? undefined : sources.flatMap(({ offsets }) => offsets);
  }
}
