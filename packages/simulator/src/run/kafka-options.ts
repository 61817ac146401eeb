import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { RunOptions } from './run-options.ts';

/** Lets the applications use the SDK over Kafka's protocol. Queues and operators stay on gRPC. */
export function withKafkaClients(run: RunOptions, random: SeededRandom): RunOptions {
  const kafkaClients = {
    groupProtocols: random.pick([['consumer'], ['classic'], ['consumer', 'classic']] as const),
    commitDelayOdds: random.pick([0, 0.05, 0.3]),
  };
  const heartbeatMs = random.pick([1000, 3000]);
  const settings = {
    ...run.cluster.settings,
    'group.consumer.heartbeat.interval.ms': heartbeatMs,
    'group.consumer.min.heartbeat.interval.ms': heartbeatMs,
  };
  return { ...run, cluster: { ...run.cluster, settings, kafkaClients } };
}
