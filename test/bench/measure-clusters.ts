import { startMoldau } from '../kit/clusters/start-moldau.ts';
import type { Durability, System } from '../kit/clusters/system.ts';
import { Load } from './load/load.ts';
import { measureLatency, measureThroughput, type Workload } from './measure.ts';
import { table } from './report.ts';

interface Setting {
  readonly nodes: number;
  readonly acks: Workload['acks'];
  readonly durability: Durability;
}

const settings: readonly Setting[] = [
  { nodes: 1, acks: 1, durability: 'fsync' },
  { nodes: 3, acks: 'all', durability: 'fsync' },
  { nodes: 3, acks: 'all', durability: 'page-cache' },
];
const LATENCY_RATE = 1000;

const columns = [
  'nodes',
  'acks',
  'durability',
  'client',
  'record',
  'produce MB/s',
  'records/s',
  'CPU-s/GB',
  'consume MB/s',
  'CPU-s/GB',
  'RSS MB',
  'p50 ms',
  'p99 ms',
];

/** Returns a table with each kind of cluster, measured through the Kafka protocol and through the SDK. */
export async function measureClusters(seconds: number): Promise<string> {
  const loads = [await Load.kafka(), Load.sdk()];
  const rows: string[][] = [];
  for (const setting of settings) {
    const system = await startMoldau(setting.nodes, setting.durability);
    try {
      for (const load of loads) rows.push(...(await measureSetting(system, load, setting, seconds)));
    } finally {
      await system.stop();
    }
  }
  return table(columns, rows);
}

async function measureSetting(system: System, load: Load, setting: Setting, seconds: number): Promise<string[][]> {
  const { nodes, acks, durability } = setting;
  await measureThroughput(system, load, { bytes: 1024, acks, seconds: seconds / 3 }); // warms up the JIT compiler
  const latency = await measureLatency(system, load, { bytes: 1024, acks, seconds }, LATENCY_RATE);
  const rows: string[][] = [];
  for (const bytes of [100, 1024]) {
    const throughput = await measureThroughput(system, load, { bytes, acks, seconds });
    const delays = bytes === 1024 ? [latency.p50Ms.toFixed(1), latency.p99Ms.toFixed(1)] : ['', ''];
    rows.push([
      String(nodes),
      String(acks),
      durability,
      load.name,
      `${bytes} B`,
      throughput.produceMBps.toFixed(1),
      throughput.produceRecordsPerSecond.toFixed(0),
      throughput.produceCpuSecondsPerGB.toFixed(1),
      throughput.consumeMBps.toFixed(1),
      throughput.consumeCpuSecondsPerGB.toFixed(1),
      throughput.residentMB.toFixed(0),
      ...delays,
    ]);
  }
  return rows;
}
