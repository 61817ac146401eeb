import { identityOf, processChannel, traceWrapped } from '@moldau/client/internal';
import { sendStage, sinkStage } from '../stages/sinks.ts';
import { InputSource, RepartitionSource, Source } from '../stages/sources.ts';
import type { Round, Stage, StageHost } from '../stages/stage.ts';
import { StatefulStage } from '../stages/stateful-stage.ts';
import { asyncStage, mergeStage, transformStage } from '../stages/stateless-stages.ts';
import type { LocalState } from '../state/local-state.ts';
import { type Batch, END_OF_TIME } from '../topology/item.ts';
import type { Step } from '../topology/step.ts';
import type { Input } from './input.ts';
import type { TopicProgress } from './task-records.ts';

/** The batch of an input that has no partition of the task's number. */
const ABSENT: Batch = { items: [], watermark: END_OF_TIME, heldBy: '', idleUpTo: undefined, readUpTo: END_OF_TIME };

export interface StagesHost extends StageHost {
  readonly state: LocalState;
  readonly inputs: ReadonlyMap<string, Input>;
}

/** `full`: the round's size was its limit. `partial`: it took some records. */
export type RoundResult = 'full' | 'partial' | 'empty';

/** The stages of one task. They begin at its committed progress, so a rewind replaces them. */
export class Stages {
  readonly stateful: StatefulStage[] = [];
  /** The stages that know something about event time, by the name of their topic. */
  readonly timed: Map<string, Source | StatefulStage> = new Map();
  readonly #host: StagesHost;
  readonly #sources = new Map<Step, Source>();
  readonly #stages = new Map<Step, Stage>();
  readonly #subtopologies: readonly (readonly Source[])[];

  constructor(host: StagesHost, committed: ReadonlyMap<string, TopicProgress>) {
    const { plan } = host.environment.layout;
    this.#host = host;
    const timesOf = (topic: string) => committed.get(topic)?.times ?? [];
    for (const step of plan.steps) {
      const stage = this.#stageOf(step, timesOf);
      if (stage !== undefined) this.#stages.set(step, stage);
    }
    this.#subtopologies = plan.subtopologies.map((steps) =>
      steps
        .toSorted((a, b) => Number(b.kind === 'table') - Number(a.kind === 'table'))
        .flatMap((step) => this.#sources.get(step) ?? []),
    );
  }

  get hasDueTimers(): boolean {
    return this.stateful.some(({ hasDueTimers }) => hasDueTimers);
  }

  async run(round: Round): Promise<RoundResult> {
    // More input would only make more timers of event time due. It may cancel those of the wall clock.
    const waits = this.stateful.some(({ hasDueTimers, step }) => hasDueTimers && step.operator.clock === 'event');
    let taken = 0;
    for (const sources of waits ? [] : this.#subtopologies)
      taken = Math.max(taken, await Source.takeInOrder(sources, round.size));
    const batches = new Map(Array.from(this.#sources, ([step, source]) => [step, source.takeBatch()]));
    const batchOf = (step: Step) => batches.get(step) ?? ABSENT;
    await this.#traced(batches, async () => {
      for (const [step, stage] of this.#stages) batches.set(step, await stage(step.parents.map(batchOf), round));
    });
    return taken === round.size || this.hasDueTimers ? 'full' : taken > 0 || waits ? 'partial' : 'empty';
  }

  #traced(inputs: ReadonlyMap<Step, Batch>, work: () => Promise<void>): Promise<void> {
    if (!processChannel.hasSubscribers) return work();
    const records = [...inputs.values()].flatMap(({ items }) => items.map(({ origin }) => origin));
    const message = { ...identityOf(this.#host.environment.configuration), records, attempt: 1 };
    return records.length === 0 ? work() : traceWrapped(processChannel, message, work);
  }

  /** Registers a source instead of returning a stage. */
  #stageOf(step: Step, timesOf: (topic: string) => readonly number[]): Stage | undefined {
    const host = this.#host;
    switch (step.kind) {
      case 'transform':
        return transformStage(host, step);
      case 'async':
        return asyncStage(host, step);
      case 'merge':
        return mergeStage();
      case 'send':
        return sendStage(host, step);
      case 'sink':
        return sinkStage(host, step);
      case 'stateful': {
        const stage = new StatefulStage(host, step, host.state.store(step.changelog), timesOf(step.changelog));
        this.stateful.push(stage);
        this.timed.set(step.changelog, stage);
        return ([batch], round) => stage.run(batch!, round);
      }
    }
    const input = host.inputs.get(step.topic.name);
    if (input === undefined) return undefined;
    const source =
      step.kind === 'receive'
        ? new RepartitionSource(host, step, input, timesOf(input.topic))
        : new InputSource(host, step, input, timesOf(input.topic));
    this.#sources.set(step, source);
    this.timed.set(input.topic, source);
    return undefined;
  }
}
