import { Worker } from 'node:worker_threads';
import { searchMutant } from '../../models/io/search-mutant.ts';
import { type Detection, detectionByTests } from '../detection.ts';
import type { Mutant } from '../mutant.ts';
import { SEEDS_MAX } from '../search-options.ts';
import { runTest } from './run-test.ts';

export interface SeedSearch {
  /** The name of the mutant. */
  readonly name: string;
  readonly start: number;
  readonly seeds: number;
  readonly minutes: number;
}

const MINUTES_MAX = 10;
const STATES_MAX = 1_000_000;

/** Tries to detect a deliberate bug with the test or model that it names, or else with seeds from `start` on. */
export async function findMutant({ name, edits, model, test, hangs }: Mutant, start: number): Promise<Detection> {
  if (test !== undefined) return detectionByTests(await runTest(test, edits), hangs === true);
  if (model !== undefined) {
    const { problem } = await searchMutant({ name, model, edits }, STATES_MAX);
    return problem === undefined ? { by: undefined, problem: '' } : { by: 'model', problem };
  }
  const workerData: SeedSearch = { name, start, seeds: SEEDS_MAX, minutes: MINUTES_MAX };
  const worker = new Worker(new URL('./seeds-worker.ts', import.meta.url), { workerData });
  return await new Promise((resolve, reject) => worker.once('message', resolve).once('error', reject));
}
