import type { RequestScheduler } from './request-scheduler.ts';

/** How many partitions a computation passed to `runInSteps` should process before it yields. */
export const PARTITIONS_PER_STEP = 100;
/** A fifth of a time slice. */
const JOINED_MS = 1;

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

/**
 * Runs short steps back to back for `JOINED_MS`. Most large responses then complete one after the other. If they took
 * turns, all of them would stay in memory together, and the garbage collector would copy them again and again.
 */
export function joinSteps<Result>(
  clock: Pick<RequestScheduler, 'now'>,
  generator: Iterator<undefined, Result>,
): Iterator<undefined, Result> {
  return {
    next() {
      let step = generator.next();
      if (step.done) return step;
      const began = clock.now();
      do step = generator.next();
      while (!step.done && clock.now() - began < JOINED_MS);
      return step;
    },
  };
}
