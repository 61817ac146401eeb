import type { SeededRandom } from '../kernel/seeded-random.ts';
import { withDirectories } from './directory-options.ts';
import type { Draw } from './features.ts';
import { withKafkaClients } from './kafka-options.ts';
import { withMirror } from './mirror-options.ts';
import { withPressure } from './pressure-options.ts';
import { withProcessing } from './processing-options.ts';
import { withQueue } from './queue-options.ts';
import { withResizing } from './resizing-options.ts';
import { drawCommonOptions, type RunOptions } from './run-options.ts';
import { withTieredStorage } from './tiered-options.ts';

/** Draws the settings, workloads and faults of each feature of a run. A feature sees the options of those before it. */
export function drawRunOptions(random: SeededRandom, draw: Draw): RunOptions {
  let run = drawCommonOptions(random.fork('options'), draw);
  // The name of a fork seeds it, so another name would change what every seed draws.
  if (!draw.isStatic) run = withResizing(run, random.fork('operations'), draw);
  if (draw.features.has('directories')) run = withDirectories(run, random.fork('directories'));
  if (draw.features.has('tiering')) run = withTieredStorage(run, random.fork('tiered options'));
  if (draw.features.has('mirrors')) run = withMirror(run, random.fork('mirror options'));
  if (draw.features.has('queues')) run = withQueue(run, random.fork('queue options'));
  if (draw.features.has('processing')) run = withProcessing(run, random.fork('processing options'));
  if (draw.usesKafka) run = withKafkaClients(run, random.fork('kafka options'));
  return withPressure(run, random.fork('pressure'));
}
