// Runs stream processing under load and through failures. A broken guarantee ends it with an error.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { SHORT_SESSIONS } from '../kit/client-protocol.ts';
import { startKafkaNodes } from '../kit/clusters/apache-kafka.ts';
import { startMoldau } from '../kit/clusters/start-moldau.ts';
import { bundleProgram } from '../kit/programs/bundle-program.ts';
import { jobs, kills } from './processing/fault-scenarios.ts';
import { ordered, orderLatency } from './processing/order-scenarios.ts';
import { manyKeys, restore, throughput } from './processing/peer-scenarios.ts';
import { type BenchOptions, type Brokers, ProcessingBench, type Row } from './processing/processing-bench.ts';
import { calls, idle, replay, scaleOut } from './processing/time-scenarios.ts';
import { table } from './report.ts';

interface Scenario {
  readonly run: (bench: ProcessingBench) => Promise<Row[]>;
  readonly start?: (nodes: number) => Promise<Brokers>;
}

const scenarios: Readonly<Record<string, Scenario>> = {
  kills: { run: kills, start: (nodes) => startMoldau(nodes, 'fsync', SHORT_SESSIONS) },
  'kills-on-kafka': { run: kills, start: startKafka },
  jobs: { run: jobs },
  replay: { run: replay },
  order: { run: ordered },
  'order-latency': { run: orderLatency },
  idle: { run: idle, start: () => startMoldau(3, 'fsync') },
  calls: { run: calls },
  'scale-out': { run: scaleOut },
  sum: { run: (bench) => throughput(bench, 'sum') },
  revenue: { run: (bench) => throughput(bench, 'revenue') },
  'many-keys': { run: manyKeys },
  restore: { run: restore },
};

/** Yields a table for each scenario. `only` lists names, separated by commas. A failure keeps the programs' logs. */
export async function* measureProcessing(only: string, options: BenchOptions): AsyncGenerator<string> {
  const all = Object.keys(scenarios);
  const names = only === '' ? all : only.split(',');
  const unknown = names.find((name) => !all.includes(name));
  if (unknown !== undefined) throw new Error(`processing has no scenario named ${unknown}; use ${all.join(', ')}`);
  const directory = mkdtempSync(join(tmpdir(), 'moldau-processing-'));
  await bundleProgram(join(import.meta.dirname, 'processing/worker.ts'), directory);
  const failures: Error[] = [];
  for (const name of names) {
    const { run, start } = scenarios[name]!;
    const brokers = await (start?.(options.nodes) ?? startMoldau(options.nodes, 'fsync'));
    try {
      const client = await connect({ bootstrap: brokers.bootstrap });
      await using bench = new ProcessingBench(brokers, client, join(directory, name), options);
      yield table([`${name} at scale ${options.scale}`, 'measured', 'target at scale 1'], await run(bench), 3);
    } catch (cause) {
      failures.push(new Error(`${name} has failed`, { cause }));
      yield `${name} has failed: ${cause}\n`;
    } finally {
      await brokers.stop();
    }
  }
  if (failures.length > 0) throw new AggregateError(failures, `a scenario has failed; see the logs in ${directory}`);
  rmSync(directory, { recursive: true });
}

async function startKafka(count: number): Promise<Brokers> {
  const { nodes, bootstrap, stop } = await startKafkaNodes(count, { settings: SHORT_SESSIONS });
  return { bootstrap, stop, kill: (id) => nodes[id - 1]!.kill(), start: (id) => nodes[id - 1]!.start(count) };
}
