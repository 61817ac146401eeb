import { Errors, NamePattern, PatternSyntaxError } from '@moldau/core';
import { MirrorError } from '../mirror-error.ts';

/** Accepts the names that match one of the included patterns and none of the excluded ones. */
export class NameFilter {
  readonly #included: readonly NamePattern[];
  readonly #excluded: readonly NamePattern[];

  /** Throws a MirrorError for an invalid pattern. */
  constructor(included: readonly string[], excluded: readonly string[] = []) {
    this.#included = included.map(compile);
    this.#excluded = excluded.map(compile);
  }

  accepts(name: string): boolean {
    const matches = (pattern: NamePattern) => pattern.matches(name);
    return this.#included.some(matches) && !this.#excluded.some(matches);
  }
}

function compile(pattern: string): NamePattern {
  try {
    return new NamePattern(pattern);
  } catch (error) {
    if (!(error instanceof PatternSyntaxError)) throw error;
    const hint = pattern.startsWith('*') ? `; write '.${pattern}' to match any characters` : '';
    throw new MirrorError(Errors.INVALID_REQUEST, `'${pattern}' is not a valid pattern: ${error.message}${hint}`);
  }
}
