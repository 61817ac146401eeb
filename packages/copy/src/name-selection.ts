import { NamePattern, PatternSyntaxError } from '@moldau/core';
import { CopyError } from './copy-error.ts';

/** Selects the names that match one of the included patterns as a whole, and none of the excluded ones. */
export class NameSelection {
  readonly #included: ReadonlyMap<string, NamePattern>;
  readonly #excluded: readonly NamePattern[];

  /** Throws a CopyError for an invalid pattern. */
  constructor(included: readonly string[], excluded: readonly string[]) {
    this.#included = new Map(included.map((pattern) => [pattern, compile(pattern)]));
    this.#excluded = excluded.map(compile);
  }

  includes(name: string): boolean {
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
    const hint = pattern.startsWith('*') ? `; write '.${pattern}' to match any characters` : '';
    throw new CopyError('rejected', `'${pattern}' is not a valid pattern: ${error.message}${hint}`);
  }
}
