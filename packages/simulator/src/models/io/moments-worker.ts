// The moments of the HighWatermark with one bug in the product, in a thread of its own.
import { parentPort, workerData } from 'node:worker_threads';
import { installEdits } from '../../mutants/io/install-edits.ts';

installEdits([workerData]);
const { highWatermarkMoments } = await import('../replication/high-watermark-moments.ts');
parentPort!.postMessage(highWatermarkMoments());
