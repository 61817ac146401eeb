// A worker thread that searches a model with one deliberate bug (a mutant), which is applied as the modules are loaded.
import { parentPort, workerData } from 'node:worker_threads';
import { installEdits } from '../../mutants/io/install-edits.ts';
import type { ModelMutant } from '../mutants.ts';

const { model, edits, statesMax } = workerData as Omit<ModelMutant, 'name'> & { readonly statesMax: number };
installEdits(edits);
const { search } = await import('../models.ts');
parentPort!.postMessage(search(model, { statesMax }));
