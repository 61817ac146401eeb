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
