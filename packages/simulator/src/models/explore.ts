/** A system that is small enough for exhaustive search. States are immutable values. */
export interface Model<State> {
  /** The initial states: a healthy one and, where useful, some that are already degraded. */
  readonly starts: readonly State[];
  /** The transitions that need no fault. */
  moves(state: State): Iterable<Move<State>>;
  /** The transitions that are faults. */
  faults(state: State): Iterable<Move<State>>;
  /** Returns the same key for two states exactly if they behave alike. */
  key(state: State): string;
  /** Describes the invariant that this state violates, if any. */
  problem(state: State): string | undefined;
}

export interface Move<State> {
  readonly what: string;
  readonly to: State;
}

export interface Exploration {
  /**
   * Element `n` is the number of distinct states that need `n` faults. The last is partial if the search ended early.
   */
  readonly states: readonly number[];
  /** Whether every reachable state was visited. */
  readonly isComplete: boolean;
  readonly problem: string | undefined;
  /** A path to the violation with the fewest possible faults. */
  readonly trace: readonly string[];
}

export interface Limits {
  readonly statesMax: number;
  /** Polled periodically. The search ends when it returns true. */
  readonly isOver?: () => boolean;
}

/**
 * Explores all paths without a fault, then all with one fault, and so on. After each fault, all fault-free moves are
 * explored before another fault is tried. Faults are applied to states spread over the whole layer, so a search that
 * hits a limit has still seen varied scenarios. It ends at the first violation, at a limit, or when no new state is
 * left.
 */
export function explore<State>(model: Model<State>, limits: Limits): Exploration {
  const search = new Search(model, limits);
  const counts: number[] = [];
  for (let states = search.begin(); states.length > 0; states = search.addFault(states)) counts.push(states.length);
  return { states: counts, isComplete: !search.isOver, problem: search.problem, trace: search.trace() };
}

const POLL_EVERY = 10_000;
/** Faults are applied to every 97th state first, and so on, because states that were found in a row are similar. */
const STRIDE = 97;

interface Found<State> {
  readonly number: number;
  readonly state: State;
}

/** How a state was first reached. */
interface Origin {
  readonly from: number;
  readonly what: string;
}

class Search<State> {
  readonly #model: Model<State>;
  readonly #limits: Limits;
  readonly #known = new Set<string>();
  /** Indexed by state number. */
  readonly #origins: Origin[] = [];
  problem: string | undefined;
  isOver = false;

  constructor(model: Model<State>, limits: Limits) {
    this.#model = model;
    this.#limits = limits;
  }

  /** Returns all states that are reachable without a fault. */
  begin(): readonly Found<State>[] {
    const found: Found<State>[] = [];
    for (const [i, to] of this.#model.starts.entries()) this.#follow(-1, { what: `start ${i + 1}`, to }, found);
    return found;
  }

  /** Returns all new states that one more fault leads to. */
  addFault(states: readonly Found<State>[]): readonly Found<State>[] {
    const found: Found<State>[] = [];
    for (let first = 0; first < STRIDE; first++) {
      for (let at = first; at < states.length && !this.isOver; at += STRIDE) {
        const { number, state } = states[at]!;
        for (const fault of this.#model.faults(state)) this.#follow(number, fault, found);
      }
    }
    return found;
  }

  /** Visits the move and, breadth first, all fault-free moves after it. */
  #follow(from: number, move: Move<State>, found: Found<State>[]): void {
    let next = found.length;
    this.#note(from, move, found);
    for (; next < found.length && !this.isOver; next++) {
      const { number, state } = found[next]!;
      for (const after of this.#model.moves(state)) this.#note(number, after, found);
    }
  }

  trace(): string[] {
    const path: string[] = [];
    if (this.problem === undefined) return path;
    for (let at = this.#origins.length - 1; at >= 0; at = this.#origins[at]!.from)
      path.unshift(this.#origins[at]!.what);
    return path;
  }

  #note(from: number, { what, to }: Move<State>, found: Found<State>[]): void {
    if (this.isOver) return;
    const key = this.#model.key(to);
    if (this.#known.has(key)) return;
    this.#known.add(key);
    const number = this.#origins.length;
    found.push({ number, state: to });
    this.#origins.push({ from, what });
    this.problem = this.#model.problem(to);
    const { statesMax, isOver = () => false } = this.#limits;
    this.isOver = this.problem !== undefined || number + 1 >= statesMax || (number % POLL_EVERY === 0 && isOver());
  }
}
