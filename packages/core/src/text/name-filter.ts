import { NamePattern } from './name-pattern.ts';
import { withWildcards } from './pattern-mistakes.ts';
import { PatternSyntaxError } from './pattern-syntax.ts';

/** Accepts the names that match one of the included patterns as a whole, and none of the excluded ones. */
export class NameFilter {
  readonly included: readonly string[];
  readonly excluded: readonly string[];
  readonly #included: ReadonlyMap<string, NamePattern>;
  readonly #excluded: readonly NamePattern[];

  /** Throws a PatternSyntaxError that names the first invalid pattern. */
  constructor(included: readonly string[], excluded: readonly string[] = []) {
    this.included = included;
    this.excluded = excluded;
    this.#included = new Map(included.map((pattern) => [pattern, compile(pattern)]));
    this.#excluded = excluded.map(compile);
  }

  accepts(name: string): boolean {
    const matches = (pattern: NamePattern) => pattern.matches(name);
    return this.#included.values().some(matches) && !this.#excluded.some(matches);
  }

  /** Returns the included patterns that match none of these names. */
  unmatched(names: readonly string[]): string[] {
    return [...this.#included].flatMap(([text, pattern]) => (names.some((name) => pattern.matches(name)) ? [] : text));
  }
}

function compile(pattern: string): NamePattern {
  try {
    return new NamePattern(pattern);
  } catch (error) {
    if (!(error instanceof PatternSyntaxError)) throw error;
    throw new PatternSyntaxError(`'${pattern}' is not a valid pattern: ${error.message}${hintFor(pattern)}`);
  }
}

function hintFor(pattern: string): string {
  if (pattern.startsWith('*')) return `; write '${withWildcards(`.${pattern}`)}' to match any characters`;
  return /\(\?<?!/.test(pattern) ? '; leave names out with --exclude, or with --exclude-groups for groups' : '';
}

/** The patterns that a list has lost, except those that were `removed` on purpose. */
export function droppedPatterns(
  before: readonly string[],
  after: readonly string[],
  removed: readonly string[] = [],
): string[] {
  const intended = new Set([...after, ...removed]);
  return before.filter((pattern) => !intended.has(pattern));
}
