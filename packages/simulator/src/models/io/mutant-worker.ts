// A worker thread that searches a model with one deliberate bug (a mutant), which is applied as the modules are loaded.
import { parentPort, workerData } from 'node:worker_threads';
import { installEdits } from '../../mutants/io/install-edits.ts';
import { modelMutants } from '../mutants.ts';

const { name, statesMax } = workerData as { readonly name: string; readonly statesMax: number };
const { model, edits } = modelMutants.find((mutant) => mutant.name === name)!;
installEdits(edits);
const { search } = await import('../models.ts');
parentPort!.postMessage(search(model, { statesMax }));
