// Runs Kafka's kafka-share-consumer-perf-test against Moldau and against Apache Kafka, each after a warm-up.
import { connect } from '@moldau/client';
import { javaOptions } from '../kit/clients/java.ts';
import { startKafkaCluster } from '../kit/clusters/apache-kafka.ts';
import { startMoldau } from '../kit/clusters/start-moldau.ts';
import type { System } from '../kit/clusters/system.ts';
import { fill, newQueue } from '../kit/queues/scenarios.ts';
import { runProgram } from '../kit/run-program.ts';
import { percentile } from '../kit/statistics.ts';
import { shareConsumerPerfTest } from './load/kafka-tools.ts';
import { stateLog } from './measure-queues.ts';

const LOADS = [
  { topic: 'small', records: 2_000_000, bytes: 100 },
  { topic: 'large', records: 500_000, bytes: 1024 },
];
const THREADS = 4;

/** Yields a line for each load and cluster size. `only` selects `1 node`, `3 nodes` or `state records`. */
export async function* compareQueues(only: string, runs: number): AsyncGenerator<string> {
  for (const [name, nodes] of [
    ['1 node', 1],
    ['3 nodes', 3],
  ] as const) {
    if (!name.includes(only)) continue;
    const moldau = await withSystem(startMoldau(nodes, 'fsync'), async (system) => {
      await prepare(system);
      return medianRates(system, 'a', runs);
    });
    const state = {
      'share.coordinator.state.topic.replication.factor': nodes,
      'share.coordinator.state.topic.min.isr': Math.max(1, nodes - 1),
    };
    const [kafka, flushing] = await withSystem(startKafkaCluster(nodes, state), async (system) => {
      await prepare(system);
      const byDefault = await medianRates(system, 'a', runs);
      await alterConfig(system, 'topics', '__share_group_state', 'flush.messages=1');
      return [byDefault, await medianRates(system, 'b', runs)];
    });
    for (const [index, { bytes }] of LOADS.entries()) {
      const [ours, theirs, flushed] = [moldau, kafka!, flushing!].map((rates) => rates[index]!) as [
        number,
        number,
        number,
      ];
      const beside = (rate: number) => `${Math.round(rate).toLocaleString('en')} (${(ours / rate).toFixed(2)} ×)`;
      yield `${name}, ${bytes} bytes: Moldau ${Math.round(ours).toLocaleString('en')} records/s, Kafka ${beside(theirs)}, Kafka with flushed state ${beside(flushed)}; goals: 0.8 and 1.0`;
    }
  }
  if ('state records'.includes(only)) yield await withSystem(startMoldau(1, 'fsync'), countStateRecords);
}

async function withSystem<Result>(
  starting: Promise<System>,
  work: (system: System) => Promise<Result>,
): Promise<Result> {
  const system = await starting;
  try {
    return await work(system);
  } finally {
    await system.stop();
  }
}

function runTool(name: string, words: readonly string[]): Promise<unknown> {
  return javaOptions().then((options) => runProgram('java', [...options, name, ...words], { timeoutMs: 600_000 }));
}

function alterConfig({ bootstrap }: System, type: string, name: string, config: string): Promise<unknown> {
  const entity = ['--entity-type', type, '--entity-name', name];
  return runTool('org.apache.kafka.tools.ConfigCommand', [
    '--bootstrap-server',
    bootstrap,
    '--alter',
    ...entity,
    '--add-config',
    config,
  ]);
}

/** Fills the topics, which are created automatically with six partitions, and warms the brokers up with one run. */
async function prepare(system: System): Promise<void> {
  const { bootstrap } = system;
  for (const { topic, records, bytes } of LOADS) {
    const load = ['--topic', topic, '--num-records', `${records}`, '--record-size', `${bytes}`, '--throughput', '-1'];
    await runTool('org.apache.kafka.tools.ProducerPerformance', ['--bootstrap-server', bootstrap, ...load]);
  }
  await rateOf(system, LOADS[0]!, 'warm-up');
}

/** Each run has a new group. Kafka assigns partitions at the second heartbeat, which the tool's time includes. */
async function rateOf(system: System, { topic, records }: (typeof LOADS)[number], run: string): Promise<number> {
  const group = `${topic}-${run}`;
  await alterConfig(system, 'groups', group, 'share.auto.offset.reset=earliest');
  const rate = await shareConsumerPerfTest({ bootstrap: system.bootstrap, topic }, group, records, THREADS);
  process.stderr.write(`${group}: ${Math.round(rate)} records/s\n`);
  return rate;
}

async function medianRates(system: System, series: string, runs: number): Promise<number[]> {
  const medians: number[] = [];
  for (const load of LOADS) {
    const rates: number[] = [];
    for (let run = 0; run < runs; run++) rates.push(await rateOf(system, load, `${series}${run}`));
    medians.push(percentile(rates, 0.5));
  }
  return medians;
}

async function countStateRecords({ bootstrap }: System): Promise<string> {
  await using client = await connect({ bootstrap });
  await newQueue({ client }, 'single', 1);
  await fill({ client }, 'single', 100_000, 100);
  const before = await stateLog({ client });
  await shareConsumerPerfTest({ bootstrap, topic: 'single' }, 'single', 100_000, 1);
  return `state records: ${(await stateLog({ client })).records - before.records} for 100,000 records and one thread; goal: 250`;
}
