// A worker thread that applies one deliberate bug (a mutant) and reports when the high watermark rises in each
// scenario.
import { parentPort, workerData } from 'node:worker_threads';
import { installEdits } from '../../mutants/io/install-edits.ts';

installEdits([workerData]);
const { highWatermarkMoments } = await import('../replication/high-watermark-moments.ts');
parentPort!.postMessage(highWatermarkMoments());
