/** A violated invariant. */
export interface Violation {
  /** The name of the check, which starts with the invariant's code: `R1 one leader per epoch`. */
  readonly check: string;
  readonly what: string;
}

/** Ends a run immediately, so that the trace ends at the violation. */
export class ViolationError extends Error {
  override readonly name = 'ViolationError';
  readonly violation: Violation;

  constructor(violation: Violation) {
    super(`${violation.check}: ${violation.what}`);
    this.violation = violation;
  }
}

/** Ends the run with a violation of the check, which is given by itself or by its name. */
export function fail(check: string | { readonly name: string }, what: string): never {
  throw new ViolationError({ check: typeof check === 'string' ? check : check.name, what });
}
