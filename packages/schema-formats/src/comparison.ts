import { distinctBy } from '@moldau/core';
import { shown } from './exact-json.ts';
import { type ComparisonRules, type Difference, describeDifference, InvalidSchemaError } from './shapes.ts';

const STEPS_MAX = 1_000_000;
const NESTING_MAX = 300;
const DIFFERENCES_MAX = 100;

/** Ends a comparison without a verdict. In a validation, it makes the schema invalid. */
export class UndecidedError extends InvalidSchemaError {}

/** Counts work instead of time, so that every machine reaches the same verdict. */
export class WorkBudget {
  #steps = 0;

  spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps > STEPS_MAX)
      throw new UndecidedError(`the unions and references have too many combinations (more than ${STEPS_MAX} steps)`);
  }
}

/** The state of one comparison of two graphs of types, which may have cycles. */
export class Comparison {
  readonly budget = new WorkBudget();
  readonly #isBackward: boolean;
  readonly #results = new Map<string, Difference[] | 'started' | 'assumed'>();
  readonly #compatible: string[] = [];
  #nesting = 0;

  constructor(direction: ComparisonRules['direction']) {
    this.#isBackward = direction === 'backward';
  }

  run<Schema>(older: Schema, newer: Schema, compare: (writer: Schema, reader: Schema) => Difference[]): Difference[] {
    try {
      const found = distinctBy(this.#isBackward ? compare(older, newer) : compare(newer, older), describeDifference);
      const listed = found.slice(0, DIFFERENCES_MAX).map((each) => ({ ...each, path: each.path.replace(/^\./, '') }));
      if (found.length > listed.length) listed.push({ path: '', change: `has more than ${listed.length} differences` });
      return listed;
    } catch (error) {
      if (!(error instanceof UndecidedError)) throw error;
      return [{ path: '', change: `cannot be compared, because ${error.message}` }];
    }
  }

  /**
   * Compares a pair of types once. A pair that contains itself is assumed to be compatible there. If that turns out
   * to be wrong, the verdicts that may rest on the assumption are forgotten.
   */
  once(pair: string, compare: () => Difference[]): Difference[] {
    const known = this.#results.get(pair);
    this.budget.spend(Array.isArray(known) ? 1 + known.length : 4);
    if (Array.isArray(known)) return known;
    this.#results.set(pair, known === undefined ? 'started' : 'assumed');
    if (known !== undefined) return [];
    if (++this.#nesting > NESTING_MAX) throw new UndecidedError(`references nest more than ${NESTING_MAX} types`);
    const start = this.#compatible.length;
    const found = distinctBy(compare(), describeDifference).slice(0, DIFFERENCES_MAX + 1);
    this.#nesting--;
    this.budget.spend(found.length);
    if (found.length === 0) this.#compatible.push(pair);
    else if (this.#results.get(pair) === 'assumed')
      for (const doubtful of this.#compatible.splice(start)) this.#results.delete(doubtful);
    this.#results.set(pair, found);
    return found;
  }

  /** Words a difference for a newer reader and for a newer writer. */
  difference(backward: string, forward = backward): Difference[] {
    return [{ path: '', change: this.#isBackward ? backward : forward }];
  }

  changed(writer: string, reader: string, aspect?: string): Difference[] {
    const verb = aspect === undefined ? 'changed' : `changed its ${aspect}`;
    return this.difference(`${verb} from ${writer} to ${reader}`, `${verb} from ${reader} to ${writer}`);
  }

  unknownValue(value: string): Difference[] {
    return this.difference(`no longer allows the value ${value}`, `has the new value ${value}`);
  }
}

export function under(segment: string, differences: readonly Difference[]): Difference[] {
  return differences.map(({ path, change }) => ({ path: segment + path, change }));
}

export function underField(name: string, differences: readonly Difference[]): Difference[] {
  return under(/^[\p{L}\d_$@-]{1,100}$/u.test(name) ? `.${name}` : `[${shown(name)}]`, differences);
}

/** Returns the differences of the candidate that has the fewest, or undefined if there is no candidate. */
export function closest<Candidate>(
  candidates: readonly Candidate[],
  compare: (candidate: Candidate) => Difference[],
): Difference[] | undefined {
  let best: Difference[] | undefined;
  for (const candidate of candidates) {
    const found = compare(candidate);
    if (found.length === 0) return found;
    if (best === undefined || found.length < best.length) best = found;
  }
  return best;
}
