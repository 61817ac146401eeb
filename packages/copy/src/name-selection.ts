import { NameFilter, PatternSyntaxError } from '@moldau/core';
import { CopyError } from './copy-error.ts';

/** @deprecated Use `NameFilter` from `@moldau/core`. */
export class NameSelection extends NameFilter {
  /** Throws a CopyError for an invalid pattern. */
  constructor(included: readonly string[], excluded: readonly string[]) {
    try {
      super(included, excluded);
    } catch (error) {
      throw error instanceof PatternSyntaxError ? new CopyError('rejected', error.message) : error;
    }
  }

  includes(name: string): boolean {
    return this.accepts(name);
  }
}
