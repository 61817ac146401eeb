import type { TopicPartition } from '@moldau/client';
import { usageError } from '@moldau/client/internal';
import { maxOf } from '@moldau/core';
import type { Shape } from '../operators/operator.ts';
import type { Plan } from '../topology/plan.ts';
import type { SourceStep, StatefulStep } from '../topology/step.ts';

/** Each task reports its progress to every other, so the cost of a repartition grows with the square of this. */
export const TASKS_MAX = 128;
/** A single process needs 16 s for so many reports (stages/report-pace.ts), and results may wait that long at each keyBy. */
export const REPORTS_PER_WAVE_MAX = 65_536;

/** For some inputs, the number of tasks among which their keys are divided. */
export type KeyTasks = ReadonlyMap<string, number>;

/** Makes a run start over, because an input has grown or the tasks' state shows that one had. */
export class LayoutChange extends Error {
  readonly keyTasks: KeyTasks | undefined;

  constructor(keyTasks?: KeyTasks) {
    super('the partitions of the tasks have changed');
    this.keyTasks = keyTasks;
  }
}

/**
 * A topology with the partition counts of its inputs. The first run fixes the number of tasks. Task p owns partition p of
 * every topic. If an input of n partitions grows to a multiple of n, task p mod n owns partition p, so no key moves.
 */
export class Layout {
  readonly plan: Plan;
  readonly tasks: number;
  readonly #partitionsOfInput: (topic: string) => number;
  readonly #keyTasks = new Map<string, number>();

  /** `tasks` and `keyTasks` are those of earlier runs. Call `check` once they are known. */
  constructor(plan: Plan, partitionsOfInput: (topic: string) => number, tasks?: number, keyTasks?: KeyTasks) {
    this.plan = plan;
    this.#partitionsOfInput = partitionsOfInput;
    this.tasks = tasks ?? maxOf(plan.stepsOf('stream', 'table').map(({ topic }) => partitionsOfInput(topic.name)));
    for (const topic of plan.sourceTopics)
      this.#keyTasks.set(topic, Math.min(keyTasks?.get(topic) ?? this.tasks, this.#countOf(topic)));
  }

  /** The shape of each step that has a name. */
  get shapes(): Map<string, Shape> {
    const shapeOf = (step: StatefulStep) => {
      const keyBy = this.plan.sourcesOf(step).flatMap((source) => (source.kind === 'receive' ? source.name : []));
      return { ...step.operator.shape, partitions: this.tasksAt(step), keyBy: `[${keyBy.sort()}]` };
    };
    const named = this.plan.stepsOf('stateful', 'receive');
    return new Map(named.map((step) => [step.name, step.kind === 'receive' ? { kind: 'keyBy' } : shapeOf(step)]));
  }

