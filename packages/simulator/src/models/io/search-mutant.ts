import { Worker } from 'node:worker_threads';
import type { Exploration } from '../explore.ts';
import type { ModelMutant } from '../mutants.ts';

/** Searches the mutant's model with its edits applied, in a worker thread. */
export function searchMutant({ model, edits }: ModelMutant, statesMax: number): Promise<Exploration> {
  const workerData = { model, edits, statesMax };
  const worker = new Worker(new URL('./mutant-worker.ts', import.meta.url), { workerData });
  return new Promise((resolve, reject) => worker.once('message', resolve).once('error', reject));
}
