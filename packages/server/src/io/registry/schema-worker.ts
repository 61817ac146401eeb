import type { SchemaWorker } from '@moldau/registry';
import { HEAP_MIB } from '../worker/worker-messages.ts';
import { WorkerLost, type WorkerProcess } from '../worker/worker-process.ts';
import type { Attempt, AttemptResult } from './serve-schema-tasks.ts';

const KILL_MARGIN_MS = 1000;
const ATTEMPTS = 3;
const GROWTH_MAX = 4;

/**
 * A timeout is blamed on the schema only if the worker had a CPU for at least half of `limitMs`. If it was starved,
 * paused or killed, the task runs again with more time.
 */
export function schemaWorker(worker: WorkerProcess, limitMs: number): SchemaWorker {
  return {
    async run(task, signal) {
      for (let attempt = 0, timeoutMs = limitMs; attempt < ATTEMPTS; attempt++) {
        const message: Attempt = { task, timeoutMs };
        const killAfterMs = timeoutMs + KILL_MARGIN_MS;
        const result = await worker.run<AttemptResult>({ message, killAfterMs, signal }).catch(resultOfLoss);
        if (!('cpuMs' in result)) return result;
        if (result.cpuMs >= limitMs / 2)
          return { failure: `the schema is too complex: checking it takes longer than ${limitMs / 1000} s` };
        timeoutMs = Math.ceil(timeoutMs * Math.min(limitMs / result.cpuMs, GROWTH_MAX));
      }
      throw new Error("the schema registry's worker process gets too little CPU time or memory on this node");
    },
  };
}

function resultOfLoss(error: unknown): AttemptResult {
  const kind = error instanceof WorkerLost ? error.kind : undefined;
  if (kind === 'silent' || kind === 'killed') return { cpuMs: 0 };
  if (kind !== 'crashed') throw error;
  return { failure: `the schema is too complex: checking it needs more than ${HEAP_MIB} MiB of memory` };
}
