// Runs the high watermark scenarios against one mutant, in a worker thread.
import { parentPort, workerData } from 'node:worker_threads';
import { installEdits } from '../../mutants/io/install-edits.ts';

installEdits([workerData]);
const { highWatermarkMoments } = await import('../replication/high-watermark-moments.ts');
parentPort!.postMessage(highWatermarkMoments());