  /** The inputs whose keys are divided among fewer tasks than their partitions would suggest. */
  get narrowInputs(): [topic: string, tasks: number][] {
    return [...this.#keyTasks].filter(([topic, tasks]) => tasks < Math.min(this.#countOf(topic), this.tasks));
  }

  /** Whether a task has several offsets in one partition, which needs the second format of its records. */
  get hasSeveralOffsets(): boolean {
    const { ordering, sources, sourceTopics } = this.plan;
    return (ordering.ordered.size > 0 && this.tasks > 1) || sources.length > sourceTopics.length;
  }

  /** The number of records with which every task reports to every task once, in all repartitions. */
  get reportsPerWave(): number {
    return this.tasks ** 2 * this.plan.stepsOf('send').length;
  }

  /** Set if the reports delay results noticeably. It is no error, because version 0.2.0 runs such a topology. */
  get reportsWarning(): string | undefined {
    const { plan, tasks } = this;
    if (this.reportsPerWave <= REPORTS_PER_WAVE_MAX) return undefined;
    return `the results of '${plan.name}' may be slow, because each of its ${tasks} tasks reports to all others in ${plan.stepsOf('send').length} keyBy steps; split the topology, or use inputs with fewer partitions`;
  }

  /** Returns the layout that these facts about earlier runs give. */
  with(keyTasks: KeyTasks): Layout {
    return new Layout(this.plan, this.#partitionsOfInput, this.tasks, keyTasks);
  }

  /** Throws INVALID_CONFIG if the topology cannot run on these inputs. */
  check(): this {
    const { plan, tasks } = this;
    if (tasks > TASKS_MAX) {
      const what = `'${plan.name}' would need ${tasks} tasks, because ${this.#describe(plan.stepsOf('stream', 'table'))}`;
      throw usageError('INVALID_CONFIG', what, `an input may have at most ${TASKS_MAX}`);
    }
    for (const step of plan.stepsOf('stateful')) {
      const sources = plan.sourcesOf(step);
      for (const { topic } of sources) {
        const [count, owners] = [this.#countOf(topic.name), this.#keyTasks.get(topic.name)!];
        if (count % owners === 0) continue;
        const what = `${topic.name} has ${count} partitions, but the keys of ${step.label} are divided among ${owners} tasks`;
        const hint = `pause its producers and add partitions up to ${owners * Math.ceil(count / owners)}, because a multiple of ${owners} keeps every key in its task; a new input can use keyBy() instead`;
        throw usageError('INVALID_CONFIG', what, hint);
      }
      if (sources.every(({ topic }) => this.#keyTasks.get(topic.name) === this.tasksAt(step))) continue;
      const what = `the inputs of ${step.label} are not co-partitioned: ${this.#describe(sources)}`;
      const hint = `use keyBy() on each stream with fewer than ${tasks} partitions, and openTable() for such a table`;
      throw usageError('INVALID_CONFIG', what, hint);
    }
    return this;
  }

  /** The number of tasks among which a step's keys are divided. */
  tasksAt(step: StatefulStep): number {
    return this.tasksOf(this.plan.sourcesOf(step)[0]!.topic.name);
  }

  /** The same for a topic that the tasks read. */
  tasksOf(topic: string): number {
    return this.#keyTasks.get(topic)!;
  }

  /** `check` requires that the partition count of this input be a multiple of the result. */
  multipleOf(topic: string): number {
    const sources = this.plan.stepsOf('stateful').flatMap((step) => this.plan.sourcesOf(step));
    return sources.some((source) => source.topic.name === topic) ? this.tasksOf(topic) : 1;
  }

  /** Whether a task has several partitions of this topic. */
  hasGrown(topic: string): boolean {
    return this.#keyTasks.has(topic) && this.#countOf(topic) > this.#keyTasks.get(topic)!;
  }

  /** Whether the group's assignor keeps the partitions of each task together. Kafka's does so only for equal counts. */
  isAssignable(isKafka: boolean): boolean {
    return this.plan.sourceTopics.every(
      (topic) => !this.hasGrown(topic) && (!isKafka || this.#countOf(topic) === this.tasks),
    );
  }

  /** The partitions that a task has of these sources, by default of all. */
  partitionsOf(task: number, sources: readonly SourceStep[] = this.plan.sources): TopicPartition[] {
    const partitions: TopicPartition[] = [];
    for (const topic of new Set(sources.map((source) => source.topic.name))) {
      const owners = this.#keyTasks.get(topic)!;
      for (let partition = task; task < owners && partition < this.#countOf(topic); partition += owners)
        partitions.push({ topic, partition });
    }
    return partitions;
  }

  allPartitionsOf({ topic: { name: topic } }: SourceStep): TopicPartition[] {
    return Array.from({ length: this.#countOf(topic) }, (_, partition) => ({ topic, partition }));
  }

  #countOf(topic: string): number {
    return this.plan.isInternal(topic) ? this.tasks : this.#partitionsOfInput(topic);
  }

  #describe(sources: readonly SourceStep[]): string {
    return `${sources.map(({ topic: { name } }) => `${name} has ${this.#countOf(name)}`).join(' and ')} partitions`;
  }
}
