// One mutant in a thread of its own: the product's modules are changed while they are loaded, nothing on disk.
import { parentPort, workerData } from 'node:worker_threads';
import type { Catch } from '../catch.ts';
import { mutants } from '../mutants.ts';
import type { SeedHunt } from './hunt.ts';
import { installEdits } from './install-edits.ts';

const { name, start, seeds, minutes } = workerData as SeedHunt;
installEdits(mutants.find((mutant) => mutant.name === name)!.edits);

const { runSeed } = await import('../../run/run-seed.ts');
const end = performance.now() + minutes * 60_000;
let caught: Catch = { by: undefined, problem: '' };
for (let seed = start; seed < start + seeds && caught.by === undefined && performance.now() < end; seed++) {
  const { outcome, problem } = await runSeed(seed);
  if (outcome === 'broken' || outcome === 'stuck') caught = { by: seed, problem };
}
parentPort!.postMessage(caught);
