import { getEventListeners } from 'node:events';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { runSeed, type SeedOptions } from '../run/run-seed.ts';
import type { SeedResult } from '../run/seed-result.ts';
import type { TimeShares } from '../run/time-shares.ts';
import { TimeSampler } from './time-sampler.ts';

/** Runs a seed, possibly in another thread, so the options must be plain data. */
export type RunSeed = (seed: number, options: SeedOptions) => Promise<SeedResult>;

type Task = Parameters<RunSeed>;

/**
 * Starts `count` threads and calls `work` once for each, with a function that runs one seed at a time there. Resolves
 * to the CPU profile of each thread.
 */
export async function onThreads(count: number, work: (runSeed: RunSeed) => Promise<void>): Promise<TimeShares[]> {
  return await Promise.all(
    Array.from({ length: count }, async () => {
      const worker = new Worker(new URL(import.meta.url));
      let hasCrashed = false;
      const call = <Result>(task: Task | undefined) =>
        new Promise<Result>((resolve, reject) => {
          worker.removeAllListeners();
          worker.once('message', resolve).once('error', (cause) => {
            hasCrashed = true;
            reject(new Error(`seed ${task?.[0]} ended its thread`, { cause }));
          });
          worker.postMessage(task);
        });
      let shares: TimeShares = {};
      try {
        await work((...task) => call(task));
      } finally {
        // The worker exits by itself, which lets it write its profiling and coverage data.
        if (!hasCrashed) shares = await call(undefined);
      }
      return shares;
    }),
  );
}

if (!isMainThread) {
  // Ending a profiler session makes V8 discard its coverage data.
  const sampler = process.env.NODE_V8_COVERAGE === undefined ? new TimeSampler() : undefined;
  parentPort?.on('message', async (task: Task | undefined) => {
    if (task !== undefined) return parentPort?.postMessage(await releasingSignals(() => runSeed(...task)));
    parentPort?.postMessage(sampler?.stop() ?? {});
    parentPort?.close();
  });
}

/**
 * Node never collects a result of `AbortSignal.any` that has a listener, and a simulated process crashes without removing
 * its listeners. Each would keep its whole cluster in memory, so this function removes them after `work`.
 */
async function releasingSignals<Result>(work: () => Promise<Result>): Promise<Result> {
  const { any } = AbortSignal;
  const created: WeakRef<AbortSignal>[] = [];
  AbortSignal.any = (signals) => {
    const signal = any(signals);
    created.push(new WeakRef(signal));
    return signal;
  };
  try {
    return await work();
  } finally {
    AbortSignal.any = any;
    for (const signal of created.flatMap((reference) => reference.deref() ?? []))
      for (const listener of getEventListeners(signal, 'abort'))
        signal.removeEventListener('abort', listener as () => void);
  }
}
