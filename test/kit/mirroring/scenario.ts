import { onTestFinished } from 'vitest';
import { type KafkaOptions, startKafka } from '../clusters/apache-kafka.ts';
import { ProcessCluster } from '../clusters/process-cluster.ts';
import { MirrorCommand } from './mirror-command.ts';

/** Starts one broker of Apache Kafka and three Moldau processes for the current test. */
export async function startScenario(options: KafkaOptions = {}) {
  const kafka = await startKafka(options);
  onTestFinished(() => kafka.stop());
  const cluster = await ProcessCluster.up();
  onTestFinished(() => cluster.close());
  return { kafka, cluster, mirror: new MirrorCommand(cluster) };
}

/**
 * Prints how long a step took, next to its target. A busy machine may miss any target, so only `MIRRORING_TARGETS=1`
 * makes that a failure.
 */
export async function timed<Result>(what: string, targetSeconds: number, step: () => Promise<Result>): Promise<Result> {
  const start = performance.now();
  const result = await step();
  const seconds = (performance.now() - start) / 1000;
  const line = `${what}: ${seconds.toFixed(1)} s, target ${targetSeconds} s`;
  process.stdout.write(`${line}${seconds > targetSeconds ? ': MISSED' : ''}\n`);
  if (seconds > targetSeconds && process.env.MIRRORING_TARGETS) throw new Error(line);
  return result;
}
