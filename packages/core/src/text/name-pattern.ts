import { pushAll } from '../long-lists.ts';
import { inAlphabet, type PatternNode, PatternSyntaxError, parsePattern, WORD } from './pattern-syntax.ts';

type Char = string | undefined;

/** A state of the nondeterministic automaton (NFA). */
interface State {
  /** Moves to `next` by consuming one of these characters. */
  readonly chars?: ReadonlySet<string>;
  /** Moves to `next` without consuming a character, if this assertion holds for the surrounding characters. */
  readonly assertion?: (before: Char, after: Char) => boolean;
  next: readonly State[];
}

/** Bounds the time that matching one name can take. */
const STATES_MAX = 20_000;

const isWord = (char: Char): boolean => char !== undefined && WORD.has(char);

const assertions = {
  begin: (before: Char) => before === undefined,
  end: (_before: Char, after: Char) => after === undefined,
  boundary: (before: Char, after: Char) => isWord(before) !== isWord(after),
  'no boundary': (before: Char, after: Char) => isWord(before) === isWord(after),
};

/**
 * Matches whole names, such as topic names, against a pattern in RE2 syntax. It simulates an NFA, so matching takes at
 * most the name's length times the number of states. A backtracking RegExp could take exponential time.
 *
 * The `re2js` library does not fit: it counts no steps, so a search cannot yield to the event loop, and it spends seconds
 * and hundreds of megabytes compiling a 7 kB pattern before its size can be checked.
 */
export class NamePattern {
  /** The total number of steps taken by all matches so far. */
  steps = 0;
  #size = 0;
  readonly #end: State = { next: [] };
  readonly #start: State;

  /** Throws a PatternSyntaxError if the pattern is invalid. */
  constructor(source: string) {
    this.#start = this.#compile(parsePattern(source), this.#end);
  }

  /** The number of states, which bounds the steps per character. */
  get size(): number {
    return this.#size;
  }

  matches(name: string): boolean {
    let states = this.#closure([this.#start], undefined, name[0]);
    for (let at = 0; at < name.length && states.size > 0; at++) {
      const char = inAlphabet(name[at]!);
      const reached: State[] = [];
      this.steps += states.size;
      for (const { chars, next } of states) if (chars?.has(char)) pushAll(reached, next);
      states = this.#closure(reached, char, name[at + 1]);
    }
    return states.has(this.#end);
  }

  /** The states reachable without consuming a character (the epsilon closure). */
  #closure(from: readonly State[], before: Char, after: Char): ReadonlySet<State> {
    const states = new Set(from);
    for (const { chars, assertion, next } of states)
      if (chars === undefined && (assertion?.(before, after) ?? true)) for (const state of next) states.add(state);
    return states;
  }

  /** Compiles `node`, followed by `next`, and returns its start state. */
  #compile(node: PatternNode, next: State): State {
    switch (node.kind) {
      case 'chars':
        return this.#state({ chars: node.chars, next: [next] });
      case 'sequence':
        return node.items.reduceRight((rest, item) => this.#compile(item, rest), next);
      case 'choice':
        return this.#state({ next: node.items.map((item) => this.#compile(item, next)) });
      case 'repeat':
        return this.#repeat(node.item, node.min, node.max, next);
      default:
        return this.#state({ assertion: assertions[node.kind], next: [next] });
    }
  }

  #repeat(item: PatternNode, min: number, max: number, next: State): State {
    let begin = next;
    if (max === Number.POSITIVE_INFINITY) {
      begin = this.#state({ next: [] });
      begin.next = [this.#compile(item, begin), next];
    } else for (let left = min; left < max; left++) begin = this.#state({ next: [this.#compile(item, begin), next] });
    for (let left = 0; left < min; left++) begin = this.#compile(item, begin);
    return begin;
  }

  #state(state: State): State {
    if (++this.#size > STATES_MAX) throw new PatternSyntaxError('the pattern is too large');
    return state;
  }
}
