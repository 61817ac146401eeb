// Which steps of a topology need their records in order, and how far behind its inputs each step's watermark is.
import { maxOf } from '@moldau/core';
import type { ReceiveStep, SourceStep, Step } from './step.ts';

/** What the following steps need of a step's output: nothing, its own order, or also its place among other records. */
const NEED = { nothing: 0, order: 1, place: 2 } as const;

export class Ordering {
  /** The groups of sources whose records meet in a merge or a join, each in the order in which they win a tie. */
  readonly subtopologies: readonly (readonly SourceStep[])[];
  /** The repartitions whose receivers merge their senders in the order of stream time. */
  readonly ordered: ReadonlySet<Step>;
  /** Those that need an order but cannot have one, because their senders would wait for their receivers. */
  readonly circular: readonly ReceiveStep[];
  readonly #receivers: readonly ReceiveStep[];
  readonly #subtopologyOf = new Map<Step, readonly SourceStep[]>();
  readonly #holdBack = new Map<Step, number>();
  readonly #needs = new Map<Step, number>();

  constructor(steps: readonly Step[], sourcesOf: (step: Step) => readonly SourceStep[]) {
    let groups: SourceStep[][] = [];
    for (const step of steps) {
      const met = groups.filter((group) => group.some((source) => sourcesOf(step).includes(source)));
      groups = [...groups.filter((group) => !met.includes(group)), [...new Set([...met.flat(), ...sourcesOf(step)])]];
      const before = maxOf(
        upstreamOf(step).map((parent) => this.holdBackMs(parent)),
        0,
      );
      this.#holdBack.set(step, before + (step.kind === 'stateful' ? step.operator.holdBackMs : 0));
    }
    const rankOf = (source: SourceStep) => steps.indexOf(source) - (source.kind === 'table' ? steps.length : 0);
    this.subtopologies = groups.map((group) => group.toSorted((a, b) => rankOf(a) - rankOf(b)));
    for (const step of steps.toReversed()) {
      this.#subtopologyOf.set(step, this.subtopologies.find((group) => group.includes(sourcesOf(step)[0]!))!);
      const need = needOfInput(step, this.#needs.get(step) ?? NEED.nothing);
      for (const parent of upstreamOf(step)) this.#needs.set(parent, Math.max(this.#needs.get(parent) ?? 0, need));
    }
    this.#receivers = steps.filter((step) => step.kind === 'receive');
    const wanted = this.#receivers.filter(({ send }) => this.#needs.get(send) !== NEED.nothing);
    this.circular = wanted.filter((step) => this.#reachedBy(step).has(this.subtopologyOf(step.send)));
    this.ordered = new Set(wanted.filter((step) => !this.circular.includes(step)));
  }

  subtopologyOf(step: Step): readonly SourceStep[] {
    return this.#subtopologyOf.get(step)!;
  }

  /** How far the watermark after this step is behind that of the topology's inputs. */
  holdBackMs(step: Step): number {
    return this.#holdBack.get(step)!;
  }

  /** The repartition that this step writes, if it is ordered. */
  orderedReceiverOf(send: Step): ReceiveStep | undefined {
    return this.#receivers.find((step) => step.send === send && this.ordered.has(step));
  }

  /** Whether the step's results are later ordered among other records. */
  isMerged(step: Step): boolean {
    return this.#needs.get(step) === NEED.place;
  }

  /** The subtopologies that the records of a repartition reach. */
  #reachedBy(receive: ReceiveStep): Set<readonly SourceStep[]> {
    const reached = new Set([this.subtopologyOf(receive)]);
    for (const group of reached)
      for (const step of this.#receivers)
        if (this.subtopologyOf(step.send) === group) reached.add(this.subtopologyOf(step));
    return reached;
  }
}

function upstreamOf(step: Step): readonly Step[] {
  return step.kind === 'receive' ? [step.send] : step.parents;
}

function needOfInput(step: Step, ofOutput: number): number {
  switch (step.kind) {
    case 'sink':
      return NEED.order;
    case 'merge':
      return ofOutput === NEED.nothing ? NEED.nothing : NEED.place;
    case 'receive':
      return (step.ordered ?? ofOutput !== NEED.nothing) ? NEED.place : NEED.nothing;
    case 'stateful':
      // A final window sorts its results itself, but the records that they meet must wait for its senders.
      return step.operator.isOrderFree && ofOutput !== NEED.place ? NEED.nothing : Math.max(ofOutput, NEED.order);
    default:
      return ofOutput;
  }
}
