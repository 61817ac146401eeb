/**
 * Work that its caller can interrupt (O9). Each step yields its cost, where 1 is about the work of visiting one
 * partition.
 */
export type Steps<Result = void> = Generator<number, Result, undefined>;

/** Runs the work without interruption. */
export function runSteps<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}
