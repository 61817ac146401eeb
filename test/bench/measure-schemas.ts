import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { mapConcurrently } from '@moldau/core';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { HttpClient } from '../kit/http-client.ts';
import { mean, percentile, spread } from '../kit/statistics.ts';
import { until } from '../kit/until.ts';
import { Load } from './load/load.ts';
import { table } from './report.ts';

const SUBJECTS = 1000;
const VERSIONS_PER_SUBJECT = 10;
const FIELDS_MIN = 15;
const REGISTRATIONS_AT_ONCE = 100;
const RECORDS_PER_SECOND = 5000;
const PARTITIONS = 6;
/** The time limit of a comparison. */
const SLICE_MS = 2000;
const PAUSE_MS = 5;
/** The pattern backtracks exponentially on the older schema's value. */
const [OLDER, NEWER] = [{ enum: [`${'a'.repeat(60)}!`] }, { pattern: '^(a+)+$' }].map((rule) => ({
  schemaType: 'JSON',
  schema: JSON.stringify({ type: 'string', ...rule }),
}));

type Row = [what: string, result: string, target: string];

/** In ms: the time of each lookup, and the producer's median in each slice. */
type Latencies = Readonly<Record<'lookups' | 'produce', number[]>>;

interface Options {
  readonly scale: number;
  readonly seconds: number;
  readonly runs: number;
}

/** Measures the schema registry of the first node, in a cluster of three nodes that flush. */
export async function measureSchemas({ scale, seconds, runs }: Options): Promise<string> {
  const load = await Load.kafka();
  await using cluster = await ProcessCluster.up(['--schema-registry'], { quiet: true });
  const registry = new HttpClient(cluster.node(1).schemaRegistry!);
  await registry.json('PUT /config', { compatibility: 'NONE' }); // This shortens the preparation.
  await registry.json('PUT /config/slow', { compatibility: 'BACKWARD' });
  await registry.json('POST /subjects/slow/versions', OLDER);
  const began = performance.now();
  const versions = await registerVersions(registry, Math.ceil(scale * SUBJECTS));
  const registeredMs = performance.now() - began;
  const ids = versions.map(({ id }) => id);
  const latencies = await measureLatencies(cluster, load, registry, ids, seconds);
  const loads: number[] = [];
  for (let run = 0; run < runs; run++) loads.push((await timeLoad(cluster, registry, Math.max(...ids))) / 1000);
  const { median, min, max } = spread(loads);
  const size = `${ids.length} versions of ${(mean(versions.map(({ bytes }) => bytes)) / 1000).toFixed(1)} kB`;
  const rows: Row[] = [
    [`Register ${size} at level NONE`, `${(registeredMs / 1000).toFixed(1)} s`, ''],
    ['Load them after a restart', `${median.toFixed(2)} s (${min.toFixed(2)} to ${max.toFixed(2)})`, '2 s for 10,000'],
    ...latencies,
  ];
  return table(['Measurement', 'Result', 'Target'], rows, 3);
}

/** Every schema is distinct, and each version adds a field. */
async function registerVersions(registry: HttpClient, subjects: number): Promise<{ id: number; bytes: number }[]> {
  const types = [
    'string',
    'double',
    { type: 'long', logicalType: 'timestamp-millis' },
    { type: 'array', items: 'int' },
  ];
  const numbers = Array.from({ length: subjects * VERSIONS_PER_SUBJECT }, (_, number) => number);
  return await mapConcurrently(numbers, REGISTRATIONS_AT_ONCE, async (number) => {
    const name = `Event${number % subjects}`;
    const fields = Array.from({ length: FIELDS_MIN + Math.floor(number / subjects) }, (_, index) => ({
      name: `attribute${index}`,
      type: ['null', types[index % types.length]],
      default: null,
      doc: `Attribute ${index} of ${name}.`,
    }));
    const schema = JSON.stringify({ type: 'record', name, namespace: 'com.example.shop', fields });
    const { id } = await registry.json(`POST /subjects/${name}-value/versions`, { schema });
    return { id, bytes: schema.length };
  });
}

/** Alternates slices in ABBA order, so that drift of the machine affects both sides alike. */
async function measureLatencies(
  cluster: ProcessCluster,
  load: Load,
  registry: HttpClient,
  ids: readonly number[],
  seconds: number,
): Promise<Row[]> {
  await (await cluster.connect()).admin.createTopic({ name: 'load', partitions: PARTITIONS });
  const settings = { acks: 'all', 'linger.ms': 1 };
  const stream = { bootstrap: cluster.bootstrap, topic: 'load', partitions: PARTITIONS, bytes: 1000, settings };
  using producing = await load.keepProducing(stream, RECORDS_PER_SECOND);
  const during = async (work: Promise<unknown>, { lookups, produce }: Latencies) => {
    let isOver = false;
    const end = () => (isOver = true);
    work.then(end, end);
    for (await producing.lap(); !isOver; await sleep(PAUSE_MS)) {
      const began = performance.now();
      await registry.json(`GET /schemas/ids/${ids[Math.floor(Math.random() * ids.length)]}`);
      lookups.push(performance.now() - began);
    }
    produce.push((await producing.lap()).p50Ms);
    await work;
  };
  const empty = (): Latencies => ({ lookups: [], produce: [] });
  const [without, beside] = [empty(), empty()];
  await during(sleep(500 * seconds), empty()); // This warms up.
  for (let slice = 0; slice < 4 * Math.ceil((1000 * seconds) / SLICE_MS / 4); slice++) {
    if (slice % 4 === 0 || slice % 4 === 3) await during(sleep(SLICE_MS), without);
    else await during(timeOutComparison(registry), beside);
  }
  await producing.finish();
  const compared = (what: keyof Latencies) => {
    const [before, after] = [percentile(without[what], 0.5), percentile(beside[what], 0.5)];
    return `${before.toFixed(2)} → ${after.toFixed(2)} ms, ratio ${(after / before).toFixed(2)}`;
  };
  const [median, p99] = [0.5, 0.99].map((part) => percentile(without.lookups, part).toFixed(2));
  return [
    [
      `Lookup by id beside ${RECORDS_PER_SECOND} records of 1 kB a second`,
      `median ${median} ms, p99 ${p99} ms`,
      '2 ms',
    ],
    ['Median lookup, without → with comparisons that time out', compared('lookups'), 'ratio 2'],
    ['Median produce, without → with them', compared('produce'), 'ratio 2'],
  ];
}

async function timeOutComparison(registry: HttpClient): Promise<void> {
  const { text } = await registry.send('POST /subjects/slow/versions', NEWER);
  assert.match(text, /cannot be compared .* takes longer than/);
}

/**
 * Resolves to the time from the last request that the starting node rejects until it serves the newest schema. That
 * includes loading the registry's code.
 */
async function timeLoad(cluster: ProcessCluster, registry: HttpClient, id: number): Promise<number> {
  await cluster.stop(1);
  let rejectedAt = performance.now();
  const serves = async () => {
    const sentAt = performance.now();
    const response = await registry.send(`GET /schemas/ids/${id}`).catch(() => undefined);
    if (response === undefined || response.status === 503) rejectedAt = sentAt;
    return response?.status === 200 && performance.now() - rejectedAt;
  };
  const [ms] = await Promise.all([until('the node serves the schema', serves, undefined, 20), cluster.start(1)]);
  return ms;
}
