import { availableParallelism, release, totalmem } from 'node:os';
import type { Logger } from '@moldau/core';
import type { ProcessDetails } from '@moldau/operations';
import type { MoldauNode } from '../../node.ts';
import { knownDescriptorLimit } from './descriptor-limit.ts';
import { outputOf } from './pino-logger.ts';
import type { ProcessMetrics } from './process-metrics.ts';

/** Collects the process's part of a support bundle. It omits the environment and the arguments, which hold secrets. */
export async function processDetails(
  node: MoldauNode | undefined,
  metrics: ProcessMetrics,
  logger: Logger,
  directories: readonly string[],
): Promise<ProcessDetails> {
  const { MetricsWriter } = await import('../http/metrics-writer.ts');
  const { parts } = await new MetricsWriter(metrics).nodePage(node);
  return {
    versions: {
      moldau: metrics.version,
      build: metrics.build,
      node: process.version,
      system: `${process.platform} ${release()} ${process.arch}`,
    },
    limits: {
      openFiles: String(knownDescriptorLimit() || 'unknown'),
      cpus: availableParallelism(),
      memoryBytes: Math.min(process.constrainedMemory() || totalmem(), totalmem()),
    },
    directories,
    log: outputOf(logger)?.recentLines().join('') ?? '',
    metrics: Buffer.concat(parts).toString(),
  };
}
