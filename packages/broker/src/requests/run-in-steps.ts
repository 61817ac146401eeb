import type { RequestScheduler } from './request-scheduler.ts';

/** Told between two moments in which others may have their turn. */
export const PARTITIONS_PER_STEP = 100;

/**
 * Makes an answer that may be long, as one that tells of every partition there is. It is given by a generator, which yields
 * where others may have their turn; meanwhile the cluster may change. `done` comes at once when little was to do.
 */
export function runInSteps<Result>(
  requestScheduler: RequestScheduler,
  generator: Iterator<undefined, Result>,
  done: (generator: Result) => void,
  failed: (error: unknown) => void,
): void {
  const task = {
    work() {
      try {
        const step = generator.next();
        if (step.done) done(step.value);
        else requestScheduler.schedule(task);
      } catch (error) {
        failed(error);
      }
    },
  };
  task.work();
}
