import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeAuthority } from '../kit/certificates.ts';
import { startKafkaCluster } from '../kit/clusters/apache-kafka.ts';
import { startMoldau } from '../kit/clusters/start-moldau.ts';
import { QUICK_DELETION, type System } from '../kit/clusters/system.ts';
import { tlsSettings } from '../kit/clusters/tls-settings.ts';
import { spread } from '../kit/statistics.ts';
import { Load } from './load/load.ts';
import { measureThroughput, type Throughput } from './measure.ts';
import { table } from './report.ts';

const WARM_UPS = 4;
const RUNS = 5;
const COLUMNS = {
  produceMBps: 'produce MB/s',
  consumeMBps: 'consume MB/s',
  produceCpuSecondsPerGB: 'produce CPU-s/GB',
  consumeCpuSecondsPerGB: 'consume CPU-s/GB',
} as const;

/**
 * Compares one node's throughput under TLS with Apache Kafka under TLS and with Moldau in plaintext. The order is
 * reversed in each round.
 */
export async function measureTls(seconds: number): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-bench-'));
  const systems = new Map<string, System>();
  try {
    const authority = makeAuthority(directory);
    const tls = tlsSettings(authority);
    const trusting = (system: System): System => Object.assign(system, { authority: authority.file });
    systems.set('Moldau, TLS', trusting(await startMoldau(1, 'page-cache', tls)));
    systems.set('Kafka, TLS', trusting(await startKafkaCluster(1, { ...QUICK_DELETION, ...tls })));
    systems.set('Moldau, plain', await startMoldau(1, 'page-cache'));
    return report(await runAlternately(systems, seconds));
  } finally {
    await Promise.all([...systems.values()].map((system) => system.stop()));
    rmSync(directory, { recursive: true });
  }
}

async function runAlternately(
  systems: ReadonlyMap<string, System>,
  seconds: number,
): Promise<Map<string, Throughput[]>> {
  const load = await Load.kafka();
  const results = new Map([...systems.keys()].map((name): [string, Throughput[]] => [name, []]));
  for (let round = 0; round < WARM_UPS + RUNS; round++)
    for (const [name, system] of round % 2 === 0 ? systems : [...systems].reverse()) {
      const warmsUp = round < WARM_UPS;
      const values = await measureThroughput(system, load, { bytes: 1024, acks: 1, seconds, warmsUp });
      if (!warmsUp) results.get(name)!.push(values);
    }
  return results;
}

function report(results: ReadonlyMap<string, readonly Throughput[]>): string {
  const metrics = Object.keys(COLUMNS) as (keyof typeof COLUMNS)[];
  const spreads = [...results].map(([name, runs]) => ({
    name,
    values: metrics.map((metric) => spread(runs.map((run) => run[metric]))),
  }));
  const short = (value: number) => String(Number(value.toPrecision(3)));
  const [ours, ...others] = spreads;
  const rows = spreads.map(({ name, values }) => [
    name,
    ...values.map(({ median, min, max }) => `${short(median)} (${short(min)}-${short(max)})`),
  ]);
  const ratios = others.map(({ name, values }) => [
    `ratio to ${name}`,
    ...values.map(({ median }, index) => (ours!.values[index]!.median / median).toFixed(2)),
  ]);
  return table(['', ...Object.values(COLUMNS)], [...rows, ...ratios], 1);
}
