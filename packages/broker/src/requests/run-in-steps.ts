import type { RequestScheduler } from './request-scheduler.ts';

/** How many partitions a computation passed to `runInSteps` should process before it yields. */
export const PARTITIONS_PER_STEP = 100;

/**
 * Runs a long computation, such as a response about all partitions, without blocking the event loop. Other clients run
 * wherever the generator yields, so the cluster may change in between. If it never yields, `done` is called
 * synchronously.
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
