import { Worker } from 'node:worker_threads';
import type { Exploration } from '../explore.ts';

/** Searches the model of the named entry of `modelMutants` with that mutant applied, in a worker thread. */
export function searchMutant(name: string, statesMax: number): Promise<Exploration> {
  const worker = new Worker(new URL('./mutant-worker.ts', import.meta.url), { workerData: { name, statesMax } });
  return new Promise((resolve, reject) => worker.once('message', resolve).once('error', reject));
}
