import { pushAll } from '@moldau/core';
import { inAlphabet, PatternFault, type PatternNode, parsePattern, WORD } from './pattern-syntax.ts';

type Char = string | undefined;

/** A step on the way through a pattern. */
interface State {
  /** Goes on to `next` past one of these characters. */
  readonly chars?: ReadonlySet<string>;
  /** Goes on to `next` without a character, where this holds between two of them. */
  readonly holds?: (before: Char, after: Char) => boolean;
  next: readonly State[];
}

/** Bounds the time that one name takes. */
const STATES_MAX = 20_000;

const isWord = (char: Char): boolean => char !== undefined && WORD.has(char);

const assertions = {
  begin: (before: Char) => before === undefined,
  end: (_before: Char, after: Char) => after === undefined,
  boundary: (before: Char, after: Char) => isWord(before) !== isWord(after),
  'no boundary': (before: Char, after: Char) => isWord(before) === isWord(after),
};

/**
 * A pattern in RE2's syntax for the whole name of a topic or the like. All ways through the pattern are gone at once,
 * so a name takes no more steps than it has characters times the pattern has states: a RegExp could take for ever.
 */
export class NamePattern {
  /** All that it took so far. */
  steps = 0;
  #size = 0;
  readonly #end: State = { next: [] };
  readonly #start: State;

  /** Throws a PatternFault that says what is wrong. */
  constructor(source: string) {
    this.#start = this.#compile(parsePattern(source), this.#end);
  }

  /** The most steps that one character can take. */
  get size(): number {
    return this.#size;
  }

  matches(name: string): boolean {
    let states = this.#spread([this.#start], undefined, name[0]);
    for (let at = 0; at < name.length && states.size > 0; at++) {
      const char = inAlphabet(name[at]!);
      const reached: State[] = [];
      this.steps += states.size;
      for (const { chars, next } of states) if (chars?.has(char)) pushAll(reached, next);
      states = this.#spread(reached, char, name[at + 1]);
    }
    return states.has(this.#end);
  }

  /** All that can be reached without a further character. */
  #spread(from: readonly State[], before: Char, after: Char): ReadonlySet<State> {
    const states = new Set(from);
    for (const { chars, holds, next } of states)
      if (chars === undefined && (holds?.(before, after) ?? true)) for (const state of next) states.add(state);
    return states;
  }

  /** The state in which `node` begins, if `next` follows it. */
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
        return this.#state({ holds: assertions[node.kind], next: [next] });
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
    if (++this.#size > STATES_MAX) throw new PatternFault('the pattern is too large');
    return state;
  }
}
