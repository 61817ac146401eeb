import { usageError } from '@moldau/client/internal';
import { maxOf } from '@moldau/core';
import type { Shape } from '../operators/operator.ts';
import type { Plan } from '../topology/plan.ts';
import type { SourceStep, StatefulStep } from '../topology/step.ts';

/** Each task reports its progress to every other, so the cost of a repartition grows with the square of this. */
export const TASKS_MAX = 128;

/** A topology with the partition counts of its inputs. Task p owns partition p of every input and internal topic. */
export class Layout {
  readonly plan: Plan;
  readonly tasks: number;
  /** The shape of each step that has a name. */
  readonly shapes: ReadonlyMap<string, Shape>;
  readonly #partitionsOfInput: (topic: string) => number;

  /** Throws INVALID_CONFIG if the topology cannot run on these inputs. */
  constructor(plan: Plan, partitionsOfInput: (topic: string) => number) {
    this.plan = plan;
    this.#partitionsOfInput = partitionsOfInput;
    const inputs = plan.stepsOf('stream', 'table');
    this.tasks = maxOf(inputs.map((input) => this.partitionsOf(input)));
    if (this.tasks > TASKS_MAX) {
      const what = `'${plan.name}' would need ${this.tasks} tasks, because ${this.describe(inputs)}`;
      throw usageError('INVALID_CONFIG', what, `an input may have at most ${TASKS_MAX}`);
    }
    const shapeOf = (step: StatefulStep) => {
      const keyBy = plan.sourcesOf(step).flatMap((source) => (source.kind === 'receive' ? source.name : []));
      return { ...step.operator.shape, partitions: this.partitionsAt(step), keyBy: `[${keyBy.sort()}]` };
    };
    const named = plan.stepsOf('stateful', 'receive');
    this.shapes = new Map(
      named.map((step) => [step.name, step.kind === 'receive' ? { kind: 'keyBy' } : shapeOf(step)]),
    );
  }

  partitionsOf(source: SourceStep): number {
    return source.kind === 'receive' ? this.tasks : this.#partitionsOfInput(source.topic.name);
  }

  /** The number of tasks among which a step's keys are divided. */
  partitionsAt(step: StatefulStep): number {
    const sources = this.plan.sourcesOf(step);
    const partitions = this.partitionsOf(sources[0]!);
    if (sources.every((source) => this.partitionsOf(source) === partitions)) return partitions;
    const what = `the inputs of ${step.label} are not co-partitioned: ${this.describe(sources)}`;
    const hint = `use keyBy() on each stream with fewer than ${this.tasks} partitions, and openTable() for such a table`;
    throw usageError('INVALID_CONFIG', what, hint);
  }

  /** The sources that have a partition of this number. */
  sourcesOf(task: number): SourceStep[] {
    return this.plan.sources.filter((source) => task < this.partitionsOf(source));
  }

  describe(sources: readonly SourceStep[]): string {
    return `${sources.map((source) => `${source.topic.name} has ${this.partitionsOf(source)}`).join(' and ')} partitions`;
  }
}
