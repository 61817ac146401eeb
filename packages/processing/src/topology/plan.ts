import type { ConsumerRecord, NewTopic } from '@moldau/client';
import { invalidConfig, maxOf } from '@moldau/core';
import { checkApplicationName } from '../runtime/argument-checks.ts';
import { Ordering } from './ordering.ts';
import type { InputStep, SourceStep, StatefulStep, Step } from './step.ts';

/** It has no dot, so that no internal topic of one application can be mistaken for that of another. */
const STEP_NAME = /^[\w-]{1,100}$/;

/** The steps of a topology, each after its parents, and the names of its internal topics. */
export class Plan {
  readonly name: string;
  readonly tasksTopic: string;
  readonly lateTopic: string;
  readonly steps: Step[] = [];
  /** The inputs and outputs that a run creates if they are missing. */
  readonly created: NewTopic[] = [];
  /** The default of the option. */
  deadLetterTopic: string | undefined;
  readonly #sources = new Map<Step, readonly SourceStep[]>();
  /** The most repartitions before the joins of each table step. */
  readonly #tableDepths = new Map<Step, number>();
  #ordering: Ordering | undefined;
  #isSealed = false;

  constructor(name: string) {
    checkApplicationName(name, 'topology');
    this.name = name;
    this.tasksTopic = `${name}.tasks`;
    this.lateTopic = `${name}.late`;
  }

  stepsOf<Kind extends Step['kind']>(...kinds: Kind[]): (Step & { readonly kind: Kind })[] {
    return this.steps.filter((step): step is Step & { kind: Kind } => kinds.includes(step.kind as Kind));
  }

  get sources(): SourceStep[] {
    return this.stepsOf('stream', 'table', 'receive');
  }

  /** Whether any step waits for time to pass. */
  get hasTimers(): boolean {
    return this.stepsOf('stateful').some(({ operator }) => operator.clock !== undefined);
  }

  get hasWallClock(): boolean {
    return this.stepsOf('stateful').some(({ operator }) => operator.clock === 'wall');
  }

  /** Whether a step writes to the late topic. */
  get hasLateRecords(): boolean {
    return this.stepsOf('stateful').some(({ operator }) => operator.rejectsLateRecords);
  }

  /** The compacted topics that hold the state of a task. */
  get changelogs(): string[] {
    return [this.tasksTopic, ...this.stepsOf('stateful').map(({ changelog }) => changelog)];
  }

  /** The sources from which records reach the step without a repartition. */
  sourcesOf(step: Step): readonly SourceStep[] {
    return this.#sources.get(step)!;
  }

  /** The names of the topics that tasks read. */
  get sourceTopics(): string[] {
    return [...new Set(this.sources.map(({ topic }) => topic.name))];
  }

  /** Read it only after `seal`. */
  get ordering(): Ordering {
    this.#ordering ??= new Ordering(this.steps, (step) => this.sourcesOf(step));
    return this.#ordering;
  }

  /** The steps that read a topic. Only a table can have several. */
  readersOf(topic: string): SourceStep[] {
    return this.sources.filter((source) => source.topic.name === topic);
  }

  /** The table joins whose rows this step reads. */
  joinsOf(table: SourceStep): StatefulStep[] {
    if (table.kind !== 'table') return [];
    return this.stepsOf('stateful').filter(({ parents: [merge] }) => merge!.parents[1]?.parents[0] === table);
  }

  /** Whether an input reaches a step whose results depend on event time. */
  usesTimeOf(source: SourceStep): boolean {
    return this.stepsOf('stateful', 'receive').some((step) =>
      step.kind === 'receive'
        ? this.sourcesOf(step.send).includes(source) && this.usesTimeOf(step)
        : this.sourcesOf(step).includes(source) &&
          (step.operator.clock === 'event' || step.operator.shape.kind === 'joinTable'),
    );
  }

  /** Whether the record was sent back from a dead letter of a step that follows the one with this label. */
  hasFailedAfter(label: string, { topic, headers }: ConsumerRecord): boolean {
    const header = (wanted: string) => headers.findLast(([name]) => name === wanted)?.[1]?.toString();
    if (header('x-original-group') !== this.name || header('x-original-topic') !== topic) return false;
    const later = new Set<Step>();
    for (const step of this.steps)
      if (step.parents.some((one) => one.label === label || later.has(one))) later.add(step);
    return later.values().some((step) => step.label === header('x-step'));
  }

  add<Added extends Step>(step: Added): Added {
    if (this.#isSealed)
      throw invalidConfig(`${step.label} is added after '${this.name}' has started`, 'define all steps before run()');
    const sources = step.parents.length === 0 ? [step as SourceStep] : step.parents.flatMap((p) => this.sourcesOf(p));
    this.#sources.set(step, [...new Set(sources)]);
    this.steps.push(step);
    return step;
  }

  /**
   * Equal inputs share a step. But a table has one for each number of repartitions before the stream that is `joined` with
   * it. Otherwise the first join would wait for the second, which waits for its results.
   */
  addInput(input: InputStep, joined?: Step): SourceStep {
    const { kind, topic, time, from } = input;
    if (this.isInternal(topic.name))
      throw invalidConfig(
        `${input.label} reads an internal topic of '${this.name}'`,
        'rename the topic or the topology',
      );
    const known = this.stepsOf('stream', 'table').find((step) => step.topic.name === topic.name);
    const hasSameCodecs = known?.topic.key === topic.key && known.topic.value === topic.value;
    if (known !== undefined && !(hasSameCodecs && known.kind === kind && known.time === time && known.from === from)) {
      const hint = 'read it once and use that stream several times, or look values up with openTable()';
      throw invalidConfig(`'${this.name}' reads ${topic.name} in two different ways`, hint);
    }
    if (joined === undefined) return known ?? this.add(input);
    const depth = this.#depthOf(joined);
    const step = this.readersOf(topic.name).find((each) => this.#tableDepths.get(each) === depth) ?? this.add(input);
    this.#tableDepths.set(step, depth);
    return step;
  }

  #depthOf(step: Step): number {
    return maxOf(
      this.sourcesOf(step).map((source) => (source.kind === 'receive' ? this.#depthOf(source.send) + 1 : 0)),
    );
  }

  /** Checks the name of a new step, and returns the name of its topic. */
  topicOf(name: string, kind: 'changelog' | 'repartition'): string {
    if (typeof name !== 'string' || !STEP_NAME.test(name))
      throw invalidConfig(
        typeof name === 'string' ? `the step name ${JSON.stringify(name)}` : 'a step without a name',
        'the first argument names the topic of the step, with up to 100 letters, digits, underscores and hyphens',
      );
    if (this.stepsOf('stateful', 'receive').some((step) => step.name === name))
      throw invalidConfig(`two steps of '${this.name}' are named '${name}'`, 'give each its own name');
    return `${this.name}.${name}.${kind}`;
  }

  /** Also recognizes the topics of steps that have been removed. */
  isInternal(topic: string): boolean {
    const rest = topic.startsWith(`${this.name}.`) ? topic.slice(this.name.length + 1) : '';
    return /^(?:tasks|late|[\w-]+\.(?:changelog|repartition))$/.test(rest);
  }

  /** Called before tasks are built from the steps. */
  seal(): void {
    if (this.steps.length === 0) throw invalidConfig(`'${this.name}' has no input`, 'call stream(topic) before run()');
    this.#isSealed = true;
  }
}
